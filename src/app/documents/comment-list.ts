/** The comments of a card or a poll, and the field for another. Its host needs `commentStyles`. */
import { html, nothing, type LitElement, type TemplateResult } from 'lit';
import { truncate } from '../../base/shorten.ts';
import { keyOf } from '../../base/values.ts';
import type { OpId } from '../../crdt/context.ts';
import { draftField, submitDraft } from '../../ui/field.ts';
import { whenOf } from '../../ui/format.ts';
import { isSamePerson } from '../../workspace/model/board.ts';
import {
  addComment,
  cardCommentLengthMax,
  deleteComment,
  editComment,
  readComments,
  type Commented,
} from '../../workspace/model/card-comments.ts';
import type { Directory } from '../../workspace/model/people.ts';
import { commentText } from '../links/comment-text.ts';
import { beginEditing, editForm, isEdited } from '../people/comment-edit-form.ts';
import { editStrings } from '../people/comment-edit-strings.ts';
import { selfOf } from '../people/directory.ts';
import '../people/ws-mentions.ts';
import { Naming } from '../session/naming.ts';
import { strings } from './comment-list-strings.ts';
import type { Editing } from './editing.ts';

export function commentsOf(
  host: LitElement,
  editing: Editing,
  subject: Commented,
  directory: Directory,
  isReader: boolean,
): TemplateResult | typeof nothing {
  const comments = readComments(editing.values.document, subject, directory);
  if (isReader && comments.length === 0) return nothing;
  const self = selfOf(editing.session);
  const draftPrefix = `${editing.documentId}/${subject === 'poll' ? subject : keyOf(subject)}/comment`;
  const naming = new Naming(editing.session);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    submitDraft((event.currentTarget as HTMLElement).querySelector('textarea'), text =>
      editing.apply(addComment(subject, { by: self, wallMs: Date.now(), text })),
    );
  };
  const draftId = (comment: OpId): string => `${draftPrefix}/${keyOf(comment)}`;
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
                @click=${() => editing.apply(deleteComment(subject, comment.id, comment))}
              >
                ${strings.remove}
              </button>
            </p>
            ${isEdited(host, draftId(comment.id)) ? editForm(host, editing.session, draftId(comment.id), text => editing.apply(editComment(subject, comment.id, comment, text))) : html`<p dir="auto">${commentText(comment.text, editing.session, directory)}</p>`}
          </li>`,
      )}
    </ul>
    <form ?hidden=${isReader} @submit=${submit}>
      ${draftField(draftPrefix, {
        label: strings.comment,
        placeholder: strings.commentLike,
        lengthMax: cardCommentLengthMax,
      })}
      <ws-mentions .session=${editing.session}></ws-mentions>
      <button class="button">${strings.send}</button>
    </form>
  </section>`;
}
