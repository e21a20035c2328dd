/**
 * Everything that is derived from a space's secret. The secret is in the invitation's fragment and
 * never leaves the members' devices; the signaling server sees only the topic. The keys come from
 * HKDF-SHA-256 (RFC 5869) with one label per purpose, so knowing one key reveals nothing about
 * another.
 */
import { concatBytes, equalBytes, fromBase64Url, fromHex, toBase64Url, toHex, utf8 } from './bytes.ts';
import { idBytes, type SpaceId } from './ids.ts';
import type { Crypto } from './ports.ts';

export const secretBytes = 32;

export interface SpaceKeys {
  readonly spaceId: SpaceId;
  /** 64 hex digits: the name of the room at the signaling server. */
  readonly topic: string;
  /** 32 bytes, AES-256-GCM: encrypts signals, so the server can neither read nor alter an SDP. */
  readonly signaling: Uint8Array;
  /** 32 bytes, HMAC: proves in a replica's certificate that its device knew the secret. */
  readonly membership: Uint8Array;
  /** 32 bytes, HMAC: proves on a link that the other end knows the secret (net/handshake). */
  readonly authentication: Uint8Array;
  /** 32 bytes: the keys of files that leave the device are made from it (sync/backup). */
  readonly storage: Uint8Array;
}

export const keySalt = 'peerloom/v1';
/** The purposes of the keys, as HKDF's `info`. */
export const keyPurposes = [
  'space',
  'topic',
  'signaling',
  'membership',
  'authentication',
  'storage',
] as const;
type Derived = readonly [(typeof keyPurposes)[number], Uint8Array];

export function spaceKeysOf(crypto: Crypto, secret: Uint8Array): SpaceKeys {
  const shared = readingSecretOf(crypto, secret).subarray(0, secretBytes);
  const pseudoRandomKey = crypto.hmacSha256(utf8(keySalt), shared);
  // One block of HKDF-Expand is all a 32-byte key needs.
  const expand = (label: string) =>
    crypto.hmacSha256(pseudoRandomKey, concatBytes(utf8(label), Uint8Array.of(1)));
  const keys = spaceKeysFrom(keyPurposes.map(purpose => [purpose, expand(purpose)]));
  if (secret.length <= secretBytes) return keys;
  const storageOf = secret[secretBytes] === secretMarks.writers ? writersStorageOf : readersStorageOf;
  return { ...keys, storage: storageOf(crypto, secret) };
}

/**
 * Under an access list, writers and readers have different secrets, which end with one of these. Each step
 * below is a hash, so readers meet the writers in one room, and cannot decrypt what those store (READER1).
 *
 *     writers' key ─▶ writers' storage key ─▶ readers' key ─▶ readers' storage key
 */
export const secretMarks = { writers: 1, readers: 2 } as const;
const keyBytes = 16;
/** Ends a writers' storage key, since access lists pass earlier storage keys on without their secrets. */
const writersSuffix = /* @__PURE__ */ utf8('PLWRITER');

function writersStorageOf(crypto: Crypto, secret: Uint8Array): Uint8Array {
  const hash = crypto.hashParts('peerloom/writers-storage', [secret.subarray(0, keyBytes)]);
  return concatBytes(hash.subarray(0, -writersSuffix.length), writersSuffix);
}
const readersKeyOf = (crypto: Crypto, writersStorage: Uint8Array): Uint8Array =>
  crypto.hashParts('peerloom/readers-key', [writersStorage]).subarray(0, keyBytes);
const readersStorageOf = (crypto: Crypto, secret: Uint8Array): Uint8Array =>
  crypto.hashParts('peerloom/readers-storage', [secret.subarray(0, keyBytes)]);

export const isWritersStorage = (storage: Uint8Array): boolean =>
  equalBytes(storage.subarray(-writersSuffix.length), writersSuffix);

/** The readers' storage key that belongs to a writers' one. Undefined for any other key. */
export const readersStorageBeside = (crypto: Crypto, storage: Uint8Array): Uint8Array | undefined =>
  isWritersStorage(storage) ? readersStorageOf(crypto, readersKeyOf(crypto, storage)) : undefined;

/** What a reading link carries. Only a writers' secret differs from it. */
export function readingSecretOf(crypto: Crypto, secret: Uint8Array): Uint8Array {
  if (secret[secretBytes] !== secretMarks.writers) return secret;
  const key = readersKeyOf(crypto, writersStorageOf(crypto, secret));
  return concatBytes(key, secret.subarray(keyBytes, secretBytes), Uint8Array.of(secretMarks.readers));
}

/** The keys by their purposes, however they were derived: 32 bytes of HKDF-SHA-256 each. */
export function spaceKeysFrom(derived: readonly Derived[]): SpaceKeys {
  const { space, topic, ...keys } = Object.fromEntries(derived) as Record<Derived[0], Uint8Array>;
  return { spaceId: toHex(space.subarray(0, idBytes)) as SpaceId, topic: toHex(topic), ...keys };
}

/**
 * A new space's secret names the device that makes it: its second half is a hash of the first and of the
 * device's key. So the others can follow that device's first access list unasked. `randomBytes`: 16 random bytes.
 */
export function foundedSecret(
  crypto: Crypto,
  deviceKey: Uint8Array,
  randomBytes: Uint8Array,
): Uint8Array<ArrayBuffer> {
  return concatBytes(randomBytes, crypto.sha256(founderMessage(deviceKey, randomBytes)).subarray(0, 16));
}
export function founderMessage(deviceKey: Uint8Array, randomBytes: Uint8Array): Uint8Array<ArrayBuffer> {
  return concatBytes(utf8('peerloom/founder'), randomBytes, deviceKey);
}
export function isFounderOf(crypto: Crypto, secret: Uint8Array, deviceKey: Uint8Array): boolean {
  return equalBytes(secret, foundedSecret(crypto, deviceKey, secret.subarray(0, 16)));
}

/** The epoch in the handshake under every access list: each list has a room and keys of its own. */
export const firstKeyEpoch = 0;

/** What a link allows. Version 1 has only `edit`; `keep` is a vault's, and opens no space. */
export const linkKinds = { edit: 1, read: 2, keep: 3 } as const;
const seedBytes = 16;

/** What a link of version 2 carries beside its secret. */
export interface RestrictedLink {
  /** Under an access list it no longer follows from the secret. */
  readonly spaceId: SpaceId;
  /** Only an editing link has one. */
  readonly seed: Uint8Array | undefined;
  /** How often the space's history has been erased. */
  readonly generation?: number;
}

/** Added to the kind of a link that ends with a generation. */
const erasedFlag = 16;
/** Added to the kind of a link whose secret has a mark. The kind says which. */
const markedFlag = 32;

/** What follows `#` in an invitation: docs/protocols/link.md. */
export function encodeLinkFragment(secret: Uint8Array, locked?: RestrictedLink): string {
  if (locked === undefined) return toBase64Url(concatBytes(Uint8Array.of(1, linkKinds.edit), secret));
  const { spaceId, seed, generation } = locked;
  const flags = (generation ? erasedFlag : 0) + (secret.length > secretBytes ? markedFlag : 0);
  const head = Uint8Array.of(2, (seed ? linkKinds.edit : linkKinds.read) + flags);
  const tail = new Uint8Array(generation ? [generation >> 8, generation] : []);
  const unmarked = secret.subarray(0, secretBytes);
  return toBase64Url(concatBytes(head, fromHex(spaceId), unmarked, seed ?? new Uint8Array(), tail));
}

/**
 * Generates a link's seed. Chat apps cut a final `-` or `_` off a link. Only an editing link under an access
 * list can end so, since only its bytes fill their last character. That character holds the seed's last six
 * bits.
 */
export function generateLinkSeed(generate: () => Uint8Array): Uint8Array {
  for (;;) {
    const seed = generate();
    if (!/[-_]$/.test(toBase64Url(seed.subarray(-3)))) return seed;
  }
}

export interface SpaceLink {
  readonly secret: Uint8Array<ArrayBuffer>;
  /** Set for a link to a restricted space: one with an access list. */
  readonly locked?: RestrictedLink;
}

const linkVersionMax = 15;

export type LinkFragment =
  | ({ readonly ok: true } & SpaceLink)
  | { readonly ok: false; readonly reason: 'malformed' | 'newer-version' | 'unknown-kind' };

export function decodeLinkFragment(text: string): LinkFragment {
  // A link may also name a document.
  const fragment = text.replace(/\/\w{32}$/, '');
  const bytes = fragment.length > 100 ? undefined : fromBase64Url(fragment);
  const [version = 0, flagged] = bytes ?? [];
  if (bytes === undefined || flagged === undefined) return { ok: false, reason: 'malformed' };
  // Most words are base64url too. A link of any version has a small version number and a secret.
  if (version > linkVersionMax || bytes.length < 2 + secretBytes) return { ok: false, reason: 'malformed' };
  if (version !== 1 && version !== 2) return { ok: false, reason: 'newer-version' };
  const isRestricted = version === 2;
  const kind = isRestricted ? flagged & ~(erasedFlag + markedFlag) : flagged;
  const edits = kind === linkKinds.edit;
  if (!edits && !(isRestricted && kind === linkKinds.read)) return { ok: false, reason: 'unknown-kind' };
  const from = isRestricted ? 2 + idBytes : 2;
  const to = from + secretBytes;
  const end = to + (isRestricted && edits ? seedBytes : 0);
  if (bytes.length !== end + (flagged & erasedFlag ? 2 : 0)) return { ok: false, reason: 'malformed' };
  const mark = flagged & markedFlag ? [edits ? secretMarks.writers : secretMarks.readers] : [];
  const secret = Uint8Array.of(...bytes.subarray(from, to), ...mark);
  if (!isRestricted) return { ok: true, secret };
  const spaceId = toHex(bytes.subarray(2, from)) as SpaceId;
  const generation = bytes.subarray(end).reduce((sum, byte) => 256 * sum + byte, 0);
  return {
    ok: true,
    secret,
    locked: { spaceId, seed: edits ? bytes.slice(to, end) : undefined, ...(generation && { generation }) },
  };
}
