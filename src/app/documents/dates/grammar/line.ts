/** A line's tokens as one language sees them. The rules of the grammar ask it what stands at a position. */
import type { Kind, Lexicon, Meanings } from './lexicon.ts';
import { isWithinPhrase, type Token } from './tokens.ts';
import type { Vocabulary } from './vocabulary.ts';

export interface Match<Value> {
  readonly value: Value;
  /** The position after it. */
  readonly end: number;
}

export class Line {
  readonly text: string;
  readonly tokens: readonly Token[];
  readonly vocabulary: Vocabulary;
  /** By position: the phrases that begin there, longest first. */
  readonly #phrases: readonly (readonly (Match<Meanings[Kind]> & { readonly kind: Kind })[])[];

  constructor(text: string, tokens: readonly Token[], { vocabulary, entries }: Lexicon) {
    this.text = text;
    this.tokens = tokens;
    this.vocabulary = vocabulary;
    this.#phrases = tokens.map((token, at) => {
      // The A of "Team A" is no preposition.
      const before = tokens[at - 1];
      if (/^[A-Z]$/.test(this.slice(at, at + 1)) && before?.type === 'word' && !entries.has(before.key))
        return [];
      return (entries.get(token.key) ?? []).flatMap(({ kind, keys, value }) => {
        const end = this.#endOf(keys, at);
        return end === undefined ? [] : { kind, value, end };
      });
    });
  }

  #endOf(keys: readonly string[], at: number): number | undefined {
    let end = at;
    for (const key of keys) {
      if (end > at && isWithinPhrase(this.tokens[end])) end++;
      if (this.tokens[end++]?.key !== key) return undefined;
    }
    // The dot of an abbreviation.
    return this.joined('.', end) ? end + 1 : end;
  }

  /** The longest phrase of this kind that begins at `at`. */
  find<Of extends Kind>(kind: Of, at: number): Match<Meanings[Of]> | undefined {
    return this.#phrases[at]?.find(phrase => phrase.kind === kind) as Match<Meanings[Of]> | undefined;
  }

  /** Whether a phrase of this kind ends directly before `at`. */
  follows(kind: Kind, at: number): boolean {
    return [1, 2, 3, 4].some(length => this.find(kind, at - length)?.end === at);
  }

  /** The position after any number of phrases of these kinds. */
  skip(at: number, ...kinds: readonly Kind[]): number {
    const end = this.#phrases[at]?.find(({ kind }) => kinds.includes(kind))?.end;
    return end === undefined ? at : this.skip(end, ...kinds);
  }

  /** Whether the token at `at` is one of `signs`. */
  sign(signs: string, at: number): boolean {
    const token = this.tokens[at];
    return token?.type === 'sign' && signs.includes(token.key);
  }

  /** The same, without a space before it. */
  joined(signs: string, at: number): boolean {
    return this.sign(signs, at) && this.isJoined(at);
  }

  isJoined(at: number): boolean {
    return this.tokens[at]?.isJoined === true;
  }

  /** The position after one of `signs`, if it stands at `at`; otherwise `at`. */
  skipSign(signs: string, at: number): number {
    return this.sign(signs, at) ? at + 1 : at;
  }

  /** The number at `at`, if its count of digits is one of `lengths`. */
  digits(at: number, ...lengths: readonly number[]): number | undefined {
    const token = this.tokens[at];
    const fits = token?.type === 'digits' && (lengths.length === 0 || lengths.includes(token.key.length));
    return fits ? Number(token.key) : undefined;
  }

  /** A number of one or two digits, or its word. */
  number(at: number): Match<number> | undefined {
    const value = this.digits(at, 1, 2);
    return value === undefined ? this.find('number', at) : { value, end: at + 1 };
  }

  /** A word that begins and ends no phrase of this language, and so can only belong to a name. */
  isName(at: number): boolean {
    const isInPhrase = [0, 1, 2, 3].some(back => this.#phrases[at - back]?.some(({ end }) => end > at));
    return this.tokens[at]?.type === 'word' && !isInPhrase;
  }

  /** False within "18:30", "U12" and "check-in", where no date or time begins or ends. */
  isBoundary(at: number): boolean {
    const isTight = (sign: number, type: Token['type'], signs: string): boolean =>
      this.joined(signs, sign) &&
      this.isJoined(sign + 1) &&
      this.tokens[sign - 1]?.type === type &&
      this.tokens[sign + 1]?.type === type;
    const isInWord =
      this.isJoined(at) && this.tokens[at]?.type !== 'sign' && this.tokens[at - 1]?.type !== 'sign';
    return (
      !isInWord && ![at - 1, at].some(sign => isTight(sign, 'digits', ":./'") || isTight(sign, 'word', "-'"))
    );
  }

  /** The tokens from `from` up to `to`, as they are written. */
  slice(from: number, to: number): string {
    return to > from ? this.text.slice(this.tokens[from]?.from, this.tokens[to - 1]?.to) : '';
  }
}
