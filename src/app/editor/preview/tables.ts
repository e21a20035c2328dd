/**
 * Draws tables as tables, and what is no part of the page's words as a small sign. A caret in a drawn
 * table opens its cell (`cell-editor.ts`). A table shows its Markdown only while someone types that
 * Markdown, or a search has stopped in it.
 *
 * CodeMirror must know a change of the page's height before it draws. So these decorations are a
 * field of the state, and do not depend on what is visible.
 */
import { syntaxTree } from '@codemirror/language';
import {
  EditorState,
  Prec,
  RangeSet,
  StateField,
  Transaction,
  type Extension,
  type Range,
} from '@codemirror/state';
import {
  EditorView,
  WidgetType,
  keymap,
  type Command,
  type Decoration,
  type DecorationSet,
} from '@codemirror/view';
import type { SyntaxNode, Tree } from '@lezer/common';
import type { Stretch } from '../../../space/codemirror/composition.ts';
import { replaceLines } from '../replacements.ts';
import { definitionsOf } from '../syntax/link-targets.ts';
import { cellIn, type Cell } from '../table-cells.ts';
import { goTo } from '../table-edits.ts';
import { asideOf } from './asides.ts';
import { TableDom } from './table-dom.ts';
import { touchedRanges } from './touch.ts';

/** A larger table is shown as its text, because all of a drawn one is laid out. */
const unitsMax = 60_000;
const cellsMax = 4000;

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

const doms = new WeakMap<Element, TableDom>();

class Table extends WidgetType {
  readonly #text: string;
  readonly #caret: Cell | undefined;
  constructor(text: string, caret: Cell | undefined) {
    super();
    [this.#text, this.#caret] = [text, caret];
  }
  override eq(other: Table): boolean {
    return other.#text === this.#text;
  }
  override get estimatedHeight(): number {
    return 36 * (this.#text.split('\n').length - 1) + 16;
  }
  override toDOM(view: EditorView): HTMLElement {
    const box = document.createElement('div');
    box.className = 'md-table-box';
    const dom = new TableDom(box, () =>
      definitionsOf(syntaxTree(view.state), (from, to) => view.state.sliceDoc(from, to)),
    );
    doms.set(box, dom);
    dom.draw(this.#text);
    box.addEventListener('mousedown', event => point(event, view, box));
    new ResizeObserver(() => {
      const columns = [...box.querySelectorAll('th')].map(cell => cell.textContent).join(', ');
      reachable(box, `Table: ${columns.slice(0, 100)}`);
    }).observe(box);
    return box;
  }
  override updateDOM(box: HTMLElement, view: EditorView): boolean {
    // CodeMirror offers the element of any table. The one with the open cell keeps its own.
    const open = view.contentDOM.querySelector('[data-open]');
    if (open !== null && box.contains(open) !== (this.#caret !== undefined)) return false;
    doms.get(box)?.draw(this.#text, this.#caret);
    return true;
  }
  override coordsAt(box: HTMLElement): DOMRect | null {
    return box.querySelector('[data-open]')?.getBoundingClientRect() ?? null;
  }
  override ignoreEvent(): boolean {
    return true;
  }
}

/** A click puts the caret into the cell, or follows a link. */
function point(event: MouseEvent, view: EditorView, box: HTMLElement): void {
  if (!(event.target instanceof Element) || event.target.closest('a, input, button') !== null) return;
  const element = event.target.closest<HTMLTableCellElement>('th, td');
  const first = cellAt(view.state, view.posAtDOM(box));
  if (element === null || first === undefined || view.state.readOnly) return;
  event.preventDefault();
  const row = (element.parentElement as HTMLTableRowElement).rowIndex;
  view.dispatch(goTo(view.state, { ...first, row, column: element.cellIndex }));
}

/** The cell at this position, if it is in a drawn table. */
export function cellAt(state: EditorState, at: number): Cell | undefined {
  const table = state.field(field, false)?.tables.find(({ from, to }) => from <= at && at <= to);
  return table && cellIn(state.doc, table, at);
}

/** The cell that holds the selection. */
export const caretCell = (state: EditorState): Cell | undefined => state.field(field, false)?.caret;

/** Undefined while its table is out of sight. */
export function elementOfCell(view: EditorView, { table, row, column }: Cell): HTMLElement | undefined {
  const box = [...view.contentDOM.children].find(one => doms.has(one) && view.posAtDOM(one) === table.from);
  return box?.querySelector('table')?.rows[row]?.cells[column];
}

/** Brings a cell up to date after its field has gone. */
export function redrawAround(view: EditorView, element: Element): void {
  const box = element.closest('.md-table-box');
  const cell = box?.isConnected === true ? cellAt(view.state, view.posAtDOM(box)) : undefined;
  if (box && cell) doms.get(box)?.draw(view.state.sliceDoc(cell.table.from, cell.table.to));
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

interface Known {
  readonly tree: Tree;
  readonly nodes: readonly SyntaxNode[];
  /** Those that are drawn. */
  readonly tables: readonly Stretch[];
  readonly caret: Cell | undefined;
  /** The table that holds the selection is shown as Markdown. */
  readonly isSource: boolean;
  readonly decorations: DecorationSet;
}

function build(state: EditorState, nodes: readonly SyntaxNode[], wantsSource: boolean): Known {
  const {
    doc,
    selection: { main },
  } = state;
  const placed: Range<Decoration>[] = [];
  const tables: Stretch[] = [];
  let caret: Cell | undefined;
  let isSource = false;
  for (const { name, from, to: end } of nodes) {
    if (end > doc.length || doc.lineAt(from).from !== from) continue;
    const { to } = doc.lineAt(end);
    if (name !== 'Table') {
      const isTouched = touchedRanges({ state }).some(range => range.from <= to && range.to >= from);
      const widget = isTouched ? undefined : asideOf(name, doc.sliceString(from, to));
      if (widget !== undefined) placed.push(replaceLines(doc, from, to, widget));
      continue;
    }
    const isInside = from <= main.from && main.to <= to;
    const cell = cellIn(doc, { from, to }, isInside ? main.from : from);
    if (to - from > unitsMax || cell.rows * cell.columns > cellsMax) continue;
    if (isInside && wantsSource) isSource = true;
    else {
      if (isInside && main.to <= doc.lineAt(main.from).to) caret = cell;
      tables.push(cell.table);
      placed.push(
        replaceLines(doc, from, to, new Table(doc.sliceString(from, to), cell === caret ? cell : undefined)),
      );
    }
  }
  return { tree: syntaxTree(state), nodes, tables, caret, isSource, decorations: RangeSet.of(placed) };
}

const isTyped = (transaction: Transaction): boolean =>
  transaction.isUserEvent('input.type') && !transaction.isUserEvent('input.type.cell');

const field = StateField.define<Known>({
  create: state => build(state, drawnIn(syntaxTree(state)), false),
  update(before, transaction) {
    const { state, startState, selection } = transaction;
    const tree = syntaxTree(state);
    const isStill =
      selection === undefined && touchedRanges({ state }) === touchedRanges({ state: startState });
    if (tree === before.tree && (before.nodes.length === 0 || isStill)) return before;
    const wantsSource =
      (before.isSource && transaction.annotation(Transaction.userEvent) !== 'input.table') ||
      isTyped(transaction) ||
      transaction.isUserEvent('select.search');
    return build(state, tree === before.tree ? before.nodes : drawnIn(tree), wantsSource);
  },
  provide: self => EditorView.decorations.from(self, value => value.decorations),
});

/** Markdown reads words directly below a table as a row, so they move down a line. A pipe does begin a row. */
const apartFromTables = EditorState.transactionFilter.of(transaction => {
  if (!transaction.docChanged || !transaction.isUserEvent('input')) return transaction;
  const { startState, changes, newDoc } = transaction;
  const { head } = startState.selection.main;
  const tables = startState.field(field, false)?.tables ?? [];
  const isBelow = tables.some(({ to }) => to + 1 === head);
  if ((!isBelow && !tables.some(({ from }) => from - 1 === head)) || startState.doc.lineAt(head).length > 0)
    return transaction;
  const line = newDoc.lineAt(changes.mapPos(head, isBelow ? -1 : 1));
  if (!/^[^|]/.test(line.text)) return transaction;
  // Above a table, a list item or a quote would swallow it.
  return [transaction, { changes: { from: isBelow ? line.from : line.to, insert: '\n' }, sequential: true }];
});

/** Deleting the line break beside a table would join text to it. The caret goes into the table instead. */
const stopAtTable =
  (forward: boolean): Command =>
  view => {
    const { state } = view;
    const { head, empty } = state.selection.main;
    const line = state.doc.lineAt(head);
    if (!empty || head !== (forward ? line.to : line.from)) return false;
    const isBlank = (at: number): boolean =>
      at < 0 || at > state.doc.length || state.doc.lineAt(at).length === 0;
    const step = forward ? 1 : -1;
    const cell =
      line.length > 0
        ? cellAt(state, head + (isBlank(head + step) ? 2 * step : step))
        : isBlank(head - step)
          ? undefined
          : cellAt(state, head + step);
    if (cell !== undefined) view.dispatch(goTo(state, cell));
    return cell !== undefined;
  };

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
    const cell = cellAt(view.state, anchor);
    view.dispatch(cell ? goTo(view.state, cell) : { selection: { anchor }, scrollIntoView: true });
    return true;
  };

const keys = Prec.high(
  keymap.of([
    { key: 'ArrowDown', run: enter(true) },
    { key: 'ArrowUp', run: enter(false) },
    { key: 'Backspace', run: stopAtTable(false) },
    { key: 'Delete', run: stopAtTable(true) },
  ]),
);

export const tables: Extension = [field, keys, apartFromTables];
