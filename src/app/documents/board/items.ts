/** Describes a board's items to the code that all kinds of document share (`Items` in ../kind.ts). */
import { isId, type DocumentId } from '../../../base/ids.ts';
import type { OpId } from '../../../crdt/context.ts';
import { draftOf } from '../../../ui/drafts.ts';
import { keyOf } from '../../../base/values.ts';
import { directoryOf } from '../../people/directory.ts';
import type { ContentSession } from '../../session/space-session.ts';
import type { Items } from '../kind.ts';
import { Note } from '../../../workspace/model/notes.ts';
import { storedTitle } from '../../../workspace/model/stored-title.ts';
import { readComments } from '../../../workspace/model/card-comments.ts';
import { boardTree, cardReader, type BoardContext, type Card } from '../../../workspace/model/board.ts';
import { fieldAt, fieldsTree, readFields } from '../../../workspace/model/board-fields.ts';
import type { Document } from '../../../crdt/document/document.ts';
import { describeCells } from './card-face.ts';
import { cellStrings } from '../cell-strings.ts';
import { strings } from './strings.ts';
import { cardFields, searchable } from '../../../workspace/model/fields.ts';
import { shownFields } from '../shown-fields.ts';

export const contextOf = (
  session: ContentSession,
  documentId: DocumentId,
  directory = directoryOf(session),
): BoardContext => ({ directory, noteOf: card => new Note(session, documentId, boardTree, card).read() });

export const cardDraftId = (documentId: DocumentId, column: OpId): string =>
  `${documentId}/${keyOf(column)}/new`;

const joined = (parts: readonly string[]): string => parts.filter(part => part !== '').join(' · ');

function describeField(document: Document, node: OpId): string {
  const [cards, key] = [document.tree(boardTree), fieldAt(document, node)?.key ?? ''];
  return cellStrings.deletedField(
    [...cards.walk()].filter(({ id }) => (cards.get(id, key) ?? null) !== null).length,
  );
}

export const items: Items = {
  tree: boardTree,
  secondTree: fieldsTree,
  isNested: true,
  contents(session, documentId, node) {
    const { document } = session.valuesOf(documentId);
    if (document.tree(fieldsTree).spotOf(node) !== undefined) return [describeField(document, node)];
    const context = contextOf(session, documentId);
    const fields = readFields(document);
    const cardOf = cardReader(document, context);
    const inside = [...document.tree(boardTree).walk(node)].map(({ id }) => cardOf(id));
    const draft = draftOf(cardDraftId(documentId, node));
    const movedTo = document.tree(boardTree).get(node, 'movedTo');
    const detailsOf = (card: Card): string[] => [
      ...describeCells(card, fields, 'whole'),
      ...searchable<Card>(shownFields(cardFields), {
        ...card,
        comments: readComments(document, card.id, context.directory),
      }),
      draftOf(`${documentId}/${card.key}/comment`),
    ];
    return [
      typeof movedTo === 'string' && isId(movedTo)
        ? strings.movedTo(storedTitle(session, { documentId: movedTo as DocumentId }).read())
        : '',
      joined(detailsOf(cardOf(node))),
      ...inside.map(card => joined([card.title, ...detailsOf(card)])),
      draft === '' ? '' : strings.draft(draft),
    ].filter(line => line !== '');
  },
};
