/**
 * Pairs the characters of moved lines with their copies. A move deletes the lines and inserts copies, so a
 * merge needs this record to apply others' concurrent edits to the copies.
 */
import type { OpId } from '../../crdt/context.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { TextSpan } from '../../space/codemirror/composition.ts';
import { extentOf, idsIn, movedUnitsMax, type Extent, type MovedLine } from '../../space/pages/moves.ts';
import { lineAt, pipesIn, tableLines } from '../../space/tables/syntax.ts';
import { marksOf } from '../text/line-marks.ts';
import { tableOrders } from '../../space/tables/order.ts';

export interface KnownLine {
  /** Where it began when it was read. */
  readonly from: number;
  readonly extent: Extent;
  readonly text: string;
  readonly ids: readonly OpId[];
}

/** The lines of a range that have more than markup. */
export function linesIn(text: Text, { from, to }: TextSpan): KnownLine[] {
  if (to - from > movedUnitsMax) return [];
  return [...text.slice(from, to).matchAll(/[^\n]+/g)]
    .filter(([line]) => /[^\s*_~`]/.test(line))
    .map(({ index, 0: line }) => ({
      from: from + index,
      extent: extentOf(text, from + index, from + index + line.length),
      text: line,
      ids: idsIn(text, from + index, from + index + line.length),
    }));
}

function withColumns(line: KnownLine, columns: readonly number[]): KnownLine {
  const pipes = pipesIn(line.text);
  if (pipes[0] !== 0 || pipes.length <= columns.length) return line;
  const cells = [...columns.map(n => [pipes[n], pipes[n + 1]]), [pipes[columns.length], undefined]];
  return {
    ...line,
    text: cells.map(([from, to]) => line.text.slice(from, to)).join(''),
    ids: cells.flatMap(([from, to]) => line.ids.slice(from, to)),
  };
}

/** The lines with their tables in the order in which those are drawn, and copied. */
export function asDrawn(text: Text, lines: readonly KnownLine[]): readonly KnownLine[] {
  return tableOrders(text).reduce((all, { from, rows, columns }) => {
    const start = all.findIndex(line => line.from === from);
    const table = start < 0 ? [] : all.slice(start, start + tableLines(text.toString(), from).length);
    if (table.length <= rows.length) return all;
    const indexes = [0, 1, ...rows.slice(1).map(row => row + 1)];
    const drawn = indexes.flatMap(n => (table[n] ? withColumns(table[n], columns) : []));
    return all.toSpliced(start, drawn.length, ...drawn);
  }, lines);
}

/**
 * A copy has the same text. Its number and indentation may differ, and it may gain or lose delimiters and
 * escapes.
 */
export function paired(old: KnownLine, copy: KnownLine): MovedLine {
  const textStart = ({ text }: KnownLine): number => text.length - marksOf(text).content.length;
  const sources: (OpId | undefined)[] = [];
  const oldStart = textStart(old);
  let next = textStart(copy);
  for (let back = 1; back <= Math.min(oldStart, next); back++)
    sources[next - back] = old.ids[oldStart - back];
  for (let at = oldStart; at < old.text.length; at++) {
    const unit = old.text.charAt(at);
    const found = copy.text.indexOf(unit, next);
    if (found < 0 || (found > next && /[*_~`[\]\\]/.test(unit))) continue;
    sources[found] = old.ids[at];
    next = found + 1;
  }
  return {
    from: old.extent,
    to: copy.extent,
    chars: copy.ids.map((id, n) => ({ source: sources[n], copy: id })),
  };
}

/** Widens a range that begins among the marks of a line, or at its first word, to the start of that line. */
export function withMarks(text: Text, { from, to }: TextSpan): TextSpan {
  const line = lineAt(text.toString(), from);
  return { from: from <= line.to - marksOf(line.text).content.length ? line.from : from, to };
}
