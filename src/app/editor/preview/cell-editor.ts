/**
 * Edits one cell of a drawn table. The cell gets a field of its own, and each keystroke becomes the
 * smallest change of the page's text, so it merges like any other. The editor's caret stays outside
 * the table, which is why the table stays drawn.
 */
import { runScopeHandlers, type EditorView } from '@codemirror/view';
import { changesBetween } from '../../../replica/documents/changes-between.ts';

/** The text of each cell of a row, without its padding. */
function cellsIn(line: string): { from: number; to: number }[] {
  const pipes = [...line.matchAll(/\\.|\|/g)].filter(([found]) => found === '|').map(({ index }) => index);
  const edges = [
    ...(/^\s*\|/.test(line) ? [] : [-1]),
    ...pipes,
    ...(line.trimEnd().length - 1 === pipes.at(-1) ? [] : [line.length]),
  ];
  return edges.slice(1).map((end, n) => {
    const start = (edges[n] ?? 0) + 1;
    const text = line.slice(start, end);
    const from = start + (text.trim() === '' ? Math.min(1, text.length) : text.search(/\S/));
    return { from, to: from + text.trim().length };
  });
}

/** Row 0 is the head. The line of dashes is no row. */
const lineOfRow = (row: number): number => (row === 0 ? 0 : row + 1);

export class CellEditor {
  readonly #view: EditorView;
  readonly #box: HTMLElement;
  readonly #draw: (text: string) => void;
  readonly #input = document.createElement('input');
  #lines: string[];
  /** Undefined: no cell is open. */
  #at: { row: number; column: number } | undefined;
  #isWriting = false;
  #isMoving = false;

  /** `draw`: fills `box` with the table of this text. */
  constructor(view: EditorView, box: HTMLElement, text: string, draw: (text: string) => void) {
    [this.#view, this.#box, this.#lines, this.#draw] = [view, box, text.split('\n'), draw];
    const input = this.#input;
    input.dir = 'auto';
    input.enterKeyHint = 'next';
    input.style.cssText =
      'field-sizing:content;min-width:100%;max-width:60vw;padding:0;border:0;outline:0;background:none;color:inherit;font:inherit;text-align:inherit';
    input.addEventListener('input', () => this.#write());
    input.addEventListener('keydown', event => this.#key(event));
    // The field stays the active element if only the window has lost the focus.
    input.addEventListener('blur', () =>
      queueMicrotask(() => {
        if (this.#isMoving || (input.getRootNode() as Document).activeElement === input) return;
        this.#at = undefined;
        this.#draw(this.#lines.join('\n'));
      }),
    );
  }

  get #columns(): number {
    return cellsIn(this.#lines[0] ?? '').length;
  }
  #textAt(row: number, column: number): string {
    const line = this.#lines[lineOfRow(row)] ?? '';
    const { from = 0, to = 0 } = cellsIn(line)[column] ?? {};
    return line.slice(from, to).replaceAll('\\|', '|');
  }

  open(row: number, column: number, value = this.#textAt(row, column), caret = value.length): void {
    const input = this.#input;
    this.#draw(this.#lines.join('\n'));
    const cell = this.#box.querySelector('table')?.rows[row]?.cells[column];
    this.#at = cell && { row, column };
    if (cell === undefined) return;
    cell.style.cssText = `min-width:max(5em,${String(cell.clientWidth)}px);box-sizing:border-box;box-shadow:inset 0 0 0 2px var(--thread)`;
    cell.replaceChildren(input);
    input.ariaLabel =
      row === 0
        ? `Heading of column ${String(column + 1)}`
        : `${this.#textAt(0, column)}, row ${String(row)}`;
    input.value = value;
    input.focus();
    input.setSelectionRange(caret, caret);
  }

  /** The table's text has changed. False if no cell is open, and the table can simply be drawn anew. */
  changed(text: string): boolean {
    const [at, before] = [this.#at, this.#lines];
    if (at === undefined) return false;
    const was = this.#textAt(at.row, at.column);
    this.#lines = text.split('\n');
    if (this.#isWriting) return true;
    // Someone may have added or removed a row above.
    const line = before[lineOfRow(at.row)] ?? '';
    const moved = at.row === 0 || before.length === this.#lines.length ? -1 : this.#lines.indexOf(line, 2);
    const row = moved === -1 ? at.row : moved - 1;
    const now = this.#textAt(row, at.column);
    const [change] = changesBetween(was, now);
    const caret = this.#input.selectionStart ?? 0;
    const shift = change !== undefined && change.from < caret ? now.length - was.length : 0;
    // Spaces that were typed last are not in the text yet.
    const value = now + this.#input.value.slice(this.#input.value.trimEnd().length);
    this.#at = { row, column: at.column };
    this.#isMoving = true;
    queueMicrotask(() => {
      this.#isMoving = false;
      this.open(row, at.column, value, Math.max(0, caret + shift));
    });
    return true;
  }

  #startOf(line: number): number {
    return this.#lines
      .slice(0, line)
      .reduce((sum, { length }) => sum + length + 1, this.#view.posAtDOM(this.#box));
  }
  #replace(line: number, text: string): void {
    const start = this.#startOf(line);
    const changes = changesBetween(this.#lines[line] ?? '', text).map(({ from, to, insert }) => ({
      from: start + from,
      to: start + to,
      insert,
    }));
    this.#isWriting = true;
    try {
      if (changes.length > 0) this.#view.dispatch({ changes });
    } finally {
      this.#isWriting = false;
    }
  }

  #write(): void {
    if (this.#at === undefined) return;
    const [index, { column }] = [lineOfRow(this.#at.row), this.#at];
    const line = (): string => this.#lines[index] ?? '';
    // Without outer pipes an emptied cell would vanish, and a short row lacks the cell.
    if (!/^\s*\|/.test(line())) this.#replace(index, `| ${line()}`);
    if (!/[^\\]\|\s*$/.test(line())) this.#replace(index, `${line()} |`);
    this.#replace(index, line() + '  |'.repeat(Math.max(0, column + 1 - cellsIn(line()).length)));
    const cell = cellsIn(line())[column];
    if (cell === undefined) return;
    const text = this.#input.value
      .trim()
      .replace(/(\\*)\|/g, (_, slashes: string) => `${slashes}${slashes.length % 2 ? '\\' : ''}\\|`);
    const padding = text.endsWith('\\') && line()[cell.to] === '|' ? ' ' : '';
    this.#replace(index, line().slice(0, cell.from) + text + padding + line().slice(cell.to));
  }

  #key(event: KeyboardEvent): void {
    const { key, shiftKey } = event;
    if (this.#at === undefined || event.isComposing) return;
    const columns = this.#columns;
    const steps: Record<string, number> = {
      Tab: shiftKey ? -1 : 1,
      Enter: columns,
      ArrowDown: columns,
      ArrowUp: -columns,
    };
    const step = steps[key];
    const next = this.#at.row * columns + this.#at.column + (step ?? 0);
    const isBeyond = next >= (this.#lines.length - 1) * columns;
    if ((event.ctrlKey || event.metaKey) && /^[zy]$/i.test(key))
      runScopeHandlers(this.#view, event, 'editor');
    else if (step === undefined && key !== 'Escape') return;
    else if (key === 'Escape' || next < 0 || (isBeyond && key === 'ArrowDown')) this.#leave(next < 0);
    else {
      const last = this.#lines.length - 1;
      if (isBeyond) this.#replace(last, `${this.#lines[last] ?? ''}\n|${'  |'.repeat(columns)}`);
      this.open(Math.floor(next / columns), next % columns);
    }
    event.preventDefault();
    event.stopPropagation();
  }

  #leave(isUp: boolean): void {
    const anchor = isUp ? this.#startOf(0) - 1 : this.#startOf(this.#lines.length);
    if (anchor >= 0 && anchor <= this.#view.state.doc.length) this.#view.dispatch({ selection: { anchor } });
    this.#view.focus();
  }
}
