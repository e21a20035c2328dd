/** The parts of an opened card below its fields: its comments, and moving it to another board. */
import { html, nothing, type LitElement, type TemplateResult } from 'lit';
import type { DocumentId } from '../../../base/ids.ts';
import { truncate } from '../../../base/shorten.ts';
import type { OpId } from '../../../crdt/context.ts';
import { askFor } from '../../../ui/ask.ts';
import { draftField, submitDraft } from '../../../ui/field.ts';
import { commentText } from '../../links/comment-text.ts';
import { beginEditing, editForm, isEdited } from '../../people/comment-edit-form.ts';
import { editStrings } from '../../people/comment-edit-strings.ts';
import { keyOf } from '../../../base/values.ts';
import { whenOf } from '../../../ui/format.ts';
import { selfOf } from '../../people/directory.ts';
import type { Directory } from '../../../workspace/model/people.ts';
import { Naming } from '../../session/naming.ts';
import { kinds } from '../by-kind.ts';
import { readCatalogue, type CatalogueEntry } from '../../../workspace/model/catalogue.ts';
import type { Editing, Step } from '../editing.ts';
import { isSamePerson } from '../../../workspace/model/board.ts';
import {
  addComment,
  cardCommentLengthMax,
  deleteComment,
  editComment,
  readComments,
} from '../../../workspace/model/card-comments.ts';
import { moveToBoard } from './move-to-board.ts';
import type { CardRef } from '../../../workspace/model/card-moves.ts';
import { strings as all } from './strings.ts';
import '../../people/ws-mentions.ts';

const strings = all.opened;

export function commentsOf(
  host: LitElement,
  editing: Editing,
  card: OpId,
  directory: Directory,
  isReader: boolean,
): TemplateResult | typeof nothing {
  const comments = readComments(editing.values.document, card, directory);
  if (isReader && comments.length === 0) return nothing;
  const self = selfOf(editing.session);
  const naming = new Naming(editing.session);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    submitDraft((event.currentTarget as HTMLElement).querySelector('textarea'), text =>
      editing.apply(addComment(card, { by: self, wallMs: Date.now(), text })),
    );
  };
  const draftId = (comment: OpId): string => `${editing.documentId}/${keyOf(card)}/comment/${keyOf(comment)}`;
  return html`<section class="comments" aria-label=${strings.comments}>
    <ul aria-live="polite">
      ${comments.map(
        comment =>
          html`<li>
            <p class="by">
              <strong>${naming.commenter(comment.id, comment.by)}</strong>
              ${whenOf(comment.wallMs, Date.now())}
              <button
                type="button"
                ?hidden=${isReader || !editing.session.writerOf(comment.id.replicaId).self || !isSamePerson(comment.by, self, directory)}
                aria-label=${editStrings.editYours}
                @click=${() => void beginEditing(host, draftId(comment.id), comment.text)}
              >
                ${editStrings.edit}
              </button>
              <button
                type="button"
                ?hidden=${isReader || !isSamePerson(comment.by, self, directory)}
                aria-label=${strings.removeComment(truncate(comment.text, 40))}
                @click=${() => editing.apply(deleteComment(card, comment.id, comment))}
              >
                ${strings.remove}
              </button>
            </p>
            ${isEdited(host, draftId(comment.id)) ? editForm(host, editing.session, draftId(comment.id), text => editing.apply(editComment(card, comment.id, comment, text))) : html`<p dir="auto">${commentText(comment.text, editing.session, directory)}</p>`}
          </li>`,
      )}
    </ul>
    <form ?hidden=${isReader} @submit=${submit}>
      ${draftField(`${editing.documentId}/${keyOf(card)}/comment`, {
        label: strings.comment,
        placeholder: strings.commentLike,
        lengthMax: cardCommentLengthMax,
      })}
      <ws-mentions .session=${editing.session}></ws-mentions>
      <button class="button">${strings.send}</button>
    </form>
  </section>`;
}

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
