/**
 * The keeper, the device that set a vault up. On each visit it gives the vault a new key after a key rotation
 * that invalidates links, and a file with the changes that the vault lacks. Each step is stored before the
 * next one depends on it, so the device or the vault may stop anywhere (src/services/vault/SPEC.md).
 */
import { concatBytes, equalBytes, toHex } from '../../base/bytes.ts';
import { vaultFileBytesMax } from '../../base/limits.ts';
import { isWritersStorage, type SpaceKeys } from '../../base/space-keys.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import { verifyEd25519 } from '../../net/webrtc/ed25519.ts';
import { lastCommitOf } from '../../replica/raft-group/lost-writes.ts';
import type { Replica } from '../../replica/replica.ts';
import { copyLog, requireMoved } from '../backup/copy-log.ts';
import { encryptBackup } from '../backup/encrypted-backup.ts';
import { encodeExtras } from '../backup/whole-backup.ts';
import { encodeOuterHeader, type Backup } from '../../sync/backup.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import {
  decodeEntry,
  encodeEntry,
  markOf,
  rekeyed,
  signedPartOf,
  type Entry,
} from '../../services/vault/entry.ts';
import { keyBytes } from '../../services/vault/link.ts';
import type { Listing } from '../../services/vault/messages.ts';
import {
  dropBefore,
  hasNewStore,
  planOf,
  receiptAfter,
  type Holding,
  type Receipt,
  type StoreVersion,
} from '../../services/vault/plan.ts';
import { LogReader, UnreadableLog } from '../reading/log-reader.ts';
import {
  attachedIn,
  makeRoom,
  putAttached,
  type AttachedFiles,
  type AttachedInVault,
} from './attachments.ts';
import { fetchFiles, type Ingest } from './fetch.ts';
import type { Network, Signer } from './room.ts';
import { Visit, VisitFailed } from './visit.ts';
import { until, type Watched } from '../until.ts';

/** How long the device's own disk may take for an entry. */
const storedWithinMs = 30_000;

/** What only this device knows. All its tabs share it, and losing it loses nothing in the vault. */
export interface Notes {
  /**
   * The key of a vault that has not answered yet. The space learns it only afterwards, so no
   * member can answer in the vault's place.
   */
  readonly pending?: Uint8Array | undefined;
  /** The key that was generated after a key rotation, so that two tabs do not generate two. */
  readonly drawn?: { readonly mark: string; readonly key: Uint8Array } | undefined;
  readonly receipt?: Receipt | undefined;
}

interface StoreCopy {
  readonly bytes: Uint8Array;
  readonly version: StoreVersion;
}

export interface StoredSpace {
  readonly keys: SpaceKeys;
  readonly device: Signer;
  readonly replica: Replica;
  readonly driver: Watched;
  readonly take: Ingest;
  /** `space.store`, as a backup has it. It takes time. */
  readonly store: () => StoreCopy | undefined;
  /** Undefined in a space that has never had an attached file. */
  readonly attached?: () => Promise<AttachedFiles | undefined>;
  /** Whether another tab has given the device a new key since this one last checked (LOCK19). */
  readonly isKeyReplaced?: () => Promise<boolean>;
  /** The value `vault` in the root of the catalogue. */
  readonly entry: { get(): unknown; set(value: Uint8Array): void };
  /** `set` changes the fields that it is given. */
  readonly notes: { get(): Notes; set(changed: Notes): void };
}

export interface Holdings extends Listing {
  readonly attached?: AttachedInVault;
}

/** `not-kept`: this device's disk refuses. `newer-version`: the vault has files that must stay. */
export class KeeperStopped extends Error {
  override readonly name = 'KeeperStopped';
  readonly reason: 'not-kept' | 'newer-version' | 'too-large';
  constructor(reason: KeeperStopped['reason']) {
    super(`the vault was not brought up to date: ${reason}`);
    this.reason = reason;
  }
}

export const generateKey = (): Uint8Array => crypto.getRandomValues(new Uint8Array(keyBytes));

export function holdingOf(space: StoredSpace): Holding {
  const { keys, replica } = space;
  const machine = isKeyShared(space) ? undefined : replica.group?.machine;
  const store = machine && lastCommitOf(machine);
  return { clock: new Map(replica.durableClock), mark: markOf(nobleCrypto, keys.storage), store };
}

/** Under an access list of a version up to 1.5, readers can open the vault's files. They must not get the store. */
const isKeyShared = ({ keys, replica: { gate } }: StoredSpace): boolean =>
  (gate?.access.accessLists.length ?? 0) > 0 && !isWritersStorage(keys.storage);

const storeOf = (space: StoredSpace): StoreCopy | undefined =>
  isKeyShared(space) ? undefined : space.store();

/**
 * While the access list in force leaves the earlier link valid: that list, and the storage key of that link.
 * Such a list removes nobody, so the links that people have saved must keep working (VAULT13).
 */
function keptLinkOf({ replica: { gate } }: StoredSpace): { lock: Uint8Array; key: Uint8Array } | undefined {
  const [accessList, another] = gate?.access.accessLists ?? [];
  const key = accessList?.keptLink === undefined || another !== undefined ? undefined : gate?.olderKeys()[0];
  return accessList && key && { lock: accessList.batch.bytes, key };
}

/** Whether the vault key of `entry` is known to somebody who has lost access since. */
export function needsNewKey(space: StoredSpace, { mark }: Entry): boolean {
  const good = [space.keys.storage, keptLinkOf(space)?.key];
  return !good.some(key => key !== undefined && markOf(nobleCrypto, key) === mark);
}

/** Whether the chain that was put last is a whole file that still lacks its access file. */
export function needsAccessFile(space: StoredSpace): boolean {
  const { receipt } = space.notes.get();
  const isOurs = receipt?.mark === markOf(nobleCrypto, space.keys.storage);
  return isOurs && receipt.names.length === 1 && keptLinkOf(space) !== undefined;
}

/** Undefined if the space has no vault, or the value is not signed by the device that it names. */
export async function entryOf({ keys, entry: value }: StoredSpace): Promise<Entry | undefined> {
  const bytes = value.get();
  const decoded = bytes instanceof Uint8Array ? decodeEntry(bytes) : undefined;
  if (decoded?.ok !== true) return undefined;
  const { entry, signature } = decoded.value;
  return (await verifyEd25519(entry.owner, signedPartOf(keys.spaceId, entry), signature)) ? entry : undefined;
}

/**
 * Resolves with what the vault holds afterwards, or with undefined if this device is not the keeper of one.
 * Only one tab may be in here at a time. Rejects with `VisitFailed`, `KeeperStopped` or `UnreadableLog`.
 */
export async function bringUpToDate(
  space: StoredSpace,
  network: Network,
  signal: AbortSignal,
): Promise<Holdings | undefined> {
  requireMoved(space.replica);
  const { device, notes } = space;
  const { mark } = holdingOf(space);
  const found = await entryOf(space);
  const { pending } = notes.get();
  const settle = (): void => notes.set({ pending: undefined, drawn: undefined, receipt: undefined });
  if (pending !== undefined) {
    if (!isKey(found?.key, pending))
      return Visit.during(network, { key: pending, isExpected: true }, device, signal, async visit => {
        // Another tab may have given it up meanwhile.
        if (!isKey(notes.get().pending, pending)) return undefined;
        const { deviceKey: owner } = device;
        await storeEntry(space, {
          key: pending,
          owner,
          host: visit.host,
          mark,
          isRekeyed: false,
          former: [],
        });
        settle();
        return fill(space, visit);
      });
    settle();
  }

  if (found === undefined || !equalBytes(found.owner, device.deviceKey)) return undefined;
  // A key that stays gets the new mark too (VAULT13).
  const marked = found.mark === mark ? found : { ...found, mark };
  const entry = needsNewKey(space, found) ? rekeyed(found, keyUnder(mark, notes), mark) : marked;
  if (entry !== found) await storeEntry(space, entry);
  // The vault is sent a key only once this disk has it, also if an earlier try wrote it.
  else if (entry.former.length > 0) await whenStored(space);
  const isExpected = await handOver(entry, space, network, signal);
  return Visit.during(network, { ...entry, isExpected }, device, signal, async visit => {
    // The space may have stopped using it meanwhile.
    if (!isKey((await entryOf(space))?.key, entry.key)) return undefined;
    if (entry.former.length > 0) await storeEntry(space, { ...entry, former: [] });
    return fill(space, visit);
  });
}

const isKey = (one: Uint8Array | undefined, key: Uint8Array): boolean =>
  one !== undefined && equalBytes(one, key);

function keyUnder(mark: string, notes: StoredSpace['notes']): Uint8Array {
  const { drawn } = notes.get();
  if (drawn?.mark === mark) return drawn.key;
  const key = generateKey();
  notes.set({ drawn: { mark, key } });
  return key;
}

/** Whether the vault was found under a former key, and may be on its way to the new one's room. */
async function handOver(
  entry: Entry,
  space: StoredSpace,
  network: Network,
  signal: AbortSignal,
): Promise<boolean> {
  const { host, former } = entry;
  for (const key of former) {
    try {
      await Visit.during(network, { key, host }, space.device, signal, visit => visit.rekey(entry.key));
      return true;
    } catch (error) {
      if (error instanceof VisitFailed && error.reason === 'cut') return true;
      if (!(error instanceof VisitFailed) || error.reason !== 'away') throw error;
    }
  }
  return false;
}

async function storeEntry(space: StoredSpace, entry: Entry): Promise<void> {
  const signature = await space.device.sign(signedPartOf(space.keys.spaceId, entry));
  space.entry.set(concatBytes(encodeEntry(entry), signature));
  await whenStored(space);
}

/** Resolves once the disk has everything that was written here until now. */
async function whenStored({ driver, replica }: StoredSpace): Promise<void> {
  const signal = AbortSignal.timeout(storedWithinMs);
  const isBatched = await until(driver, () => !replica.isBatching, signal);
  const written = replica.clock.get(replica.replicaId) ?? 0;
  const isStored = (): boolean => (replica.durableClock.get(replica.replicaId) ?? 0) >= written;
  if (!isBatched || !(await until(driver, isStored, signal))) throw new KeeperStopped('not-kept');
}

async function fill(space: StoredSpace, visit: Visit): Promise<Holdings> {
  const listing = await fillChain(space, visit);
  const own = await space.attached?.();
  if (own === undefined) return listing;
  await putAttached(visit, listing, own);
  return { ...listing, attached: await attachedIn(visit, listing, own) };
}

async function fillChain(space: StoredSpace, visit: Visit): Promise<Listing> {
  // What was written a moment ago goes along. If this disk refuses it, the rest is needed all the more.
  await whenStored(space).catch(() => undefined);
  if (needsAccessFile(space)) await putAccessFile(space, visit);
  const listing = await tidied(visit);
  const { receipt } = space.notes.get();
  let store = storeOf(space);
  const holding = { ...holdingOf(space), store: store?.version };
  const plan = planOf(listing, receipt, holding);
  if (plan.type === 'nothing') return listing;
  if (plan.type === 'whole' && plan.fetchesFirst) {
    const { refused } = await fetchFiles(visit, listing.files, space.take);
    if (refused === 'newer-version') throw new KeeperStopped(refused);
    store = storeOf(space);
  }
  if (plan.type === 'part' && receipt && !hasNewStore(receipt, holding)) store = undefined;
  const since = plan.type === 'part' ? plan.since : new Map();
  const { own, batches } = await batchesSince(space, since);
  const backup = { spaceId: space.keys.spaceId, since, clock: own.clock, batches };
  await put(
    space,
    visit,
    await encryptFile(space, backup, store?.bytes),
    plan.type === 'whole',
    { ...own, store: store?.version },
    store?.bytes.length,
  );
  // Before the older chain is deleted, which the still valid link opens by itself.
  if (needsAccessFile(space)) await putAccessFile(space, visit);
  return tidied(visit);
}

/** With a store, it is a backup with extras, but without attached files. */
async function encryptFile({ keys }: StoredSpace, backup: Backup, store: Uint8Array | undefined) {
  if (store === undefined) return encryptBackup(nobleCrypto, keys.storage, backup);
  const extras = encodeExtras({ secret: generateKey(), files: [], store });
  const inner = await encryptBackup(nobleCrypto, keys.storage, { ...backup, extras });
  return concatBytes(encodeOuterHeader(inner.length), inner);
}

/**
 * The access list alone, encrypted for the link that it leaves valid. With it, that link gets the key of the
 * chain.
 */
async function putAccessFile(space: StoredSpace, visit: Visit): Promise<void> {
  const keptLink = keptLinkOf(space);
  const { files } = await visit.list();
  if (keptLink === undefined || files.at(-1)?.name !== space.notes.get().receipt?.names[0]) return;
  const backup = {
    spaceId: space.keys.spaceId,
    since: new Map(),
    clock: new Map(),
    batches: [keptLink.lock],
  };
  const own = { clock: backup.clock, mark: holdingOf(space).mark };
  await put(space, visit, await encryptBackup(nobleCrypto, keptLink.key, backup), false, own);
}

async function put(
  space: StoredSpace,
  visit: Visit,
  encrypted: Uint8Array<ArrayBuffer>,
  isWhole: boolean,
  own: Holding,
  storeBytes?: number,
): Promise<void> {
  if (encrypted.length > vaultFileBytesMax) throw new KeeperStopped('too-large');
  const name = toHex(new Uint8Array(await crypto.subtle.digest('SHA-256', encrypted)));
  const file = { name, isWhole, bytes: encrypted.length };
  const attached = await space.attached?.();
  if (attached !== undefined) await makeRoom(visit, file.bytes, attached);
  if (await space.isKeyReplaced?.()) throw new KeeperStopped('not-kept');
  await visit.put(file, encrypted);
  space.notes.set({ receipt: receiptAfter(space.notes.get().receipt, file, own, Date.now(), storeBytes) });
}

/** The listing, without the files that a newer whole one has made needless. */
async function tidied(visit: Visit): Promise<Listing> {
  const listing = await visit.list();
  const before = dropBefore(listing.files);
  if (before === undefined) return listing;
  await visit.drop(before);
  return visit.list();
}

async function batchesSince(space: StoredSpace, since: ReadonlyVectorClock) {
  const own = holdingOf(space);
  const { backup } = await copyLog(space, since);
  const { log } = new LogReader(space.replica);
  // A file with holes must not take the place of one without.
  if (space.replica.history?.hasLost(log.firstBeyond(since), Infinity) === true)
    throw new UnreadableLog('a part of the log is damaged');
  return { own, batches: backup.batches };
}
