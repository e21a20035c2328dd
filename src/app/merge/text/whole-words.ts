/** Puts a space between whole words that two people wrote at one place at once: "Ana Bo", and not "AnaBo". */
import { runsOf, type Roles } from '../../editor/markup/roles.ts';
import {
  after,
  areConcurrent,
  isBlank,
  isIn,
  isUndo,
  shownOf,
  textOf,
  type Char,
  type Edit,
  type Repair,
} from './weave.ts';

const isWordUnit = (char: Char | undefined): boolean => /[\p{L}\p{M}\p{N}]/u.test(char?.text ?? '');
const unspaced =
  /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}\p{sc=Tibetan}]/u;

/** One author's shown characters in a row, without a space. */
type Word = readonly Char[];

const firstEditOf = (word: Word): Edit | undefined =>
  word.flatMap(({ insertedBy }) => insertedBy ?? []).sort((a, b) => a.order - b.order)[0];

/** `isTaken`: another repair separates or removes this character. */
export function separateWords(
  chars: readonly Char[],
  roles: Roles,
  isTaken: (char: Char) => boolean,
  repair: Repair,
): void {
  const content = chars.filter(char => !roles.has(char));
  const words = runsOf(
    shownOf(content),
    (a, b) => !isBlank(a) && !isBlank(b) && a.insertedBy?.replicaId === b.insertedBy?.replicaId,
  ).filter(word => !word.some(isBlank));
  /** Whether its author saw no letter beyond this end of it. */
  const endsThere = (end: Char, edit: Edit, step: 1 | -1): boolean => {
    for (let at = content.indexOf(end) + step, char = content[at]; char; at += step, char = content[at])
      if (isIn(after(edit), char)) return !isWordUnit(char);
    return true;
  };
  for (const [n, right] of words.entries()) {
    const left = words[n - 1] ?? [];
    const last = left.at(-1);
    const [first] = right;
    const b = firstEditOf(right);
    // The left word may go on from text that both knew.
    const a = firstEditOf(left.filter(({ insertedBy }) => areConcurrent(insertedBy, b)));
    if (!last || !first || !a || !b || isUndo(a) || isUndo(b)) continue;
    if (
      !left.some(isWordUnit) ||
      !/^[@("]?[\p{L}\p{N}]/u.test(textOf(right)) ||
      /[-/('|]/.test(last.text) ||
      unspaced.test(last.text + first.text)
    )
      continue;
    if (!endsThere(last, a, 1) || !endsThere(first, b, -1)) continue;
    const between = chars.slice(chars.indexOf(last) + 1, chars.indexOf(first));
    const gap = shownOf(between).filter(isBlank);
    if ([last, ...shownOf(between), first].some(isTaken) || gap.some(({ text }) => text !== ' ')) continue;
    const knowsBoth = (edit: Edit | undefined): boolean => after(edit)(a) && after(edit)(b);
    // Each device that repairs writes a space. The first stays.
    const spaces = gap.filter(({ insertedBy }) => knowsBoth(insertedBy));
    repair.delete(spaces.filter(({ insertedBy }) => areConcurrent(insertedBy, spaces[0]?.insertedBy)));
    const isJoinedOnPurpose = between.some(char => !roles.has(char) && char.deletedBy.some(knowsBoth));
    if (gap.length === 0 && !isJoinedOnPurpose)
      repair.insert((shownOf(between).find(char => roles.get(char)?.type !== 'close') ?? first).at, ' ');
  }
}
