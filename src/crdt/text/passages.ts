/**
 * What differs between two states of a text, as passages that a person can read and revert. They name their
 * characters by id, so they hold wherever later edits put them. Pure.
 */
import type { KnownText } from './deleted-text.ts';

/** Consecutive characters that the earlier state shows (`was`), the later one (`is`), or both. */
export interface Stretch<Cause> extends KnownText {
  readonly was: boolean;
  readonly is: boolean;
  /** What added or removed them. */
  readonly cause?: Cause | undefined;
}

/** All that differs between two characters that both states show. */
export interface Passage<Cause = unknown> {
  /** Where it begins in the later state. */
  readonly at: number;
  readonly removed: readonly KnownText[];
  readonly added: readonly KnownText[];
  /** If it replaces a part of a word, the rest of that word. */
  readonly within?: { readonly before: string; readonly after: string };
  /** Each once, in the order of the text. */
  readonly causes: readonly Cause[];
}

export const textOfPieces = (pieces: readonly KnownText[]): string => pieces.map(({ text }) => text).join('');

/** As a person reads it: "30" has become "90", although only one digit was replaced. */
export function wordsOf({ at, removed, added, within }: Passage): {
  at: number;
  removed: string;
  added: string;
} {
  const { before = '', after = '' } = within ?? {};
  const whole = (pieces: readonly KnownText[]): string => before + textOfPieces(pieces) + after;
  return { at: at - before.length, removed: whole(removed), added: whole(added) };
}

/** Longer runs of letters, as in scripts without spaces, are not one word. */
const wordUnitsMax = 24;
const wordEnd = /[^\p{L}\p{N}]([\p{L}\p{N}]*)$/u;
const wordStart = /^([\p{L}\p{N}]*)[^\p{L}\p{N}]/u;
const isInWord = (pieces: readonly KnownText[]): boolean => /^[\p{L}\p{N}]+$/u.test(textOfPieces(pieces));

function append(pieces: KnownText[], { id, text }: KnownText): void {
  const last = pieces.at(-1);
  const goesOn = last?.id.replicaId === id.replicaId && last.id.counter + last.text.length === id.counter;
  if (goesOn) pieces[pieces.length - 1] = { id: last.id, text: last.text + text };
  else pieces.push({ id, text });
}

/** `stretches`: in the order of the text. Words that were replaced by themselves are no passage. */
export function passagesOf<Cause>(stretches: Iterable<Stretch<Cause>>): Passage<Cause>[] {
  const passages: { at: number; removed: KnownText[]; added: KnownText[]; causes: Set<Cause> }[] = [];
  /** The unchanged text before each passage, and after the last. The ends of the text count as spaces. */
  const kept = [' '];
  let open: (typeof passages)[number] | undefined;
  let at = 0;
  for (const stretch of stretches) {
    const { was, is, cause, text } = stretch;
    if (was && is) {
      open = undefined;
      kept[passages.length] = (kept[passages.length] ?? '') + text;
    }
    if (was !== is) {
      if (open === undefined) {
        open = { at, removed: [], added: [], causes: new Set() };
        passages.push(open);
      }
      append(was ? open.removed : open.added, stretch);
      if (cause !== undefined) open.causes.add(cause);
    }
    if (is) at += text.length;
  }
  kept[passages.length] = `${kept[passages.length] ?? ''} `;
  return passages.flatMap((passage, number) => {
    const { removed, added, causes } = passage;
    if (textOfPieces(removed) === textOfPieces(added)) return [];
    const before = wordEnd.exec(kept[number]?.slice(-wordUnitsMax) ?? '')?.[1];
    const after = wordStart.exec(kept[number + 1]?.slice(0, wordUnitsMax) ?? '')?.[1];
    const isWithin = before !== undefined && after !== undefined && isInWord(removed) && isInWord(added);
    return { ...passage, causes: [...causes], ...(isWithin && { within: { before, after } }) };
  });
}
