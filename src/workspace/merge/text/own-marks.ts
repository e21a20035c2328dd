/**
 * Gives each merged line the marks that people last gave it (MERGE10). A line is known by its words, wherever they
 * and its marks have landed. Each edit that changed the kind of that line on its author's screen has **chosen** a
 * kind. The line has a kind that nobody has overruled by a later choice.
 */
import { marksOf, prefixOf } from '../../text/line-marks.ts';
import { removeObstacles } from '../markup/restore-blocks.ts';
import { assign, isBlank, linesOf, textOf, unitsOf, type Roles, type Unit } from '../markup/roles.ts';
import { rootsIn } from './authored-roles.ts';
import { after, editsOf, isIn, isUndo, type Char, type Edit, type Version } from './weave.ts';

/** A line on someone's screen. */
interface Seen {
  readonly marks: string;
  /** It has no marks and no empty line above it, so Markdown counts it to the item there. */
  readonly isInItem: boolean;
}

function kindOf(prefix: string): string {
  const { quotes, kind = '', heading } = marksOf(prefix);
  return quotes.replaceAll(' ', '') + kind + heading.trim();
}

/** The edits that no other one of them knows. */
const latestOf = (edits: readonly Edit[]): Edit[] =>
  edits.filter((edit, n) => !edits.slice(n + 1).some(other => after(other)(edit)));

/** `restored`: the merged lines after `restoreMarkup`. Returns them with their own marks. */
export function withOwnMarks(
  restored: readonly Unit[],
  chars: readonly Char[],
  roles: Roles,
): readonly Unit[] {
  const rootOf = rootsIn(chars);
  const indexes = new Map<Unit | undefined, number[]>();
  for (const [at, char] of chars.entries())
    indexes.set(rootOf(char), [...(indexes.get(rootOf(char)) ?? []), at]);
  /** The indexes of a character, its originals and its copies. */
  const placesOf = (unit: Unit): number[] => indexes.get(rootOf(unit)) ?? [];
  const isPrefix = (unit: Unit): boolean => roles.get(unit)?.type === 'prefix';
  const isWord = (unit: Unit): boolean => !isBlank(unit) && !roles.has(unit);
  const lines = linesOf(restored);
  const joins = new Set(chars.flatMap(({ text, deletedBy }) => (text === '\n' ? deletedBy : [])));
  const survivors = new Set(restored.filter(isWord).map(rootOf));

  /** The text before the index `at` as a version has it: its own line up to there, and then each line above. */
  function* linesAbove(at: number, version: Version): Generator<Char[], undefined> {
    let line: Char[] = [];
    for (let n = at - 1, char = chars[n]; char; char = chars[--n]) {
      if (!isIn(version, char)) continue;
      if (char.text !== '\n') line.push(char);
      else {
        yield line.reverse();
        line = [];
      }
    }
    yield line.reverse();
  }
  const marksIn = (line: readonly Unit[]): string => prefixOf(textOf(line.filter(isPrefix)));
  const isBelowItem = (above: Iterable<readonly Unit[]>): boolean => {
    for (const line of above)
      if (line.every(isBlank) || marksIn(line)) return marksOf(marksIn(line)).sign !== '';
    return false;
  };
  /** Undefined if the version lacks these words, or has them in the middle of another line that is still there. */
  const seenIn = (words: readonly number[], version: Version): Seen | undefined => {
    const at = words.find(n => isIn(version, chars[n] as Char));
    const above = linesAbove(at ?? 0, version);
    const lead = above.next().value ?? [];
    if (at === undefined || lead.some(char => survivors.has(rootOf(char)))) return undefined;
    return { marks: marksIn(lead), isInItem: marksIn(lead) === '' && isBelowItem(above) };
  };

  /** Where the marks of the last two lines with words may stand. */
  let starts = [0, 0];
  for (const [n, line] of lines.entries()) {
    const own = line.filter(unit => isWord(unit) && indexes.has(rootOf(unit))) as Char[];
    const [first] = own;
    if (first === undefined) continue;
    const around = chars.slice(starts[0], Math.max(...placesOf(first)));
    starts = [starts[1] ?? 0, Math.min(...placesOf(own.at(-1) ?? first))];
    const edits = [...editsOf(around.filter(char => !isWord(char))), ...editsOf(own).slice(0, 1)]
      .filter(({ isAutomatic }) => !isAutomatic)
      .sort((a, b) => a.order - b.order);
    const tips = latestOf(edits);
    // Whoever has edited here after seeing all of it has decided. What a repair wrote is no word.
    const isRepaired = first.insertedBy?.isAutomatic === true && !isUndo(first.insertedBy);
    const isDecided = tips.length < 2 && (n === 0 || indexes.has(rootOf(lines[n - 1]?.at(-1))));
    if (isDecided || isRepaired || textOf(line).includes('|')) continue;

    const words = own.flatMap(placesOf);
    const changes = edits.flatMap(edit => {
      const was = seenIn(words, other => other !== edit && after(edit)(other));
      const is = seenIn(words, after(edit));
      // Bringing a line back chooses nothing. Nor does a join that a move has parted again.
      const isPassive = was ? is?.marks === '' && joins.has(edit) : isUndo(edit);
      if (!is || is.marks === was?.marks || isPassive) return [];
      return { edit, marks: is.marks, isChoice: !was || kindOf(was.marks) !== kindOf(is.marks) };
    });
    const base = seenIn(words, () => false);
    const choices = latestOf(changes.flatMap(({ edit, isChoice }) => (isChoice ? edit : [])));
    const chosen = changes.flatMap(({ edit, marks }) => (choices.includes(edit) ? marks : []));
    const kinds = (chosen.length > 0 || !base ? chosen : [base.marks]).map(kindOf);
    if (kinds.length === 0) continue;
    if (!kinds.includes(kindOf(marksIn(line)))) {
      const marks = (changes.findLast(one => kinds.includes(kindOf(one.marks))) ?? base)?.marks ?? '';
      const prefix = assign(roles, { type: 'prefix', units: unitsOf(marks), isInert: false });
      lines[n] = [...prefix, ...line.filter(unit => !isPrefix(unit))];
    }
    const wasInItem = [base, ...tips.map(tip => seenIn(words, after(tip)))].some(seen => seen?.isInItem);
    if (
      !wasInItem &&
      marksIn(lines[n] ?? []) === '' &&
      isBelowItem(linesOf(lines.slice(0, n).flat()).reverse())
    )
      lines[n] = [...unitsOf('\n'), ...(lines[n] ?? [])];
  }
  return removeObstacles(lines.flat(), roles);
}
