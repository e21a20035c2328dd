/** Unsent comments and replies of a page, and the text that a new comment is about. */
import type { DocumentId } from '../../base/ids.ts';
import { truncate } from '../../base/shorten.ts';
import { draftOf, hasDrafts, storeDraft } from '../../ui/drafts.ts';
import type { TextAnchor } from '../session/document-session.ts';

/** A thread that somebody is about to begin. Pinned: stored by field name. */
export interface Draft {
  readonly anchor: TextAnchor;
  readonly quote: string;
}

const quoteStoredMax = 1000;

/** Without a thread: of a new comment. */
export const commentDraftId = (page: DocumentId | undefined, thread = 'new'): string =>
  `${page ?? ''}/comment/${thread}`;
const positionId = (page: DocumentId | undefined): string => `${page ?? ''}/commented`;

export const hasCommentDrafts = (page: DocumentId | undefined): boolean =>
  hasDrafts(commentDraftId(page, ''));

export function storeDraftPosition(page: DocumentId | undefined, { anchor, quote }: Draft): void {
  storeDraft(positionId(page), JSON.stringify({ anchor, quote: truncate(quote, quoteStoredMax) }));
}

/** Undefined unless some text of a new comment is stored. */
export function storedDraft(page: DocumentId | undefined): Draft | undefined {
  const position = draftOf(positionId(page));
  return position === '' || draftOf(commentDraftId(page)) === ''
    ? undefined
    : (JSON.parse(position) as Draft);
}

/** After an erasure. The unsent comment stays. */
export function forgetDeletedQuote(page: DocumentId, text: () => string): void {
  const draft = storedDraft(page);
  if (draft === undefined) storeDraft(positionId(page), '');
  else if (!text().includes(draft.quote)) storeDraftPosition(page, { ...draft, quote: '' });
}
