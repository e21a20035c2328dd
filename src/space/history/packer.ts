/**
 * Replaces stored batches by packs (compressed runs of them), one transaction a pack (PACK4). It also
 * deletes the inner signatures and fingerprints that versions up to 2.0 stored beside their packs (PACK9).
 */
import { assert } from '../../base/assert.ts';
import type { OutboxRow, StoreTransaction } from '../../storage/store.ts';
import { isSigned, type Batch } from '../../sync/batch.ts';
import { countFitting, decodePack, encodePack } from '../../sync/packs/pack.ts';
import type { Context } from './context.ts';

/** Half a pack is enough once the log has not grown for this long. */
const quietMs = 3000;

export class Packer {
  readonly #context: Context;
  /** The log indexes before `#next` that no pack holds. */
  #loose: number[] = [];
  #next: number;
  #grownMs = 0;
  /** When a pack last replaced records whose space has not been reclaimed. */
  #packedMs = Infinity;
  /** What an earlier visit left is packed even if it is little. */
  readonly #inherited: number;
  #running: Promise<boolean> = Promise.resolve(false);

  constructor(context: Context) {
    this.#context = context;
    const { port, log, summary } = context.state;
    this.#next = this.#inherited = summary.count;
    for (const name of port.log.clock.keys())
      this.#next = Math.min(this.#next, port.log.logIndexIn(name, log.directory.firstLoose(name)));
  }

  get isDue(): boolean {
    return this.#context.state.log.directory.obsoleteKeys.length > 0 || this.#isPackDue(false);
  }

  #isPackDue(isUrgent: boolean): boolean {
    const { nowMs, state } = this.#context;
    const { summary, unit, port } = state;
    // Tabs share the disk. The first gets a head start, so that they seldom pack the same batches.
    const lag = isUrgent ? 0 : port.config.tabIndex * (unit / 4);
    // One early loose batch must not make a single tick walk through the whole log.
    const end = Math.min(summary.count, isUrgent ? Infinity : this.#next + 32 * unit);
    for (; this.#next < end && this.#loose.length < 2 * unit + lag; this.#next++) {
      if (this.#isLoose(this.#next)) this.#loose.push(this.#next);
      this.#grownMs = nowMs;
    }
    const isInherited = (this.#loose[unit / 4 + lag] ?? Infinity) < this.#inherited;
    const count = this.#loose.length - lag;
    return (
      count >= (isUrgent ? unit / 4 : 2 * unit) ||
      (nowMs - this.#grownMs >= quietMs * (1 + port.config.tabIndex) && (count >= unit || isInherited))
    );
  }

  /** Makes one pack, if one is due. `isUrgent`: also a small one, and without waiting for a pause. */
  step(isUrgent = false): Promise<boolean> {
    const step = (): Promise<boolean> => this.#step(isUrgent);
    return (this.#running = this.#running.then(step, step));
  }

  async #step(isUrgent: boolean): Promise<boolean> {
    const context = this.#context;
    const { log, port, unit } = context.state;
    const { crypto } = port.config;
    await log.refresh();
    if (log.directory.obsoleteKeys.length > 0) {
      await context.commit({ droppedPacks: log.directory.obsoleteKeys });
      log.directory.obsoleteKeys = [];
      this.#packedMs = context.nowMs;
    }
    this.#loose = this.#loose.filter(logIndex => this.#isLoose(logIndex));
    if (!this.#isPackDue(isUrgent) || context.runtime.state !== 'running') return false;
    const logIndexes = log.slice(this.#loose.slice(0, 2 * unit));
    const read = (await log.read(logIndexes)).filter(isSigned);
    const batches = read.slice(0, countFitting(read));
    if (batches.length === 0) {
      // They are lost, or the first is too large.
      this.#loose.splice(0, read.length === 0 ? logIndexes.length : 1);
      return true;
    }
    await context.idle();
    const pack = encodePack(crypto, batches);
    await context.idle();
    const unpacked = decodePack(crypto, pack.bytes);
    assert(
      unpacked.ok && batches.every(({ id }, at) => unpacked.value[at]?.id === id),
      'a pack holds what it replaces',
    );

    await context.commit({
      packs: [pack],
      packed: batches.map(({ replicaId, sequence, id }) => ({ replicaId, sequence, batchId: id })),
      ...this.#thinOutbox(batches),
    });
    log.directory.add(pack.key);
    this.#packedMs = context.nowMs;
    return true;
  }

  /** It keeps the disk busy, so it waits until packing and typing have paused. */
  get isReclaimDue(): boolean {
    return this.#context.nowMs - Math.max(this.#packedMs, this.#grownMs) >= quietMs;
  }
  async reclaim(): Promise<boolean> {
    this.#packedMs = Infinity;
    await this.#context.state.log.disk.reclaim?.();
    return false;
  }

  #isLoose(logIndex: number): boolean {
    const { log, port } = this.#context.state;
    return log.directory.keyAt(port.log.at(logIndex)) === undefined;
  }

  /**
   * A person who writes alone has an outbox row (no other device has this yet) for every batch. The first of
   * each log carries the same information.
   */
  #thinOutbox(batches: readonly Batch[]): Pick<StoreTransaction, 'outbox' | 'settled'> {
    const { devices, log } = this.#context.state.port;
    const own = new Set(devices.ownReplicas);
    const firsts = new Map<string, OutboxRow>();
    const settled: OutboxRow[] = [];
    for (const { replicaId, sequence } of batches) {
      const first = Math.max(1, devices.settled.get(replicaId) ?? 1);
      if (!own.has(replicaId) || log.forked.has(replicaId) || sequence <= first) continue;
      firsts.set(replicaId, { replicaId, sequence: first });
      settled.push({ replicaId, sequence });
    }
    return { outbox: [...firsts.values()], settled };
  }
}
