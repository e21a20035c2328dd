/**
 * Stores the older fingerprints (short hashes of batch ids) of the `BatchIndex` in blocks of their own, and
 * loads them after the space has opened (PACK11). Inside the checkpoint, the saved state from which a space
 * opens, they would be read at every opening and rewritten every few hundred keystrokes.
 */
import { blockKeyOf, isBlockKey, type BatchIndex } from '../../replica/history/batch-index.ts';
import { span } from '../../sync/numbers.ts';
import type { Context } from './context.ts';
import { ignoreExpected } from '../runtime/failures.ts';

/** The size of a block, in units. At least as many fingerprints stay in the checkpoint. */
const blockUnits = 8;
const blocksAtOnce = 16;

export class IndexBlocks {
  readonly #context: Context;
  readonly #index: BatchIndex;
  readonly #blockSize: number;
  #loading: Promise<void> | undefined;

  constructor(context: Context, index: BatchIndex) {
    this.#context = context;
    this.#index = index;
    this.#blockSize = blockUnits * context.state.unit;
  }

  /** Rejects if the disk does not answer, and can then be called again. */
  load(): Promise<void> {
    return (this.#loading ??= this.#load().finally(() => (this.#loading = undefined)));
  }
  async #load(): Promise<void> {
    const context = this.#context;
    const index = this.#index;
    const { log, port } = context.state;
    while (index.loadedFrom > 0) {
      await context.idle();
      const blocks = index.blocks.filter(({ from }) => from < index.loadedFrom).slice(-blocksAtOnce);
      const records = await log.disk.readPacks(blocks.map(({ key }) => key));
      for (const [at, block] of blocks.entries()) {
        if (!context.isOpen) return;
        if (!index.fill(block, records[at])) await this.#rebuild(block.from, block.to);
      }
      index.loadedFrom = blocks[0]?.from ?? 0;
    }
    if (!context.isOpen) return;
    port.releaseWaiting();
    context.flush();
  }

  /** The block is damaged, or another tab has deleted it. */
  async #rebuild(from: number, to: number): Promise<void> {
    const { log, port } = this.#context.state;
    for (let next = from; next < to;) {
      const logIndexes = log.slice(span(next, to));
      for (const batch of await log.read(logIndexes)) this.#index.learn(batch);
      next += logIndexes.length;
    }
    // If it stays missing, it is rebuilt at the next opening.
    if (log.lost.size === 0 && port.config.gate?.isBehind !== true)
      await this.#context.commit({ packs: [this.#record(from, to)] }).catch(ignoreExpected);
  }

  get isStoreDue(): boolean {
    return this.#index.size - this.#index.blocksEnd >= 2 * this.#blockSize;
  }

  /** Stores some blocks. Only then does the index, and so a checkpoint, name them. */
  async store(): Promise<boolean> {
    const context = this.#context;
    const index = this.#index;
    const size = this.#blockSize;
    const { log, port } = context.state;
    await context.idle();
    const count = Math.min(blocksAtOnce, Math.floor((index.size - index.blocksEnd) / size) - 1);
    const packs = span(0, count)
      .map(n => index.blocksEnd + n * size)
      .map(from => this.#record(from, from + size));
    await context.commit({ packs });
    for (const { key } of packs) index.addBlock(key, size);
    if (this.isStoreDue) return true;
    port.renewCheckpoint();
    // Each index has its own hash key, so a replay of the log leaves the blocks of an earlier one behind.
    const ours = new Set(index.blocks.map(({ key }) => key));
    const droppedPacks = (await log.disk.packKeys()).filter(key => isBlockKey(key) && !ours.has(key));
    if (port.config.tabIndex === 0 && droppedPacks.length > 0) await context.commit({ droppedPacks });
    return false;
  }

  /** For a disk that was cleared. */
  storeAgain(): Promise<void> {
    const loaded = this.#index.blocks.filter(({ from }) => from >= this.#index.loadedFrom);
    return this.#context.commit({ packs: loaded.map(({ from, to }) => this.#record(from, to)) });
  }

  #record(from: number, to: number) {
    const bytes = this.#index.fingerprints(from, to);
    return { key: blockKeyOf(this.#context.state.port.config.crypto.sha256(bytes)), bytes };
  }
}
