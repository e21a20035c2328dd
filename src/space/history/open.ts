/** Opens a replica on a disk that has packs or a checkpoint. The entry point of this folder. */
import type { ReplicaConfig } from '../../replica/config.ts';
import { isCheckpoint } from '../../replica/history/checkpoint.ts';
import { checkpointVersion } from '../../replica/history/history.ts';
import { PackDirectory } from '../../replica/history/pack-directory.ts';
import { openWithHistory, type openReplica } from '../../replica/open-replica.ts';
import type { Replica } from '../../replica/replica.ts';
import type { PackReader, Snapshot, StoredSpace, StoreTransaction } from '../../storage/store.ts';
import type { Batch } from '../../sync/batch.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { decodePack } from '../../sync/packs/pack.ts';
import type { Platform } from '../runtime/platform.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { LongHistory } from './long-history.ts';
import { readPack } from './stored-log.ts';

type Config = Omit<ReplicaConfig, 'replicaId' | 'incarnation'>;

/** Leaves a replica's constructor. It never leaves this module. */
class UnusableCheckpoint extends Error {
  /** It may be usable with these blocks of its index. */
  readonly blockKeys: readonly string[];

  constructor(blockKeys: readonly string[] = []) {
    super();
    this.blockKeys = blockKeys;
  }
}

export class HistoryEngine {
  readonly #reader: PackReader;

  constructor(reader: PackReader) {
    this.#reader = {
      packKeys: () => reader.packKeys(),
      readPacks: keys => reader.readPacks(keys),
      reclaim: reader.reclaim,
    };
  }

  get reader(): PackReader {
    return this.#reader;
  }

  /** From the checkpoint and what has come since. Undefined if the whole log must be read instead. */
  async resume(
    platform: Platform,
    config: Config,
    stored: StoredSpace,
    incarnationMin: number,
  ): Promise<Replica | undefined> {
    const { snapshot } = stored;
    if (snapshot === undefined || !isCheckpoint(snapshot.state) || stored.damaged.length > 0)
      return undefined;
    const { directory, packed } = await this.#unpack(stored, snapshot);
    const open = (blocks?: readonly (Uint8Array | undefined)[]): Replica =>
      openWithHistory(config, stored, incarnationMin, port => {
        const history = new LongHistory(port, platform, this.#reader, directory);
        const { index } = history;
        const logs = port.restoreCheckpoint(snapshot.state, history);
        if (logs === undefined) throw new UnusableCheckpoint();
        if (blocks && index.blocks.every((block, at) => index.fill(block, blocks[at]))) index.loadedFrom = 0;
        history.summary.count = index.size;
        port.replay(stored, packed, logs);
        // A fork, which renames what the checkpoint holds, a gap, or a dependency that only a block knows.
        if (port.log.waitingCount > 0) throw new UnusableCheckpoint(index.blocks.map(({ key }) => key));
      });
    try {
      try {
        return open();
      } catch (error) {
        if (!(error instanceof UnusableCheckpoint) || error.blockKeys.length === 0) throw error;
        return open(await this.#reader.readPacks(error.blockKeys));
      }
    } catch (error) {
      if (error instanceof UnusableCheckpoint) return undefined;
      throw error;
    } finally {
      // The platform holds `stored` while the space is open, and a checkpoint has megabytes.
      Object.assign(snapshot, { state: Uint8Array.of(checkpointVersion) });
    }
  }

  /** Reads all packs of `read`. The result also takes those that `journal` has by the time of its call. */
  async opener(
    platform: Platform,
    read: StoredSpace,
    journal: readonly StoreTransaction[],
  ): Promise<typeof openReplica> {
    const { directory, packed } = await this.#unpack(read);
    return (config, stored, incarnationMin) => {
      // The batches of our own packs are in `stored` too, with their signatures.
      const received = journal.filter(transaction => transaction.packed === undefined);
      for (const { key, bytes } of received.flatMap(({ packs = [] }) => packs)) {
        const batches = directory.packs.has(key) ? undefined : decodePack(nobleCrypto, bytes);
        if (batches?.ok !== true) continue;
        packed.push(...batches.value);
        directory.add(key, false);
      }
      return openWithHistory(config, stored, incarnationMin, port => {
        new LongHistory(port, platform, this.#reader, directory);
        port.replay(stored, packed);
      });
    };
  }

  /** The history of the runtime's replica, which begins now if it had none. Its log must have been read. */
  attach(runtime: SpaceRuntime): LongHistory {
    const { replica } = runtime;
    const history =
      (replica.history as LongHistory | undefined) ??
      new LongHistory(replica.historyPort, runtime.platform, this.#reader, new PackDirectory());
    history.run(runtime);
    return history;
  }

  async #unpack({ packs = [] }: StoredSpace, beyond?: Snapshot) {
    const directory = new PackDirectory();
    directory.merge(packs);
    const unpacked: Batch[][] = [];
    for (const [key, ranges] of directory.packs)
      if (ranges.some(({ replicaId, from, count }) => from + count > (beyond?.clock.get(replicaId) ?? 0)))
        unpacked.push(await readPack(nobleCrypto, this.#reader, directory, key));
    // Any order will do. In this one, few batches have to wait.
    unpacked.sort(([a], [b]) => (a?.stamp.wallMs ?? 0) - (b?.stamp.wallMs ?? 0));
    return { directory, packed: unpacked.flat() };
  }
}
