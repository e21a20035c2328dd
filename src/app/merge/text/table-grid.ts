/**
 * Which row and column each character of a weave was written into. A cell is known by its opening pipe,
 * and its column is the heading that stood above it in its author's view. A row or column that one edit
 * deletes and writes again with the same text was moved.
 */
import { isDelimiterRow, pipesIn, textsIn } from '../../editor/table-cells.ts';
import {
  after,
  editsOf,
  isBlank,
  isIn,
  linesOf,
  textOf,
  viewOf,
  type Char,
  type Edit,
  type Version,
} from './weave.ts';

export class Row {
  readonly cells: GridCell[] = [];
  /** The row that it is a moved copy of, or itself. */
  origin: Row = this;
  head: Row = this;
  isDelimiter = false;
  isDeleted = false;
  /** Its last author left it with more or fewer cells than the head. */
  isRagged = false;
}

/** The closing pipe of a row counts as a cell too, of a last column without content. */
export interface GridCell {
  readonly pipe: Char;
  readonly row: Row;
  /** The pipe of its heading, before any move. */
  column: Char | undefined;
  readonly content: Char[];
}

/** Reading one version takes a pass over the weave. */
const stepsMax = 5_000_000;

function rowsIn(chars: readonly Char[], version: Version) {
  return linesOf(viewOf(chars, version)).map(line => {
    const text = textOf(line.chars);
    const pipes = text.startsWith('|') ? pipesIn(text).flatMap(at => line.chars[at] ?? []) : [];
    return { chars: line.chars, text, pipes };
  });
}
type Line = ReturnType<typeof rowsIn>[number];

class Grid {
  readonly cells = new Map<Char | undefined, GridCell>();
  /** For a character, the pipe before it in the views that were read. */
  readonly #pipeBefore = new Map<Char, Char | undefined>();
  /** By its first pipe, the first copy of a line that was moved into a table from outside. */
  readonly #adopted = new Map<Char | undefined, Row>();

  #rowOf({ pipes }: Line): Row | undefined {
    return this.cells.get(pipes.find(pipe => this.cells.has(pipe)))?.row;
  }

  /** Reads the view after `edit`, or the base. False if the edit has broken up cells or rows. */
  read(chars: readonly Char[], edit: Edit | undefined): boolean {
    const lines = rowsIn(chars, after(edit));
    const earlier = edit === undefined ? [] : rowsIn(chars, other => other !== edit && after(edit)(other));
    const isRemoved = (pipe: Char): boolean => edit !== undefined && pipe.deletedBy.includes(edit);
    const isTouched = (line: Line): boolean =>
      line.pipes.some(pipe => !this.cells.has(pipe)) ||
      this.#rowOf(line)?.cells.some(({ pipe }) => isRemoved(pipe)) === true;
    const removed = earlier.filter(({ pipes }) => pipes.length > 0 && pipes.every(isRemoved));
    let head: { line: Line; row: Row; isTouched: boolean } | undefined;
    for (const [at, line] of lines.entries()) {
      if (line.pipes.length === 0) head = undefined;
      const known = this.#rowOf(line);
      const isHead =
        head === undefined && (known ? known.head === known : isDelimiterRow(lines[at + 1]?.text ?? ''));
      const row = known ?? new Row();
      if (isHead && line.pipes.length > 0) head = { line, row, isTouched: isTouched(line) };
      if (head === undefined) continue;
      const wasTouched = isTouched(line);
      if (!wasTouched && !head.isTouched) continue;
      if (known === undefined) {
        const source = removed.find(({ text }) => text === line.text);
        const moved = source && (this.#rowOf(source) ?? this.#adopted.get(source.pipes[0]));
        if (source && !moved) this.#adopted.set(source.pipes[0], row);
        row.head = head.row;
        row.origin = moved?.head === head.row ? moved.origin : row;
        row.isDelimiter = lines[at - 1] === head.line;
      }
      if (row.head !== head.row || !this.#place(line, row)) return false;
      if (isHead)
        this.#nameColumns(
          line,
          earlier.find(one => this.#rowOf(one) === row),
          isRemoved,
        );
      const fits = line.pipes.length === head.line.pipes.length;
      for (const [n, pipe] of fits ? line.pipes.entries() : []) {
        const [cell, column] = [this.cells.get(pipe), this.cells.get(head.line.pipes[n])?.column];
        if (cell === undefined || cell.column === column) continue;
        if (!row.isRagged && cell.column !== undefined) {
          if (row.isDelimiter) return false;
          if (!wasTouched) continue;
          // The edit has put this row's cells in order, so those that it removed were out of place.
          for (const other of row.cells) if (isRemoved(other.pipe)) other.column = undefined;
        }
        cell.column = column;
      }
      if (wasTouched || fits || row.isDelimiter) row.isRagged = !fits;
    }
    const left = new Set(lines.flatMap(line => line.chars));
    for (const line of removed) {
      const row = this.#rowOf(line);
      if (row === undefined) continue;
      // Only the pipes went, or only the head: what is left was meant to stay.
      if (
        line.chars.some(char => !isBlank(char) && left.has(char)) ||
        lines.some(one => this.#rowOf(one)?.head === row)
      )
        return false;
      row.isDeleted = true;
    }
    return true;
  }

  /** False if the line has pipes of another row, or text that has changed its cell. */
  #place(line: Line, row: Row): boolean {
    let pipe: Char | undefined;
    for (const char of line.chars)
      if (line.pipes.includes(char)) {
        pipe = char;
        const cell = this.cells.get(pipe) ?? { pipe, row, column: undefined, content: [] };
        if (cell.row !== row) return false;
        if (!this.cells.has(pipe)) row.cells.push(cell);
        this.cells.set(pipe, cell);
      } else if (!isBlank(char)) {
        if (this.#pipeBefore.get(char) !== pipe && this.#pipeBefore.has(char)) return false;
        if (pipe?.insertedBy && !(char.insertedBy && after(char.insertedBy)(pipe.insertedBy))) return false;
        this.#pipeBefore.set(char, pipe);
      }
    return true;
  }

  #nameColumns(head: Line, earlier: Line | undefined, isRemoved: (pipe: Char) => boolean): void {
    const [headings, former] = [textsIn(head.text), textsIn(earlier?.text ?? '')];
    const taken = new Set<Char | undefined>();
    for (const [n, pipe] of head.pipes.entries()) {
      const cell = this.cells.get(pipe);
      if (cell === undefined || cell.column !== undefined) continue;
      const source = earlier?.pipes.find(
        (one, at) => isRemoved(one) && !taken.has(one) && former[at] === headings[n],
      );
      taken.add(source);
      cell.column = this.cells.get(source)?.column ?? pipe;
    }
  }
}

/** The rows in text order. None if someone has edited pipes by hand in a way that leaves them in doubt. */
export function gridOf(chars: readonly Char[]): Row[] {
  const grid = new Grid();
  const edits = editsOf(chars.filter(({ text }) => text === '|'));
  if (edits.length === 0 || edits.length * chars.length > stepsMax) return [];
  if (![undefined, ...edits].every(edit => grid.read(chars, edit))) return [];
  const rows = new Set<Row>();
  const edges: Char[] = [];
  for (const char of chars) {
    const cell = grid.cells.get(char);
    if (cell !== undefined) rows.add(cell.row);
    if (cell !== undefined || char.text === '\n') edges.push(char);
    else grid.cells.get(edges.findLast(edge => isIn(after(char.insertedBy), edge)))?.content.push(char);
  }
  for (const row of rows) row.cells.sort((a, b) => a.pipe.at - b.pipe.at);
  return [...rows];
}
