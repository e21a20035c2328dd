/** Binds a field to the title of a space, a document or an item. */
import { cleanTitle } from '../../base/values.ts';
import type { NoteSession, NoteText } from './session.ts';
import { nameSpace, renameDocument } from './catalogue.ts';
import { addToReview, targetKey, type Target } from './review.ts';

interface StoredTitle {
  readonly id: string;
  read(): string;
  /** A field also passes how it was typed, which does not matter here. */
  write(text: string, typing?: unknown): void;
  overwrites(unseen: string): void;
}

/** The title of a target, for a field. What the field overwrites unseen goes to Review. */
export function storedTitle(
  session: Pick<NoteSession<NoteText>, 'catalogue' | 'valuesOf'>,
  target: Target,
): StoredTitle {
  const { catalogue } = session;
  const { documentId, node } = target;
  const id = targetKey(target);
  const read = (): string => {
    if (documentId === undefined) return cleanTitle(catalogue.document.root.get('name'));
    if (node === undefined)
      return cleanTitle(catalogue.document.map('documents').map(documentId).get('title'));
    const tree = session.valuesOf(documentId).document.tree(node.tree);
    return tree.spotOf(node.id) === undefined ? '' : cleanTitle(tree.get(node.id, 'title'));
  };
  return {
    id,
    read,
    write: text => {
      if (cleanTitle(text) === read()) return;
      if (documentId === undefined) catalogue.transact(document => nameSpace(document, text));
      else if (node === undefined) catalogue.transact(document => renameDocument(document, documentId, text));
      else
        session
          .valuesOf(documentId)
          .transact(document => void document.tree(node.tree).set(node.id, 'title', cleanTitle(text)));
    },
    overwrites: text => {
      if (text === '') return;
      catalogue.transact(document =>
        addToReview(document, { key: `typed ${crypto.randomUUID()}`, type: 'title', target, text }),
      );
    },
  };
}
