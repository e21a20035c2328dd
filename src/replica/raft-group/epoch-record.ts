/**
 * The signed epoch record that identifies a space's Raft group (src/consensus/voters/epoch.ts), and the
 * derivation of member ids.
 *
 * Founding is the first epoch. The replica that made the space founds, once. If two have done so all the
 * same, their records rank like those of two recoveries, and all members end in one group.
 *
 * In a restricted space the record has version 2: it also names the access lists in force.
 *
 * A member id is hashed from the device's key and a stored nonce. So no other device can claim it, and a
 * device that loses its store picks another nonce and becomes another member.
 *
 * Founding is the first epoch. =>
 *
 * An **epoch** is one life of the group. Founding begins the first, and a recovery from a lost majority or a
 * key rotation begins another.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import { Writer, type Reader } from '../../base/codec.ts';
import type { SpaceId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import type { MemberId } from '../../consensus/member.ts';
import { decodeEpoch, encodeEpoch, type EpochRecord } from '../../consensus/voters/epoch.ts';

export const nonceBytes = 8;
const recordBytesMax = 256;
export const signatureBytes = 64;
/** Of the hash that identifies an epoch record on links. */
export const epochIdBytes = 8;

export const accessHashBytes = 16;
/** Without an access list, the encoding is the bare `EpochRecord`, which begins with version 1. */
const restrictedVersion = 2;

export interface UnsignedEpochRecord {
  readonly record: EpochRecord;
  /** Of the access lists under which it was signed (`accessHashOf`); undefined if there were none. */
  readonly accessHash?: string | undefined;
}
export interface SignedEpochRecord extends UnsignedEpochRecord {
  /** Of the device that the record calls its signer, by its public key in hex. */
  readonly signature: Uint8Array;
}

function encodeUnsigned({ record, accessHash }: UnsignedEpochRecord): Uint8Array {
  const writer = new Writer();
  if (accessHash !== undefined) writer.byte(restrictedVersion).id(accessHash);
  return writer.bytes(encodeEpoch(record)).finish();
}
export function writeEpochRecord(writer: Writer, epochRecord: SignedEpochRecord): void {
  writer.varBytes(encodeUnsigned(epochRecord)).bytes(epochRecord.signature);
}
export function readEpochRecord(reader: Reader): SignedEpochRecord {
  const bytes = reader.varBytes(recordBytesMax);
  const recordAt = bytes[0] === restrictedVersion ? 1 + accessHashBytes : 0;
  const decoded = decodeEpoch(bytes.subarray(recordAt));
  if (!decoded.ok) return reader.fail(decoded.reason);
  if (!/^[0-9a-f]{64}$/.test(decoded.value.signer)) reader.fail('signed by no key');
  const epochRecord = { record: decoded.value, signature: reader.bytes(signatureBytes).slice() };
  return recordAt === 0 ? epochRecord : { ...epochRecord, accessHash: toHex(bytes.subarray(1, recordAt)) };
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
