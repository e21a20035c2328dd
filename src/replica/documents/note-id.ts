/** A tree node, such as a card, can have a text of its own, its note, whose id follows from the node's. */
import { toHex, utf8 } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { DocumentId } from '../../base/ids.ts';
import { opKey, type OpId } from '../../crdt/context.ts';

/** 16 hexadecimal digits. */
export const hashOf = (text: string): string => toHex(nobleCrypto.sha256(utf8(text)).subarray(0, 8));

export const noteIdOf = (documentId: DocumentId, node: OpId): DocumentId =>
  (documentId.slice(0, 16) + hashOf(opKey(node))) as DocumentId;
