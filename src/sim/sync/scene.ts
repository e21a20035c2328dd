/**
 * A simulated world that a test directs: the test decides what happens when, in place of a plan's faults and
 * typists. All checkers run as in every other world, and texts are compared in full after every period of
 * time.
 */
import { assert } from '../../base/assert.ts';
import type { BatchId, DocumentId, ReplicaId } from '../../base/ids.ts';
import { covers, type ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import { isRaftGroupMessage } from '../../replica/effects.ts';
import type { Replica } from '../../replica/replica.ts';
import { decodeBatch, type Batch } from '../../sync/batch.ts';
import { isGossip } from '../../membership/codec.ts';
import { decodeSyncMessage } from '../../sync/messages.ts';
import { syncCheckers } from './checkers/sync-checkers.ts';
import type { Disk } from '../disk.ts';
import type { Node } from '../node.ts';
import type { Shape } from './plan.ts';
import { ReplicaProcess } from './replica-process.ts';
import { stock } from './visitors.ts';
import { World, type WorldOptions } from './world.ts';

/** A message that a replica has sent. */
export interface Sent {
  readonly from: number;
  readonly to: number;
  readonly bytes: Uint8Array;
}

/** A participant of the scene, which outlives its replica's crashes. */
export class Peer {
  readonly node: Node;
  /** The ids of the batches that it has sent, in order, each as often as it was sent. */
  readonly batchesSent: BatchId[] = [];
  /** Why its links ended, since it was opened first. */
  readonly linksEnded: string[] = [];

  constructor(node: Node) {
    this.node = node;
  }

  get index(): number {
    return this.node.index;
  }
  get device(): number {
    return this.node.device.index;
  }
  get disk(): Disk {
    return this.node.device.disk;
  }
  get running(): boolean {
    return this.node.process !== undefined;
  }
  get process(): ReplicaProcess {
    const { process } = this.node;
    assert(process instanceof ReplicaProcess, `replica ${String(this.index)} runs`);
    return process;
  }
  get replica(): Replica {
    return this.process.replica;
  }
  get replicaId(): ReplicaId {
    return this.replica.replicaId;
  }
}

export interface SceneOptions extends Pick<WorldOptions, 'pipelines'> {
  readonly seed?: number | string;
  /** Replicas, each on a device of its own. */
  readonly replicas?: number;
  /**
   * Without the checkers, for measurements: with many logs they take more than the replicas.
   */
  readonly isUnwatched?: boolean;
}

const pollEveryMs = 50;

export class Scene {
  readonly world: World;
  readonly peers: Peer[] = [];
  /** For a test that wants to see every message that is sent. */
  onSend: ((sent: Sent) => void) | undefined;
  /** For one that wants to see each change that a replica shows. */
  onShown: ((reader: number, changes: readonly TextChange[]) => void) | undefined;
  readonly #cut = new Set<string>();
  readonly #shapes = new Map<string, Shape>();

  constructor({ seed = 1, replicas = 0, isUnwatched = false, ...options }: SceneOptions = {}) {
    const plan = {
      seed: `scene ${String(seed)}`,
      nodes: [],
      strangers: [],
      latencyMs: [20, 30],
      weather: {},
      disk: { strictMs: 3, relaxedMs: 3, jitterMs: 10 },
      documents: 2,
      safetyMs: Infinity,
      faults: [],
      core: undefined,
    } as const;
    this.world = new World(
      plan,
      world => [
        ...(isUnwatched ? [] : syncCheckers(world)),
        {
          invariant: 'what a scene notes',
          sending: (process, bytes, linkId) => {
            this.#sending(process, bytes, linkId);
          },
          shown: (process, _documentId, changes) => this.onShown?.(process.node.index, changes),
          traced: (process, event) => {
            if (event.type === 'link-down') this.peers[process.node.index]?.linksEnded.push(event.reason);
          },
        },
      ],
      options,
    );
    for (let device = 0; device < replicas; device++) this.add({ device });
  }

  /** The first page, unless another is named. */
  document(n = 0): DocumentId {
    const documentId = this.world.documents[n];
    assert(documentId !== undefined, 'a scene has two documents');
    return documentId;
  }

  // ── Replicas ──────────────────────────────────────────────────────────────────────────────────────────────

  /** One more tab or process on this device. */
  add({ device }: { device: number }): Peer {
    const peer = new Peer(this.world.addNode(device));
    this.peers.push(peer);
    this.open(peer.index);
    return peer;
  }
  peer(index: number): Peer {
    const peer = this.peers[index];
    assert(peer !== undefined, `there is a replica ${String(index)}`);
    return peer;
  }
  running(): Peer[] {
    return this.peers.filter(peer => peer.running);
  }

  open(index: number): void {
    this.world.open(this.peer(index).node);
  }
  /** With a goodbye on each link. */
  close(index: number): void {
    this.world.stop(this.peer(index).node, 'close');
  }
  crash(index: number): void {
    this.world.stop(this.peer(index).node, 'crash');
  }
  /** All tabs of its device end, and the disk forgets what was not flushed. */
  cutPower(index: number): void {
    const { device } = this.peer(index).node;
    for (const { node } of this.peers) if (node.device === device) this.world.stop(node, 'power');
    device.epoch++;
    device.disk.losePower(() => false);
  }

  /** Fills its disk with old batches: of people who are not in the scene, and perhaps its own. */
  stock(index: number, batches: readonly Batch[]): void {
    const { replicaId } = this.peer(index);
    this.close(index);
    stock(this.world, this.peer(index).node.device, batches, replicaId);
    this.open(index);
  }

  textOf(index: number, documentId = this.document()): string {
    return this.peer(index).replica.text(documentId).toString();
  }
  edit(index: number, changes: readonly TextChange[], documentId = this.document()): void {
    this.peer(index).process.edit(documentId, changes);
  }
  /** Types at the end of the page, or at `position`. */
  type(index: number, insert: string, position = this.textOf(index).length): void {
    this.edit(index, [{ from: position, to: position, insert }]);
  }
  setOnline(index: number, online: boolean): void {
    this.peer(index).node.online = online;
    this.peer(index).process.setOnline(online);
  }
  /** Every transaction of its device takes this long. */
  slow(index: number, ms: number): void {
    Object.assign(this.peer(index).disk, { strictMs: ms, relaxedMs: ms });
  }

  // ── Links ─────────────────────────────────────────────────────────────────────────────────────────────────

  cut(from: number, to: number, isCut = true): void {
    const way = `${String(from)} ${String(to)}`;
    if (this.#cut.has(way) === isCut) return;
    if (isCut) {
      this.#cut.add(way);
      this.world.network.cut(from, to);
    } else {
      this.#cut.delete(way);
      this.world.network.mend(from, to);
    }
  }
  /** Degrades one direction of a link, on top of earlier changes. */
  shape(from: number, to: number, change: Shape): void {
    const way = `${String(from)} ${String(to)}`;
    const shape = { ...this.#shapes.get(way), ...change };
    this.#shapes.set(way, shape);
    this.world.network.shape(from, to, shape, this);
  }
  /** Only the pairs for which this holds can reach each other. */
  link(isLinked: (a: number, b: number) => boolean): void {
    this.#pairs((a, b) => {
      this.cut(a, b, !isLinked(a, b));
    });
  }
  partition(...groups: readonly number[][]): void {
    this.link((a, b) => groups.some(group => group.includes(a) && group.includes(b)));
  }
  shapeAll(change: Shape): void {
    this.#pairs((a, b) => {
      this.shape(a, b, change);
    });
  }
  /** Restores every link. */
  heal(): void {
    this.#pairs((a, b) => {
      this.cut(a, b, false);
      this.#shapes.delete(`${String(a)} ${String(b)}`);
      this.world.network.unshape(a, b, this);
    });
  }

  #pairs(act: (a: number, b: number) => void): void {
    for (const a of this.peers) for (const b of this.peers) if (a !== b) act(a.index, b.index);
  }

  // ── Time ──────────────────────────────────────────────────────────────────────────────────────────────────

  run(forMs: number): void {
    this.world.run(this.world.nowMs + forMs);
    this.world.watch.checkpoint(this.world.processes());
  }

  /** Runs until `done`, at most `limitMs`. Returns how long it took, or undefined on a timeout. */
  runUntil(done: () => boolean, limitMs: number): number | undefined {
    const startMs = this.world.nowMs;
    while (!done()) {
      if (this.world.nowMs - startMs >= limitMs) return undefined;
      this.run(pollEveryMs);
    }
    return this.world.nowMs - startMs;
  }

  /**
   * Whether all running replicas hold the same, on their disks too, and nothing is under way in
   * any.
   */
  converged(): boolean {
    const [first, ...others] = this.running();
    if (first === undefined) return true;
    const same = (a: ReadonlyVectorClock, b: ReadonlyVectorClock) => covers(a, b) && covers(b, a);
    return [first, ...others].every(
      ({ replica }) =>
        replica.status().keeping.type === 'kept' &&
        same(replica.clock, first.replica.clock) &&
        same(replica.clock, replica.durableClock),
    );
  }
  converge(limitMs = 30_000): number | undefined {
    return this.runUntil(() => this.converged(), limitMs);
  }

  #sending(process: ReplicaProcess, bytes: Uint8Array, linkId: string): void {
    const from = process.node.index;
    const to = this.world.network.find(linkId)?.node;
    if (to !== undefined) this.onSend?.({ from, to, bytes });
    if (isGossip(bytes) || isRaftGroupMessage(bytes)) return;
    const message = decodeSyncMessage(bytes);
    assert(message.ok, 'a replica sends well-formed messages');
    const { value } = message;
    const sentBatches = value.type === 'push' ? [value.batch] : value.type === 'batches' ? value.batches : [];
    for (const sent of sentBatches) {
      const batch = decodeBatch(this.world.crypto, sent);
      assert(batch.ok, 'a replica sends well-formed batches');
      this.peers[from]?.batchesSent.push(batch.value.id);
    }
  }
}
