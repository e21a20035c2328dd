/**
 * Key rotation: makes an access list with a new key, and recovers the key from it.
 *
 * The key travels in the access list, encrypted to each listed device. So anybody may hand the list to
 * anybody, on any path, and no other message carries a key. Each pad below is used once, the list's signature
 * covers the ciphertexts, and the key's hash shows whether it was decrypted correctly.
 */
import { concatBytes, equalBytes, fromHex, toHex, utf8 } from '../../base/bytes.ts';
import type { BatchId, SpaceId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import { readingSecretOf, secretBytes, secretMarks } from '../../base/space-keys.ts';
import type { Root } from './access.ts';
import type { Curves } from './curves.ts';
import {
  entryMessage,
  accessKeyBytes,
  type AccessList,
  type AccessListFields,
  type PublicKey,
  type RecordFields,
} from './records.ts';

export interface Ciphers {
  readonly crypto: Crypto;
  readonly curves: Curves;
}

export interface RotationPlan {
  readonly signer: PublicKey;
  readonly name: string;
  readonly before: readonly BatchId[];
  /** Who stays, the signer included. */
  readonly devices: readonly { readonly deviceKey: PublicKey; readonly sealingKey: Uint8Array }[];
  /** Those of them, beside the signer, that are admins. */
  readonly admins?: readonly PublicKey[] | undefined;
  readonly older: readonly Uint8Array[];
  /** The secret from before a first access list, if its link is to stay good. */
  readonly keptSecret: Uint8Array | undefined;
}

/** How many random bytes `rotateKey` takes. */
export const rotationRandomBytes = accessKeyBytes + 32;

export function rotateKey(
  { crypto, curves }: Ciphers,
  plan: RotationPlan,
  chance: Uint8Array,
): AccessListFields {
  const [key, ephemeralSecret] = [chance.subarray(0, accessKeyBytes), chance.subarray(accessKeyBytes)];
  const { signer, name, before, keptSecret } = plan;
  const ephemeral = curves.encryptionKeyOf(ephemeralSecret);
  return {
    type: 'lock',
    signer,
    name,
    before,
    keyHash: newKeyHashOf(crypto, chance),
    ephemeral,
    devices: plan.devices.map(({ deviceKey, sealingKey }) => ({
      deviceKey,
      role: deviceKey === signer ? 'founder' : plan.admins?.includes(deviceKey) === true ? 'owner' : 'writer',
      encrypted: xor(key, padOf(crypto, curves.agree(ephemeralSecret, sealingKey), ephemeral, deviceKey)),
    })),
    older: plan.older.map((storage, at) => xor(storage, olderPadOf(crypto, key, at))),
    keptLink: keptSecret && {
      link: linkKeyOf({ crypto, curves }, keptSeedOf(crypto, keptSecret)),
      encrypted: xor(key, padOf(crypto, keptSecret, ephemeral, '')),
    },
  };
}

/** `agreed`: X25519 of the device's encryption key and the access list's `ephemeral`. */
export function keyForDevice(
  crypto: Crypto,
  accessList: AccessList,
  device: PublicKey,
  agreed: Uint8Array,
): Uint8Array | undefined {
  const listed = accessList.devices.find(({ deviceKey }) => deviceKey === device);
  return (
    listed &&
    checked(crypto, accessList, xor(listed.encrypted, padOf(crypto, agreed, accessList.ephemeral, device)))
  );
}

/** For those who have the link that a first access list keeps. */
export function keyForLink(
  crypto: Crypto,
  accessList: AccessList,
  firstSecret: Uint8Array,
): Uint8Array | undefined {
  const encrypted = accessList.keptLink?.encrypted;
  return (
    encrypted &&
    checked(crypto, accessList, xor(encrypted, padOf(crypto, firstSecret, accessList.ephemeral, '')))
  );
}

function checked(crypto: Crypto, accessList: AccessList, key: Uint8Array): Uint8Array | undefined {
  return isKeyOf(crypto, accessList, key) || isWritersKeyOf(crypto, accessList, key) ? key : undefined;
}

/** False for an access list of a version up to 1.5, whose readers have the writers' key. */
export function isWritersKeyOf(crypto: Crypto, accessList: AccessList, key: Uint8Array): boolean {
  return equalBytes(accessList.keyHash, newKeyHashOf(crypto, key));
}

export function isKeyOf(crypto: Crypto, accessList: AccessList, secret: Uint8Array): boolean {
  return equalBytes(accessList.keyHash, keyHashOf(crypto, secret));
}

/** It is the hash of the readers' key, so that they recognize the access list too. */
export function keyHashOf(crypto: Crypto, secret: Uint8Array): Uint8Array {
  const key = readingSecretOf(crypto, secret).subarray(0, accessKeyBytes);
  return crypto.hashParts('peerloom/lock-key', [key]).subarray(0, accessKeyBytes);
}

/** The key hash of the access list that `rotateKey` makes of `chance`. */
export function newKeyHashOf(crypto: Crypto, chance: Uint8Array): Uint8Array {
  const anyRoot = '00'.repeat(accessKeyBytes);
  return keyHashOf(crypto, secretOf(crypto, [chance], anyRoot, true));
}

/** The secret of the space under the access lists in force. `keys`: theirs, in the order of their ids. */
export function secretOf(
  crypto: Crypto,
  keys: readonly Uint8Array[],
  root: Root,
  isForWriters: boolean,
): Uint8Array<ArrayBuffer> {
  const [only] = keys;
  const key = keys.length === 1 && only ? only : crypto.hashParts('peerloom/lock-keys', keys);
  const mark = new Uint8Array(isForWriters ? [secretMarks.writers] : []);
  return concatBytes(key.subarray(0, accessKeyBytes), fromHex(root), mark);
}

export function rootIn(secret: Uint8Array): Root {
  return toHex(secret.subarray(accessKeyBytes, secretBytes));
}

/** Its holder gets no history from before the floor (floor.ts). */
export const isReadersSecret = (secret: Uint8Array): boolean => secret[secretBytes] === secretMarks.readers;

/** The storage keys of the secrets before this access list. Readers get none. */
export function olderKeysOf(crypto: Crypto, accessList: AccessList, secret: Uint8Array): Uint8Array[] {
  if (isReadersSecret(secret)) return [];
  const key = secret.subarray(0, accessKeyBytes);
  return accessList.older.map((encrypted, at) => xor(encrypted, olderPadOf(crypto, key, at)));
}

// ── Links ───────────────────────────────────────────────────────────────────────────────────────────────────

/** The seed of the link from before the first access list. */
export function keptSeedOf(crypto: Crypto, firstSecret: Uint8Array): Uint8Array {
  return crypto.hashParts('peerloom/kept-link', [firstSecret]).subarray(0, accessKeyBytes);
}

export function linkKeyOf({ crypto, curves }: Ciphers, seed: Uint8Array): PublicKey {
  return toHex(curves.signingKeyOf(linkSecretOf(crypto, seed)));
}

export function makeEntry(
  ciphers: Ciphers,
  spaceId: SpaceId,
  signer: PublicKey,
  seed: Uint8Array,
): RecordFields {
  const proof = ciphers.curves.sign(linkSecretOf(ciphers.crypto, seed), entryMessage(spaceId, signer));
  return { type: 'entry', signer, link: linkKeyOf(ciphers, seed), proof };
}

function linkSecretOf(crypto: Crypto, seed: Uint8Array): Uint8Array {
  return crypto.hashParts('peerloom/link-seed', [seed]);
}

// ── Pads ────────────────────────────────────────────────────────────────────────────────────────────────────

function padOf(crypto: Crypto, shared: Uint8Array, ephemeral: Uint8Array, device: PublicKey): Uint8Array {
  return crypto.hmacSha256(shared, concatBytes(utf8('peerloom/lock-seal'), ephemeral, fromHex(device)));
}

function olderPadOf(crypto: Crypto, key: Uint8Array, at: number): Uint8Array {
  return crypto.hmacSha256(key, utf8(`peerloom/older/${String(at)}`));
}

function xor(bytes: Uint8Array, pad: Uint8Array): Uint8Array {
  return bytes.map((byte, at) => byte ^ (pad[at] ?? 0));
}
