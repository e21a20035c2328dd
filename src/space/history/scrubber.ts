/** Reads a long log again, slowly, and asks peers for what the disk has lost (PACK7). */
import type { ReplicaId } from '../../base/ids.ts';
import { clockSentMax } from '../../base/limits.ts';
import { scrubEveryMs, scrubRestMs } from '../../replica/disk/scrubber.ts';
import { encodeSyncMessage } from '../../sync/messages.ts';
import { span } from '../../sync/numbers.ts';
import { rangesOf } from '../../sync/packs/key.ts';
import type { Context } from './context.ts';

export class Scrubber {
  dueMs: number;
  readonly #context: Context;
  /** A session is shorter than a pass, so each begins somewhere else. */
  #next: number;
  #readInPass = 0;
  #repairs = 0;

  constructor(context: Context) {
    this.#context = context;
    this.dueMs = context.nowMs + scrubEveryMs;
    this.#next =
      Math.floor(context.runtime.platform.clock.wallMs()) % Math.max(1, context.state.summary.count);
  }

  async step(): Promise<boolean> {
    const context = this.#context;
    const { log, summary, unit } = context.state;
    await context.idle();
    if (this.#readInPass === 0) await this.#checkHeads();
    const logIndexes = log.slice(span(this.#next, Math.min(summary.count, this.#next + unit)));
    log.dropCache();
    await log.readDisk(logIndexes);
    this.#next = (this.#next + logIndexes.length) % Math.max(1, summary.count);
    this.#readInPass += logIndexes.length;
    if (this.#readInPass >= summary.count) this.#readInPass = 0;
    this.dueMs = context.nowMs + (this.#readInPass === 0 ? scrubRestMs : scrubEveryMs);
    return false;
  }

  async #checkHeads(): Promise<void> {
    const { log, port } = this.#context.state;
    const step = await log.disk.scrub(undefined, 1);
    for (const record of step.ok ? step.damaged : []) port.repair(record);
  }

  async repair(): Promise<boolean> {
    const context = this.#context;
    const { log, port, summary } = context.state;
    // A damaged pack (a record with many batches) is deleted only once the disk has all of its batches again.
    for (const key of [...log.directory.damaged]) {
      const logIndexes = rangesOf(key).flatMap(range => log.logIndexesOf(range));
      if (logIndexes.some(logIndex => logIndex >= summary.count || log.lost.has(logIndex))) continue;
      const found = await log.readDisk(logIndexes);
      const isWhole =
        countLacked(context.state, key) === 0 && logIndexes.every(logIndex => found.has(logIndex));
      if (!isWhole || !log.directory.damaged.has(key)) continue;
      await context.commit({ droppedPacks: [key] });
      log.directory.setRepaired(key);
    }
    const from = new Map<ReplicaId, number>();
    for (const logIndex of log.lost) {
      const name = port.log.nameAt(logIndex);
      if (from.size < clockSentMax)
        from.set(name, Math.min(port.log.at(logIndex).sequence, from.get(name) ?? Infinity));
    }
    const links = port.links();
    const link = links[this.#repairs++ % links.length];
    if (link !== undefined && from.size > 0)
      context.send(link, encodeSyncMessage({ type: 'lacking', goesOn: false, from }));
    context.flush();
    return false;
  }
}

/** How many batches of this pack the log should have and does not. Sync brings them like any others. */
export function countLacked({ port: { log, config, devices } }: Context['state'], key: string): number {
  return rangesOf(key).reduce((sum, { replicaId, from, count }) => {
    const deviceKey = devices.keyOf(replicaId);
    if (log.forked.has(replicaId) || (deviceKey && config.gate?.mayWrite(deviceKey)) === false) return sum;
    return sum + Math.min(count, Math.max(0, from + count - (log.clock.get(replicaId) ?? 0)));
  }, 0);
}
