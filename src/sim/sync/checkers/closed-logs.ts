/**
 * Logs that were sealed. What a whole clock leaves out goes without saying to a peer that hears it:
 * a log of which they could not know the seal would be one that nobody knows of, and its writer,
 * back with an old disk, would go on with it. And a seal is the end: nobody that has it writes on
 * there.
 *
 * Counted by a plain model, from the batches: of which log a seal is, and who has it.
 */
import type { BatchId, ReplicaId } from '../../../base/ids.ts';
import type { TraceEvent } from '../../../base/trace.ts';
import type { LinkId } from '../../../net/transport.ts';
import type { Batch } from '../../../sync/batch.ts';
import { decodeSyncMessage } from '../../../sync/messages.ts';
import { must, type SyncChecker } from '../../checker.ts';
import { codeOf } from '../peek.ts';
import type { ReplicaProcess } from '../replica-process.ts';
import type { World } from '../world.ts';
import { nameOf } from './causality.ts';

const folded = 'what a clock leaves out goes without saying';
const over = 'nobody goes on with a log that they know to be sealed';

interface Known {
  /** How far down the order of delivery. */
  read: number;
  /** By author, what seals its log. */
  readonly closers: Map<ReplicaId, Batch[]>;
  readonly byId: Map<BatchId, Batch>;
  /** What its disk counted after the last event. */
  logs: ReadonlySet<ReplicaId>;
}

export class ClosedLogsChecker implements SyncChecker {
  readonly invariant = folded;
  readonly #world: World;
  readonly #known = new WeakMap<ReplicaProcess, Known>();

  constructor(world: World) {
    this.#world = world;
  }

  opened(process: ReplicaProcess): void {
    this.#known.set(process, { read: 0, closers: new Map(), byId: new Map(), logs: new Set() });
  }

  after(process: ReplicaProcess): void {
    const known = this.#read(process);
    if (known.logs.size !== process.replica.durableClock.size)
      known.logs = new Set(process.replica.durableClock.keys());
  }

  traced(process: ReplicaProcess, event: TraceEvent): void {
    if (event.type !== 'batch-closed') return;
    // Of a copied profile, one may have sealed what the other is writing.
    if (this.#world.plan.faults.some(({ harm }) => harm.type === 'clone')) return;
    must(
      !this.#read(process).closers.has(event.replicaId),
      over,
      () => `${nameOf(process)} writes batch ${String(event.sequence)} of a sealed log`,
    );
  }

  sending(process: ReplicaProcess, bytes: Uint8Array, linkId: LinkId): void {
    if (bytes[0] !== codeOf.clock) return;
    const message = decodeSyncMessage(bytes);
    const known = this.#read(process);
    if (!message.ok || message.value.type !== 'clock' || message.value.partial) return;
    const { clock } = message.value;
    // The one at the other end may be gone, and its node have another one by now.
    const hears = this.#world.processes().find(({ session }) => session.id === linkId);
    // Names of branches are told apart by another checker.
    if (process.replica.forkedDevices.size > 0) return;
    // Of a copied profile, the one may have begun with this seal and the other with another: nobody
    // can tell before the two have met.
    const hasAnother = ({ id, replicaId }: Batch): boolean =>
      hears !== undefined &&
      [...this.#read(hears).byId.values()].some(
        batch => batch.sequence === 0 && batch.replicaId === replicaId && batch.id !== id,
      );
    // What seals a log may be sealed itself, and go without saying.
    const isSaid = (log: ReplicaId): boolean =>
      clock.has(log) ||
      (known.closers.get(log) ?? []).some(
        seal =>
          isSaid(seal.replicaId) && (hears === undefined || hears.replica.has(seal.id) || hasAnother(seal)),
      );
    for (const log of known.logs)
      must(
        isSaid(log),
        folded,
        () => `${nameOf(process)} says nothing of ${log.slice(0, 8)} to one who may not know its seal`,
      );
  }

  #read(process: ReplicaProcess): Known {
    const known = this.#known.get(process);
    if (known === undefined) throw new Error('a process is opened before it does anything');
    const { delivered } = process.replica;
    for (; known.read < delivered.length; known.read++) {
      const batch = delivered.at(known.read) as Batch;
      known.byId.set(batch.id, batch);
      const { body } = batch;
      const sealed = body.type === 'certificate' ? known.byId.get(body.closes ?? batch.id) : undefined;
      if (sealed === undefined || sealed === batch) continue;
      const seals = known.closers.get(sealed.replicaId);
      if (seals === undefined) known.closers.set(sealed.replicaId, [batch]);
      else seals.push(batch);
    }
    return known;
  }
}
