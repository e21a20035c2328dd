/** Removing a Yjs subdocument leaves its updates, which have a document of their own (ERASE24). */
import { toHex } from '../../base/bytes.ts';
import { Writer } from '../../base/codec.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { DocumentId, SpaceId } from '../../base/ids.ts';
import { namedDocumentIdOf } from '../names.ts';
import { roomDocumentOf, roomMap, roomNameKey, updatesMap, subdocumentOf } from '../yjs/names.ts';
import { readYjs, type Subdocuments } from './blank-yjs.ts';
import { hashOf } from '../../replica/documents/note-id.ts';
import type { Editor } from './tidy.ts';

/** Those that a room once held, at any depth, and no longer does. `subdocumentsOf` may cache. */
export function removedSubdocuments(
  documents: Editor['space']['documents'],
  spaceId: SpaceId,
  subdocumentsOf = (id: DocumentId): Subdocuments => readYjs(documents.document(id)).subdocuments,
): DocumentId[] {
  const idOf = (name: string): DocumentId => namedDocumentIdOf(nobleCrypto, spaceId, name);
  const ids = new Set(documents.documentIds());
  return [...ids].flatMap(roomId => {
    const room = documents.document(roomId).map(roomMap).get(roomNameKey);
    if (typeof room !== 'string' || idOf(roomDocumentOf(room)) !== roomId) return [];
    const reached = (alsoRemoved: boolean): Set<DocumentId> => {
      const found = new Set([roomId]);
      // The loop also visits what it adds.
      for (const id of found)
        for (const { guid, isRemoved } of ids.has(id) ? subdocumentsOf(id) : [])
          if (alsoRemoved || !isRemoved) found.add(idOf(subdocumentOf(room, guid)));
      return found;
    };
    const held = reached(false);
    return [...reached(true)].filter(id => ids.has(id) && !held.has(id));
  });
}

/**
 * Appends an update that deletes all their items. Without their updates, an absent device that has moved such a
 * subdocument would lose its own edits too.
 */
export function tidySubdocuments(editor: Editor): void {
  const { documents, spaceId } = editor.space;
  for (const id of removedSubdocuments(documents, spaceId)) {
    const { structs } = readYjs(documents.document(id));
    const byClient = Map.groupBy(structs, ({ client }) => client);
    // The time 0, no structs, and a delete set with one range for each client.
    const writer = new Writer().byte(0).byte(0).varUint(byClient.size);
    for (const [client, own] of byClient)
      writer
        .varUint(client)
        .varUint(1)
        .varUint(0)
        .varUint(own.reduce((last, { end }) => Math.max(last, end), 0));
    const entry = writer.finish();
    editor.transact(id, document => {
      const list = document.map(updatesMap).list(hashOf(toHex(entry)).slice(0, 12));
      if (list.length === 0) list.push(entry);
    });
  }
}
