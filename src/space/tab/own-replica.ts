/**
 * Opens the replica of one slot of this browser profile from what its disk holds, under the name
 * with which its log may continue.
 */
import type { Clock } from '../../base/ports.ts';
import type { ReplicaConfig } from '../../replica/config.ts';
import { firstIncarnation } from '../../replica/log/first-incarnation.ts';
import { openReplica, resumeReplica } from '../../replica/open-replica.ts';
import type { Replica } from '../../replica/replica.ts';
import type { IndexedDbStore } from '../../storage/indexeddb/indexeddb-store.ts';
import type { ProfileStore } from '../../storage/indexeddb/profile-store.ts';
import type { StoredSpace } from '../../storage/store.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { browserRandom } from './browser-random.ts';
import { wasClosedWell } from './closed-well.ts';

const browserClock: Clock = { monotonicMs: () => performance.now(), wallMs: () => Date.now() };

export function isEmpty({ batches, heads, snapshot, damaged }: StoredSpace): boolean {
  return batches.length + heads.length + damaged.length === 0 && snapshot === undefined;
}

/** What this device knows about the space beside its log. */
export interface OwnPast {
  /** What the disk gave for a quick start; `store` has the rest. */
  readonly stored: StoredSpace;
  readonly store: IndexedDbStore;
  readonly profiles: ProfileStore;
  /** Something of the space was shown here before. */
  readonly wasShown: boolean;
  /** The incarnation with which the device's logs begin there. */
  readonly losses: number;
  readonly isFounder: boolean;
}

export interface OwnReplica {
  readonly replica: Replica;
  /**
   * The space was shown before, but not even the end of our log is there. The browser has cleared
   * it, or thrown away what it could not read.
   */
  readonly wasCleared: boolean;
  readonly uncleanStop: boolean;
}

export type TabConfig = Pick<
  ReplicaConfig,
  'keys' | 'gate' | 'slot' | 'device' | 'documents' | 'session' | 'traced'
>;
const ports = {
  crypto: nobleCrypto,
  clock: browserClock,
  random: browserRandom,
  coalesces: true,
  pipelines: true,
};

/** Opens the replica that this tab has just stopped in order. `stored`: the whole store. */
export function reopenOwnReplica(given: TabConfig, stored: StoredSpace, incarnation: number): Replica {
  return openReplica({ ...given, ...ports }, stored, incarnation);
}

/** Closes the store: the courier, which keeps what is written, opens its own. */
export async function openOwnReplica(
  given: TabConfig,
  { stored, store, profiles, wasShown, losses, isFounder }: OwnPast,
): Promise<OwnReplica> {
  const { spaceId } = given.keys;
  const uncleanStop = !wasClosedWell(
    spaceId,
    given.slot,
    stored.heads.map(({ batchId }) => batchId),
  );
  const config = { ...given, ...ports, uncleanStop };
  // Our logs went with what was cleared, and others may have them.
  const wasCleared = wasShown && isEmpty(stored);
  let incarnation = wasCleared ? await profiles.countLoss(spaceId) : losses;
  if (incarnation === 0 && isEmpty(stored)) {
    incarnation = firstIncarnation(config, isFounder);
    void profiles.beginAt(spaceId, incarnation);
  }
  const replica =
    resumeReplica(config, stored, incarnation) ??
    openReplica(config, stored.snapshot === undefined ? stored : await store.load(), incarnation);
  store.close();
  return { replica, wasCleared, uncleanStop };
}
