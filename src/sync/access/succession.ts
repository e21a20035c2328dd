/**
 * Decides which of the received access lists a device **follows**, that is, whose key and writers it adopts.
 * A pure function of those lists and its keyring. Lists form chains; a chain's first list identifies it (its
 * **root**), and that list's signer is its **founder**.
 *
 * A device follows its founder's chain unasked. Before the first access list, the founder is the device which
 * the space's secret names, if it names one. A first access list by anybody else is an **offer**, which the
 * user accepts or declines, since nothing proves that its signer made the space. A device's receipt for the
 * offered key is its **acceptance**.
 */
import { fromHex } from '../../base/bytes.ts';
import type { Key, Keyring } from '../../base/keyring.ts';
import type { Crypto } from '../../base/ports.ts';
import { isFounderOf } from '../../base/space-keys.ts';
import {
  adminsIn,
  authorityOf,
  idsOf,
  inForce,
  isListed,
  isUnder,
  chainOf,
  rootOf,
  upTo,
  type AccessChain,
  type Root,
} from './access.ts';
import { bytesIn, keyOf, type Move } from './keyring.ts';
import {
  isKeyOf,
  isReadersSecret,
  isWritersKeyOf,
  keptSeedOf,
  keyForDevice,
  keyForLink,
  rootIn,
  secretOf,
} from './key-rotation.ts';
import type { Listed, AccessList, AccessRecord, PublicKey, Receipt } from './records.ts';

export interface Holder {
  readonly crypto: Crypto;
  readonly device: PublicKey;
  /** The secret from before the first access list, if the device has it. */
  readonly firstSecret: Uint8Array | undefined;
  readonly keyring: Keyring;
  /** Under the access lists by which it works; undefined if there are none. */
  readonly writers: ReadonlySet<PublicKey> | undefined;
  /** The other roots whose signers are admins here. */
  readonly adminRoots?: ReadonlySet<Root>;
}

/** Access lists that a device can go to. */
export interface AccessTransition {
  readonly line: AccessChain;
  /** By id. */
  readonly accessLists: readonly AccessList[];
  /** From a link. Without one, the access lists have the key. */
  readonly key?: Key;
  /** A link that was opened on this device leads there. */
  readonly isByLink?: boolean;
}

export interface Succession {
  /** The access lists of the founder whom it follows, later ones included. */
  readonly line: AccessChain;
  readonly follow?: AccessTransition;
  readonly offer?: AccessTransition;
  /** An admin's offer is open, so nothing may leave under the present key (LOCK37). */
  readonly isPaused?: boolean;
  /** Its founder's access list in force that does not list it. */
  readonly leftOut?: AccessList;
  /** Somebody else's that does not. */
  readonly elsewhere?: AccessList;
  /** The link that was opened here is no newer than the key that the device has. */
  readonly isInvitationOld?: boolean;
}

export function successionOf(holder: Holder, received: readonly AccessList[]): Succession {
  const lines = linesAmong(received);
  const chain = ownLineAmong(holder, lines);
  const next = { line: chain, ...amongOthers(holder, chain, lines), ...inLine(holder, chain) };
  const offer = adminOfferAmong(holder, chain, lines);
  const isPaused = offer !== undefined && !overrides(holder, next, offer);
  return { ...(isPaused ? { line: chain, offer, isPaused } : next), ...byLink(holder, chain, lines) };
}

/** The latest offer that would be open if the person had not declined it. */
export function declinedOf(holder: Holder, received: readonly AccessList[]): AccessTransition | undefined {
  const { keyring } = holder;
  if (keyring.declined.length === 0) return undefined;
  const lines = linesAmong(received);
  const declined = lines.filter(chain => keyring.declined.includes(rootOf(firstOf(chain))));
  return amongOthers(
    { ...holder, keyring: { ...keyring, declined: [] } },
    ownLineAmong(holder, lines),
    declined,
  ).offer;
}

export const ownLineOf = (holder: Holder, received: readonly AccessList[]): AccessChain =>
  ownLineAmong(holder, linesAmong(received));

function adminOfferAmong(
  holder: Holder,
  own: AccessChain,
  lines: readonly AccessChain[],
): AccessTransition | undefined {
  return linesBeside(holder, own, lines)
    .map(chain => ({ line: chain, accessLists: inForce(chain) }))
    .find(({ line: chain, accessLists }) => {
      const first = firstOf(chain);
      if (first.signer === holder.device || first.signer === own[0]?.signer) return false;
      return (
        holder.adminRoots?.has(rootOf(first)) === true &&
        accessLists.every(accessList => admits(holder, accessList, accessLists))
      );
    });
}

/** Whether `next` has an access list that takes effect although the offer is open (LOCK38). */
function overrides(
  { keyring, device }: Holder,
  { follow, leftOut }: Succession,
  offer: AccessTransition,
): boolean {
  const stays = ({ signer }: AccessList): boolean =>
    offer.accessLists.every(accessList => isListed(accessList, signer));
  if (follow === undefined) return leftOut !== undefined && stays(leftOut);
  const followed = upTo(follow.line, keyring.under ?? []);
  return (
    follow.accessLists.every(({ signer }) => signer === device) ||
    follow.line.every(accessList => followed.includes(accessList) || stays(accessList))
  );
}

function linesAmong(received: readonly AccessList[]): AccessChain[] {
  return received
    .filter(({ before }) => before.length === 0)
    .sort(latestFirst)
    .map(first => chainOf(received, rootOf(first)));
}

/** An offer that leaves the device out. */
export interface LeftBehind {
  readonly line: AccessChain;
  /** Its access list in force that does not list the device. */
  readonly lock: AccessList;
  /** By a writer other than the offer's signer. Without one the offer proves nothing. */
  readonly acceptance: Receipt | undefined;
}

/**
 * An accepted one, if there is any (LOCK20). `receipts`: verified, and signed by writers whose logs
 * the device has.
 */
export function leftBehindOf(
  holder: Holder,
  received: readonly AccessList[],
  receipts: readonly Receipt[],
): LeftBehind | undefined {
  const lines = linesAmong(received);
  const all = linesBeside(holder, ownLineAmong(holder, lines), lines).flatMap(chain => {
    const accessLists = inForce(chain);
    const accessList = accessLists.find(one => !admits(holder, one, accessLists));
    const accepts = ({ signer, under }: Receipt): boolean =>
      signer !== firstOf(chain).signer && signer !== holder.device && upTo(chain, under).length > 0;
    return accessList === undefined
      ? []
      : [{ line: chain, lock: accessList, acceptance: receipts.find(accepts) }];
  });
  return all.find(({ acceptance }) => acceptance !== undefined) ?? all[0];
}

/** How many of them a device passes on. One is enough, but the receiver may not know every signer. */
const acceptancesMax = 16;

/**
 * What a device shows to those who follow other access lists. The founder's access lists need no acceptance.
 */
export function acceptancesOf(
  holder: Holder,
  chain: AccessChain,
  records: readonly AccessRecord[],
): Receipt[] {
  if (isFounders(holder, chain)) return [];
  return records.filter(record => record.type === 'receipt').slice(0, acceptancesMax);
}

/** Whether the device can tell that the space's secret names the signer of these access lists. */
export function isFounders({ crypto, firstSecret }: Holder, [first]: AccessChain): boolean {
  return (
    first !== undefined &&
    firstSecret !== undefined &&
    isFounderOf(crypto, firstSecret, fromHex(authorityOf(first)))
  );
}

function ownLineAmong({ crypto, keyring, firstSecret }: Holder, lines: readonly AccessChain[]): AccessChain {
  const root = keyring.key && rootIn(bytesIn(keyring.key.secret));
  const isOwn = (first: AccessList): boolean =>
    root === undefined
      ? firstSecret !== undefined && isFounderOf(crypto, firstSecret, fromHex(authorityOf(first)))
      : rootOf(first) === root;
  return lines.find(chain => isOwn(firstOf(chain))) ?? [];
}

function inLine(holder: Holder, chain: AccessChain): Partial<Succession> {
  const { key, under } = holder.keyring;
  const accessLists = inForce(chain);
  // A joiner that has not found the access list of its key has received too little, not too much.
  if (accessLists.length === 0 || (key !== undefined && (under === undefined || isUnder(under, accessLists))))
    return {};
  const leftOut = accessLists.find(accessList => !admits(holder, accessList, accessLists));
  return leftOut === undefined ? { follow: { line: chain, accessLists } } : { leftOut };
}

/** The other founders' chains that the device has to reckon with. */
function linesBeside(holder: Holder, own: AccessChain, lines: readonly AccessChain[]): AccessChain[] {
  const { keyring, writers, device, adminRoots } = holder;
  const passed = new Set([
    ...keyring.declined,
    ...keyring.rooms.map(({ secret }) => rootIn(bytesIn(secret))),
  ]);
  const [ours] = own;
  return lines.filter(chain => {
    const first = firstOf(chain);
    if (chain === own || passed.has(rootOf(first))) return false;
    if (isOwnFirstAccessList(holder, first, own)) return true;
    const isVouched = first.signer === device || adminRoots?.has(rootOf(first)) === true;
    if (!isVouched && writers?.has(first.signer) === false) return false;
    // Each access list holds the keys before it, so one with fewer is from a time that we have left.
    if (first.older.length < (ours?.older.length ?? 0)) return false;
    // Otherwise two admins could each go over to the other's root (LOCK28).
    const isRival =
      ours !== undefined &&
      ours.signer !== first.signer &&
      adminsIn(ours).includes(first.signer) &&
      adminsIn(first).includes(ours.signer);
    if (isRival && latestFirst(first, ours) > 0) return false;
    return (
      first.signer !== ours?.signer ||
      first.older.length > ours.older.length ||
      !undoes(inForce(chain), inForce(own))
    );
  });
}

/**
 * Whether the device signed `first` without ever having had an access list's key. Such an access list holds
 * none of the keys of the founder's chain, so `latestFirst` cannot show that it is the later one (LOCK15).
 */
function isOwnFirstAccessList(
  { device, keyring }: Holder,
  first: AccessList,
  [founders]: AccessChain,
): boolean {
  return keyring.key === undefined && first.signer === device && founders?.signer !== device;
}

function amongOthers(holder: Holder, own: AccessChain, lines: readonly AccessChain[]): Partial<Succession> {
  const { device } = holder;
  const [ours] = own;
  let found: Partial<Succession> = {};
  for (const chain of linesBeside(holder, own, lines)) {
    const [first, accessLists] = [firstOf(chain), inForce(chain)];
    const elsewhere = accessLists.find(accessList => !admits(holder, accessList, accessLists));
    const isTrusted = first.signer === device || first.signer === ours?.signer;
    const isFoundersNext = first.signer === ours?.signer && first.older.length > ours.older.length;
    if (elsewhere !== undefined)
      found = { elsewhere, ...(isFoundersNext && { leftOut: elsewhere }), ...found };
    else if (!isTrusted) found = { offer: { line: chain, accessLists }, ...found };
    else if (ours === undefined || isOwnFirstAccessList(holder, first, own) || latestFirst(first, ours) < 0)
      return { follow: { line: chain, accessLists } };
  }
  return found;
}

/**
 * A founder's profile from before its first access list may sign another one. Whether those access lists let
 * in a device that ours leave out.
 */
function undoes(theirs: readonly AccessList[], ours: readonly AccessList[]): boolean {
  const isIn = ({ deviceKey }: Listed) => ours.every(accessList => isListed(accessList, deviceKey));
  const isOpen = ours.every(({ keptLink }) => keptLink !== undefined);
  return !isOpen && theirs.some(({ keptLink, devices }) => keptLink !== undefined || !devices.every(isIn));
}

function byLink(
  { crypto, device, keyring }: Holder,
  own: AccessChain,
  lines: readonly AccessChain[],
): Partial<Succession> {
  const { invited: key, under = [] } = keyring;
  if (key === undefined) return {};
  const secret = bytesIn(key.secret);
  const chain = lines.find(one => rootOf(firstOf(one)) === rootIn(secret));
  const accessList = chain?.find(one => isKeyOf(crypto, one, secret));
  if (chain === undefined || accessList === undefined) return {};
  // A member who opens a reading link stays a writer, and takes the writers' key from the list.
  const isWriter = isReadersSecret(secret) && isListed(accessList, device);
  const transition = { line: chain, accessLists: [accessList], isByLink: true, ...(!isWriter && { key }) };
  if (chain !== own) return { offer: transition };
  return upTo(chain, under).includes(accessList) ? { isInvitationOld: true } : { follow: transition };
}

/** `accessLists`: all that are in force. */
function admits(
  { crypto, device, firstSecret }: Holder,
  accessList: AccessList,
  accessLists: readonly AccessList[],
): boolean {
  if (isListed(accessList, device)) return true;
  return (
    accessLists.length === 1 &&
    firstSecret !== undefined &&
    keyForLink(crypto, accessList, firstSecret) !== undefined
  );
}

/**
 * Opens the keys of a transition. `agreed`: for each of its access lists, X25519 of the device's encryption
 * key and the access list's. Undefined if an access list lists the device but holds no key for it.
 */
export function moveOf(
  { crypto, device, firstSecret, keyring }: Holder,
  { line: chain, accessLists, key }: AccessTransition,
  agreed: readonly Uint8Array[],
): Move | undefined {
  const logIndex = { from: keyring.key?.secret, under: idsOf(accessLists), records: chain };
  if (key !== undefined) return { key, ...logIndex };
  const keys: Uint8Array[] = [];
  let seed: Uint8Array | undefined;
  for (const [at, accessList] of accessLists.entries()) {
    const encrypted = keyForDevice(crypto, accessList, device, agreed[at] ?? new Uint8Array());
    const opened = encrypted ?? (firstSecret && keyForLink(crypto, accessList, firstSecret));
    if (opened === undefined) return undefined;
    if (encrypted === undefined) seed = firstSecret && keptSeedOf(crypto, firstSecret);
    keys.push(opened);
  }
  const isForWriters = keys.some((one, at) => isWritersKeyOf(crypto, accessLists[at] as AccessList, one));
  return { key: keyOf(secretOf(crypto, keys, rootOf(firstOf(chain)), isForWriters), seed), ...logIndex };
}

/** A chain that was made from its first access list is never empty. */
export function firstOf(chain: AccessChain): AccessList {
  return chain[0] as AccessList;
}

/** Of first access lists, without asking a clock. Of two at once, the one that lets in fewer. */
function latestFirst(one: AccessList, other: AccessList): number {
  return (
    other.older.length - one.older.length ||
    Number(one.keptLink !== undefined) - Number(other.keptLink !== undefined) ||
    one.devices.length - other.devices.length ||
    (one.batch.id < other.batch.id ? 1 : -1)
  );
}
