/**
 * Checks by batch id what the other checkers check by author and sequence number: if two writers have used
 * one log, it has forked into branches, and one number names two batches. It runs only in worlds that can
 * fork, where the others leave to it what they cannot distinguish.
 *
 * The expected clock comes from a plain model: a batch with a sibling begins a branch, and any other is in
 * its predecessor's branch.
 */
import type { BatchId, ReplicaId } from '../../../base/ids.ts';
import type { TraceEvent } from '../../../base/trace.ts';
import type { DocumentId } from '../../../base/ids.ts';
import type { CommitResult, StoreTransaction } from '../../../storage/store.ts';
import { decodeBatch, type Batch } from '../../../sync/batch.ts';
import { virtualReplicaOf } from '../../../sync/branches.ts';
import { decodeSyncMessage } from '../../../sync/messages.ts';
import { must, type SyncChecker } from '../../checker.ts';
import type { Device, DeviceKeys, Node } from '../../node.ts';
import { codeOf } from '../peek.ts';
import type { ReplicaProcess } from '../replica-process.ts';
import type { World } from '../world.ts';
import { keySum, nameOf } from './causality.ts';
import { shownBy } from './convergence.ts';

const causal = 'causal delivery';
const persist = 'persist before send';
const acknowledge = 'acknowledge after persist';
const missing = 'nothing acknowledged is ever missing';
const monotonic = 'monotonic reads';
const sameText = 'the same batches give the same text';
const transactional = 'batch, head and outbox row are one strict transaction';
const settledOnly = 'the outbox keeps what no other device has';
const counted = 'a clock counts each branch of a log by its own name';

/** What one process has, by id. */
interface Known {
  /**
   * What was confirmed as stored when it opened: it does not read what another process of its device stores
   * meanwhile.
   */
  readonly promised: ReadonlySet<BatchId>;
  readonly ids: Set<BatchId>;
  /** The batches in `ids` on which no other builds. */
  readonly tips: Set<BatchId>;
  /** The batches that this very process closed (finished writing). */
  readonly closed: Set<BatchId>;
  /** On its disk. */
  readonly confirmed: Set<BatchId>;
  /** The same in the order of delivery: the replica's memory drops what its disk has. */
  readonly batches: Batch[];
  key: number;
  changed: boolean;
  /** The number of batches from which `counts` was computed. */
  countedOf: number;
  branches: ReadonlyMap<ReplicaId, readonly Batch[]>;
}

export class Branches implements SyncChecker {
  readonly invariant = counted;
  readonly #world: World;
  readonly #known = new WeakMap<ReplicaProcess, Known>();
  /** By batch: what its author had delivered, recorded as it was closed. */
  readonly #frontiers = new Map<BatchId, readonly BatchId[]>();
  /** By device, the batches that were confirmed to its processes as stored. A wiped device has other keys. */
  readonly #promised = new WeakMap<Device, { readonly keys: DeviceKeys; readonly ids: Set<BatchId> }>();
  /** Devices whose disk held it at some time: one bit each. */
  readonly #everHeld = new Map<BatchId, bigint>();
  readonly #numbered = new Map<string, bigint>();
  /** By device, author and number. */
  readonly #rows = new Map<string, BatchId>();
  readonly #left = new Map<Node, { readonly ids: readonly BatchId[]; readonly epoch: number }>();
  readonly #textOf = new Map<number, number>();

  constructor(world: World) {
    this.#world = world;
  }

  opened(process: ReplicaProcess): void {
    const known: Known = {
      promised: new Set(this.#promisedTo(process.node.device)),
      ids: new Set(),
      tips: new Set(),
      closed: new Set(),
      confirmed: new Set(),
      batches: [],
      key: 0,
      changed: true,
      countedOf: -1,
      branches: new Map(),
    };
    this.#known.set(process, known);
    this.#begin(process, known);
  }

  #begin(process: ReplicaProcess, known: Known): void {
    this.#read(process, known);
    for (const id of known.ids) if (!known.closed.has(id)) known.confirmed.add(id);
    const { device } = process.node;
    if (device.damaged) return;
    for (const id of known.promised)
      must(known.ids.has(id), missing, () => `${nameOf(process)} opens without ${id.slice(0, 8)}`);
    const left = this.#left.get(process.node);
    if (left?.epoch !== device.epoch) return;
    for (const id of left.ids)
      must(
        known.ids.has(id),
        monotonic,
        () => `${nameOf(process)} came back without ${id.slice(0, 8)}, which its disk had`,
      );
  }

  traced(process: ReplicaProcess, event: TraceEvent): void {
    if (event.type === 'batch-closed') this.#of(process).closed.add(event.batchId);
  }

  edited(process: ReplicaProcess, _documentId: DocumentId): void {
    this.#of(process).changed = true;
  }

  after(process: ReplicaProcess): void {
    const known = this.#of(process);
    this.#read(process, known);
    if (!known.changed || process.replica.isBatching) return;
    known.changed = false;
    const text = shownBy(process);
    const before = this.#textOf.get(known.key);
    if (before === undefined) this.#textOf.set(known.key, text);
    else
      must(
        before === text,
        sameText,
        () => `${nameOf(process)} shows another text than the replica that had these batches before`,
      );
  }

  #read(process: ReplicaProcess, known: Known): void {
    const { delivered } = process.replica;
    while (known.batches.length < delivered.length) {
      const batch = delivered.at(known.batches.length) as Batch;
      known.batches.push(batch);
      const { id, previous, dependencies } = batch;
      must(!known.ids.has(id), causal, () => `${nameOf(process)} delivers ${id.slice(0, 8)} twice`);
      if (known.closed.has(id)) this.#frontiers.set(id, [...known.tips]);
      for (const before of this.#frontiers.get(id) ?? [])
        must(
          known.ids.has(before),
          causal,
          () => `${nameOf(process)} delivers ${id.slice(0, 8)} before ${before.slice(0, 8)}`,
        );
      known.ids.add(id);
      if (previous !== undefined) known.tips.delete(previous);
      for (const dependency of dependencies) known.tips.delete(dependency);
      known.tips.add(id);
      known.key = keySum(known.key, parseInt(id.slice(0, 13), 16));
      known.changed = true;
    }
  }

  storing(
    process: ReplicaProcess,
    { batches = [], heads = [], outbox = [], settled = [], durability }: StoreTransaction,
  ): void {
    const known = this.#of(process);
    const { closed, confirmed } = known;
    const own = batches.filter(({ batchId }) => closed.has(batchId) && !confirmed.has(batchId));
    for (const { replicaId, sequence } of own) {
      const row = outbox.some(row => row.replicaId === replicaId && row.sequence === sequence);
      must(
        sequence === 0 || row,
        transactional,
        () => `${nameOf(process)} keeps batch ${String(sequence)} without its outbox row`,
      );
    }
    const last = own.at(-1);
    if (last !== undefined)
      must(
        durability === 'strict' && heads.some(({ batchId }) => batchId === last.batchId),
        transactional,
        () => `${nameOf(process)} keeps batch ${String(last.sequence)} relaxed or without its head`,
      );
    // A hostile peer's acknowledgement can remove rows of the outbox (own batches that no other device is
    // known to have).
    if (this.#world.plan.strangers.length > 0) return;
    const { index } = process.node.device;
    for (const { replicaId, sequence } of settled) {
      // What a copied profile has brought along is older than the copy: no two of those have one
      // number.
      const id =
        this.#rows.get(rowOf(process, replicaId, sequence)) ??
        known.batches.find(one => one.replicaId === replicaId && one.sequence === sequence)?.id;
      const ofBranch = id === undefined ? 0n : (this.#everHeld.get(id) ?? 0n);
      // A replica that knows of no fork cannot tell that others have another batch with that
      // number.
      const knows = process.replica.forkedDevices.has(process.replica.deviceId);
      const held = knows ? ofBranch : this.#everNumbered(replicaId, sequence);
      must(
        (held & ~(1n << BigInt(index))) !== 0n,
        settledOnly,
        () => `${nameOf(process)} settles batch ${String(sequence)}, which no other device has`,
      );
    }
  }

  stored(process: ReplicaProcess, { batches = [] }: StoreTransaction, result: CommitResult): void {
    if (!result.ok) return;
    const known = this.#of(process);
    for (const { replicaId, sequence, batchId } of batches) {
      known.confirmed.add(batchId);
      const number = `${replicaId} ${String(sequence)}`;
      this.#numbered.set(
        number,
        (this.#numbered.get(number) ?? 0n) | (1n << BigInt(process.node.device.index)),
      );
      this.#everHeld.set(
        batchId,
        (this.#everHeld.get(batchId) ?? 0n) | (1n << BigInt(process.node.device.index)),
      );
      if (known.closed.has(batchId)) this.#rows.set(rowOf(process, replicaId, sequence), batchId);
    }
    if (!process.alive) this.stopped(process);
  }

  confirmed(process: ReplicaProcess, { batches = [] }: StoreTransaction): void {
    const { closed } = this.#of(process);
    const promised = this.#promisedTo(process.node.device);
    for (const { batchId } of batches) if (closed.has(batchId)) promised.add(batchId);
  }

  stopped(process: ReplicaProcess): void {
    const { ids, confirmed } = this.#of(process);
    // What waited for something on the disk is there too, but is not shown until that has come.
    this.#left.set(process.node, {
      ids: [...confirmed].filter(id => ids.has(id)),
      epoch: process.node.device.epoch,
    });
  }

  sending(process: ReplicaProcess, bytes: Uint8Array): void {
    if (bytes[0] !== codeOf.batches && bytes[0] !== codeOf.push && bytes[0] !== codeOf.clock) return;
    const message = decodeSyncMessage(bytes);
    if (!message.ok) return;
    const known = this.#of(process);
    if (message.value.type === 'batches' || message.value.type === 'push') {
      for (const sent of message.value.type === 'push' ? [message.value.batch] : message.value.batches) {
        const batch = decodeBatch(this.#world.crypto, sent);
        // What others wrote is on their disk, and in a large space is relayed at once.
        const isOwn = batch.ok && batch.value.replicaId === process.replica.replicaId;
        if (message.value.type === 'push' && !isOwn) continue;
        must(
          batch.ok && known.confirmed.has(batch.value.id),
          persist,
          () => `${nameOf(process)} sends a batch that its disk has not`,
        );
      }
    } else if (message.value.type === 'clock') {
      // A message that is sent in the step that reveals a fork may have been encoded before it.
      const before = (): ReadonlyMap<ReplicaId, readonly Batch[]> => branchesOf(this.#world, known.batches);
      for (const [name, count] of message.value.clock)
        must(
          isStored(this.#branchesOf(process, known), name, count, known) ||
            isStored(before(), name, count, known),
          acknowledge,
          () => `${nameOf(process)} acknowledges ${String(count)} batches of ${name.slice(0, 8)}`,
        );
    }
  }

  checkpoint(processes: readonly ReplicaProcess[]): void {
    for (const process of processes) {
      const known = this.#of(process);
      const branches = this.#branchesOf(process, known);
      const { clock } = process.replica;
      for (const [name, batches] of branches)
        must(
          clock.get(name) === (batches.at(-1)?.sequence ?? -1) + 1,
          counted,
          () => `${nameOf(process)} counts ${String(clock.get(name))} of ${name.slice(0, 8)}`,
        );
      for (const [name, count] of clock)
        must(
          count === 0 || branches.has(name),
          counted,
          () => `${nameOf(process)} counts ${String(count)} of ${name.slice(0, 8)}, which is no log`,
        );
    }
  }

  /** Devices whose disk held some batch of that number. */
  #everNumbered(replicaId: ReplicaId, sequence: number): bigint {
    return this.#numbered.get(`${replicaId} ${String(sequence)}`) ?? 0n;
  }

  #promisedTo(device: Device): Set<BatchId> {
    const known = this.#promised.get(device);
    if (known?.keys === device.keys) return known.ids;
    const ids = new Set<BatchId>();
    this.#promised.set(device, { keys: device.keys, ids });
    return ids;
  }

  #of(process: ReplicaProcess): Known {
    const known = this.#known.get(process);
    if (known === undefined) throw new Error('a process is opened before it does anything');
    return known;
  }

  #branchesOf({ replica }: ReplicaProcess, known: Known): ReadonlyMap<ReplicaId, readonly Batch[]> {
    const { delivered } = replica;
    if (known.countedOf !== delivered.length) {
      known.countedOf = delivered.length;
      const unread = [...delivered].slice(known.batches.length) as Batch[];
      known.branches = branchesOf(this.#world, [...known.batches, ...unread]);
    }
    return known.branches;
  }
}

/** Whether the disk has all batches of a branch up to number `count`. */
function isStored(
  branches: ReadonlyMap<ReplicaId, readonly Batch[]>,
  name: ReplicaId,
  count: number,
  { confirmed }: Known,
): boolean {
  const batches = (branches.get(name) ?? []).filter(({ sequence }) => sequence < count);
  return (
    count === 0 || (batches.at(-1)?.sequence === count - 1 && batches.every(({ id }) => confirmed.has(id)))
  );
}

/** By the name that clocks have for it, the batches of each branch in their order. */
function branchesOf({ crypto }: World, delivered: readonly Batch[]): Map<ReplicaId, Batch[]> {
  const siblings = new Map<string, number>();
  const parentOf = ({ replicaId, previous }: Batch): string => previous ?? replicaId;
  for (const batch of delivered) siblings.set(parentOf(batch), (siblings.get(parentOf(batch)) ?? 0) + 1);
  const nameOf = new Map<BatchId, ReplicaId>();
  const branches = new Map<ReplicaId, Batch[]>();
  for (const batch of delivered) {
    const { id, replicaId, previous } = batch;
    const parts = (siblings.get(parentOf(batch)) ?? 0) > 1;
    const before = previous === undefined ? replicaId : (nameOf.get(previous) as ReplicaId);
    const name = parts ? virtualReplicaOf(crypto, replicaId, id) : before;
    nameOf.set(id, name);
    const branch = branches.get(name);
    if (branch === undefined) branches.set(name, [batch]);
    else branch.push(batch);
  }
  return branches;
}

function rowOf({ node }: ReplicaProcess, replicaId: ReplicaId, sequence: number): string {
  return `${String(node.device.index)} ${replicaId} ${String(sequence)}`;
}
