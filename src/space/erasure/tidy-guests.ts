/** For an erasure: ends guest links, and deletes what guests have withdrawn (GUEST12). */
import { isGuestId, isId, type DeviceId, type DocumentId } from '../../base/ids.ts';
import { isAnswerableKind } from '../../base/document-kinds.ts';
import { deleteSecrets, guestLinksMap, readGuestLinks } from '../../services/guest-links/links.ts';
import { deleteSuperseded, profileOf, readGuest } from '../../services/guest-links/records.ts';
import type { Editor } from './tidy.ts';

export function tidyGuests(editor: Editor, catalogueId: DocumentId): void {
  const links = readGuestLinks(editor.documents.document(catalogueId));
  for (const { id } of links) tidyGuestEntry(editor, catalogueId, guestLinksMap, id);
  const entries = editor.documents.document(catalogueId).map('documents');
  // Members can enter guests in a document that has never had a link.
  const answerable = entries
    .keys()
    .filter(id => isId(id) && isAnswerableKind(entries.map(id).get('kind'))) as DocumentId[];
  for (const id of new Set([...links.map(({ documentId }) => documentId), ...answerable]))
    for (const map of ['guests', 'names', 'wishes', 'waiting'])
      for (const key of editor.documents.document(id).map(map).keys()) tidyGuestEntry(editor, id, map, key);
}

/** One entry of a top-level map. Does nothing unless it is a guest link's or a guest's. */
export function tidyGuestEntry(
  editor: Omit<Editor, 'clearText'>,
  id: DocumentId,
  map: string | undefined,
  key: string,
): void {
  if (map === guestLinksMap) editor.transact(id, catalogue => deleteSecrets(catalogue, key));
  const [guestId = ''] = key.split('.');
  const guest = isGuestId(guestId)
    ? readGuest(editor.documents.document(id), guestId as DeviceId)
    : undefined;
  if (guest === undefined || (guest.revision === 1 && !guest.isRemoved)) return;
  const { who, colour } = profileOf(guest);
  // A name is written even if it is right: an earlier one may have lost to it, and still be stored.
  editor.transact(id, document => {
    if (map === 'guests') deleteSuperseded(document, guest.id);
    if (map === 'names') document.map(map).set(key, [who, colour]);
    if (map === 'wishes' || map === 'waiting') document.map(map).map(key).set('who', [who, colour]);
  });
}
