/** A sheet's question, and whether it accepts new requests (BOOK6). */
import type { StoredKey } from '../../base/stored-keys.ts';
import { plainLine } from '../../base/plain-line.ts';
import { answers, questionTagOf, type SheetReply } from '../../base/sheet-reply.ts';
import { decryptForWriters, encryptForWriters } from '../../base/writers-box.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import { memberEntryOf } from './waiting-list.ts';

export const questionLengthMax = 120;

const lineOf = (value: Value | undefined): string =>
  typeof value === 'string' ? plainLine(value.slice(0, questionLengthMax).replace(/\p{Cs}/gu, '')) : '';

/** Empty if the sheet asks none. */
export const questionOf = ({ root }: Document): string => lineOf(root.get('question'));

/** Its value is the question whose replies are shared, so a question that is written concurrently is private. */
export const sharedQuestionKey = 'sharedQuestion' satisfies StoredKey<'bookings'>;
/** Version 1.5 wrote this instead, once the sheet had had another question. */
export const sharedLaterQuestionKey = 'sharedLaterQuestion' satisfies StoredKey<'bookings'>;
/** Whether guests see the replies (GUEST20). */
export const sharesReplies = (document: Document): boolean =>
  questionOf(document) !== '' &&
  [sharedQuestionKey, sharedLaterQuestionKey].some(
    key => lineOf(document.root.get(key)) === questionOf(document),
  );

/** Pairs of a reply's tag, or `''` for none, and the latest spelling of its question. */
export const wordingsKey = 'questionWordings' satisfies StoredKey<'bookings'>;
const itemsOf = (value: Value | undefined): readonly Value[] =>
  Array.isArray(value) ? (value as readonly Value[]) : [];
const wordingsOf = ({ root }: Document): Map<string, string> =>
  new Map(
    itemsOf(root.get(wordingsKey))
      .map(itemsOf)
      .map(([tag, wording]) => [lineOf(tag), lineOf(wording)]),
  );

/** For `answers`. */
export function sameTagsOf(document: Document): string[] | undefined {
  const wordings = wordingsOf(document);
  if (wordings.size === 0) return undefined;
  return [...wordings].flatMap(([tag, wording]) => (wording === questionOf(document) ? tag : []));
}

/** Undefined if the reply answers the present question. Empty if the wording of its own is not known. */
export const earlierQuestionOf = (document: Document, reply: SheetReply): string | undefined =>
  answers(reply, questionOf(document), sameTagsOf(document))
    ? undefined
    : (wordingsOf(document).get(reply.question ?? '') ?? '');

export interface QuestionChange {
  readonly question: string;
  readonly isShared: boolean;
  /** It is the same question, and keeps its replies. */
  readonly isCorrection: boolean;
}

/** The values of the sheet's root after this change (GUEST29). */
export function questionValues(document: Document, change: QuestionChange): Record<string, Value> {
  const before = questionOf(document);
  const question = lineOf(change.question);
  const wordings = wordingsOf(document);
  if (before !== '' && before !== question) {
    if (!wordings.has('')) wordings.set('', before);
    wordings.set(questionTagOf(before), before);
    for (const [tag, wording] of wordings)
      if (change.isCorrection && question !== '' && wording === before) wordings.set(tag, question);
  }
  return {
    question,
    [wordingsKey]: wordings.size === 0 ? null : [...wordings],
    [sharedQuestionKey]: change.isShared ? question : null,
    ...(document.root.has(sharedLaterQuestionKey) && { [sharedLaterQuestionKey]: null }),
  };
}

/** A write to `wishes/ID` would end the wait, so a waiting entry keeps its reply. */
const replyEntryOf = (document: Document, requestId: string) =>
  memberEntryOf(document, requestId) ?? document.map('wishes').map(requestId);

/** A guest's reply is part of their stored answer instead, so that it is erased with them. */
export function memberReplyOf(document: Document, requestId: string): SheetReply {
  const entry = replyEntryOf(document, requestId);
  const stored = entry.get('reply');
  const text = lineOf(itemsOf(decryptForWriters(document.context, stored) as Value)[1] ?? stored);
  // Version 1.4 wrote only the flag.
  const [question, isShared = entry.get('replyShared')] = itemsOf(entry.get('replyTo'));
  return { text, isShared: isShared === true, ...(typeof question === 'string' && { question }) };
}
/** `requestId`: also the id of a member's waiting entry. */
export function setMemberReply(
  document: Document,
  requestId: string,
  { text, isShared, question }: SheetReply,
): void {
  const entry = replyEntryOf(document, requestId);
  if (lineOf(text) === '' && !entry.has('reply')) return;
  entry.set(
    'reply',
    isShared ? lineOf(text) : encryptForWriters(document.context, [requestId, lineOf(text)]),
  );
  entry.set('replyTo', [question ?? null, isShared]);
}

export interface SignUpClosing {
  /** By the closer's clock. */
  readonly wallMs: number;
  /** Whether the closer had this request. */
  readonly hadSeen: (requestId: string) => boolean;
}

export const closingKey = 'signUpClosed' satisfies StoredKey<'bookings'>;
const tagOf = (requestId: string): string => requestId.slice(-6);

/** The value of `closingKey` that closes sign-up. Null reopens it. */
export function closingValue(document: Document, wallMs: number): Value {
  const requests = document.map('wishes');
  const standing = requests.keys().filter(name => requests.map(name).get('withdrawn') !== true);
  return [wallMs, standing.map(tagOf).join()];
}

/** Undefined while sign-up is open. */
export function closingOf({ root }: Document): SignUpClosing | undefined {
  const value = root.get(closingKey);
  const [wallMs, seen] = Array.isArray(value) ? (value as readonly Value[]) : [];
  return typeof wallMs === 'number' && typeof seen === 'string'
    ? { wallMs, hadSeen: requestId => seen.includes(tagOf(requestId)) }
    : undefined;
}
