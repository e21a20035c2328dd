/**
 * The identity of a table's rows and columns, stored as CRDT marks beside its Markdown (SPEC.md).
 *
 * Positions cannot identify a cell once two people change the table at once, so each pipe is labelled with
 * its table, row and column. A label stays on its pipe's tombstone, which is how text that arrives after a
 * deletion is recognized. All data is in the marks' names, because erasing history keeps those.
 */
import { opKey, type OpId } from '../../crdt/context.ts';
import type { MarkOp } from '../../crdt/text/messages.ts';
import { comparePoints, indexOfPoint, pointOf } from '../../crdt/text/points.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { TextTransaction } from '../../crdt/undo/text-transaction.ts';

/** The ids of the first two rows, and the column of each row's closing pipe. */
export const headRow = 'h';
export const delimiterRow = 'd';
export const closingColumn = 'e';

export type Axis = 'row' | 'column';

export interface CellLabel {
  readonly table: string;
  readonly row: string;
  readonly column: string;
}

export const cellKey = ({ table, row, column }: CellLabel): string => `${table} ${row} ${column}`;

interface LabelledPipe extends CellLabel {
  readonly id: OpId;
  /** It was deleted with its cell. A pipe that is hidden but not gone was deleted as a mere character. */
  readonly isGone: boolean;
}

export interface Pipe extends LabelledPipe {
  /** Its position, or where it would be. */
  readonly at: number;
  readonly isShown: boolean;
}

/** "Draw `item` directly before or after `target`." */
export interface Move {
  readonly table: string;
  readonly axis: Axis;
  readonly item: string;
  readonly side: 'before' | 'after';
  readonly target: string;
}

export interface Labels {
  /** In text order, tombstones included. */
  readonly pipes: readonly LabelledPipe[];
  readonly byId: ReadonlyMap<string, LabelledPipe>;
  /** By the name of their marks, oldest first. */
  readonly moves: ReadonlyMap<string, Move>;
  /** Tables whose Markdown was edited by hand since they were last labelled. */
  readonly loose: ReadonlySet<string>;
  /** For each table that a move has written, the table that was first moved. */
  readonly origins: ReadonlyMap<string, string>;
  /** A Lamport clock: the highest time of any label. */
  readonly time: number;
}

const prefix = 'table1';
const none: Labels = {
  pipes: [],
  byId: new Map(),
  moves: new Map(),
  loose: new Set(),
  origins: new Map(),
  time: 0,
};
const cache = new WeakMap<Text, { readonly version: number; readonly labels: Labels }>();

export function labelsOf(text: Text): Labels {
  const version = text.extras?.marks.version;
  if (version === undefined) return none;
  let known = cache.get(text);
  if (known?.version !== version) {
    known = { version, labels: decodeLabels(text, text.extras?.marks.ops() ?? []) };
    cache.set(text, known);
  }
  return known.labels;
}

export function decodeLabels({ tree }: Text, marks: readonly MarkOp[]): Labels {
  const records = marks
    .flatMap(op => {
      const [first, time = '', ...fields] = op.name.split(' ');
      return first === prefix && /^\d{1,15}$/.test(time) ? [{ op, time: Number(time), fields }] : [];
    })
    .sort((a, b) => a.time - b.time);
  const byId = new Map<string, LabelledPipe>();
  const gone = new Set<string>();
  const moves = new Map<string, Move>();
  const loose = new Set<string>();
  const origins = new Map<string, string>();
  for (const { op, fields } of records) {
    const [type, table = '', ...rest] = fields;
    const { id } = op.start;
    if (op.value !== true) continue;
    if (type === 'row' || type === 'column') {
      const [item = '', side, target = ''] = rest;
      moves.set(op.name, { table, axis: type, item, side: side === 'before' ? side : 'after', target });
    } else if (id === null) continue;
    else if (type === 'cell') {
      const [row = '', column = ''] = rest;
      byId.set(opKey(id), { id, table, row, column, isGone: false });
      loose.delete(table);
    } else if (type === 'gone') gone.add(opKey(id));
    else if (type === 'none') byId.delete(opKey(id));
    else if (type === 'loose') loose.add(table);
    else if (type === 'moved' && rest[0] !== undefined) origins.set(table, origins.get(rest[0]) ?? rest[0]);
  }
  for (const [key, pipe] of byId) if (gone.has(key)) byId.set(key, { ...pipe, isGone: true });
  const pipes = [...byId.values()]
    .map(pipe => ({ pipe, point: pointOf(tree, { id: pipe.id, assoc: 1 }) }))
    .sort((a, b) => comparePoints(tree, a.point, b.point))
    .map(({ pipe }) => pipe);
  return { pipes, byId, moves, loose, origins, time: records.at(-1)?.time ?? 0 };
}

/** Equal for a table and all the copies that moving it has made. */
export const originOf = ({ origins }: Pick<Labels, 'origins'>, table: string): string =>
  origins.get(table) ?? table;

/**
 * Unlike `Text.indexOf`, it does not follow a deleted character to the copy that an undo has inserted for it.
 */
export function positionOfCharacter({ tree }: Text, id: OpId): Pick<Pipe, 'at' | 'isShown'> | undefined {
  const run = tree.agents.find(id.replicaId, id.counter);
  if (run < 0) return undefined;
  return { at: indexOfPoint(tree, pointOf(tree, { id, assoc: 1 })), isShown: tree.runs.visible[run] !== 0 };
}

/** The labelled pipes at their present positions, in text order. */
export function pipesOf(text: Text): Pipe[] {
  return labelsOf(text).pipes.map(({ id, table, row, column, isGone }) => {
    const { at = 0, isShown = false } = positionOfCharacter(text, id) ?? {};
    return { id, table, row, column, isGone, at, isShown };
  });
}

/** Writes labels that are later than all that the text had when the writer was made. */
export class LabelWriter {
  readonly #transaction: TextTransaction;
  #time: number;

  constructor(transaction: TextTransaction) {
    this.#transaction = transaction;
    this.#time = labelsOf(transaction.text).time + 1;
  }

  #name(record: string): string {
    return `${prefix} ${String(this.#time)} ${record}`;
  }

  /** Undefined removes the label. */
  cell(pipe: OpId, label: CellLabel | undefined): void {
    this.#transaction.tag(pipe, this.#name(label === undefined ? 'none' : `cell ${cellKey(label)}`));
  }

  gone(pipe: OpId): void {
    this.#transaction.tag(pipe, this.#name('gone'));
  }

  loose({ id, table }: Pipe): void {
    this.#transaction.tag(id, this.#name(`loose ${table}`));
  }

  moved(corner: OpId, table: string, source: string): void {
    this.#transaction.tag(corner, this.#name(`moved ${table} ${source}`));
  }

  /** The only label that undo reverts. */
  move({ axis, table, item, side, target }: Move): void {
    this.#transaction.flag(this.#name(`${axis} ${table} ${item} ${side} ${target}`), true);
    this.#time++;
  }
}

/** Every table is drawn in its stored order again. */
export function clearMoves(transaction: TextTransaction): void {
  for (const name of labelsOf(transaction.text).moves.keys()) transaction.flag(name, false);
}
