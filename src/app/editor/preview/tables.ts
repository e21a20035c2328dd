/**
 * Shows tables as tables while nobody writes in them, and what is no part of the page's words as a
 * small sign. A click edits a cell in place (`cell-editor.ts`); the caret brings up the text.
 * CodeMirror must know a change of the
 * page's height before it draws. So these decorations are a field of the state, and do not depend on
 * what is visible.
 */
import { syntaxTree } from '@codemirror/language';
import { Prec, RangeSet, StateField, type EditorState, type Extension, type Range } from '@codemirror/state';
import {
  EditorView,
  WidgetType,
  keymap,
  type Command,
  type Decoration,
  type DecorationSet,
} from '@codemirror/view';
import type { SyntaxNode, Tree } from '@lezer/common';
import { language } from '../markdown.ts';
import { replaceLines } from '../replacements.ts';
import { definitionsOf } from '../syntax/link-targets.ts';
import { asideOf } from './asides.ts';
import type { CellEditor } from './cell-editor.ts';
import { appendInline, type Source } from './inline.ts';
import { touchedRanges } from './touch.ts';

/**
 * A larger table is shown as its text: otherwise all of it would be laid out, and nobody reads
 * that.
 */
const unitsMax = 20_000;
const cellsInEditorMax = 1000;

interface Cell {
  /** Undefined: it is empty. */
  readonly node: SyntaxNode | undefined;
  readonly align: string;
}

/** Rows of cells; the first row is the head. Undefined if the table should not be drawn. */
function rowsOf(table: SyntaxNode, text: string, cellsMax: number): readonly (readonly Cell[])[] | undefined {
  const delimiter = table.getChild('TableDelimiter');
  const aligns = (delimiter === null ? '' : text.slice(delimiter.from, delimiter.to))
    .replace(/^\s*\||\|\s*$/g, '')
    .split('|')
    .map(one => (/^\s*:?-*:\s*$/.test(one) ? (one.trim().startsWith(':') ? 'center' : 'right') : 'left'));
  const nodes = [...table.getChildren('TableHeader'), ...table.getChildren('TableRow')];
  if (nodes.length * aligns.length > cellsMax) return undefined;
  return nodes.map(row => {
    // An empty cell has no node, so the pipes say which column a cell is in.
    const cells: SyntaxNode[] = [];
    let column = row.firstChild?.name === 'TableDelimiter' ? -1 : 0;
    for (let child = row.firstChild; child !== null; child = child.nextSibling)
      if (child.name === 'TableCell') cells[column] = child;
      else column++;
    return aligns.map((align, n) => ({ node: cells[n], align }));
  });
}

/** Each cell says in `data-at` where its text begins. */
function tableOf([head = [], ...body]: readonly (readonly Cell[])[], source: Source): HTMLTableElement {
  const table = document.createElement('table');
  const row = (cells: readonly Cell[], tag: 'th' | 'td'): HTMLTableRowElement => {
    const line = document.createElement('tr');
    for (let n = 0; n < head.length; n++) {
      const cell = document.createElement(tag);
      const known = cells[n];
      cell.dir = 'auto';
      cell.className = `md-${(known ?? head[n])?.align ?? 'left'}`;
      if (known?.node !== undefined) {
        cell.dataset.at = String(known.node.from);
        appendInline(cell, known.node, source);
      }
      line.append(cell);
    }
    return line;
  };
  table.createTHead().append(row(head, 'th'));
  table.createTBody().append(...body.map(cells => row(cells, 'td')));
  return table;
}

/** Undefined if the table has more than `cellsMax` cells. */
export function tableElement(
  node: SyntaxNode,
  source: Source,
  cellsMax: number,
): HTMLTableElement | undefined {
  const rows = rowsOf(node, source.text, cellsMax);
  return rows && tableOf(rows, source);
}

/**
 * A table that is wider than the page scrolls. People without a pointer can reach it by Tab, scroll
 * it with the arrows, and hear what it is.
 */
function reachable(box: HTMLElement, label: string): void {
  const attributes = { tabindex: '0', role: 'region', 'aria-label': label };
  const scrolls = box.scrollWidth > box.clientWidth;
  for (const [name, value] of Object.entries(attributes))
    if (scrolls) box.setAttribute(name, value);
    else box.removeAttribute(name);
}

/** Loaded once a table is drawn: a phone shows its keyboard only for a field focused during the tap. */
let Editor: typeof CellEditor | undefined;
const loadEditor = () => import('./cell-editor.ts').then(loaded => (Editor = loaded.CellEditor));
const editors = new WeakMap<HTMLElement, CellEditor>();

/** Undefined if the text is no table, or too large a one. */
function draw(box: HTMLElement, text: string, { state }: EditorView): HTMLTableElement | undefined {
  const node = language.parser.parse(text).topNode.getChild('Table');
  const definitions = () => definitionsOf(syntaxTree(state), (from, to) => state.sliceDoc(from, to));
  const table = node === null ? undefined : tableElement(node, { text, definitions }, cellsInEditorMax);
  box.replaceChildren(table ?? text);
  return table;
}

class Table extends WidgetType {
  readonly #text: string;
  constructor(text: string) {
    super();
    this.#text = text;
  }
  override eq(other: Table): boolean {
    return other.#text === this.#text;
  }
  override get estimatedHeight(): number {
    return 38 * (this.#text.split('\n').length - 1) + 16;
  }
  override toDOM(view: EditorView): HTMLElement {
    const box = document.createElement('div');
    box.className = 'md-table-box';
    const table = draw(box, this.#text, view);
    if (table === undefined) return box;
    loadEditor().catch(() => undefined);
    box.addEventListener('mousedown', event => this.#point(event, view, box));
    const columns = [...table.querySelectorAll('th')].map(cell => cell.textContent).join(', ');
    new ResizeObserver(() => reachable(box, `Table: ${columns.slice(0, 100)}`)).observe(box);
    return box;
  }
  override ignoreEvent(): boolean {
    return true;
  }

  override updateDOM(box: HTMLElement): boolean {
    return editors.get(box)?.changed(this.#text) === true;
  }

  /** A click edits the cell, or follows a link. Without the cell editor it puts the caret into the text. */
  #point(event: MouseEvent, view: EditorView, box: HTMLElement): void {
    if (!(event.target instanceof Element) || event.button !== 0 || event.target.closest('a, input') !== null)
      return;
    event.preventDefault();
    const cell = event.target.closest<HTMLTableCellElement>('th, td');
    if (cell !== null && Editor !== undefined && !view.state.readOnly) {
      const editor =
        editors.get(box) ?? new Editor(view, box, this.#text, text => void draw(box, text, view));
      editors.set(box, editor);
      editor.open((cell.parentElement as HTMLTableRowElement).rowIndex, cell.cellIndex);
      return;
    }
    const anchor = view.posAtDOM(box) + Number(cell?.dataset.at ?? 0);
    view.dispatch({ selection: { anchor: Math.min(anchor, view.state.doc.length) } });
    view.focus();
  }
}

const drawn = new Set(['Table', 'FrontMatter', 'CommentBlock']);

/**
 * Only those at the top level of the page. A table inside a list or a quote stays as it was written.
 */
function drawnIn(tree: Tree): SyntaxNode[] {
  const found: SyntaxNode[] = [];
  // Each keystroke makes a new tree, and a long page has some ten thousand paragraphs. The cursor
  // skips them without making a node for each.
  const cursor = tree.cursor();
  for (let isThere = cursor.firstChild(); isThere; isThere = cursor.nextSibling())
    if (drawn.has(cursor.name)) found.push(cursor.node);
  return found;
}

function build(state: EditorState, tables: readonly SyntaxNode[]): DecorationSet {
  const placed: Range<Decoration>[] = [];
  const touched = touchedRanges({ state });
  for (const { name, from, to } of tables) {
    if (to > state.doc.length || (name === 'Table' && to - from > unitsMax)) continue;
    const start = state.doc.lineAt(from).from;
    const end = state.doc.lineAt(to).to;
    if (start !== from || touched.some(range => range.from <= end && range.to >= start)) continue;
    const text = state.sliceDoc(start, end);
    const widget = name === 'Table' ? new Table(text) : asideOf(name, text);
    if (widget !== undefined) placed.push(replaceLines(state.doc, start, end, widget));
  }
  return RangeSet.of(placed);
}

interface Known {
  readonly tree: Tree;
  readonly tables: readonly SyntaxNode[];
  readonly decorations: DecorationSet;
}

function known(state: EditorState): Known {
  const tree = syntaxTree(state);
  const tables = drawnIn(tree);
  return { tree, tables, decorations: build(state, tables) };
}

const field = StateField.define<Known>({
  create: known,
  update(before, transaction) {
    const { state } = transaction;
    if (syntaxTree(state) !== before.tree) return known(state);
    const { startState } = transaction;
    if (before.tables.length === 0 || touchedRanges({ state }) === touchedRanges({ state: startState }))
      return before;
    return { ...before, decorations: build(state, before.tables) };
  },
  provide: self => EditorView.decorations.from(self, value => value.decorations),
});

/** If a table is in its way, the caret goes into it; otherwise it would skip it. */
const enter =
  (forward: boolean): Command =>
  view => {
    const { main, ranges } = view.state.selection;
    if (ranges.length > 1 || !main.empty) return false;
    const to = view.moveVertically(main, forward).head;
    const [start, end] = [Math.min(main.head, to), Math.max(main.head, to)];
    const crossed: number[] = [];
    view.state.field(field).decorations.between(start, end, (from, until) => {
      crossed.push(forward ? from : view.state.doc.lineAt(until).from);
    });
    const anchor = forward ? crossed[0] : crossed.at(-1);
    if (anchor === undefined) return false;
    view.dispatch({ selection: { anchor }, scrollIntoView: true });
    return true;
  };

const keys = Prec.high(
  keymap.of([
    { key: 'ArrowDown', run: enter(true) },
    { key: 'ArrowUp', run: enter(false) },
  ]),
);

export const tables: Extension = [field, keys];
