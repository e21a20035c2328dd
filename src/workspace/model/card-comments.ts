/** The comments of a card or a poll. They are a list, so concurrent comments are all kept. */
import type { StoredKey } from '../../base/stored-keys.ts';
import { truncate } from '../../base/shorten.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import { keyOf, textValue } from '../../base/values.ts';
import { encodePerson, personIn, type Directory, type StoredPerson } from './people.ts';
import type { Edit } from './edits.ts';

/** In UTF-16 units. */
export const cardCommentLengthMax = 4000;
export const cardCommentsMap = 'card-comments' satisfies StoredKey<'board'>;
export const pollCommentsList = 'poll-comments' satisfies StoredKey<'poll'>;

export interface CardComment {
  readonly by: StoredPerson;
  /** By its author's clock, in milliseconds since 1970. */
  readonly wallMs: number;
  readonly text: string;
}

/** A card, or the poll that is the document. */
export type Commented = OpId | 'poll';

const listOf = (document: Document, subject: Commented) =>
  subject === 'poll' ? document.list(pollCommentsList) : document.map(cardCommentsMap).list(keyOf(subject));

export function decodeCardComment(value: Value, directory: Directory): CardComment {
  const [by, wallMs, text] = Array.isArray(value) ? (value as readonly Value[]) : [];
  return {
    by: personIn(by, directory),
    wallMs: typeof wallMs === 'number' && Math.abs(wallMs) <= 8.64e15 ? wallMs : 0,
    text: textValue(text, cardCommentLengthMax),
  };
}

export function readComments(
  document: Document,
  subject: Commented,
  directory: Directory,
): (CardComment & { readonly id: OpId })[] {
  if (subject !== 'poll' && !document.map(cardCommentsMap).has(keyOf(subject))) return [];
  const list = listOf(document, subject);
  return list.toArray().map((value, at) => ({ ...decodeCardComment(value, directory), id: list.idAt(at) }));
}

/** `index`: by default the end. */
export const addComment =
  (subject: Commented, comment: CardComment, index = Infinity): Edit =>
  document => {
    const list = listOf(document, subject);
    const at = Math.min(index, list.length);
    list.insert(at, [encodePerson(comment.by), comment.wallMs, truncate(comment.text, cardCommentLengthMax)]);
    return deleteComment(subject, list.idAt(at), comment);
  };

/** Replaces a comment in its place. */
export const editComment =
  (subject: Commented, id: OpId, comment: CardComment, text: string): Edit =>
  document => {
    const list = listOf(document, subject);
    const at = list.indexOf(id);
    if (at === undefined || text === comment.text) return undefined;
    const edited = { ...comment, text };
    list.delete(at);
    addComment(subject, edited, at)(document);
    return editComment(subject, list.idAt(at), edited, comment.text);
  };

export const deleteComment =
  (subject: Commented, id: OpId, comment: CardComment): Edit =>
  document => {
    const at = listOf(document, subject).indexOf(id);
    if (at === undefined) return undefined;
    listOf(document, subject).delete(at);
    return addComment(subject, comment, at);
  };
