/**
 * Ids of documents that are known by a name. They are the same on every device, and nobody has to
 * create them.
 */
import { checkType } from '../base/arguments.ts';
import { fromHex, toHex, utf8 } from '../base/bytes.ts';
import { idBytes, type DocumentId, type SpaceId } from '../base/ids.ts';
import type { Crypto } from '../base/ports.ts';

function idOf(crypto: Crypto, label: string, spaceId: SpaceId, names: readonly string[]): DocumentId {
  // A number names the same as its digits. Objects and undefined would all share one document.
  for (const name of names) if (!Number.isFinite(name)) checkType('a name', name, 'string');
  const hash = crypto.hashParts(label, [fromHex(spaceId), ...names.map(utf8)]);
  return toHex(hash.subarray(0, idBytes)) as DocumentId;
}

export function namedDocumentIdOf(crypto: Crypto, spaceId: SpaceId, name: string): DocumentId {
  return idOf(crypto, 'peerloom/named-document', spaceId, [name]);
}

/**
 * The id of a text inside it. The text is a document of its own, so it has carets and a fast path
 * for keystrokes.
 */
export function namedTextIdOf(crypto: Crypto, spaceId: SpaceId, document: string, name: string): DocumentId {
  return idOf(crypto, 'peerloom/named-text', spaceId, [document, name]);
}
