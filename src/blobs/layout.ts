/**
 * How a file is cut up. Piece 0 is the manifest: the size, then the SHA-256 of each data piece. The
 * file's id is the SHA-256 of the manifest, so every piece can be verified from the id alone, and
 * the manifest travels like any other piece. See docs/protocols/files.md.
 */
import { toHex } from '../base/bytes.ts';
import { Writer } from '../base/codec.ts';

const hashBytes = 32;
const sizeBytes = 8;

/** The manifest of such a file has 8 MB, and is held in memory. */
export const fileBytesMax = 64e9;

export class Layout {
  readonly pieceBytes: number;
  /** A piece travels in slices that each fit into one frame. */
  readonly sliceBytes: number;

  constructor(pieceBytes: number, slicesPerPiece: number) {
    this.pieceBytes = pieceBytes;
    this.sliceBytes = Math.ceil(pieceBytes / slicesPerPiece);
  }

  /** Including the manifest. */
  piecesOf(size: number): number {
    return 1 + Math.ceil(size / this.pieceBytes);
  }
  /** Where a data piece begins in the file. */
  offsetOf(index: number): number {
    return (index - 1) * this.pieceBytes;
  }
  lengthOf(size: number, index: number): number {
    if (index === 0) return sizeBytes + (this.piecesOf(size) - 1) * hashBytes;
    return Math.min(this.pieceBytes, size - this.offsetOf(index));
  }
  slice(piece: Uint8Array, slice: number): Uint8Array {
    return piece.subarray(slice * this.sliceBytes, (slice + 1) * this.sliceBytes);
  }
}

/** Part of the format: another piece size gives other ids. The simulator uses small pieces. */
export const standardLayout = new Layout(256 * 1024, 17);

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
