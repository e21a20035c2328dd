/**
 * Tidies merged tables: makes their Markdown match their labels, the CRDT marks that tie each pipe to its row
 * and column (TABLE4, TABLE5). It reads no log and compares no cell text. Any number of devices may tidy at
 * once: of equal insertions the first stays.
 */
import { knownText, type KnownText } from '../../../crdt/text/deleted-text.ts';
import type { Text } from '../../../crdt/text/text.ts';
import type { TextTransaction } from '../../../crdt/undo/text-transaction.ts';
import {
  LabelWriter,
  cellKey,
  closingColumn,
  delimiterRow,
  headRow,
  labelsOf,
  type CellLabel,
  type Pipe,
} from '../../../space/tables/labels.ts';
import { lineAt } from '../../../space/tables/syntax.ts';
import { deleteDuplicates, recordRestores } from './duplicates.ts';
import { LabelledTables, isClosing } from './labelled-tables.ts';
import { marksOf } from '../../text/line-marks.ts';

/** Text that was removed because its cell no longer exists. */
export interface Displaced {
  readonly cell: CellLabel;
  readonly pieces: readonly KnownText[];
}

type Fix =
  /** Any text in the range was written into `cell`, and is reported as `Displaced`. */
  | { readonly type: 'delete'; readonly from: number; readonly to: number; readonly cell?: CellLabel }
  | { readonly type: 'break'; readonly from: number }
  | { readonly type: 'pad'; readonly from: number; readonly cell: CellLabel }
  | { readonly type: 'relocate'; readonly from: number; readonly to: number; readonly target: number };

/** Returns fixes in text order. `shown`: the table's pipes that are not deleted. */
type Check = (reading: LabelledTables, shown: readonly Pipe[], text: Text) => Fix[];

/** Text after the tombstone of a pipe was written into a cell that someone else deleted. */
function lateText(reading: LabelledTables, pipes: readonly Pipe[]): Fix[] {
  let host: Pipe | undefined;
  return pipes.flatMap((pipe, n): Fix[] => {
    if (pipe.isShown) host = pipe;
    if (pipe.isShown || !pipe.isGone) return [];
    const to = Math.min(reading.endOf(pipe), pipes[n + 1]?.at ?? pipe.at);
    const isAtHome = host !== undefined && cellKey(host) === cellKey(pipe) && reading.endOf(host) >= to;
    return to === pipe.at || isAtHome ? [] : [{ type: 'delete', from: pipe.at, to, cell: pipe }];
  });
}

const columnsOf = (shown: readonly Pipe[]): string[] => [
  ...shown.filter(pipe => pipe.row === headRow && !isClosing(pipe)).map(({ column }) => column),
  closingColumn,
];

/** A row exists while it has a closing pipe, and a column while it has a heading. Each cell exists once. */
const surplusCells: Check = (reading, shown) => {
  const rows = new Set(shown.filter(isClosing).map(({ row }) => row));
  const columns = new Set(columnsOf(shown));
  const isAlive = rows.has(headRow) && rows.has(delimiterRow) && columns.size > 1;
  const kept = new Map<string, Pipe>();
  for (const pipe of isAlive ? shown : []) {
    if (!rows.has(pipe.row) || !columns.has(pipe.column)) continue;
    const rival = kept.get(cellKey(pipe));
    if (rival === undefined || (reading.textOf(rival) === '' && reading.textOf(pipe) !== ''))
      kept.set(cellKey(pipe), pipe);
  }
  if (kept.size === shown.length) return [];
  return shown
    .filter(pipe => kept.get(cellKey(pipe)) !== pipe)
    .map(pipe => {
      const takesBreak = !isAlive && pipe.row !== headRow && reading.markdown[pipe.at - 1] === '\n';
      return { type: 'delete', from: pipe.at - (takesBreak ? 1 : 0), to: reading.endOf(pipe), cell: pipe };
    });
};

/** Concurrent insertions at one position can land in either order. The header row's order counts. */
const misplacedCells: Check = (reading, shown) => {
  const rank = (ids: Iterable<string>) => new Map([...ids].map((id, n) => [id, n]));
  const rows = rank(new Set(shown.map(({ row }) => row)));
  const columns = rank(columnsOf(shown));
  const indexOf = ({ row, column }: Pipe): number =>
    (rows.get(row) ?? 0) * columns.size + (columns.get(column) ?? 0);
  const sorted = shown.toSorted((a, b) => indexOf(a) - indexOf(b));
  const n = sorted.findIndex((pipe, at) => pipe !== shown[at]);
  const wanted = sorted[n];
  const previous = shown[n - 1];
  if (wanted === undefined || previous === undefined) return [];
  const target = isClosing(previous) ? (shown[n]?.at ?? 0) : reading.endOf(previous);
  return [{ type: 'relocate', from: wanted.at, to: reading.endOf(wanted), target }];
};

/** Rows that a program has added, which have no labels yet, may stand between two others. */
const betweenRows = /^[ \t\r]*\n(?:[^\n]*\|[^\n]*\n)* {0,3}$/;

/** One line break stands between two rows, and nothing between two cells. */
const brokenLines: Check = (reading, shown, text) => {
  const fixes: Fix[] = [];
  for (const [n, pipe] of shown.entries()) {
    const from = reading.endOf(pipe);
    const to = shown[n + 1]?.at;
    const gap = reading.markdown.slice(from, to ?? from);
    if (to === undefined || (isClosing(pipe) ? betweenRows.test(gap) : gap === '')) continue;
    // Someone began a paragraph below the table while someone else added a last row.
    if (knownText(text.tree, from, to).some(piece => /\S|\n\n/.test(piece.text))) {
      const end = shown.slice(n + 1).find(isClosing)?.at ?? to;
      return [
        {
          type: 'relocate',
          from: to - (gap.endsWith('\n') && isClosing(pipe) ? 1 : 0),
          to: end + 1,
          target: from,
        },
      ];
    }
    if (!isClosing(pipe)) fixes.push({ type: 'delete', from, to });
    else if (gap.includes('\n')) fixes.push({ type: 'delete', from: from + gap.indexOf('\n') + 1, to });
    else fixes.push({ type: 'break', from: to });
  }
  return fixes;
};

const missingCells: Check = (_reading, shown) => {
  const columns = columnsOf(shown);
  let next = 0;
  return shown.flatMap(pipe => {
    const index = columns.indexOf(pipe.column, next);
    const missing = columns.slice(next, Math.max(next, index));
    next = isClosing(pipe) ? 0 : index + 1;
    return missing.map((column): Fix => ({ type: 'pad', from: pipe.at, cell: { ...pipe, column } }));
  });
};

/** Without a blank line, a list above a table would swallow it, and a paragraph below it would be a row. */
const touchingText: Check = ({ markdown, shownAt }, shown) => {
  const from = shown[0]?.at;
  const to = (shown.at(-1)?.at ?? 0) + 1;
  if (from === undefined) return [];
  const above = markdown.slice(lineAt(markdown, Math.max(0, from - 1)).from, from);
  const { to: lineEnd } = lineAt(markdown, to);
  const below = lineAt(markdown, Math.min(lineEnd + 1, markdown.length));
  const isRowBelow = below.text.includes('|') && !shownAt.has(below.from);
  const touchesBelow =
    /\S/.test(markdown.slice(to, lineEnd)) || (below.from > lineEnd && /\S/.test(below.text) && !isRowBelow);
  const { boxAt, heading } = marksOf(above);
  const isApart =
    above === '' || (above.endsWith('\n') && (above.trim() === '' || (boxAt === 0 && heading !== '')));
  return [...(isApart ? [] : [from]), ...(touchesBelow ? [to] : [])].map(at => ({
    type: 'break',
    from: at,
  }));
};

/** Each relies on the ones before it having nothing to fix. */
const checks = [surplusCells, misplacedCells, brokenLines, missingCells, touchingText];

export function fixesFor(reading: LabelledTables, table: string, text: Text): Fix[] {
  let fixes = lateText(reading, reading.tables.get(table) ?? []);
  if (!reading.isTrusted(table)) return fixes;
  const shown = reading.shown(table);
  for (const check of checks) if (fixes.length === 0) fixes = check(reading, shown, text);
  return fixes;
}

function applyFixes(
  transaction: TextTransaction,
  reading: LabelledTables,
  fixes: readonly Fix[],
): Displaced[] {
  const writer = new LabelWriter(transaction);
  const displaced: Displaced[] = [];
  for (const fix of fixes.toReversed()) {
    if (fix.type === 'break') transaction.replace(fix.from, fix.from, '\n');
    else if (fix.type === 'pad') {
      transaction.insertBefore(fix.from, fix.cell.row === delimiterRow ? '| --- ' : '|  ');
      writer.cell(transaction.idAt(fix.from), fix.cell);
    } else {
      let textFrom = fix.from;
      for (let at = fix.from; at < fix.to; at++) {
        const pipe = reading.shownAt.get(at);
        if (pipe === undefined) continue;
        writer.gone(pipe.id);
        textFrom = at + 1;
      }
      if (fix.type === 'relocate') {
        transaction.relocate(fix.from, fix.to, fix.target);
        recordRestores(transaction);
        continue;
      }
      if (fix.cell && fix.cell.row !== delimiterRow && /\S/.test(reading.markdown.slice(textFrom, fix.to)))
        displaced.unshift({ cell: fix.cell, pieces: knownText(transaction.text.tree, textFrom, fix.to) });
      transaction.replace(fix.from, fix.to);
    }
  }
  return displaced;
}

/** Labels that contradict each other must not keep a device busy. */
const roundsMax = 500;

/**
 * The tables whose remains are left alone for now. The undo or paste of a `deleted` one may be the next batch to
 * arrive, and the repair of moved lines has yet to take others' text from a `moved` one to its copy.
 */
export type Spared = 'deleted' | 'moved' | 'none';

const isSpared = (reading: LabelledTables, table: string, spared: Spared): boolean =>
  spared === 'deleted' ? reading.isDeleted(table) : spared === 'moved' && reading.homeOf(table) !== table;

/** The caller must put what this returns into Review. */
export function tidyText(transaction: TextTransaction, spared: Spared = 'none'): Displaced[] {
  const { text } = transaction;
  const displaced: Displaced[] = [];
  transaction.untracked(() => {
    deleteDuplicates(transaction);
    for (let round = 0; round < roundsMax && labelsOf(text).pipes.length > 0; round++) {
      const reading = new LabelledTables(text);
      let fixes: Fix[] = [];
      for (const table of reading.tables.keys())
        if (fixes.length === 0 && !isSpared(reading, table, spared)) fixes = fixesFor(reading, table, text);
      if (fixes.length === 0) return;
      displaced.push(...applyFixes(transaction, reading, fixes));
    }
  });
  return displaced;
}
