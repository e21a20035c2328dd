/**
 * While a tab is open, the device's other spaces exchange changes with their mailboxes too. A look at a
 * mailbox's list of parts is cheap. Only if that has changed, or the space was open since, is its
 * replica opened, without links and without a member in its group.
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import { mailboxKeysOf } from '../../mailbox/keys.ts';
import { signEd25519 } from '../../net/webrtc/ed25519.ts';
import type { Replica } from '../../replica/replica.ts';
import { requestOf } from '../../space/mailbox/http.ts';
import { browserRandom } from '../../space/tab/browser-random.ts';
import { closedWell } from '../../space/tab/closed-well.ts';
import { Courier } from '../../space/tab/courier.ts';
import workerUrl from '../../space/tab/courier.worker.ts?worker&url';
import { isEmpty, openOwnReplica } from '../../space/tab/own-replica.ts';
import { claimSlot } from '../../space/tab/slot.ts';
import { TabDriver } from '../../space/tab/tab-driver.ts';
import { TabMailbox } from '../../space/tab/tab-mailbox.ts';
import { until } from '../../space/until.ts';
import { publicKeysOf } from '../../storage/indexeddb/device-keys.ts';
import { IndexedDbStore } from '../../storage/indexeddb/indexeddb-store.ts';
import { ProfileStore, type SpaceRecord } from '../../storage/indexeddb/profile-store.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { scriptUrl } from '../../ui/trusted.ts';
import { load } from '../chunks.ts';
import { pageServers } from '../session/page-servers.ts';
import { markNews } from '../session/space-news.ts';
import { setVisitMark, visitMarkOf } from './visit-marks.ts';

/** How long a visit waits for the disk before it closes. What is not stored by then is fetched again. */
const storedWithinMs = 10_000;
/** A visit ends where it follows a lock, and the next goes on in the new mailbox. */
const locksFollowedMax = 3;

const nothing = (): undefined => undefined;
const noLinks = {
  isClear: () => false,
  subscribe: () => nothing,
  ...{
    leftOnOutbox: nothing,
    drop: nothing,
    dial: nothing,
    tick: nothing,
    sendNote: nothing,
    close: nothing,
  },
  send: (): never => {
    throw new Error('a visit has no links');
  },
};

/** One tab of the device at a time. */
export async function visitOtherSpaces(isWanted: () => boolean): Promise<void> {
  await navigator.locks.request('peerloom other spaces', { ifAvailable: true }, async lock => {
    if (lock === null) return;
    const profiles = await ProfileStore.open();
    try {
      for (const space of await profiles.spaces())
        if (isWanted()) await visitIfDue(profiles, space).catch(console.warn);
    } finally {
      profiles.close();
    }
  });
}

async function visitIfDue(profiles: ProfileStore, record: SpaceRecord): Promise<void> {
  const { spaceId, openedMs } = record;
  const { held = [] } = await navigator.locks.query();
  if (held.some(({ name }) => name?.startsWith(`peerloom/${spaceId}/`))) return;
  const markOf = (ids: readonly string[]): string =>
    toHex(nobleCrypto.sha256(utf8(`${String(openedMs)} ${ids.toSorted().join()}`)));
  const [mark, ids] = [visitMarkOf(spaceId), await partIdsOf(record)];
  // Most spaces have no mailbox.
  if (mark === markOf(ids) || (mark === undefined && ids.length === 0)) return;
  const slot = await claimSlot(spaceId);
  try {
    for (let round = 0; slot?.number === 0 && round <= locksFollowedMax; round++) {
      const visited = await visit(profiles, (await profiles.space(spaceId)) ?? record);
      if (Array.isArray(visited)) setVisitMark(spaceId, markOf(visited));
      if (visited !== 'locked') return;
    }
  } finally {
    slot?.release();
  }
}

async function partIdsOf(record: SpaceRecord): Promise<string[]> {
  const { token } = mailboxKeysOf(nobleCrypto, (await load.spaceLocks()).keysOf(record).storage);
  // Only a space that somebody opens keeps its mailbox from expiring.
  const look = { type: 'fetch', token, isVisit: false, wantsBytes: false, known: [] } as const;
  for (const server of pageServers()) {
    const reply = await requestOf(server, look, new AbortController().signal);
    if (reply.type === 'parts' && reply.parts.length > 0) return reply.parts.map(({ id }) => id);
  }
  return [];
}

/** Resolves with the mailbox's parts, if nothing is left to do. The caller holds slot 0. */
async function visit(profiles: ProfileStore, held: SpaceRecord): Promise<string[] | 'locked' | undefined> {
  const { spaceId, losses = 0 } = held;
  const [{ SpaceLocks, gateOf, keysOf }, { documentEngine }, deviceKeys, profile, store] = await Promise.all([
    load.spaceLocks(),
    load.documentEngine(),
    profiles.deviceKeys(),
    profiles.profile(),
    IndexedDbStore.open(spaceId),
  ]);
  const stored = await store.resume();
  // A copy that the browser has lost is for its person to see.
  if (isEmpty(stored) || profile === undefined) {
    store.close();
    return undefined;
  }
  const [keys, device] = [keysOf(held), await publicKeysOf(deviceKeys)];
  const session = toHex(crypto.getRandomValues(new Uint8Array(16)));
  const { replica, uncleanStop } = await openOwnReplica(
    { keys, gate: gateOf(held, device.deviceKey), slot: 0, device, documents: documentEngine, session },
    { stored, store, profiles, wasShown: true, losses, isFounder: false },
  );
  const { privateKey } = deviceKeys.signing;
  const sign = (message: Uint8Array) => signEd25519(privateKey, message);
  const courier = new Courier(
    () => driver.tick(),
    () => new Worker(scriptUrl(workerUrl), { type: 'module' }),
  );
  courier.begin();
  courier.open(spaceId, privateKey);
  const driver: TabDriver = new TabDriver(replica, {
    mesh: noLinks,
    courier,
    sign,
    shown: effect => locks.shown(effect),
  });
  const followed = new AbortController();
  const locks: InstanceType<typeof SpaceLocks> = new SpaceLocks({
    driver,
    held,
    device,
    unsealingKey: deviceKeys.sealing.privateKey,
    keep: async change => (await profiles.keepKeyring(spaceId, ({ keyring }) => change(keyring))).keyring,
    read: () => profiles.keyring(spaceId),
    servers: { urls: [], random: browserRandom, openSocket: noLinks.send },
    mesh: noLinks,
    linkOf: fragment => fragment,
    reopen: () => followed.abort(),
  });
  const close = (): void => {
    // After an unclean stop, the next opening with links must still ask the others about our log.
    if (!uncleanStop) closedWell(spaceId, 0, replica.ownEnd);
    locks.close();
    driver.close();
    courier.close();
    removeEventListener('pagehide', close);
  };
  addEventListener('pagehide', close);
  try {
    driver.open(profile);
    await until(driver, () => replica.verification.type !== 'reading');
    const before = replica.delivered.length;
    const mailbox = new TabMailbox({
      driver,
      keys: () => keys,
      deviceKey: device.deviceKey,
      sign,
      servers: pageServers(),
      locks: () => Promise.resolve(locks),
      isUnattended: true,
    });
    const { failure } = await mailbox.sync();
    mailbox.close();
    if (hasOthersEdits(replica, before)) markNews(spaceId, true);
    const isMoving = locks.state.isMoving;
    const isDone = (): boolean => replica.status().whole && (!isMoving || followed.signal.aborted);
    const isStored = await until(driver, isDone, AbortSignal.timeout(storedWithinMs));
    if (isMoving) return 'locked';
    return isStored && (failure === undefined || failure === 'locked') ? mailbox.partIds : undefined;
  } finally {
    close();
  }
}

function hasOthersEdits(replica: Replica, from: number): boolean {
  for (let place = from; place < replica.delivered.length; place++) {
    const batch = replica.delivered.at(place);
    if (batch?.body.type === 'operations' && replica.deviceOf(batch.replicaId) !== replica.deviceId)
      return true;
  }
  return false;
}
