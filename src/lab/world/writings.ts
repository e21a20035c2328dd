/**
 * Records the edits of the page with the timestamp of each kind of clock. The logical clocks run beside the app,
 * by the rules of their papers: an edit is an event, and so is its receipt (Lamport 1978; Kulkarni et al. 2014).
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import type { TraceEvent } from '../../base/trace.ts';
import { VectorClock } from '../../clocks/vector-clock.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import type { SyncChecker } from '../../sim/checker.ts';
import { epochMs } from '../../sim/device-clock.ts';
import type { ReplicaProcess } from '../../sim/sync/replica-process.ts';
import type { World } from '../../sim/sync/world.ts';
import type { DeviceIndex, Experiment } from '../../recording/experiment.ts';
import type { ClockEvent, Knot, Stamps, Writing } from '../../recording/recording.ts';
import type { Cast } from './cast.ts';

const keyOf = (replicaId: ReplicaId, sequence: number): string => `${replicaId} ${String(sequence)}`;

/** The clocks of `device` after an event at its wall time `nowMs`. `inputs`: its clocks before, and those received. */
function tick(device: DeviceIndex, nowMs: number, inputs: readonly [Stamps, ...Stamps[]]): Stamps {
  const maxOf = (valueOf: (stamps: Stamps) => number): number => Math.max(...inputs.map(valueOf));
  const wallMs = Math.max(
    nowMs,
    maxOf(({ hybrid }) => hybrid.wallMs),
  );
  const [own, received] = [new Map(inputs[0].vector.entries()), inputs[1]?.vector.entries()];
  const vector =
    received === undefined
      ? VectorClock.send(own, device)
      : VectorClock.receive(own, device, new Map(received));
  return {
    lamport: maxOf(({ lamport }) => lamport) + 1,
    vector: [...vector.values()],
    hybrid: { wallMs, logical: maxOf(({ hybrid }) => (hybrid.wallMs === wallMs ? hybrid.logical + 1 : 0)) },
  };
}

export class Writings implements SyncChecker {
  readonly invariant = 'what is written in an experiment';
  readonly all: Writing[] = [];
  readonly events: ClockEvent[] = [];
  readonly #world: World;
  readonly #cast: Cast;
  readonly #clocks = new Map<DeviceIndex, Stamps>();
  /** By device: what it has written, and is in no batch yet. */
  readonly #pending = new Map<DeviceIndex, string>();
  /** By batch: its timestamps, and the devices that have it. A restart delivers a batch again. */
  readonly #stamped = new Map<string, { readonly stamps: Stamps; readonly seenBy: Set<DeviceIndex> }>();

  constructor(world: World, cast: Cast) {
    this.#world = world;
    this.#cast = cast;
  }

  edited({ node }: ReplicaProcess, documentId: DocumentId, changes: readonly TextChange[]): void {
    if (documentId !== this.#world.documents[0]) return;
    const device = this.#cast.deviceOf(node);
    this.#pending.set(
      device,
      (this.#pending.get(device) ?? '') + changes.map(({ insert }) => insert).join(''),
    );
  }

  traced(process: ReplicaProcess, event: TraceEvent): void {
    if (event.type === 'batch-closed') this.#written(process, event);
    else if (event.type === 'batch-delivered') this.#read(process, event);
  }

  #tick({ node }: ReplicaProcess, received?: Stamps): Stamps {
    const device = this.#cast.deviceOf(node);
    const zero = { lamport: 0, vector: this.#cast.names.map(() => 0), hybrid: { wallMs: 0, logical: 0 } };
    const before = this.#clocks.get(device) ?? zero;
    const after = tick(
      device,
      node.device.clock.wallMs() - epochMs,
      received === undefined ? [before] : [before, received],
    );
    this.#clocks.set(device, after);
    this.events.push({ device, atMs: this.#world.nowMs, before, after, ...(received && { received }) });
    return after;
  }

  #written(
    process: ReplicaProcess,
    { replicaId, sequence, batchId }: Extract<TraceEvent, { type: 'batch-closed' }>,
  ): void {
    const device = this.#cast.deviceOf(process.node);
    const words = this.#pending.get(device)?.trim() ?? '';
    if (words === '' || process.replica.delivered.at(-1)?.id !== batchId) return;
    this.#pending.delete(device);
    const stamps = this.#tick(process);
    this.#stamped.set(keyOf(replicaId, sequence), { stamps, seenBy: new Set([device]) });
    const wallMs = process.node.device.clock.wallMs() - epochMs;
    // A log's first batch, number 0, is its certificate, and no edit.
    this.all.push({ device, atMs: this.#world.nowMs, words, edit: sequence, wallMs, ...stamps });
  }

  #read(
    process: ReplicaProcess,
    { replicaId, sequence }: Extract<TraceEvent, { type: 'batch-delivered' }>,
  ): void {
    const device = this.#cast.deviceOf(process.node);
    const stamped = this.#stamped.get(keyOf(replicaId, sequence));
    if (stamped === undefined || stamped.seenBy.has(device)) return;
    stamped.seenBy.add(device);
    this.#tick(process, stamped.stamps);
  }
}

/** Where a wall clock is wrong, each edit and each receipt on the timeline shows its Lamport time and its vector. */
export function withStamps(
  knots: readonly Knot[],
  { steps }: Experiment,
  events: readonly ClockEvent[],
): readonly Knot[] {
  if (!steps.some(({ type }) => type === 'clock')) return knots;
  return knots.map(knot => {
    const own = events.filter(({ device }) => device === knot.device);
    const event =
      knot.kind === 'merges'
        ? own.findLast(({ atMs, received }) => received !== undefined && atMs === knot.atMs)
        : own.find(
            ({ atMs, received }) => knot.kind === 'writes' && received === undefined && atMs >= knot.atMs,
          );
    return event
      ? { ...knot, label: `Lamport ${event.after.lamport}, [${event.after.vector.join(' ')}]` }
      : knot;
  });
}
