/**
 * A rectangle of selected cells, as in a spreadsheet. One corner is the caret's cell, whose field keeps the
 * focus. The editor's own selection cannot express it, since rows and columns can be displayed in another
 * order than the Markdown has them.
 */
import type { ChangeDesc } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { shownInline } from '../../../workspace/text/shown-text.ts';
import { literalInline } from '../../../workspace/text/stored-text.ts';
import { versionsIn } from '../shown.ts';
import { cellsBetween, markdownOfCell, textOfCell, type Cell } from '../table-cells.ts';
import { goTo } from '../table-edits.ts';
import { markdownIn } from '../transfer/copy.ts';
import { inOneCell } from './cell-text.ts';
import { cellContent } from './table-dom.ts';
import { caretCell, cellAt, cellOfNode, elementOfCell } from './tables.ts';

/** As spreadsheets copy them: tabs between cells, and quotes around a cell that has a line break. */
export function copiedCells(text: string): string[][] {
  const rows: string[][] = [[]];
  for (const [, quoted, bare = '', end] of text
    .replace(/\n?$/, '\n')
    .matchAll(/(?:"((?:[^"]|"")*)"|([^\t\n]*))([\t\n])/g)) {
    const value = (quoted?.replaceAll('""', '"') ?? bare).replace(/[^\S\n]+/g, ' ').trim();
    rows.at(-1)?.push(inOneCell(literalInline(value)));
    if (end === '\n') rows.push([]);
  }
  return rows.slice(0, -1);
}

export class CellSelection {
  readonly #view: EditorView;
  /** A position in the cell at the other corner. */
  #corner: number | undefined;
  #marked: readonly Element[] = [];

  constructor(view: EditorView) {
    this.#view = view;
    // CodeMirror does not pass on the events of a widget.
    view.contentDOM.addEventListener('mousedown', event => this.#press(event));
  }

  /** A press puts the caret into a cell. Shift or a drag selects from there. */
  #press(event: MouseEvent): void {
    const view = this.#view;
    const target = event.target as Element;
    const cell = event
      .composedPath()
      .map(node => cellOfNode(view, node))
      .find(Boolean);
    if (cell === undefined || view.state.readOnly || target.closest('a, button, [role=button]') !== null)
      return;
    if (target.localName === 'textarea') {
      if (event.button === 0) this.clear();
    } else {
      event.preventDefault();
      const caret = caretCell(view.state);
      const anchor = event.shiftKey && caret?.table === cell.table ? caret : cell;
      view.dispatch(goTo(view.state, anchor));
      if (anchor !== cell) this.#select(cell);
    }
    const dragging = new AbortController();
    const { signal } = dragging;
    const drag = ({ target: over, buttons }: MouseEvent): void => {
      if (buttons === 1) this.#select(cellOfNode(view, over));
      else dragging.abort();
    };
    view.contentDOM.addEventListener('mousemove', drag, { signal });
    window.addEventListener('mouseup', () => dragging.abort(), { signal });
  }

  #select(corner: Cell | undefined): void {
    const { state } = this.#view;
    if (corner === undefined || corner.table.from !== caretCell(state)?.table.from) return;
    this.#corner = textOfCell(state.doc, corner)?.start ?? this.#corner;
    this.#draw();
  }

  extend(by: { readonly rows: number; readonly columns: number }): void {
    const { state } = this.#view;
    const corner = this.#corner === undefined ? caretCell(state) : cellAt(state, this.#corner);
    if (corner === undefined) return;
    const row = corner.row + by.rows;
    if (row >= 0 && row < corner.table.rows)
      this.#select({ ...corner, row, column: corner.column + by.columns });
  }

  follow(changes: ChangeDesc): void {
    if (this.#corner === undefined) return;
    this.#corner = changes.mapPos(this.#corner, -1);
    this.#draw();
  }

  clear(): void {
    this.#corner = undefined;
    this.#draw();
  }

  /** Undefined unless it has several cells. */
  selected(): Cell[][] | undefined {
    const { state } = this.#view;
    const caret = caretCell(state);
    const corner = this.#corner === undefined ? undefined : cellAt(state, this.#corner);
    const cells = caret && caret.table === corner?.table ? cellsBetween(caret, corner) : [];
    return cells.flat().length > 1 ? cells : undefined;
  }

  #draw(): void {
    for (const element of this.#marked) element.removeAttribute('data-selected');
    this.#marked = (this.selected() ?? []).flat().flatMap(cell => elementOfCell(this.#view, cell) ?? []);
    for (const element of this.#marked) element.toggleAttribute('data-selected', true);
  }

  /** As text with tabs, and as a table in HTML. */
  copy(event: ClipboardEvent): void {
    const cells = this.selected();
    if (cells === undefined) return;
    const table = document.createElement('table');
    const lines = cells.map(row => {
      const element = table.insertRow();
      const texts = row.map(cell => {
        const { state } = this.#view;
        const range = textOfCell(state.doc, cell) ?? { from: 0, to: 0 };
        const markdown =
          versionsIn(state, range).length > 0 ? markdownIn(state, range) : markdownOfCell(state.doc, cell);
        element.insertCell().append(cellContent(markdown));
        const { text } = shownInline(markdown);
        return /^"|[\n\t]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
      });
      return texts.join('\t');
    });
    event.clipboardData?.setData('text/plain', lines.join('\n'));
    event.clipboardData?.setData('text/html', table.outerHTML);
    event.preventDefault();
    event.stopPropagation();
  }
}
