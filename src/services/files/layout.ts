/**
 * How a file is cut up. Piece 0 is the manifest: the size, then the SHA-256 of each data piece. The
 * file's id is the SHA-256 of the manifest, so every piece can be verified from the id alone, and
 * the manifest travels like any other piece. See docs/protocols/files.md.
 */

export const hashBytes = 32;
export const sizeBytes = 8;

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
