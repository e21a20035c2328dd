/**
 * Gives each merged line the marks that people last gave it (MERGE10). A line is known by its words, wherever they
 * and its marks have landed. Each edit that changed the kind of that line on its author's screen has **chosen** a
 * kind. The line has a kind that nobody has overruled by a later choice.
 */
import { marksOf, prefixOf } from '../../text/line-marks.ts';
import { isRow } from '../markup/layout.ts';
import { removeObstacles } from '../markup/restore-blocks.ts';
import { assign, isBlank, linesOf, textOf, unitsOf, type Unit } from '../markup/roles.ts';
import { after, areConcurrent, isIn, isUndo, personalEditsOf, viewOf, walk } from './weave.ts';
import type { Char, Edit, Merged, Version } from './weave.ts';

/** A line on someone's screen. */
interface Seen {
  readonly marks: string;
  /** It has no marks and no empty line above it, so Markdown counts it to the item there. */
  readonly isInItem: boolean;
}

/** An item is searched so far above a line. */
const paragraphLinesMax = 12;

function kindOf(prefix: string): string {
  const { quotes, kind = '', heading } = marksOf(prefix);
  return quotes.replaceAll(' ', '') + kind + heading.trim();
}

/** The edits that no other one of them knows. */
const latestOf = (edits: readonly Edit[]): Edit[] =>
  edits.filter((edit, n) => !edits.slice(n + 1).some(other => after(other)(edit)));

const isBreak = ({ text }: Unit): boolean => text === '\n';
const isChar = (unit: Unit | undefined): unit is Char => unit !== undefined && 'id' in unit;

/** `restored`: the merged lines after `restoreMarkup`. Returns them with their own marks. */
export function withOwnMarks(restored: readonly Unit[], { chars, roles, familyOf }: Merged): readonly Unit[] {
  const isPrefix = (unit: Unit): boolean => roles.get(unit)?.type === 'prefix';
  const isWord = (unit: Unit): unit is Char => isChar(unit) && !isBlank(unit) && !roles.has(unit);
  const survivors = new Set(restored.filter(isWord).map(familyOf));
  /** The indexes of each character with its copies. */
  const places = Map.groupBy(chars.keys(), at => familyOf(chars[at] as Char));
  const placesOf = (char: Char): number[] => places.get(familyOf(char)) ?? [];
  /** The breaks and marks from two lines above the index `at` up to it. */
  const marksNear = (at: number): Char[] => {
    const found: Char[] = [];
    for (let n = at - 1, breaks = 0, char = chars[n]; char && breaks < 3; char = chars[--n]) {
      if (char.text === '\n' || isPrefix(char)) found.push(char);
      if (char.text === '\n' && char.isShown) breaks++;
    }
    return found;
  };

  /** The text before the index `at` as a version has it: its own line up to there, and then each line above. */
  function* linesAbove(at: number, version: Version): Generator<Char[], undefined> {
    for (let end = at, start; end >= 0; end = start) {
      start = walk(chars, version, end, -1, isBreak);
      yield viewOf(chars.slice(start + 1, end), version);
    }
  }
  const marksIn = (line: readonly Unit[]): string => prefixOf(textOf(line.filter(isPrefix)));
  /** An empty line, a fence and a rule have no words, and end an item. */
  const isBelowItem = (above: Iterable<readonly Unit[]>): boolean => {
    for (const line of above)
      if (!line.some(isWord) || marksIn(line)) return marksOf(marksIn(line)).sign !== '';
    return false;
  };
  /** Undefined if the version lacks these words, or has them in the middle of another line that is still there. */
  const seenIn = (words: readonly number[], version: Version): Seen | undefined => {
    const at = words.find(n => isIn(version, chars[n] as Char));
    const above = linesAbove(at ?? 0, version);
    const lead = above.next().value ?? [];
    if (at === undefined || lead.some(char => survivors.has(familyOf(char)))) return undefined;
    return { marks: marksIn(lead), isInItem: marksIn(lead) === '' && isBelowItem(above) };
  };

  /** A mark that was given to a line which someone else deleted meanwhile. */
  const isOrphan = (unit: Unit): boolean => {
    if (!isChar(unit) || !isPrefix(unit)) return false;
    const end = chars[walk(chars, after(unit.insertedBy), chars.indexOf(unit), 1, isBreak)];
    return end?.deletedBy.some(edit => areConcurrent(edit, unit.insertedBy)) === true;
  };

  const lines = linesOf(restored);
  for (const [n, line] of lines.entries()) {
    const own = line.filter(isWord);
    const [first] = own;
    if (!first) lines[n] = line.filter(unit => !isOrphan(unit));
    // What a repair wrote is no word.
    if (!first || (first.insertedBy?.isAutomatic && !isUndo(first.insertedBy)) || isRow(textOf(line)))
      continue;
    const words = own.flatMap(placesOf);
    const writers = personalEditsOf(words.flatMap(at => chars[at] ?? []));
    const edits = [...personalEditsOf(placesOf(first).flatMap(marksNear)), ...writers.slice(0, 1)];
    edits.sort((a, b) => a.order - b.order);
    const tips = latestOf(edits);
    // Whoever has edited here after seeing all of it has decided, unless this repair begins the line.
    if (tips.length < 2 && (n === 0 || isChar(lines[n - 1]?.at(-1)))) continue;

    const base = seenIn(words, () => false);
    const changes: { edit: Edit; marks: string; isChoice: boolean }[] = [];
    for (const edit of edits) {
      // A line that was cut or deleted comes back with the marks that it had.
      const was =
        seenIn(words, other => other !== edit && after(edit)(other)) ??
        changes.findLast(one => after(edit)(one.edit)) ??
        base;
      const marks = seenIn(words, after(edit))?.marks;
      if (marks !== undefined && marks !== was?.marks)
        changes.push({ edit, marks, isChoice: !was || kindOf(was.marks) !== kindOf(marks) });
    }
    const choices = latestOf(changes.flatMap(({ edit, isChoice }) => (isChoice ? edit : [])));
    const chosen = changes.flatMap(({ edit, marks }) => (choices.includes(edit) ? marks : []));
    const kinds = (chosen.length > 0 || !base ? chosen : [base.marks]).map(kindOf);
    if (kinds.length === 0) continue;
    if (!kinds.includes(kindOf(marksIn(line)))) {
      const fitting = changes.filter(one => kinds.includes(kindOf(one.marks)));
      const latest = latestOf(fitting.map(({ edit }) => edit));
      // Devices receive concurrent choices in different orders, and must all pick the same.
      const [marks = base?.marks ?? ''] = fitting
        .flatMap(one => (latest.includes(one.edit) ? one.marks : []))
        .sort();
      const prefix = assign(roles, { type: 'prefix', units: unitsOf(marks), isInert: false });
      lines[n] = [...prefix, ...line.filter(unit => !isPrefix(unit))];
    }
    const wasInItem = [base, ...tips.map(tip => seenIn(words, after(tip)))].some(seen => seen?.isInItem);
    const above = linesOf(lines.slice(Math.max(0, n - paragraphLinesMax), n).flat()).reverse();
    if (!wasInItem && marksIn(lines[n] ?? []) === '' && isBelowItem(above))
      lines[n] = [...unitsOf('\n'), ...(lines[n] ?? [])];
  }
  return removeObstacles(lines.flat(), roles);
}
