/** Reads a file piece by piece, so that memory does not grow with its size. */
import { toHex } from '../../base/bytes.ts';
import { standardLayout as layout } from '../../services/files/layout.ts';
import { encodeManifest } from '../../services/files/manifest.ts';
import type { FileId } from '../../storage/file-store.ts';

/** WebCrypto is four times as fast as hashing in JavaScript, and does not block the page. */
export const sha256 = async (bytes: Uint8Array): Promise<Uint8Array> =>
  new Uint8Array(await crypto.subtle.digest('SHA-256', bytes as Uint8Array<ArrayBuffer>));

/** Calls the callback for each data piece, a few at a time. */
export async function eachPiece(
  blob: Blob,
  visit: (index: number, bytes: Uint8Array) => Promise<void>,
  signal?: AbortSignal,
): Promise<void> {
  const pieces = layout.piecesOf(blob.size);
  let next = 1;
  const work = async (): Promise<void> => {
    while (next < pieces) {
      signal?.throwIfAborted();
      const index = next++;
      const offset = layout.offsetOf(index);
      await visit(index, new Uint8Array(await blob.slice(offset, offset + layout.pieceBytes).arrayBuffer()));
    }
  };
  await Promise.all([work(), work(), work()]).finally(() => (next = pieces));
}

export async function hashFile(
  blob: Blob,
  signal?: AbortSignal,
  hashed?: (bytes: number) => void,
  hash = sha256,
): Promise<{ readonly id: FileId; readonly manifest: Uint8Array }> {
  const hashes: Uint8Array[] = [];
  const hashPiece = async (index: number, bytes: Uint8Array): Promise<void> => {
    hashes[index - 1] = await hash(bytes);
    hashed?.(bytes.length);
  };
  await eachPiece(blob, hashPiece, signal);
  const manifest = encodeManifest(blob.size, hashes);
  return { id: toHex(await hash(manifest)), manifest };
}
