/**
 * A parsed snapshot of a page's labelled tables. It is valid until the text changes. A label is a CRDT mark
 * that ties a pipe to its table, row and column. It stays on the pipe's tombstone, so a pipe is either shown
 * or deleted (src/space/tables/labels.ts).
 */
import type { Text } from '../../../crdt/text/text.ts';
import {
  closingColumn,
  headRow,
  labelsOf,
  originOf,
  pipesOf,
  type Labels,
  type Pipe,
} from '../../../space/tables/labels.ts';
import { lineAt, pipesIn } from '../../../space/tables/syntax.ts';

export const isClosing = ({ column }: Pipe): boolean => column === closingColumn;

const cellContent = /(?:\\.|[^|\n])*/y;

export class LabelledTables {
  readonly markdown: string;
  /** By table: its pipes in text order, tombstones included. */
  readonly tables: ReadonlyMap<string, readonly Pipe[]>;
  readonly shownAt: ReadonlyMap<number, Pipe>;
  readonly #labels: Labels;

  constructor(text: Text) {
    this.markdown = text.toString();
    this.#labels = labelsOf(text);
    const pipes = pipesOf(text).filter(({ at, isShown }) => !isShown || this.markdown[at] === '|');
    this.tables = Map.groupBy(pipes, ({ table }) => table);
    this.shownAt = new Map(pipes.filter(({ isShown }) => isShown).map(pipe => [pipe.at, pipe]));
  }

  shown(table: string): Pipe[] {
    return (this.tables.get(table) ?? []).filter(({ isShown }) => isShown);
  }

  /** It was deleted or moved away as a whole. What others wrote into it meanwhile may be left. */
  isDeleted(table: string): boolean {
    return !this.shown(table).some(pipe => pipe.row === headRow && isClosing(pipe));
  }

  /** The table that stands for this one: itself, unless it has moved (TABLE10). */
  homeOf(table: string): string {
    if (!this.isDeleted(table)) return table;
    const origin = originOf(this.#labels, table);
    const isHome = (other: string): boolean =>
      originOf(this.#labels, other) === origin && !this.isDeleted(other);
    return [...this.tables.keys()].find(isHome) ?? table;
  }

  /** Where the pipe's cell ends: at the next shown pipe or line break. */
  endOf(pipe: Pipe): number {
    const start = pipe.at + (pipe.isShown ? 1 : 0);
    if (isClosing(pipe)) return start;
    cellContent.lastIndex = start;
    return start + (cellContent.exec(this.markdown)?.[0].length ?? 0);
  }

  textOf(pipe: Pipe): string {
    return this.markdown.slice(pipe.at + 1, this.endOf(pipe)).trim();
  }

  /**
   * Whether the labels account for every pipe in the table's rows, and for every missing one. They do not
   * after a program, an older version or a person has edited the Markdown itself (TABLE6).
   */
  isTrusted(table: string): boolean {
    if (this.#labels.loose.has(table)) return false;
    let checked = -1;
    return (this.tables.get(table) ?? []).every(({ at, isShown, isGone }) => {
      if (!isShown) return isGone;
      if (at < checked) return true;
      const { from, to, text } = lineAt(this.markdown, at);
      checked = to;
      return pipesIn(text).every(offset => this.shownAt.has(from + offset));
    });
  }
}
