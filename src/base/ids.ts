/**
 * The types of ids. All are lower-case hex of a fixed length, so they compare, sort and serve as map keys
 * everywhere. On the wire they are the bytes themselves.
 */
import { fromHex, toHex, utf8 } from './bytes.ts';
import type { Crypto } from './ports.ts';

declare const brand: unique symbol;
type Hex<Name extends string> = string & { readonly [brand]: Name };

/** 16 bytes: a shared workspace. It is derived from the space's secret, but does not reveal it. */
export type SpaceId = Hex<'space'>;
/** 16 bytes: one disk, the hash of its Ed25519 public key. */
export type DeviceId = Hex<'device'>;
/** 16 bytes: a space open in one tab or process, `hash(device key, space, tab index, incarnation)`. */
export type ReplicaId = Hex<'replica'>;
/** 16 bytes: one document of a space. */
export type DocumentId = Hex<'document'>;
/** 32 bytes: SHA-256 of a batch's bytes before its signature. */
export type BatchId = Hex<'batch'>;

export const idBytes = 16;
export const batchIdBytes = 32;

const HEX_16 = /^[0-9a-f]{32}$/;
const HEX_32 = /^[0-9a-f]{64}$/;

/** Whether the text has the form of an id. */
export function isId(text: string): boolean {
  return HEX_16.test(text);
}
export function isBatchId(text: string): text is BatchId {
  return HEX_32.test(text);
}

/**
 * The hash of `parts`, cut to an id's length. Each part is preceded by its length, so two different
 * lists never collide.
 */
function hashedId(crypto: Crypto, label: string, parts: readonly Uint8Array[]): string {
  return toHex(crypto.hashParts(label, parts).subarray(0, idBytes));
}

export function deviceIdOf(crypto: Crypto, devicePublicKey: Uint8Array): DeviceId {
  return hashedId(crypto, 'peerloom/device', [devicePublicKey]) as DeviceId;
}

/**
 * `tabIndex`: which of the device's tabs; 0 is the first. `incarnation`: which of that tab index's logs; it
 * rises whenever the end of the last one was lost. Both are part of the id, so a log is never continued by
 * mistake.
 */
export function replicaIdOf(
  crypto: Crypto,
  devicePublicKey: Uint8Array,
  spaceId: SpaceId,
  tabIndex: number,
  incarnation: number,
): ReplicaId {
  const suffix = utf8(`${String(tabIndex)}.${String(incarnation)}`);
  return hashedId(crypto, 'peerloom/replica', [devicePublicKey, fromHex(spaceId), suffix]) as ReplicaId;
}

/**
 * Every space begins with the same first page, no matter who opens it first, so two founders share
 * it.
 */
export function firstPageIdOf(crypto: Crypto, spaceId: SpaceId): DocumentId {
  return hashedId(crypto, 'peerloom/first-page', [fromHex(spaceId)]) as DocumentId;
}

/**
 * The document that lists what a space holds, and the space's name. Everybody in the space knows
 * its id.
 */
export function catalogueIdOf(crypto: Crypto, spaceId: SpaceId): DocumentId {
  return hashedId(crypto, 'peerloom/catalogue', [fromHex(spaceId)]) as DocumentId;
}

/**
 * The document into which the Raft group's decisions are copied (src/replica/raft-group/decision-record.ts).
 */
export function decisionRecordIdOf(crypto: Crypto, spaceId: SpaceId): DocumentId {
  return hashedId(crypto, 'peerloom/decision-record', [fromHex(spaceId)]) as DocumentId;
}

/** Catalogue entries that versions up to 1.5 wrote at a key rotation or a compaction. They name no document. */
export const noticeEntryIds = ['10c', '10d', '10e'].map(id => id.padEnd(32, '0') as DocumentId);

/** `random`: 16 bytes. Two documents that are made at once are two, no matter who makes them. */
export function newDocumentId(random: Uint8Array): DocumentId {
  return toHex(random.subarray(0, idBytes)) as DocumentId;
}

/** The prefix of the id of somebody who answers by a guest link. That id is used in place of a device's. */
export const guestIdPrefix = '9e579e57';
export const isGuestId = (id: string): boolean => id.startsWith(guestIdPrefix) && isId(id);
