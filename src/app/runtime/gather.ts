/**
 * Starts everything that opening a space has to wait for: the device's keys, a tab index, the disk, and for a
 * joiner the connection to peers. It is little code with long waits. So the page starts it first, and the
 * screens and engines load meanwhile (docs/adr/0019-after-the-first-frame.md).
 */
import type { SpaceKeys, SpaceLink } from '../../base/space-keys.ts';
import type { SpaceId } from '../../base/ids.ts';
import { makeDeviceKeys, publicKeysOf } from '../../storage/indexeddb/device-keys.ts';
import type { DeviceKeys, PublicKeys, StoredKeys } from '../../storage/indexeddb/device-keys.ts';
import { IndexedDbStore } from '../../storage/indexeddb/indexeddb-store.ts';
import { SeenStore } from '../../storage/indexeddb/seen-store.ts';
import { ProfileStore, type SpaceRecord } from '../../storage/indexeddb/profile-store.ts';
import { storedAside, removedKeyOf } from '../../storage/indexeddb/spaces-aside.ts';
import type { StoredSpace } from '../../storage/store.ts';
import { newSecret } from '../../space/new-secret.ts';
import { claimTabIndex, type TabClaim } from '../../space/runtime/tab-locks.ts';
import { load } from '../chunks.ts';
import { isRouteOf, type Route } from '../session/route.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { AccessChunk } from '../../space/runtime/platform.ts';
import { mailboxKeysOf } from '../../services/mailbox/keys.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { requestOf } from '../../space/web/mailbox-http.ts';
import { EarlyMailbox } from './early-mailbox.ts';
import { EarlySockets } from './early-sockets.ts';
import { firstProfile } from '../people/first-profile.ts';
import type { PeopleContext } from './local-people.ts';
import { TabNetwork } from './tab-network.ts';
import { pageServers } from '../session/page-servers.ts';
import { storedPreference } from '../../ui/preferences.ts';
import { spaceKeysSoon } from './space-keys-soon.ts';
import { webLocks } from '../../space/tab/web-locks.ts';
import type { TabInTheWay } from '../../space/services/primary-tab.ts';
import { MemberStateStore } from '../../storage/indexeddb/member-state-store.ts';

/**
 * `not-here`: the address names a page in a space that this device does not have. `no-spaces`: the
 * address asks for the device's own spaces or settings, but it has none.
 */
type OpenFailureReason = 'slots' | 'store' | 'damaged' | 'not-here' | 'no-spaces';

export class OpenFailure extends Error {
  override readonly name = 'OpenFailure';
  readonly reason: OpenFailureReason;
  constructor(reason: OpenFailureReason, cause?: unknown) {
    super(`the space could not be opened: ${reason}`, { cause });
    this.reason = reason;
  }
}

/** The device's own state, and what it knows about the space. */
interface OwnSide {
  readonly keys: DeviceKeys;
  readonly device: PublicKeys;
  readonly profile: Profile;
  /** The profile was made just now, and nobody knows it yet. */
  readonly isNewProfile: boolean;
  readonly profiles: ProfileStore;
  readonly record: SpaceRecord;
}

/** Everything that open-space.ts needs to open a space. */
export interface Gathered extends OwnSide {
  /** Loaded if the device has a keyring of the space. */
  readonly locks: AccessChunk | undefined;
  readonly spaceKeys: SpaceKeys;
  /** The user is joining by an invitation. */
  readonly isJoiner: boolean;
  readonly tabNetwork: TabNetwork;
  /** For a joiner who is new to the space. */
  readonly earlyMailbox: EarlyMailbox | undefined;
  readonly tabClaim: TabClaim;
  readonly store: IndexedDbStore;
  readonly stored: StoredSpace;
  readonly meetings: PeopleContext['meetings'];
}

export interface GatherOptions {
  readonly invited: SpaceLink | undefined;
  /** The servers in its query. */
  readonly named: readonly string[];
  readonly route: Route | undefined;
  /** Opening has to wait for another tab. */
  readonly blocked: (by: TabInTheWay) => void;
  /** A joiner's first requests to the server have been made. */
  readonly underWay: () => void;
}

/**
 * If the browser cannot hold a device, rejects with `MissingInBrowser` before anything of the space is
 * stored.
 */
export async function gather(options: GatherOptions): Promise<Gathered> {
  try {
    return await gatherAll(options);
  } catch (error) {
    // Whatever else went wrong: if the browser lacks what a device needs, that is the reason.
    if (!(error instanceof OpenFailure)) await makeDeviceKeys();
    throw error;
  }
}

async function gatherAll({ invited, named, route, blocked, underWay }: GatherOptions): Promise<Gathered> {
  const isJoiner = invited !== undefined;
  const sockets = new EarlySockets();
  const goesAhead = isJoiner && navigator.onLine;
  // What comes over the network takes longest.
  if (goesAhead) {
    load.links().catch(() => undefined);
    sockets.open(pageServers(named));
    // The browser requests a module at the end of the task.
    await Promise.resolve();
  }
  const knownIds = storedAside().map(({ spaceId }) => spaceId);
  const opening = ProfileStore.open();
  // If this fails before the keys are here, the code below notices.
  opening.catch(() => undefined);
  const known = invited ?? (await unlessStuck(recordOf(route, await opening), blocked));
  // A new device has no keys yet. They are made while its disk gives its first answers.
  const made = isJoiner || known === undefined ? makeDeviceKeys() : undefined;
  made?.catch(() => undefined);
  const openDisk = (space: Pick<SpaceRecord, 'spaceId' | 'secret'>) => {
    const opened = { ...space, openedMs: Date.now(), ...(named.length > 0 ? { named } : {}) };
    const side = ownSide(opening, known === undefined ? { ...opened, founds: true } : opened, made);
    return Promise.all([
      unlessStuck(side, blocked),
      openStore(space.spaceId, blocked),
      unlessStuck(openMeetings(space.spaceId), blocked),
    ]);
  };
  // A space that the device knows is read while its keys are derived.
  const early = known && 'spaceId' in known ? openDisk({ spaceId: known.spaceId }) : undefined;
  early?.catch(() => undefined);
  const { spaceKeys, locks, ...first } = await keysFor(known, opening, made);
  const earlyMailbox =
    goesAhead && !knownIds.includes(spaceKeys.spaceId) ? pollMailbox(spaceKeys) : undefined;
  underWay();
  const disk = early ?? openDisk({ spaceId: spaceKeys.spaceId, ...first });
  // The disk is already busy with the read.
  const tabNetwork = new TabNetwork(spaceKeys, sockets, goesAhead, pageServers(named));
  try {
    const [[own, kept, meetings]] = await Promise.all([disk, goesAhead ? tabNetwork.goAhead() : undefined]);
    return { locks, spaceKeys, isJoiner, tabNetwork, earlyMailbox, meetings, ...own, ...kept };
  } catch (error) {
    // Leave the room, so that peers do not wait for a tab that never connects.
    tabNetwork.close();
    throw error;
  }
}

/** A small transaction that takes this long waits for one of a frozen tab (AGREE39). */
const stuckAfterMs = 8000;

function unlessStuck<Value>(transaction: Promise<Value>, blocked: GatherOptions['blocked']): Promise<Value> {
  const timer = setTimeout(() => blocked('frozen-transaction'), stuckAfterMs);
  return transaction.finally(() => clearTimeout(timer));
}

function pollMailbox({ storage }: SpaceKeys): EarlyMailbox | undefined {
  const [server] = pageServers();
  const { token } = mailboxKeysOf(nobleCrypto, storage);
  return server === undefined ? undefined : new EarlyMailbox(server, token, requestOf);
}

/** The keys under which a space opens; without `known`, a new one. `secret`: for the device to store. */
async function keysFor(
  known: SpaceLink | SpaceRecord | undefined,
  opening: Promise<ProfileStore>,
  made: Promise<StoredKeys> | undefined,
): Promise<Pick<Gathered, 'spaceKeys' | 'locks'> & Pick<SpaceRecord, 'secret'>> {
  let held: SpaceRecord;
  if (known !== undefined && 'spaceId' in known) held = known;
  else if (known?.locked !== undefined) {
    const { secret, locked } = known;
    const [{ keyringWith }, profiles] = await Promise.all([load.spaceAccess(), opening, made]);
    held = await profiles.storeKeyring(locked.spaceId, space => keyringWith(space, secret, locked));
  } else {
    const secret =
      known?.secret ?? (await newSecret(await (await opening).signingKey(made ?? makeDeviceKeys())));
    const spaceKeys = await spaceKeysSoon(secret);
    // A joiner does not wait for the disk to learn that it has no keyring. The space list's copy in local
    // storage knows.
    const isRestricted = storedAside().some(
      ({ spaceId, keyring }) => spaceId === spaceKeys.spaceId && keyring,
    );
    const kept =
      isRestricted && (await (await opening).spaces()).find(({ spaceId }) => spaceId === spaceKeys.spaceId);
    if (!kept) return { spaceKeys, locks: undefined, secret };
    held = kept;
  }
  const { secret, keyring } = held;
  if (secret && !keyring) return { spaceKeys: await spaceKeysSoon(secret), locks: undefined };
  const locks = await load.spaceAccess();
  return { spaceKeys: locks.keysOf(held), locks };
}

/**
 * The record of the space that the route names, or of the last one. Undefined: this device has no
 * space, and the address asks for none. If the named space is not here, this throws: people would
 * take an empty space for it.
 */
async function recordOf(route: Route | undefined, profiles: ProfileStore): Promise<SpaceRecord | undefined> {
  const spaces = await profiles.spaces();
  if (route === undefined || location.hash.includes('/add/')) return spaces[0];
  const named = spaces.find(({ spaceId }) => isRouteOf(route, spaceId));
  if (named === undefined) throw new OpenFailure(route.type === 'document' ? 'not-here' : 'no-spaces');
  return named;
}

/** Loads the device's own state, and records `space` as known. */
async function ownSide(
  opening: Promise<ProfileStore>,
  space: SpaceRecord,
  made: Promise<StoredKeys> | undefined,
): Promise<OwnSide> {
  const profiles = await opening;
  // Without keys nothing is written.
  await made;
  const [keys, profile, held] = await Promise.all([
    profiles.deviceKeys(made).then(async own => ({ keys: own, device: await publicKeysOf(own) })),
    profileOf(profiles),
    profiles.storeSpace(space),
  ]);
  const { losses = Number(storedPreference(removedKeyOf(space.spaceId)) ?? 0) } = held;
  return { ...keys, ...profile, profiles, record: { ...held, losses } };
}
async function profileOf(profiles: ProfileStore): Promise<Pick<OwnSide, 'profile' | 'isNewProfile'>> {
  const kept = await profiles.profile();
  if (kept !== undefined) return { profile: kept, isNewProfile: false };
  const first = firstProfile();
  await profiles.setProfile(first);
  return { profile: first, isNewProfile: true };
}

async function openStore(
  spaceId: SpaceId,
  blocked: GatherOptions['blocked'],
): Promise<Pick<Gathered, 'tabClaim' | 'store' | 'stored'>> {
  const opening = IndexedDbStore.open(spaceId, { blocked: () => blocked('older-version') });
  opening.catch(() => undefined);
  const tabClaim = await claimTabIndex(webLocks, spaceId);
  if (tabClaim === undefined) {
    opening.then(
      store => store.close(),
      () => undefined,
    );
    throw new OpenFailure('slots');
  }
  const store = await opening.catch((cause: unknown) => {
    tabClaim.release();
    throw new OpenFailure('store', cause);
  });
  // The whole read may take long for other reasons.
  if (tabClaim.number > 0) {
    const seats = new MemberStateStore(spaceId);
    await unlessStuck(seats.readToken(), blocked).finally(() => seats.close());
  }
  return { tabClaim, store, stored: await store.resume() };
}

/** The last-seen times are useful, but a space also opens without them. */
async function openMeetings(spaceId: SpaceId): Promise<PeopleContext['meetings']> {
  try {
    const store = await SeenStore.open(spaceId);
    return { store, known: await store.all() };
  } catch {
    return { store: { store: () => Promise.resolve(), close: () => undefined }, known: [] };
  }
}
