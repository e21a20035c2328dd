/**
 * Opens a replica on a disk that has packs (compressed runs of batches) or a checkpoint (a saved state that
 * needs no replay). The entry point of this folder.
 */
import type { ReplicaConfig } from '../../replica/config.ts';
import type { SpaceState } from '../../replica/disk/snapshot.ts';
import { isCheckpoint, packsOfBranchesIn } from '../../replica/history/checkpoint.ts';
import { checkpointVersion, longLogBatches } from '../../replica/history/history.ts';
import { PackDirectory } from '../../replica/history/pack-directory.ts';
import { decodeShared, sharedCheckpointVersion } from '../../replica/history/shared-checkpoint.ts';
import { openWithHistory, type openReplica } from '../../replica/open-replica.ts';
import type { Replica } from '../../replica/replica.ts';
import type { BatchKey, PackReader, Snapshot, StoredSpace, StoreTransaction } from '../../storage/store.ts';
import type { Batch } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { shortKeyOf } from '../../sync/packs/key.ts';
import { decodePack } from '../../sync/packs/pack.ts';
import type { Platform } from '../runtime/platform.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { UnverifiedHistory } from './joiner/unverified-history.ts';
import { LongHistory } from './long-history.ts';
import { readPack } from './stored-log.ts';

type Config = Omit<ReplicaConfig, 'replicaId' | 'incarnation'>;

/** Thrown out of a replica's constructor, and always caught in this module. */
class UnusableCheckpoint extends Error {}

/** Like `openReplica`. Undefined if the whole log must be read instead. */
export type Resumer = (config: Config, stored: StoredSpace, incarnationMin: number) => Replica | undefined;

interface Unpacked {
  readonly directory: PackDirectory;
  readonly packed: Batch[];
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
    let waiting: LongHistory | undefined;
    const open = await this.resumer(platform, stored, [], history => (waiting = history), false);
    let replica = open?.(config, stored, incarnationMin);
    if (replica === undefined && waiting !== undefined) {
      // A later batch may have a dependency whose fingerprint is unknown or, under a shared checkpoint, that only
      // the stored batch itself names.
      const { index, port } = waiting;
      await waiting.search(port.log.awaited);
      const reopen = await this.resumer(platform, stored, [], history => history.index.learnFrom(index));
      replica = reopen?.(config, stored, incarnationMin);
    }
    // The platform holds `stored` while the space is open, and a checkpoint has megabytes.
    if (stored.snapshot) Object.assign(stored.snapshot, { state: Uint8Array.of(checkpointVersion) });
    return replica;
  }

  /**
   * Reads the packs beyond the checkpoint of `read`, if it has one. `journal`: as for `opener`. `restored` sees
   * each history that the checkpoint has filled, before the rest is replayed.
   */
  async resumer(
    platform: Platform,
    read: StoredSpace,
    journal: readonly StoreTransaction[],
    restored?: (history: LongHistory) => void,
    readsCovered = true,
  ): Promise<Resumer | undefined> {
    const { snapshot } = read;
    const isShared = snapshot?.state[0] === sharedCheckpointVersion;
    if (snapshot === undefined || !(isShared || isCheckpoint(snapshot.state)) || read.damaged.length > 0)
      return undefined;
    const covered = isShared && readsCovered ? await coveredOnDisk(platform, snapshot) : [];
    const { directory, packed } = await this.#unpack(
      read,
      snapshot,
      new Set(packsOfBranchesIn(snapshot.state)),
    );
    return (config, stored, incarnationMin) => {
      // A fork has dropped it meanwhile.
      if (journal.some(transaction => transaction.snapshot === null)) return undefined;
      addReceived({ directory, packed }, journal);
      try {
        return openWithHistory(config, stored, incarnationMin, port => {
          const history = new LongHistory(port, platform, this.#reader, directory);
          const state = isShared
            ? restoreShared(history, snapshot.state)
            : port.restoreCheckpoint(snapshot.state, history);
          if (state === undefined || isErased(history, state)) throw new UnusableCheckpoint();
          history.summary.count = history.index.size;
          history.unverified?.assume(covered);
          restored?.(history);
          // What waits is a fork, which renames what the checkpoint holds, or lacks a dependency.
          if (!port.replay(stored, packed, state) || port.log.waitingCount > 0)
            throw new UnusableCheckpoint();
        });
      } catch (error) {
        if (error instanceof UnusableCheckpoint) return undefined;
        throw error;
      }
    };
  }

  /**
   * Reads all packs of `read`. The returned function also uses those that `journal` has by the time of its
   * call.
   */
  async opener(
    platform: Platform,
    read: StoredSpace,
    journal: readonly StoreTransaction[],
  ): Promise<typeof openReplica> {
    const { directory, packed } = await this.#unpack(read);
    return (config, stored, incarnationMin) => {
      addReceived({ directory, packed }, journal);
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

  async #unpack(
    { packs = [] }: StoredSpace,
    beyond?: Snapshot,
    skipped?: ReadonlySet<string>,
  ): Promise<Unpacked> {
    const directory = new PackDirectory();
    directory.merge(packs);
    const unpacked: Batch[][] = [];
    for (const [key, ranges] of directory.packs)
      if (
        skipped?.has(shortKeyOf(key)) !== true &&
        ranges.some(({ replicaId, from, count }) => from + count > (beyond?.clock.get(replicaId) ?? 0))
      )
        unpacked.push(await readPack(nobleCrypto, this.#reader, directory, key));
    // Any order will do. In this one, few batches have to wait.
    unpacked.sort(([a], [b]) => (a?.stamp.wallMs ?? 0) - (b?.stamp.wallMs ?? 0));
    return { directory, packed: unpacked.flat() };
  }
}

/** The single batches that a shared checkpoint covers. Few of them are stored: most come in packs. */
async function coveredOnDisk({ disk }: Platform, { clock }: Snapshot): Promise<BatchKey[]> {
  const covered: BatchKey[] = [];
  let after: BatchKey | undefined;
  do {
    const step = await disk.scrub(after, longLogBatches);
    if (!step.ok) break;
    for (const { replicaId, sequence, batchId } of step.whole)
      if (sequence < (clock.get(replicaId) ?? 0)) covered.push({ replicaId, sequence, batchId });
    after = step.next;
  } while (after !== undefined);
  return covered;
}

/** Its signatures were checked before it was stored. */
function restoreShared(history: LongHistory, signed: Uint8Array): SpaceState | undefined {
  const { port, index } = history;
  const shared = decodeShared(nobleCrypto, port.config.keys.spaceId, signed);
  if (!shared.ok) return undefined;
  const adopt = port.planAdoption(shared.value, history);
  if (typeof adopt === 'string') return undefined;
  history.unverified = new UnverifiedHistory(port, index, shared.value, signed, adopt());
  return shared.value.state;
}

function addReceived({ directory, packed }: Unpacked, journal: readonly StoreTransaction[]): void {
  // The batches of our own packs are among the single records too, with their signatures.
  const received = journal.filter(transaction => transaction.packed === undefined);
  for (const { key, bytes } of received.flatMap(({ packs = [] }) => packs)) {
    const batches = directory.packs.has(key) ? undefined : decodePack(nobleCrypto, bytes);
    if (batches?.ok !== true) continue;
    packed.push(...batches.value);
    directory.add(key);
  }
}

/**
 * Whether an erasure may have deleted batches of this checkpoint (ERASE12). It deletes all old packs at once,
 * and most batches are in those.
 */
function isErased({ port, index, log, unverified }: LongHistory, state: SpaceState): boolean {
  const { gate } = port.config;
  if (gate?.hasErased(index.logs, port.log) !== true) return false;
  // Nobody sends erased history.
  if (unverified !== undefined) return true;
  const packed = [...log.directory.packs.values()]
    .flat()
    .filter(({ replicaId, from, count }) => from + count <= (port.log.clock.get(replicaId) ?? 0))
    .reduce((sum, { count }) => sum + count, 0);
  return !gate.isBehind || port.isOfThisKey(state) || 2 * packed < index.size;
}
