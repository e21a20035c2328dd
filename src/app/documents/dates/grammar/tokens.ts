/** Cuts a line into numbers, words and signs. It is the same for every language. */
import { fold } from '../../../../base/text-match.ts';

export interface Token {
  readonly type: 'digits' | 'word' | 'sign';
  /** Folded. Digits are ASCII, and every dash and arrow is `-`. */
  readonly key: string;
  /** In the line, in UTF-16 units. */
  readonly from: number;
  readonly to: number;
  /** No space separates it from the token before. */
  readonly isJoined: boolean;
}

const tokenPattern = /([0-9０-９٠-٩۰-۹]+)|([\p{L}\p{M}]+)|[^\s\p{Cf}]/gu;

export function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  for (const { 0: written, 1: digits, 2: word, index: from } of text.matchAll(tokenPattern)) {
    // In each of these scripts, a digit's value is the last hexadecimal digit of its code.
    const key = digits?.replace(/./g, digit => String(digit.charCodeAt(0) % 16)) ?? fold(written);
    tokens.push({
      type: digits === undefined ? (word === undefined ? 'sign' : 'word') : 'digits',
      key: /^[\p{Pd}−→]$/u.test(key) ? '-' : key,
      from,
      to: from + written.length,
      isJoined: tokens.at(-1)?.to === from,
    });
  }
  return tokens;
}

/** Signs that may or may not be written within a phrase: "p. m.", "o’clock", "après-midi". */
export const isWithinPhrase = (token: Token | undefined): boolean =>
  token?.type === 'sign' && `.'-`.includes(token.key);
