/**
 * What makes a group the one of a space: the signed record of its epoch
 * (src/consensus/voters/epoch.ts), and how a member's number comes about.
 *
 * Founding is the first epoch. The replica that made the space founds, once; should two have done
 * so all the same, their records rank like those of two recoveries, and all end in one group.
 *
 * A member's number is hashed from its device's key and a nonce that its store keeps: nobody but
 * that device can claim it, and a store that is lost draws another nonce and so is another member.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import type { Reader, Writer } from '../../base/codec.ts';
import type { SpaceId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import type { MemberId } from '../../consensus/member.ts';
import { decodeEpoch, encodeEpoch, type EpochRecord } from '../../consensus/voters/epoch.ts';

export const nonceBytes = 8;
const recordBytesMax = 256;
export const signatureBytes = 64;
/** Of the hash that names a charter on links. */
export const charterIdBytes = 8;

export interface Charter {
  readonly record: EpochRecord;
  /** Of the device that the record calls its signer, by its public key in hex. */
  readonly signature: Uint8Array;
}

export function writeCharter(writer: Writer, { record, signature }: Charter): void {
  writer.varBytes(encodeEpoch(record)).bytes(signature);
}
export function readCharter(reader: Reader): Charter {
  const decoded = decodeEpoch(reader.varBytes(recordBytesMax));
  if (!decoded.ok) return reader.fail(decoded.reason);
  if (!/^[0-9a-f]{64}$/.test(decoded.value.signer)) reader.fail('signed by no key');
  return { record: decoded.value, signature: reader.bytes(signatureBytes).slice() };
}

/** The space is part of it, so that a record of one is none of another. */
export function signedBytes(crypto: Crypto, spaceId: SpaceId, record: EpochRecord): Uint8Array {
  return crypto.hashParts('peerloom/epoch', [fromHex(spaceId), encodeEpoch(record)]);
}
/** Two members with the same are in one group. In hex. */
export function charterIdOf(crypto: Crypto, { record }: Charter): string {
  return toHex(crypto.hashParts('peerloom/charter', [encodeEpoch(record)]).subarray(0, charterIdBytes));
}

/** 47 bits, above 0. */
export function memberIdOf(crypto: Crypto, deviceKey: Uint8Array, nonce: Uint8Array): MemberId {
  const hash = crypto.hashParts('peerloom/group-member', [deviceKey, nonce]);
  return 1 + (parseInt(toHex(hash.subarray(0, 6)), 16) % (2 ** 47 - 1));
}
