/** The field in which the sidebar renames a document. */
import type { DocumentId } from '../../base/ids.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import { contentOf } from '../documents/by-kind.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { strings } from './strings.ts';
import { field, type StoredText } from '../../ui/field.ts';
import { load } from '../chunks.ts';
import { storedTitle } from '../../workspace/model/stored-title.ts';
import { titleOf } from '../../workspace/model/titles.ts';

export async function titleToEdit(
  session: SpaceSession,
  documentId: DocumentId,
  kind: ListedDocument['kind'],
): Promise<StoredText> {
  // A page has no items, so renaming one loads nothing.
  const content = kind === 'page' ? undefined : await contentOf(kind);
  return content?.items
    ? (await load.editing()).editingOf(session, documentId, content.items).title()
    : storedTitle(session, { documentId });
}

/** `left`: the field has lost the focus. */
export function renameField(
  session: SpaceSession,
  { documentId, kind }: ListedDocument,
  stored: StoredText,
  left: () => void,
): unknown {
  // A page without a title shows its first line, and keeps following it if that is not changed.
  const start = kind === 'page' ? session.pageOf(documentId).start(400) : '';
  const firstLine = start.trim() === '' ? '' : titleOf(start.split('\n'));
  return field(
    {
      ...stored,
      read: () => stored.read() || firstLine,
      write: (text, typing) => {
        const before = stored.read() || firstLine;
        stored.write(text.trim() === firstLine ? '' : text, typing);
        const after = stored.read() || firstLine;
        // Other kinds of document do this themselves (editing.ts).
        if (kind === 'page')
          load
            .relabel()
            .then(({ titleChanged }) => titleChanged(session, { documentId }, before, after), console.error);
      },
    },
    {
      label: strings.rail.documentName,
      className: 'rename',
      isRequired: true,
      isCancellable: true,
      left,
    },
  );
}
