/** The first piece of a file: its size and the hashes of the others. */
import { toHex } from '../../base/bytes.ts';
import { Writer } from '../../base/codec.ts';
import { hashBytes, sizeBytes } from './layout.ts';

export function encodeManifest(size: number, hashes: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const header = new Uint8Array(sizeBytes);
  new DataView(header.buffer).setBigUint64(0, BigInt(size));
  const writer = new Writer().bytes(header);
  for (const hash of hashes) writer.bytes(hash);
  return writer.finish();
}

/** The hash of a data piece, in hex. */
export function hashIn(manifest: Uint8Array, index: number): string {
  const at = sizeBytes + (index - 1) * hashBytes;
  return toHex(manifest.subarray(at, at + hashBytes));
}
