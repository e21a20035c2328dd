/**
 * The data model of a page's comments. A thread belongs to a range of the text, named by its first and last
 * character (`TextAnchor`), so it keeps its position whatever is written around it. It is stored in the
 * page's own document of named values, so it syncs like anything else.
 *
 * A thread is a map under a random id. Its comments are a list, and each element's signed id says who wrote
 * it. The name and colour beside it are for devices whose name is not known here. Resolving is a mark that can be removed again.
 */
import { isId, type ReplicaId } from '../../base/ids.ts';
import { truncate } from '../../base/shorten.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import type { TextAnchor } from '../session/document-session.ts';
import { anchorFrom, anchorValue } from '../../workspace/model/stored-anchor.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { cleanTitle, keyOf, textValue } from '../../base/values.ts';

/** A comment, in UTF-16 units. */
export const commentLengthMax = 4000;
/** How much of the thread's text is stored, for when the text is gone. */
const quoteLengthMax = 200;

export interface Comment {
  readonly id: OpId;
  readonly key: string;
  readonly author: ReplicaId;
  /** The name and colour that the author had then. */
  readonly profile: Profile;
  /** By its author's clock, milliseconds since 1970. */
  readonly wallMs: number;
  readonly text: string;
  /** `author` has imported it, and `profile` names who is said to have written it. */
  readonly isCopied?: true;
}

/** Distinguishes a thread's quote from identical text once its anchor is gone (`thread-position.ts`). */
export interface QuoteContext {
  readonly before: string;
  readonly after: string;
  /** Other occurrences of the quote when the thread began. */
  readonly twins: readonly TextAnchor[];
}

export interface CommentThread {
  readonly id: string;
  readonly anchor: TextAnchor;
  /** The text as it was at that time. */
  readonly quote: string;
  /** Older versions stored none. */
  readonly context?: QuoteContext | undefined;
  readonly comments: readonly Comment[];
  readonly resolved: boolean;
}

const threads = (document: Document) => document.map('comments');

/**
 * In the order of their ids, which has no meaning: a list on the screen sorts them by position. A thread
 * whose comments are all deleted is left out, unless `isKept`.
 */
export function readThreads(
  document: Document,
  isKept: (id: string) => boolean = () => false,
): readonly CommentThread[] {
  return threads(document)
    .keys()
    .filter(isId)
    .flatMap((id): CommentThread[] => {
      const map = threads(document).map(id);
      const anchor = anchorFrom(map.get('anchor'));
      if (anchor === undefined) return [];
      const list = map.list('words');
      const comments = list.toArray().flatMap((value, at) => commentFrom(list.idAt(at), value));
      const quote = textValue(map.get('quote'), quoteLengthMax);
      const context = contextFrom(map.get('context'));
      return comments.length === 0 && !isKept(id)
        ? []
        : [{ id, anchor, quote, context, comments, resolved: map.get('resolved') === true }];
    });
}

function commentFrom(id: OpId, value: Value): Comment[] {
  if (!Array.isArray(value)) return [];
  const [name, colour, wallMs, text, isCopied] = value as readonly Value[];
  const body = textValue(text, commentLengthMax).trim();
  if (body === '') return [];
  const hue = typeof colour === 'number' && colour >= 1 && colour <= 12 ? Math.floor(colour) : 1;
  return [
    {
      id,
      key: keyOf(id),
      author: id.replicaId,
      profile: { name: cleanTitle(name), colour: hue },
      wallMs: typeof wallMs === 'number' && Number.isFinite(wallMs) ? wallMs : 0,
      text: body,
      ...(isCopied === true && { isCopied }),
    },
  ];
}

function contextFrom(value: Value | undefined): QuoteContext | undefined {
  if (!Array.isArray(value)) return undefined;
  const [before, after, ...twins] = (value as readonly Value[]).slice(0, 64);
  return {
    before: textValue(before, quoteLengthMax),
    after: textValue(after, quoteLengthMax),
    twins: twins.flatMap(twin => anchorFrom(twin) ?? []),
  };
}

/** The part of a selection that is stored as its quote. */
export const quoteOf = (text: string): string => truncate(text, quoteLengthMax);

/** A comment to be written. A thread's list of them has the stored name `words`. */
export interface NewComment extends Profile {
  readonly isCopied?: true;
  readonly wallMs: number;
  readonly text: string;
}

function encodeComment({ name, colour, wallMs, text, isCopied }: NewComment): Value {
  return [
    cleanTitle(name),
    colour,
    wallMs,
    truncate(text.trim(), commentLengthMax),
    ...(isCopied ? [true] : []),
  ];
}

/** `id`: 32 random hexadecimal digits. */
export function beginThread(
  document: Document,
  id: string,
  { anchor, quote, context }: Pick<CommentThread, 'anchor' | 'quote' | 'context'>,
  comment: NewComment,
): void {
  const map = threads(document).map(id);
  map.set('anchor', anchorValue(anchor));
  map.set('quote', quoteOf(quote));
  if (context !== undefined)
    map.set('context', [context.before, context.after, ...context.twins.map(anchorValue)]);
  map.list('words').push(encodeComment(comment));
}

/** A reply reopens a resolved thread. */
export function reply(document: Document, id: string, comment: NewComment): void {
  if (!threads(document).has(id)) return;
  const map = threads(document).map(id);
  map.list('words').push(encodeComment(comment));
  if (map.get('resolved') === true) map.set('resolved', false);
}

export function setResolved(document: Document, id: string, resolved: boolean): void {
  if (threads(document).has(id)) threads(document).map(id).set('resolved', resolved);
}

/** Replaces a comment in its place. The new element's signed id names the author again. */
export function editComment(document: Document, id: string, comment: Comment, text: string): void {
  const list = threads(document).map(id).list('words');
  const at = list.indexOf(comment.id) ?? list.length;
  deleteComment(document, id, comment.id);
  list.insert(at, encodeComment({ ...comment, ...comment.profile, text }));
}

/** A thread without comments does not exist. A concurrent reply survives. */
export function deleteComment(document: Document, id: string, comment: OpId): void {
  const list = threads(document).map(id).list('words');
  const at = list.indexOf(comment);
  if (at !== undefined) list.delete(at);
}
