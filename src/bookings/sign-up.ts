/** A sheet's question, and whether it takes new requests (BOOK6). Versions before 1.3 ignore both. */
import { plainLine } from '../base/plain-line.ts';
import type { Document } from '../crdt/document/document.ts';
import type { Value } from '../crdt/value.ts';

export const questionLengthMax = 120;

const lineOf = (value: Value | undefined): string =>
  typeof value === 'string' ? plainLine(value.slice(0, questionLengthMax).replace(/\p{Cs}/gu, '')) : '';

/** Empty if the sheet asks none. */
export const questionOf = ({ root }: Document): string => lineOf(root.get('question'));

/** A guest's reply is part of their stored answer instead, so that it is erased with them. */
export const memberReplyOf = (document: Document, wish: string): string =>
  lineOf(document.map('wishes').map(wish).get('reply'));
export function setMemberReply(document: Document, wish: string, reply: string): void {
  if (lineOf(reply) !== '') document.map('wishes').map(wish).set('reply', lineOf(reply));
}

export interface SignUpClosing {
  /** By the closer's clock. */
  readonly wallMs: number;
  /** Whether the closer had this request. */
  readonly hadSeen: (wish: string) => boolean;
}

export const closingKey = 'signUpClosed';
const tagOf = (wish: string): string => wish.slice(-6);

/** The value of `closingKey` that closes sign-up. Null reopens it. */
export function closingValue(document: Document, wallMs: number): Value {
  const wishes = document.map('wishes');
  const standing = wishes.keys().filter(name => wishes.map(name).get('withdrawn') !== true);
  return [wallMs, standing.map(tagOf).join()];
}

/** Undefined while sign-up is open. */
export function closingOf({ root }: Document): SignUpClosing | undefined {
  const value = root.get(closingKey);
  const [wallMs, seen] = Array.isArray(value) ? (value as readonly Value[]) : [];
  return typeof wallMs === 'number' && typeof seen === 'string'
    ? { wallMs, hadSeen: wish => seen.includes(tagOf(wish)) }
    : undefined;
}
