/**
 * The id of the document that lists a space's files. It is separate from the other code, which loads only in
 * a space that has files.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import { idBytes, type DocumentId, type SpaceId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import { nobleCrypto } from '../../base/crypto.ts';

export function fileListIdOf(spaceId: SpaceId): DocumentId {
  return toHex(
    nobleCrypto.hashParts('peerloom/files', [fromHex(spaceId)]).subarray(0, idBytes),
  ) as DocumentId;
}

export const hasFiles = (list: Document): boolean => list.root.has('files');
