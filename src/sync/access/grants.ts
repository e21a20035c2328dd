/** Grants, by which an admin makes another key an admin. Access lists and epoch records carry them. */
import { concatBytes, fromHex, utf8 } from '../../base/bytes.ts';
import type { Reader, Writer } from '../../base/codec.ts';
import type { SpaceId } from '../../base/ids.ts';
import { isWeakKey } from '../../base/weak-keys.ts';
import { signatureBytes } from '../batch.ts';

export const keyBytes = 32;

/**
 * A delegation of admin rights: `issuer`'s signature over `grantMessage` for the next issuer of a chain, or
 * for its holder. Keys are in hex.
 */
export interface Grant {
  readonly issuer: string;
  readonly signature: Uint8Array;
}
export const grantBytes = keyBytes + signatureBytes;
export const grantsMax = 16;

/** `under`: the ids of the access lists in force. */
export function grantMessage(spaceId: SpaceId, under: readonly string[], holder: string): Uint8Array {
  return concatBytes(utf8('peerloom/grant/v1'), ...[spaceId, holder, ...under].map(fromHex));
}

export function writeGrants(writer: Writer, grants: readonly Grant[]): void {
  for (const { issuer, signature } of grants) writer.id(issuer).bytes(signature);
}
/** Up to the end of the bytes. */
export function readGrants(reader: Reader): Grant[] {
  const length = Math.min(grantsMax, Math.floor(reader.left / grantBytes));
  return Array.from({ length }, () => ({
    issuer: readKey(reader),
    signature: reader.bytes(signatureBytes).slice(),
  }));
}

export function readKey(reader: Reader): string {
  const key = reader.id(keyBytes);
  return isWeakKey(fromHex(key)) ? reader.fail('weak key') : key;
}
