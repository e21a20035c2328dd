/**
 * The link that sets a vault up (a "keep link"), and the room in which devices connect to the vault. The
 * vault key is random: nothing of a space is derived from it, or it from a space. Bytes:
 * docs/protocols/vault.md.
 */
import { concatBytes, fromBase64Url, toBase64Url, toHex, utf8 } from '../../base/bytes.ts';
import { idBytes, replicaIdOf, type ReplicaId, type SpaceId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import { linkKinds } from '../../base/space-keys.ts';
import { isWeakKey } from '../../base/weak-keys.ts';

export const keyBytes = 32;
const linkVersion = 2;
const fragmentLength = 88;

export interface KeepLink {
  /** Those who have it can find the vault, and list and fetch its files. */
  readonly key: Uint8Array;
  /** The Ed25519 key of the device that set it up, which alone may change anything. */
  readonly owner: Uint8Array;
}

export function encodeKeepFragment({ key, owner }: KeepLink): string {
  return toBase64Url(concatBytes(Uint8Array.of(linkVersion, linkKinds.keep), key, owner));
}

/** Undefined for anything else, such as the link of a space. */
export function decodeKeepFragment(fragment: string): KeepLink | undefined {
  const bytes = fragment.length === fragmentLength ? fromBase64Url(fragment) : undefined;
  if (bytes?.[0] !== linkVersion || bytes[1] !== linkKinds.keep) return undefined;
  const owner = bytes.slice(2 + keyBytes);
  return isWeakKey(owner) ? undefined : { key: bytes.slice(2, 2 + keyBytes), owner };
}

/** What the handshake uses as a space's id. It is the same in every vault's room. */
export const noSpace = '00'.repeat(idBytes) as SpaceId;

/** The name that a device proves in a vault's room. No log of any space has it. */
export function nameInRoom(crypto: Crypto, deviceKey: Uint8Array): ReplicaId {
  return replicaIdOf(crypto, deviceKey, noSpace, 0, 0);
}

/** As in `SpaceKeys`. */
export interface RoomKeys {
  readonly topic: string;
  readonly signaling: Uint8Array;
  readonly authentication: Uint8Array;
}

/** HKDF-SHA-256 as for a space, under a salt of its own. */
export function roomKeysOf(crypto: Crypto, key: Uint8Array): RoomKeys {
  const pseudoRandomKey = crypto.hmacSha256(utf8('peerloom/vault/v1'), key);
  const expand = (label: string) =>
    crypto.hmacSha256(pseudoRandomKey, concatBytes(utf8(label), Uint8Array.of(1)));
  return {
    topic: toHex(expand('topic')),
    signaling: expand('signaling'),
    authentication: expand('authentication'),
  };
}
