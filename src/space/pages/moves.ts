/**
 * The record of lines moved within a page (docs/protocols/app-documents.md). A page shows its lines
 * in the order of the text, so a move has to delete its lines and write copies. A CRDT mark says which
 * character each copy stands for, so that the repair after a merge can repeat other people's edits there
 * (MERGE8 of src/workspace/merge/text/SPEC.md).
 */
import type { ReplicaId } from '../../base/ids.ts';
import { opId, type OpId } from '../../crdt/context.ts';
import { knownText } from '../../crdt/text/deleted-text.ts';
import { idAt } from '../../crdt/text/id-range.ts';
import type { MarkOp, RelativePosition } from '../../crdt/text/messages.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import type { Value } from '../../crdt/value.ts';

/**
 * Where a line, or a part of one, stands. An edge at the end of the line is tied to the line break outside it, and so
 * includes what others add there. Any other edge is tied to the character inside.
 */
export interface Extent {
  readonly start: RelativePosition;
  readonly end: RelativePosition;
}

export interface MovedLine {
  readonly from: Extent;
  readonly to: Extent;
  /** In text order. Markup that only the new position needs has no `source`. */
  readonly chars: readonly { readonly source: OpId | undefined; readonly copy: OpId }[];
}

export interface Move {
  /**
   * A Lamport clock. Of two moves of one line the later counts. It advances by the number of lines, so that a section
   * usually wins over one of its lines, which would otherwise stay where the section was.
   */
  readonly time: number;
  readonly replicaId: ReplicaId;
  readonly lines: readonly MovedLine[];
}

/** A longer passage moves without a record. The largest table that is drawn fits. */
export const movedUnitsMax = 64_000;
/** The record must fit into the batch of its move. */
const recordUnitsMax = 200_000;

const namePattern = /^move1 (\d{1,15})$/;
const timeOf = ({ name }: MarkOp): number => Number(namePattern.exec(name)?.[1] ?? 0);

export const extentOf = (text: Text, from: number, to: number): Extent => ({
  start: text.relativePosition(from, /^\n?$/.test(text.slice(from - 1, from)) ? -1 : 1),
  end: text.relativePosition(to, /^\n?$/.test(text.slice(to, to + 1)) ? 1 : -1),
});

/** The id of each UTF-16 unit of `[from, to)`. */
export const idsIn = ({ tree }: Text, from: number, to: number): OpId[] =>
  knownText(tree, from, to).flatMap(({ id, text }) => text.split('').map((_, n) => idAt(id, n)));

const encodePosition = ({ id, assoc }: RelativePosition): Value => [id && [id.replicaId, id.counter], assoc];

/** Copies are counted from the marked character, so they stay right when a fork renames their author. */
function encodeLine({ from, to, chars }: MovedLine, marked: OpId): Value {
  const runs: { offset: number; length: number; source: OpId | undefined }[] = [];
  for (const { source, copy } of chars) {
    const offset = copy.counter - marked.counter;
    const run = runs.at(-1);
    const next = run?.source && idAt(run.source, run.length);
    const isSameSource = next?.replicaId === source?.replicaId && next?.counter === source?.counter;
    if (run && run.offset + run.length === offset && isSameSource) run.length++;
    else runs.push({ offset, length: 1, source });
  }
  return [
    [from.start, from.end, to.start, to.end].map(encodePosition),
    runs.map(({ offset, length, source }) => [
      offset,
      length,
      source ? [source.replicaId, source.counter] : null,
    ]),
  ];
}

/** All copies must be this replica's. */
export function recordMove(transaction: TextTransaction, lines: readonly MovedLine[]): void {
  const marked = lines[0]?.chars[0]?.copy;
  if (marked === undefined) return;
  const value = lines.map(line => encodeLine(line, marked));
  const marks = transaction.text.extras?.marks.ops() ?? [];
  const time = marks.reduce((latest, op) => Math.max(latest, timeOf(op)), 0) + lines.length;
  if (JSON.stringify(value).length <= recordUnitsMax) transaction.tag(marked, `move1 ${String(time)}`, value);
}

const listOf = (value: Value | undefined): readonly Value[] =>
  Array.isArray(value) ? (value as Value[]) : [];
const isWhole = (value: Value | undefined): value is number => Number.isSafeInteger(value);

const knows = ({ tree }: Text, { replicaId, counter }: OpId): boolean =>
  counter >= 0 && tree.agents.find(replicaId, counter) >= 0;

function decodeId(text: Text, value: Value | undefined): OpId | undefined {
  const [replicaId, counter] = listOf(value);
  const id = typeof replicaId === 'string' && isWhole(counter) && opId(replicaId as ReplicaId, counter);
  return id && knows(text, id) ? id : undefined;
}

function decodePosition(text: Text, value: Value): RelativePosition | undefined {
  const [written, assoc] = listOf(value);
  const id = written === null ? null : decodeId(text, written);
  return id !== undefined && (assoc === 1 || assoc === -1) ? { id, assoc } : undefined;
}

/**
 * Undefined for any other mark, and for a record that is malformed or was blanked when the history was
 * erased.
 */
export function decodeMove(text: Text, op: MarkOp): Move | undefined {
  const time = timeOf(op);
  const marked = op.start.id;
  if (time === 0 || marked?.replicaId !== op.id.replicaId) return undefined;
  const lines: MovedLine[] = [];
  let units = 0;
  for (const line of listOf(op.value)) {
    const [edges, runs] = listOf(line);
    const [start, end, toStart, toEnd] = listOf(edges).map(edge => decodePosition(text, edge));
    if (!start || !end || !toStart || !toEnd) return undefined;
    const chars: MovedLine['chars'][number][] = [];
    for (const [offset, length, written] of listOf(runs).map(listOf)) {
      if (!isWhole(offset) || !isWhole(length) || length < 1) return undefined;
      units += length;
      if (units > 2 * movedUnitsMax) return undefined;
      const source = decodeId(text, written);
      for (let n = 0; n < length; n++)
        chars.push({ source: source && idAt(source, n), copy: idAt(marked, offset + n) });
    }
    if (!chars.every(({ source, copy }) => knows(text, copy) && knows(text, source ?? copy)))
      return undefined;
    lines.push({ from: { start, end }, to: { start: toStart, end: toEnd }, chars });
  }
  return lines.length > 0 ? { time, replicaId: op.id.replicaId, lines } : undefined;
}

export const compareMoves = (a: Move, b: Move): number =>
  a.time - b.time || Number(a.replicaId > b.replicaId) - Number(a.replicaId < b.replicaId);

export const hasMoves = (text: Text): boolean => (text.extras?.marks.ops() ?? []).some(op => timeOf(op) > 0);

/** Undo searches no further back. */
const recentMovesMax = 200;

/** Oldest first. */
export const recentMovesOf = (text: Text): Move[] =>
  (text.extras?.marks.ops() ?? [])
    .filter(op => timeOf(op) > 0)
    .sort((a, b) => timeOf(a) - timeOf(b))
    .slice(-recentMovesMax)
    .flatMap(op => decodeMove(text, op) ?? [])
    .sort(compareMoves);
