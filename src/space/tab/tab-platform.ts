/** The platform of a browser tab: IndexedDB, a Worker that signs and stores, and the page's lifecycle. */
import type { SpaceId } from '../../base/ids.ts';
import { firstIncarnation } from '../../replica/log/first-incarnation.ts';
import type { DeviceKeys, PublicKeys } from '../../storage/indexeddb/device-keys.ts';
import { IndexedDbStore } from '../../storage/indexeddb/indexeddb-store.ts';
import { beginNewLog } from '../../storage/indexeddb/new-log.ts';
import type { ProfileStore, SpaceRecord } from '../../storage/indexeddb/profile-store.ts';
import { watchAside } from '../../storage/indexeddb/spaces-aside.ts';
import { isEmpty, type StoredSpace } from '../../storage/store.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { ignoreExpected, TransientFailure } from '../runtime/failures.ts';
import type { Disk, Host, OpenedPlatform, Platform, Scheduler } from '../runtime/platform.ts';
import { webDevice } from '../web/device.ts';
import { webSystem } from '../web/system.ts';
import { endedCleanly, markCleanEnd, unmarkCleanEnd } from './clean-shutdown.ts';
import type { CommitWorkerClient } from './commit-worker-client.ts';
import { claimTabIndex, tryClaimTabIndex, type TabClaim } from '../runtime/tab-locks.ts';
import { MemberStateStore } from '../../storage/indexeddb/member-state-store.ts';
import { webLocks } from './web-locks.ts';
import { Verifying } from './verifying.ts';
import { nextTask, whenIdle } from './when-idle.ts';
import { testHook } from './test-hook.ts';
import { inspectionOf } from '../inspection.ts';

/** The caller has read these already, since the app does that while its other code loads. */
export interface TabStorage {
  readonly profiles: ProfileStore;
  readonly keys: DeviceKeys;
  readonly device: PublicKeys;
  readonly record: SpaceRecord;
  /** Released when the space closes. */
  readonly tabClaim: TabClaim;
  readonly stored: StoredSpace;
}

export interface TabAdapters extends Pick<Platform, 'network' | 'load'>, Pick<Scheduler, 'turns'> {
  readonly commitWorker: CommitWorkerClient;
  /** The space goes on if its page returns from the back/forward cache. The app reloads instead. */
  readonly isRestorable?: boolean;
}

/** The space was shown here before, but the browser has cleared it, or dropped what it could not read. */
export const wasCleared = ({ record, stored }: TabStorage): boolean =>
  record.place !== undefined && isEmpty(stored);

export async function openTabPlatform(
  storage: TabStorage,
  { commitWorker, network, load, turns, isRestorable = false }: TabAdapters,
): Promise<OpenedPlatform> {
  const { keys, device, record, tabClaim, stored } = storage;
  const { spaceId } = record;
  const ends = stored.heads.map(({ batchId }) => batchId);
  const wasClosedCleanly = endedCleanly(spaceId, tabClaim.number, ends);
  // After the page's own first reads and writes.
  if (!wasClosedCleanly && !isEmpty(stored)) whenIdle(() => void beginNewLog().catch(() => undefined));
  const verifying = new Verifying(commitWorker);
  commitWorker.open(spaceId, keys.signing.privateKey);
  return {
    initial: {
      credentials: record,
      stored,
      wasClosedCleanly,
      incarnationMin: await incarnationMinOf(storage),
      isFounder: record.founds === true,
    },
    platform: {
      ...{ ...webSystem, network, load },
      device: webDevice({
        ...device,
        signingKey: keys.signing.privateKey,
        decryptionKey: keys.sealing.privateKey,
      }),
      verify: (signed, answer) => verifying.verify(signed, answer),
      disk: diskOf(storage, commitWorker),
      host: hostOf(spaceId, isRestorable),
      pipelines: true,
      scheduler: {
        startTicks: tick => commitWorker.onTick(tick),
        setSlowTicks: isSlow => commitWorker.setSlow(isSlow),
        idle: whenIdle,
        nextTask,
        turns,
      },
    },
  };
}

async function incarnationMinOf(storage: TabStorage): Promise<number> {
  const { profiles, device, record, tabClaim, stored } = storage;
  const { spaceId, losses = 0, founds = false } = record;
  // Our logs went with what was cleared, and others may have them.
  if (wasCleared(storage)) return profiles.countLoss(spaceId);
  if (losses > 0 || !isEmpty(stored)) return losses;
  const first = firstIncarnation(
    { crypto: nobleCrypto, device, keys: record, tabIndex: tabClaim.number },
    founds,
  );
  void profiles.beginAt(spaceId, first).catch(ignoreExpected);
  return first;
}

/** Uses a database connection of its own: the other one is in the commit Worker. */
export async function readSpace(spaceId: SpaceId, how: 'load' | 'resume'): Promise<StoredSpace> {
  const store = await IndexedDbStore.open(spaceId);
  return store[how]().finally(() => store.close());
}

function diskOf(
  { profiles, keys, tabClaim: firstClaim, record }: TabStorage,
  commitWorker: CommitWorkerClient,
): Disk {
  const { spaceId } = record;
  const memberStates = new MemberStateStore(spaceId);
  let tabClaim = firstClaim;
  let claim: 'held' | 'released' | 'closed' = 'held';
  const isClosed = (): boolean => claim === 'closed';
  return {
    get tabIndex() {
      return tabClaim.number;
    },
    loadHistory: async () => (await import('./tab-history.ts')).tabHistory(spaceId),
    load: () => readSpace(spaceId, 'load'),
    resume: () => readSpace(spaceId, 'resume'),
    scrub: (after, recordsMax) => commitWorker.scrub(after, recordsMax),
    commit: commit => {
      if (commit.sign !== undefined) profiles.postponePosition(spaceId);
      return commitWorker.commit(commit);
    },
    readKeyring: () => profiles.keyring(spaceId),
    updateKeyring: async change =>
      (await profiles.storeKeyring(spaceId, held => change(held.keyring))).keyring,
    guardKey: (secret, replaced) => commitWorker.worksUnder(secret, replaced),
    markFounded: () => void profiles.founded(spaceId).catch(ignoreExpected),
    shared: {
      locks: webLocks,
      get memberLock() {
        return tabClaim.memberLock;
      },
      readToken: () => memberStates.readToken(),
      readMemberStates: () => memberStates.readMemberStates(),
      raiseToken: () => memberStates.raiseToken(),
    },
    clearable: {
      get isCleared() {
        return commitWorker.isCleared;
      },
      refill: async (profile, log, { tabIndex, agreement }) => {
        await profiles.refill(record, profile);
        const store = await IndexedDbStore.open(spaceId);
        try {
          const token = await memberStates.restoreToken();
          // Refused if another tab has the device's vote by now, and then its rows count.
          await store.commit({
            agreement,
            fencingToken: tabIndex === 0 ? token : undefined,
            durability: 'strict',
          });
          const result = await store.commit(log);
          if (!result.ok) throw new TransientFailure(`the disk refuses: ${result.reason}`, result);
        } finally {
          store.close();
        }
        commitWorker.open(spaceId, keys.signing.privateKey);
      },
    },
    suspend: (cleanEnd, isIdle) => {
      if (claim !== 'held') return;
      markCleanEnd(spaceId, tabClaim.number, cleanEnd);
      if (!isIdle) return;
      claim = 'released';
      tabClaim.release();
    },
    restore: async () => {
      if (claim === 'released') {
        const next =
          (await tryClaimTabIndex(webLocks, spaceId, tabClaim.number)) ??
          (await claimTabIndex(webLocks, spaceId));
        if (next === undefined) throw new TransientFailure('the space is open in too many tabs');
        if (isClosed()) {
          next.release();
          return;
        }
        tabClaim = next;
        claim = 'held';
      }
      unmarkCleanEnd(spaceId, tabClaim.number);
    },
    close: cleanEnd => {
      if (claim === 'held') markCleanEnd(spaceId, tabClaim.number, cleanEnd);
      claim = 'closed';
      commitWorker.close();
      memberStates.close();
      tabClaim.release();
      return Promise.resolve();
    },
  };
}

/** Android goes from Wi-Fi to mobile without ever being offline. `change` also fires for each new estimate of speed. */
function onNetworkType(changed: () => void, signal: AbortSignal): void {
  const { connection } = navigator as { connection?: EventTarget & { readonly type?: string } };
  let type = connection?.type;
  const compare = (): void => {
    if (connection?.type !== type) changed();
    type = connection?.type;
  };
  connection?.addEventListener('change', compare, { signal });
}

function hostOf(spaceId: SpaceId, isRestorable: boolean): Host {
  return {
    isOnline: () => navigator.onLine,
    isVisible: () => !document.hidden,
    traits: () => ({
      isAlwaysOn: false,
      isInstalled: matchMedia('(display-mode: standalone)').matches,
      isMobile: matchMedia('(pointer: coarse) and (max-width: 899px)').matches,
    }),
    opened: runtime =>
      testHook()?.addRuntime(runtime, () => inspectionOf(runtime.driver, runtime.platform.network.mesh)),
    watch: (notify, signal) => {
      for (const type of ['online', 'offline'])
        addEventListener(type, () => notify('connectivity'), { signal });
      onNetworkType(() => notify('connectivity'), signal);
      const hidden = ({ persisted }: PageTransitionEvent): void =>
        notify(persisted && isRestorable ? 'suspend' : 'unload');
      addEventListener('pagehide', hidden, { signal });
      addEventListener('pageshow', ({ persisted }) => persisted && notify('restore'), { signal });
      document.addEventListener('visibilitychange', () => notify('visibility'), { signal });
      document.addEventListener('freeze', () => notify('freeze'), { signal });
      watchAside(spaceId, () => notify('keyring'), signal);
    },
  };
}
