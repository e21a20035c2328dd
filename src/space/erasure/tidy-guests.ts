/** Before an erasure: ends all guest links, and deletes what guests have taken back (GUEST12). */
import type { DocumentId } from '../../base/ids.ts';
import { deleteSecrets, readGuestLinks } from '../../guests/members/links.ts';
import { copyName, deleteSuperseded, readGuests } from '../../guests/members/records.ts';
import type { Editor } from './tidy.ts';

export function tidyGuests(editor: Editor, catalogueId: DocumentId): void {
  for (const { id, documentId } of readGuestLinks(editor.documents.document(catalogueId))) {
    editor.transact(catalogueId, catalogue => deleteSecrets(catalogue, id));
    const document = editor.documents.document(documentId);
    const wishes = document.map('wishes').keys();
    for (const guest of readGuests(document))
      editor.transact(documentId, () => {
        deleteSuperseded(document, guest.id);
        copyName(
          document,
          guest,
          wishes.filter(name => name.startsWith(guest.id)),
        );
      });
  }
}
