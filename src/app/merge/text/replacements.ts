/** Finds words and numbers that several people replaced at once, and that now read as none of them wrote. */
import type { ReplicaId } from '../../../base/ids.ts';
import {
  editsOf,
  isIn,
  roundsOf,
  shownOf,
  sidesOf,
  split,
  textOf,
  viewOf,
  type Char,
  type Repair,
} from './weave.ts';

export interface Replacement {
  readonly first: Char;
  readonly last: Char;
  readonly versions: readonly { readonly replicaId: ReplicaId; readonly text: string }[];
}

/** Scripts without spaces have no cheap word boundary, so each untouched letter of theirs is one. */
const boundary = /[\s*_~[\]()、。，\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/u;
const wordsIn = (text: string): string[] =>
  text.match(/(?:[\p{L}\p{M}\p{N}]|(?<=\p{N})[.,:/-](?=\p{N}))+/gu) ?? [];
const isBalanced = (text: string): boolean =>
  [/\*\*/, /\*/, /_/, /~~/, /[[\]]/].every(mark => text.split(mark).length % 2 === 1);

/** `marks`: those of the characters that are formatting. The same replacement by all is made to stand once. */
export function replacementsIn(
  chars: readonly Char[],
  marks: ReadonlySet<Char>,
  isCell: boolean,
  repair: Repair,
): Replacement[] {
  const contested = new Set(roundsOf(editsOf(chars.filter(char => !marks.has(char)))).flat());
  if (contested.size === 0) return [];
  const isBoundary = ({ isShown, insertedBy, text }: Char): boolean =>
    isShown && !(insertedBy && contested.has(insertedBy)) && boundary.test(text);
  return split(chars, isBoundary).flatMap(({ chars: token }) => {
    const letters = token.filter(char => !marks.has(char));
    const round = roundsOf(editsOf(letters)).at(-1);
    if (round === undefined) return [];
    // Whoever deletes here after seeing all of it has decided. Typing on decides nothing.
    const end = round.at(-1)?.order ?? 0;
    if (letters.some(({ deletedBy }) => deletedBy.some(({ order }) => order > end))) return [];

    const { base, sides } = sidesOf(round);
    const [old, shown] = [viewOf(letters, base), shownOf(letters)];
    const merged = textOf(shown);
    const texts = sides.map(({ version }) => textOf(viewOf(letters, version)));
    const isValue = isCell || /^\P{L}*\p{N}\P{L}*$/u.test(textOf(old));
    if (texts.includes(merged) || (!isValue && old.every(({ isShown }) => isShown))) return [];
    if (new Set(texts).size === 1) {
      repair.rewrite(shown, texts[0] ?? '', letters[0]?.at ?? 0);
      return [];
    }
    const writers = sides.filter(({ version }) =>
      shown.some(char => !isIn(base, char) && isIn(version, char)),
    );
    const written = new Set(texts.flatMap(wordsIn));
    const isCompeting =
      wordsIn(merged).some(word => !written.has(word)) ||
      (old.length === 0 && writers.length > 1) ||
      old.some(char => writers.filter(({ version }) => !isIn(version, char)).length > 1);
    if (!isCompeting) return [];

    // Marks belong to a version only in pairs, or picking it would leave the other half behind.
    const place = sides.every(({ version }) => isBalanced(textOf(viewOf(token, version)))) ? token : letters;
    const [first, last] = [place[0], place.at(-1)];
    const versions = sides.map(({ replicaId, version }) => ({
      replicaId,
      text: textOf(viewOf(place, version)),
    }));
    return first && last ? [{ first, last, versions }] : [];
  });
}
