/**
 * Records the edits of the page with the timestamp of each kind of clock (src/clocks). The hybrid stamp and
 * the wall clock are the app's own. The app has no use for a Lamport clock, nor for a vector for each edit;
 * these two run beside it and see the same local and remote edits.
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { counterMax } from '../../base/limits.ts';
import type { TraceEvent } from '../../base/trace.ts';
import { LamportClock } from '../../clocks/lamport-clock.ts';
import { mergeInto, type VectorClock } from '../../clocks/vector-clock.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import type { SyncChecker } from '../../sim/checker.ts';
import { epochMs } from '../../sim/device-clock.ts';
import type { ReplicaProcess } from '../../sim/sync/replica-process.ts';
import type { World } from '../../sim/sync/world.ts';
import type { DeviceIndex, Experiment } from '../../recording/experiment.ts';
import type { Knot, Writing } from '../../recording/recording.ts';
import type { Cast } from './cast.ts';

interface Clocks {
  readonly lamport: LamportClock;
  readonly vector: VectorClock;
  /** Written, and in no batch yet. */
  words: string;
}
interface Stamped {
  readonly lamport: number;
  readonly vector: VectorClock;
}

const keyOf = (replicaId: ReplicaId, sequence: number): string => `${replicaId} ${String(sequence)}`;

export class Writings implements SyncChecker {
  readonly invariant = 'what is written in an experiment';
  readonly all: Writing[] = [];
  readonly #world: World;
  readonly #cast: Cast;
  readonly #clocks = new Map<DeviceIndex, Clocks>();
  readonly #stamped = new Map<string, Stamped>();

  constructor(world: World, cast: Cast) {
    this.#world = world;
    this.#cast = cast;
  }

  #clocksOf({ node, replica }: ReplicaProcess): Clocks {
    const device = this.#cast.deviceOf(node);
    let clocks = this.#clocks.get(device);
    if (clocks === undefined) {
      clocks = { lamport: new LamportClock(replica.replicaId), vector: new Map(), words: '' };
      this.#clocks.set(device, clocks);
    }
    return clocks;
  }

  edited(process: ReplicaProcess, documentId: DocumentId, changes: readonly TextChange[]): void {
    if (documentId === this.#world.documents[0])
      this.#clocksOf(process).words += changes.map(({ insert }) => insert).join('');
  }

  traced(process: ReplicaProcess, event: TraceEvent): void {
    if (event.type === 'batch-closed') this.#written(process, event);
    else if (event.type === 'batch-delivered') this.#read(process, event);
  }
  #written(
    process: ReplicaProcess,
    { replicaId, sequence, batchId }: Extract<TraceEvent, { type: 'batch-closed' }>,
  ): void {
    const clocks = this.#clocksOf(process);
    const { words, vector } = clocks;
    const { delivered } = process.replica;
    const batch = delivered.at(-1);
    if (words.trim() === '' || batch?.id !== batchId) return;
    clocks.words = '';
    vector.set(replicaId, (vector.get(replicaId) ?? 0) + 1);
    const lamport = clocks.lamport.tick().time;
    this.#stamped.set(keyOf(replicaId, sequence), { lamport, vector: new Map(vector) });
    const { wallMs, logical } = batch.stamp;
    this.all.push({
      device: this.#cast.deviceOf(process.node),
      atMs: this.#world.nowMs,
      words: words.trim(),
      // A log's first batch, number 0, is its certificate, and no edit.
      edit: sequence,
      wallMs: process.node.device.clock.wallMs() - epochMs,
      lamport,
      vector: this.#counts(vector),
      hybrid: { wallMs: wallMs - epochMs, logical },
    });
  }
  #read(
    process: ReplicaProcess,
    { replicaId, sequence }: Extract<TraceEvent, { type: 'batch-delivered' }>,
  ): void {
    const stamped = this.#stamped.get(keyOf(replicaId, sequence));
    if (stamped === undefined || replicaId === process.replica.replicaId) return;
    const { lamport, vector } = this.#clocksOf(process);
    lamport.observe(stamped.lamport, counterMax);
    mergeInto(vector, stamped.vector);
  }
  #counts(vector: VectorClock): readonly number[] {
    const counts = this.#cast.names.map(() => 0);
    for (const [replicaId, count] of vector) {
      const device = this.#cast.ofReplica(replicaId);
      if (device !== undefined) counts[device] = (counts[device] ?? 0) + count;
    }
    return counts;
  }
}

/** Where a wall clock is wrong, each edit on the timeline shows its Lamport time and its vector. */
export function withStamps(
  knots: readonly Knot[],
  { steps }: Experiment,
  writings: readonly Writing[],
): readonly Knot[] {
  if (!steps.some(({ type }) => type === 'clock')) return knots;
  return knots.map(knot => {
    const edit =
      knot.kind === 'writes' &&
      writings.find(({ device, atMs }) => device === knot.device && atMs >= knot.atMs);
    return edit ? { ...knot, label: `Lamport ${edit.lamport}, [${edit.vector.join(' ')}]` } : knot;
  });
}
