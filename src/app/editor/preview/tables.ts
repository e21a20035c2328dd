/**
 * Draws tables as tables, and front matter and HTML comments as a small icon. A caret in a drawn table opens
 * its cell (`cell-editor.ts`). A table shows its Markdown only while someone types that Markdown.
 *
 * CodeMirror must know a change of the page's height before it draws. So these decorations are a field of the
 * state, and do not depend on what is visible.
 */
import { syntaxTree } from '@codemirror/language';
import {
  type EditorState,
  StateEffect,
  Prec,
  RangeSet,
  StateField,
  Text,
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
import { truncate } from '../../../base/shorten.ts';
import { widgetMoved } from '../../../space/codemirror/remote-cursors.ts';
import type { TableOrder } from '../../../space/tables/order.ts';
import { cellsMax } from '../../../workspace/merge/tables/labelling.ts';
import { isEmptyLine } from '../../../workspace/merge/markup/layout.ts';
import { replaceLines } from '../replacements.ts';
import { definitionsOf } from '../../../workspace/text/syntax/link-targets.ts';
import { cellIn, tableIn, type Cell, type Table } from '../table-cells.ts';
import { goTo } from '../table-edits.ts';
import { asideOf } from './asides.ts';
import { TableDom } from './table-dom.ts';
import { touchedRanges } from './touch.ts';
import { contentStrings } from '../content-strings.ts';
import { hrefOfTargets } from '../links.ts';
import { pinTableHeads } from './table-heads.ts';

/** A larger table is shown as its text, because all of a drawn one is laid out. */
const unitsMax = 60_000;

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

class TableWidget extends WidgetType {
  readonly #text: string;
  readonly #table: Table;
  readonly #caret: Cell | undefined;
  constructor(text: string, table: Table, caret: Cell | undefined) {
    super();
    this.#text = text;
    this.#table = table;
    this.#caret = caret;
  }
  override eq(other: TableWidget): boolean {
    return other.#text === this.#text && other.#table.order?.rows === this.#table.order?.rows;
  }
  override get estimatedHeight(): number {
    return 36 * this.#table.rows + 16;
  }
  override toDOM(view: EditorView): HTMLElement {
    const box = document.createElement('div');
    box.className = 'md-table-box';
    const dom = new TableDom(box, {
      definitions: () => definitionsOf(syntaxTree(view.state), (from, to) => view.state.sliceDoc(from, to)),
      hrefOf: view.state.facet(hrefOfTargets),
    });
    doms.set(box, dom);
    dom.draw(this.#text, this.#table);
    box.addEventListener('scroll', () => view.dispatch({ effects: widgetMoved.of(null) }), { passive: true });
    new ResizeObserver(() => {
      const columns = [...box.querySelectorAll('th')].map(cell => cell.textContent).join(', ');
      reachable(box, contentStrings.table(truncate(columns, 100)));
    }).observe(box);
    return box;
  }
  override updateDOM(box: HTMLElement, view: EditorView): boolean {
    // CodeMirror offers the element of any table. The one with the open cell keeps its own.
    const open = view.contentDOM.querySelector('[data-open]');
    if (open !== null && box.contains(open) !== (this.#caret !== undefined)) return false;
    doms.get(box)?.draw(this.#text, this.#table, this.#caret);
    return true;
  }
  override coordsAt(box: HTMLElement, offset: number): DOMRect | null {
    const doc = Text.of(this.#text.split('\n'));
    const { row, column } = cellIn(doc, { ...this.#table, from: 0 }, Math.min(offset, doc.length));
    return box.querySelector('table')?.rows[row]?.cells[column]?.getBoundingClientRect() ?? null;
  }
  override ignoreEvent(): boolean {
    return true;
  }
}

/** The cell of a drawn table that holds this node. */
export function cellOfNode(view: EditorView, node: EventTarget | null): Cell | undefined {
  const element =
    node instanceof Element ? node.closest<HTMLTableCellElement>('.md-table-box :is(th, td)') : null;
  const box = element?.closest('.md-table-box');
  const first = box && view.contentDOM.contains(box) ? cellAt(view.state, view.posAtDOM(box)) : undefined;
  if (element === null || first === undefined) return undefined;
  return {
    ...first,
    row: (element.parentElement as HTMLTableRowElement).rowIndex,
    column: element.cellIndex,
  };
}

export const drawnTables = (state: EditorState): readonly Table[] => state.field(field, false)?.tables ?? [];

/** The cell at this position, if it is in a drawn table. */
export function cellAt(state: EditorState, at: number): Cell | undefined {
  const table = drawnTables(state).find(({ from, to }) => from <= at && at <= to);
  return table && cellIn(state.doc, table, at);
}

/** The cell that holds the selection. */
export const caretCell = (state: EditorState): Cell | undefined => state.field(field, false)?.caret;

/** Undefined while its table is out of sight. */
export function elementOfCell(view: EditorView, { table, row, column }: Cell): HTMLElement | undefined {
  const box = [...view.contentDOM.children].find(one => doms.has(one) && view.posAtDOM(one) === table.from);
  return box?.querySelector('table')?.rows[row]?.cells[column];
}

/** Brings a cell up to date after its field or its marks have gone. */
export function redrawAround(view: EditorView, element: Element): void {
  const box = element.closest('.md-table-box');
  const cell = box?.isConnected === true ? cellAt(view.state, view.posAtDOM(box)) : undefined;
  if (!box || !cell) return;
  const { table } = cell;
  const open = cellOfNode(view, box.querySelector('[data-open]'));
  doms.get(box)?.invalidate(element);
  doms.get(box)?.draw(view.state.sliceDoc(table.from, table.to), table, open);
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

export const setOrders = StateEffect.define<readonly TableOrder[]>();

/**
 * The display order of each table in which rows or columns were moved. Such a move does not change the
 * Markdown.
 */
export const ordersField = StateField.define<readonly TableOrder[]>({
  create: () => [],
  update(orders, { effects, changes }) {
    for (const effect of effects) if (effect.is(setOrders)) return effect.value;
    if (orders.length === 0 || changes.empty) return orders;
    return orders.map(order => ({ ...order, from: changes.mapPos(Math.min(order.from, changes.length), 1) }));
  },
});

interface Known {
  readonly tree: Tree;
  readonly nodes: readonly SyntaxNode[];
  /** The tables that are drawn as widgets. */
  readonly tables: readonly Table[];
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
  const tables: Table[] = [];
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
    if (to - from > unitsMax) continue;
    const table = tableIn(
      doc,
      { from, to },
      state.field(ordersField).find(order => order.from === from),
    );
    if (table.rows * table.columns > cellsMax) continue;
    if (isInside && wantsSource) isSource = true;
    else {
      const cell = isInside && main.to - main.from < to - from ? cellIn(doc, table, main.from) : undefined;
      caret ??= cell;
      tables.push(table);
      placed.push(replaceLines(doc, from, to, new TableWidget(doc.sliceString(from, to), table, cell)));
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
    const isReordered = state.field(ordersField) !== startState.field(ordersField);
    if (tree === before.tree && !isReordered && (before.nodes.length === 0 || isStill)) return before;
    const wantsSource =
      (before.isSource && transaction.annotation(Transaction.userEvent) !== 'input.table') ||
      isTyped(transaction);
    return build(state, tree === before.tree ? before.nodes : drawnIn(tree), wantsSource);
  },
  provide: self => EditorView.decorations.from(self, value => value.decorations),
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
      at < 0 || at > state.doc.length || isEmptyLine(state.doc.lineAt(at));
    const step = forward ? 1 : -1;
    const cell = !isEmptyLine(line)
      ? cellAt(state, head + (isBlank(head + step) ? 2 * step : step))
      : isBlank(head - step)
        ? undefined
        : cellAt(state, head + step);
    if (cell === undefined) return false;
    const { table } = cell;
    view.dispatch(
      goTo(state, { table, row: forward ? 0 : table.rows - 1, column: forward ? 0 : table.columns - 1 }),
    );
    return true;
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
    const table = cellAt(view.state, anchor)?.table;
    const cell = table && { table, row: forward ? 0 : table.rows - 1, column: 0 };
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

function pinHeads({ state, scrollDOM, contentDOM }: EditorView): void {
  if (drawnTables(state).length > 0) pinTableHeads(scrollDOM, contentDOM);
}

const heads = [
  EditorView.domEventObservers({ scroll: (_event, view) => pinHeads(view) }),
  EditorView.updateListener.of(({ view, heightChanged, docChanged }) => {
    // After an edit, once its effect on the layout has been measured.
    if (heightChanged && !docChanged) pinHeads(view);
  }),
];

export const tables: Extension = [ordersField, field, keys, heads];
