/**
 * Checks closed logs. A log is closed when a later log of the same tab names its last batch, so that version
 * vectors can omit it. A full version vector may leave out a closed log only if its receiver can know of the
 * closing batch. Otherwise nobody would know of that log, and its writer, back with an old disk, would
 * continue it. And closing is final: nobody that has the closing batch writes to that log.
 *
 * A plain model works out from the batches which log each one closes, and who has it.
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
  /** The log index up to which it has been read. */
  read: number;
  /** By author, the batches that close its log. */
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
    // With a copied profile, one copy may have closed the log that the other is writing.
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
    // The process at the other end may be gone, and its node have another one by now.
    const receiver = this.#world.processes().find(({ session }) => session.id === linkId);
    // The branches of a forked log are checked by branches.ts.
    if (process.replica.forkedDevices.size > 0) return;
    // With a copied profile, each copy may have begun with a different closing batch: nobody can tell before
    // the two have synced.
    const hasAnother = ({ id, replicaId }: Batch): boolean =>
      receiver !== undefined &&
      [...this.#read(receiver).byId.values()].some(
        batch => batch.sequence === 0 && batch.replicaId === replicaId && batch.id !== id,
      );
    // The log that closes another may be closed itself, and be left out too.
    const isImplied = (log: ReplicaId): boolean =>
      clock.has(log) ||
      (known.closers.get(log) ?? []).some(
        closer =>
          isImplied(closer.replicaId) &&
          (receiver === undefined || receiver.replica.has(closer.id) || hasAnother(closer)),
      );
    for (const log of known.logs)
      must(
        isImplied(log),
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
      const closed = body.type === 'certificate' ? known.byId.get(body.closes ?? batch.id) : undefined;
      if (closed === undefined || closed === batch) continue;
      const closers = known.closers.get(closed.replicaId);
      if (closers === undefined) known.closers.set(closed.replicaId, [batch]);
      else closers.push(batch);
    }
    return known;
  }
}
