/** A sheet's question, and whether it accepts new requests (BOOK6). Versions before 1.3 ignore both. */
import { plainLine } from '../../base/plain-line.ts';
import type { SheetReply } from '../../base/sheet-reply.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';

export const questionLengthMax = 120;

const lineOf = (value: Value | undefined): string =>
  typeof value === 'string' ? plainLine(value.slice(0, questionLengthMax).replace(/\p{Cs}/gu, '')) : '';

/** Empty if the sheet asks none. */
export const questionOf = ({ root }: Document): string => lineOf(root.get('question'));

/** Its value is the question whose replies are shared, so another question from an older version is private. */
export const sharedQuestionKey = 'sharedQuestion';
/** Whether guests see the replies (GUEST20). */
export const sharesReplies = (document: Document): boolean =>
  questionOf(document) !== '' && lineOf(document.root.get(sharedQuestionKey)) === questionOf(document);

/** A guest's reply is part of their stored answer instead, so that it is erased with them. */
export function memberReplyOf(document: Document, requestId: string): SheetReply {
  const entry = document.map('wishes').map(requestId);
  return { text: lineOf(entry.get('reply')), isShared: entry.get('replyShared') === true };
}
export function setMemberReply(document: Document, requestId: string, { text, isShared }: SheetReply): void {
  if (lineOf(text) === '') return;
  const entry = document.map('wishes').map(requestId);
  entry.set('reply', lineOf(text));
  if (isShared) entry.set('replyShared', true);
}

export interface SignUpClosing {
  /** By the closer's clock. */
  readonly wallMs: number;
  /** Whether the closer had this request. */
  readonly hadSeen: (requestId: string) => boolean;
}

export const closingKey = 'signUpClosed';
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
