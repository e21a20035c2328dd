/**
 * The signed epoch record that identifies a space's Raft group (src/consensus/voters/epoch.ts), and the
 * derivation of member ids.
 *
 * Founding is the first epoch. The replica that made the space founds, once. If two have done so all the
 * same, their records rank like those of two recoveries, and all members end in one group.
 *
 * In a restricted space the record has version 2: it also names the access lists in force. One with a mandate
 * (mandate.ts), or with a store that began later than the space, has version 3.
 *
 * A member id is hashed from the device's key and a stored nonce. So no other device can claim it, and a
 * device that loses its store picks another nonce and becomes another member.
 *
 * An **epoch** is one life of the group. Founding begins the first, and a recovery from a lost majority or a
 * key rotation begins another.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import { decode, Writer, type Reader } from '../../base/codec.ts';
import type { SpaceId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import { counterMax } from '../../base/limits.ts';
import type { MemberId } from '../../consensus/member.ts';
import { decodeEpoch, encodeEpoch, type EpochRecord } from '../../consensus/voters/epoch.ts';
import { readGrants, writeGrants, type Grant } from '../../sync/access/grants.ts';

export const nonceBytes = 8;
const recordBytesMax = 4096;
export const signatureBytes = 64;
/** Of the hash that identifies an epoch record on links. */
export const epochIdBytes = 8;

export const accessHashBytes = 16;
/** Without an access list, the encoding is the bare `EpochRecord`, which begins with version 1. */
const restrictedVersion = 2;
const flaggedVersion = 3;
const flags = { accessHash: 1, storeSince: 2, grants: 4, heirOf: 8 } as const;

export interface UnsignedEpochRecord {
  readonly record: EpochRecord;
  /** Of the access lists under which it was signed (`accessHashOf`); undefined if there were none. */
  readonly accessHash?: string | undefined;
  /**
   * Identifies its store: the wall time at which an epoch began that one empty. Undefined for the store that the
   * space began with.
   */
  readonly storeSinceMs?: number | undefined;
  /** Set if it is signed as an admin. Empty if the signer is one without a grant. */
  readonly grants?: readonly Grant[] | undefined;
  /** The takeover that it continues. Never beside `grants`. */
  readonly heirOf?: SignedEpochRecord | undefined;
}
export interface SignedEpochRecord extends UnsignedEpochRecord {
  /** Of the device that the record calls its signer, by its public key in hex. */
  readonly signature: Uint8Array;
}

function encodeUnsigned(epochRecord: UnsignedEpochRecord): Uint8Array {
  const { record, accessHash, storeSinceMs, grants, heirOf } = epochRecord;
  const writer = new Writer();
  if (storeSinceMs === undefined && grants === undefined && heirOf === undefined) {
    if (accessHash !== undefined) writer.byte(restrictedVersion).id(accessHash);
    return writer.bytes(encodeEpoch(record)).finish();
  }
  const present = [accessHash, storeSinceMs, grants, heirOf];
  writer.byte(flaggedVersion);
  writer.byte(present.reduce<number>((sum, field, bit) => sum + (field === undefined ? 0 : 1 << bit), 0));
  writer.varBytes(encodeEpoch(record));
  if (accessHash !== undefined) writer.id(accessHash);
  if (storeSinceMs !== undefined) writer.varUint(storeSinceMs);
  if (heirOf !== undefined) writeEpochRecord(writer, heirOf);
  writeGrants(writer, grants ?? []);
  return writer.finish();
}
export function writeEpochRecord(writer: Writer, epochRecord: SignedEpochRecord): void {
  writer.varBytes(encodeUnsigned(epochRecord)).bytes(epochRecord.signature);
}
export function readEpochRecord(reader: Reader): SignedEpochRecord {
  const bytes = reader.varBytes(recordBytesMax);
  const decoded = decode(bytes, inner =>
    bytes[0] === flaggedVersion ? readFlagged(inner) : readPlain(inner, bytes[0] === restrictedVersion),
  );
  if (!decoded.ok) return reader.fail(decoded.reason);
  return { ...decoded.value, signature: reader.bytes(signatureBytes).slice() };
}
function readPlain(reader: Reader, isRestricted: boolean): UnsignedEpochRecord {
  const access = isRestricted && { accessHash: toHex(reader.bytes(1 + accessHashBytes).subarray(1)) };
  return { ...access, record: recordIn(reader, reader.bytes(reader.left)) };
}
function readFlagged(reader: Reader): UnsignedEpochRecord {
  const [, present = 0] = reader.bytes(2);
  const has = (flag: keyof typeof flags): boolean => (present & flags[flag]) !== 0;
  if (present >= flags.grants + flags.heirOf) reader.fail('unknown flags of an epoch');
  const epochRecord = {
    record: recordIn(reader, reader.varBytes(recordBytesMax)),
    ...(has('accessHash') && { accessHash: reader.id(accessHashBytes) }),
    ...(has('storeSince') && { storeSinceMs: reader.varUint(counterMax) }),
    ...(has('heirOf') && { heirOf: readEpochRecord(reader) }),
    ...(has('grants') && { grants: readGrants(reader) }),
  };
  if (has('heirOf') && epochRecord.heirOf?.grants === undefined) reader.fail('the heir of no takeover');
  return epochRecord;
}
function recordIn(reader: Reader, bytes: Uint8Array): EpochRecord {
  const decoded = decodeEpoch(bytes);
  if (!decoded.ok) return reader.fail(decoded.reason);
  return /^[0-9a-f]{64}$/.test(decoded.value.signer) ? decoded.value : reader.fail('signed by no key');
}

/** The space is part of it, so that a record of one is none of another. */
export function signedBytes(crypto: Crypto, spaceId: SpaceId, epochRecord: UnsignedEpochRecord): Uint8Array {
  return crypto.hashParts('peerloom/epoch', [fromHex(spaceId), encodeUnsigned(epochRecord)]);
}
/** In hex. Members with the same epoch id are in one group. */
export function epochIdOf(crypto: Crypto, epochRecord: SignedEpochRecord): string {
  return toHex(crypto.hashParts('peerloom/charter', [encodeUnsigned(epochRecord)]).subarray(0, epochIdBytes));
}

/** 47 bits, above 0. */
export function memberIdOf(crypto: Crypto, deviceKey: Uint8Array, nonce: Uint8Array): MemberId {
  const hash = crypto.hashParts('peerloom/group-member', [deviceKey, nonce]);
  return 1 + (parseInt(toHex(hash.subarray(0, 6)), 16) % (2 ** 47 - 1));
}
