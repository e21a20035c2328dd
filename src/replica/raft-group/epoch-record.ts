/**
 * What makes a group the one of a space: the signed record of its epoch
 * (src/consensus/voters/epoch.ts), and how a member's number comes about.
 *
 * Founding is the first epoch. The replica that made the space founds, once; should two have done
 * so all the same, their records rank like those of two recoveries, and all end in one group.
 *
 * Under a lock a charter has version 2: it also names the locks in force.
 *
 * A member's number is hashed from its device's key and a nonce that its store keeps: nobody but
 * that device can claim it, and a store that is lost draws another nonce and so is another member.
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
/** Of the hash that names a charter on links. */
export const charterIdBytes = 8;

export const locksHashBytes = 16;
/** Without a lock a charter is its record, which begins with version 1. */
const lockedVersion = 2;

export interface UnsignedCharter {
  readonly record: EpochRecord;
  /** Of the locks under which it was signed (`locksHashOf`); undefined: there were none. */
  readonly locksHash?: string | undefined;
}
export interface Charter extends UnsignedCharter {
  /** Of the device that the record calls its signer, by its public key in hex. */
  readonly signature: Uint8Array;
}

function encodeUnsigned({ record, locksHash }: UnsignedCharter): Uint8Array {
  const writer = new Writer();
  if (locksHash !== undefined) writer.byte(lockedVersion).id(locksHash);
  return writer.bytes(encodeEpoch(record)).finish();
}
export function writeCharter(writer: Writer, charter: Charter): void {
  writer.varBytes(encodeUnsigned(charter)).bytes(charter.signature);
}
export function readCharter(reader: Reader): Charter {
  const bytes = reader.varBytes(recordBytesMax);
  const recordAt = bytes[0] === lockedVersion ? 1 + locksHashBytes : 0;
  const decoded = decodeEpoch(bytes.subarray(recordAt));
  if (!decoded.ok) return reader.fail(decoded.reason);
  if (!/^[0-9a-f]{64}$/.test(decoded.value.signer)) reader.fail('signed by no key');
  const charter = { record: decoded.value, signature: reader.bytes(signatureBytes).slice() };
  return recordAt === 0 ? charter : { ...charter, locksHash: toHex(bytes.subarray(1, recordAt)) };
}

/** The space is part of it, so that a record of one is none of another. */
export function signedBytes(crypto: Crypto, spaceId: SpaceId, charter: UnsignedCharter): Uint8Array {
  return crypto.hashParts('peerloom/epoch', [fromHex(spaceId), encodeUnsigned(charter)]);
}
/** Two members with the same are in one group. In hex. */
export function charterIdOf(crypto: Crypto, charter: Charter): string {
  return toHex(crypto.hashParts('peerloom/charter', [encodeUnsigned(charter)]).subarray(0, charterIdBytes));
}

/** 47 bits, above 0. */
export function memberIdOf(crypto: Crypto, deviceKey: Uint8Array, nonce: Uint8Array): MemberId {
  const hash = crypto.hashParts('peerloom/group-member', [deviceKey, nonce]);
  return 1 + (parseInt(toHex(hash.subarray(0, 6)), 16) % (2 ** 47 - 1));
}
