/** Moving an opened card to another board. */
import { html } from 'lit';
import type { DocumentId } from '../../../base/ids.ts';
import type { OpId } from '../../../crdt/context.ts';
import { askFor } from '../../../ui/ask.ts';
import { kinds } from '../by-kind.ts';
import { readCatalogue, type CatalogueEntry } from '../../../workspace/model/catalogue.ts';
import type { Editing, Step } from '../editing.ts';
import { moveToBoard } from './move-to-board.ts';
import type { CardRef } from '../../../workspace/model/card-moves.ts';
import { strings as all } from './strings.ts';

const strings = all.opened;

export const otherBoards = ({ session, documentId }: Editing): readonly CatalogueEntry[] =>
  readCatalogue(session.catalogue.document, session.firstPage).documents.filter(
    entry => entry.kind === 'board' && entry.documentId !== documentId,
  );

export async function askToMove(editing: Editing, id: OpId): Promise<void> {
  const { session, documentId } = editing;
  const form = await askFor(
    strings.moveQuestion,
    html`<label
      >${strings.board}<select name="board">
        ${otherBoards(editing).map(one => html`<option value=${one.documentId}>${one.title || kinds.board.untitled}</option>`)}
      </select></label
    >`,
  );
  // Undoing a move is another move, so the same repair covers it.
  const moving =
    (card: CardRef, to: DocumentId): Step =>
    () => {
      const copy = moveToBoard(session, card, to);
      return copy && moving(copy, card.documentId);
    };
  if (form !== undefined) editing.record(moving({ documentId, id }, form.get('board') as DocumentId)());
}
