/**
 * A mailbox's keys, which derive from the space's current storage key, and the voucher that tells members
 * which device an upload key belongs to. A device signs its uploads (**parts**) with an **upload key** that
 * it uses for this mailbox alone.
 */
import { concatBytes, fromHex, toHex, utf8, equalBytes } from '../../base/bytes.ts';
import type { Crypto } from '../../base/ports.ts';
import { readersStorageBeside } from '../../base/space-keys.ts';

export interface MailboxKeys {
  /** Sent with every request. It allows fetching and adding, and decrypts nothing. */
  readonly token: Uint8Array;
  /** What the host calls the mailbox on its disk. */
  readonly name: string;
  /** Encrypts the parts, as the storage key encrypts a backup. */
  readonly encryption: Uint8Array;
  /** The key to which writers bind the mailbox (MAIL30). A reader derives another. */
  readonly keeperSecret: Uint8Array;
  /** It derives from a writers' secret, so readers cannot derive `keeperSecret`. */
  readonly hasOwnReaders: boolean;
  /** For a mailbox that only writers know: that of their readers. */
  readonly readers?: MailboxKeys;
}

export function mailboxKeysOf(crypto: Crypto, storageKey: Uint8Array): MailboxKeys {
  const token = crypto.hmacSha256(storageKey, utf8('peerloom/mailbox-token/v1'));
  const sealing = crypto.hmacSha256(storageKey, utf8('peerloom/mailbox-seal/v1'));
  const readers = readersStorageBeside(crypto, storageKey);
  const keys = {
    token,
    name: mailboxNameOf(crypto, token),
    encryption: sealing,
    keeperSecret: crypto.hmacSha256(storageKey, utf8('peerloom/mailbox-keeper/v1')),
    hasOwnReaders: readers !== undefined,
  };
  return readers ? { ...keys, readers: keptBy(keys, crypto, mailboxKeysOf(crypto, readers)) } : keys;
}

/** Each mailbox gets a keeper of its own, so that the host cannot tell by that which belong together. */
const keptBy = (
  { keeperSecret, hasOwnReaders }: MailboxKeys,
  crypto: Crypto,
  keys: MailboxKeys,
): MailboxKeys => ({
  ...keys,
  keeperSecret: crypto.hmacSha256(keeperSecret, keys.token),
  hasOwnReaders,
});

/**
 * Attached files have a mailbox of their own, so that they cannot crowd out changes. Readers share it: a piece
 * decrypts only with its file's id.
 */
export function fileMailboxKeysOf(crypto: Crypto, keys: MailboxKeys): MailboxKeys {
  const storageKey = crypto.hmacSha256((keys.readers ?? keys).encryption, utf8('peerloom/mailbox-files/v1'));
  return keptBy(keys, crypto, mailboxKeysOf(crypto, storageKey));
}

export function mailboxNameOf(crypto: Pick<Crypto, 'sha256'>, token: Uint8Array): string {
  return toHex(crypto.sha256(token));
}

/**
 * A part begins with a voucher: the device's key, masked, and its signature over the upload key.
 * Without it a reader could upload a writer's batches first, let the writer rely on that, and then
 * withdraw them.
 */
export const voucherBytes = 32 + 64;

/** The host does not know this value, so it cannot test the signature against a device's key. */
export function vouchedMessage(crypto: Crypto, keys: MailboxKeys, owner: string): Uint8Array {
  return concatBytes(utf8('peerloom/mailbox-voucher/v1'), derived(crypto, keys, 'vouched', owner));
}

/** Its own inverse. An upload key has one device, so each mask is used for one value. */
export function maskDeviceKey(crypto: Crypto, keys: MailboxKeys, owner: string, key: Uint8Array): Uint8Array {
  return derived(crypto, keys, 'mask', owner).map((byte, at) => byte ^ (key[at] ?? 0));
}

function derived(
  crypto: Crypto,
  { encryption: sealing }: MailboxKeys,
  label: string,
  owner: string,
): Uint8Array {
  return crypto.hmacSha256(sealing, concatBytes(utf8(`peerloom/mailbox-${label}/v1`), fromHex(owner)));
}

const ownedPrefix = /* @__PURE__ */ utf8('PLOWNED1');

/** The token of the mailbox to which only `owner` may upload (MAIL23). */
export const ownedTokenOf = (crypto: Pick<Crypto, 'sha256'>, owner: string): Uint8Array =>
  concatBytes(ownedPrefix, crypto.sha256(fromHex(owner)).subarray(ownedPrefix.length));

export const mayPut = (crypto: Pick<Crypto, 'sha256'>, token: Uint8Array, owner: string): boolean =>
  !equalBytes(token.subarray(0, ownedPrefix.length), ownedPrefix) ||
  equalBytes(token, ownedTokenOf(crypto, owner));
