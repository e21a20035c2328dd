/**
 * Puts a space between whole words that two people wrote at one position at once: "Ana Bo", and not "AnaBo".
 */
import { runsOf, type Roles } from '../markup/roles.ts';
import { unspacedLetter } from '../short-value.ts';
import { isRestored } from './replacements.ts';
import { after, areConcurrent, editsOf, isBlank, isUndo, shownOf, textOf, viewOf, walk } from './weave.ts';
import type { Char, Edit, Repair } from './weave.ts';

const isWordUnit = (char: Char): boolean => /[\p{L}\p{M}\p{N}]/u.test(char.text);
const insertionsOf = (chars: readonly Char[]): Edit[] =>
  chars.flatMap(({ insertedBy }) => insertedBy ?? []).sort((a, b) => a.order - b.order);

/** `isTaken`: another repair separates or removes this character. */
export function separateWords(
  chars: readonly Char[],
  roles: Roles,
  isTaken: (char: Char) => boolean,
  repair: Repair,
): void {
  const isDropped = ({ isShown, at }: Char): boolean => isShown && repair.deleted.has(at);
  const content = chars.filter(char => !roles.has(char));
  // What each author wrote in a row. People type on after they have seen each other, so its beginning counts.
  const passages = runsOf(
    shownOf(content).filter(char => char.text !== ' ' && !isDropped(char)),
    (a, b) => !isBlank(a) && !isBlank(b) && a.insertedBy?.replicaId === b.insertedBy?.replicaId,
  );
  /** Whether the passage's author saw no letter beyond this end of it. */
  const endsThere = (end: Char, edit: Edit, step: 1 | -1): boolean => {
    const next = content[walk(content, after(edit), content.indexOf(end), step)];
    return !next || !isWordUnit(next);
  };
  for (const [n, right] of passages.entries()) {
    const left = passages[n - 1] ?? [];
    const last = left.at(-1);
    const [first] = right;
    const b = first?.insertedBy;
    const a = insertionsOf(left).find(edit => areConcurrent(edit, b));
    if (!last || !first || !a || !b || isUndo(a) || isUndo(b) || !left.some(isWordUnit)) continue;
    const areWords =
      /^[@("]?[\p{L}\p{N}]/u.test(textOf(right)) &&
      !/[-/('|]/.test(last.text) &&
      !unspacedLetter.test(last.text + first.text) &&
      endsThere(last, a, 1) &&
      endsThere(first, b, -1);
    const between = chars
      .slice(chars.indexOf(last) + 1, chars.indexOf(first))
      .filter(char => !isDropped(char));
    if ([last, ...shownOf(between), first].some(isTaken)) continue;
    const gap = between.filter(isBlank);
    const knowsBoth = (edit: Edit | undefined): boolean =>
      after(edit)(last.insertedBy ?? a) && after(edit)(b);
    const spaces = shownOf(gap).filter(({ insertedBy }) => after(insertedBy)(a) && after(insertedBy)(b));
    repair.deleteCopies(spaces);
    if (!areWords && !repair.rivals.some(({ id }) => id === first.id)) continue;
    // Whoever deletes the space has joined the words on purpose.
    if (gap.every(({ isShown, deletedBy }) => !isShown && !deletedBy.some(knowsBoth)))
      repair.insert((shownOf(between).find(char => roles.get(char)?.type !== 'close') ?? first).at, ' ');
  }
  separateNumbers(content, isTaken, repair);
}

/** Separates two numbers that only the merge has put side by side. */
function separateNumbers(content: readonly Char[], isTaken: (char: Char) => boolean, repair: Repair): void {
  const shown = shownOf(content);
  const indexes = new Map(content.map((char, at) => [char, at]));
  for (const { index, 0: match } of textOf(shown).matchAll(/\p{N} *(?=\p{N})/gu)) {
    const [last, ...spaces] = shown.slice(index, index + match.length);
    const first = shown[index + match.length];
    if (!last || !first || [last, first].some(char => isTaken(char) || repair.deleted.has(char.at))) continue;
    const separators = spaces.filter(space => viewOf([last, first], after(space.insertedBy)).length === 2);
    repair.deleteCopies(separators);
    if (spaces.length > 0 || repair.inserted.has(first.at)) continue;
    const joint = [...content.slice(indexes.get(last), indexes.get(first)), first];
    const [a, b] = insertionsOf([last, first]).filter(edit => !isUndo(edit));
    const hasJoined = (edit: Edit): boolean => {
      const [left, right] = viewOf(joint, after(edit));
      return left === last && right === first;
    };
    // Devices delete each other's duplicates of a number that was brought back. The spaces of those never
    // stood between these digits.
    const wereApart = areConcurrent(a, b) || joint.some(char => isBlank(char) && !isRestored(char));
    if (wereApart && !editsOf(joint).some(hasJoined)) repair.insert(first.at, ' ');
  }
}
