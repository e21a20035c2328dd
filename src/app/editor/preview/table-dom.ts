/**
 * Tables as elements. The editor's table is patched and never rebuilt: a keystroke costs one row, and the
 * cell that is being written in stays in the document, so an input method is not interrupted.
 */
import type { SyntaxNode } from '@lezer/common';
import { language } from '../markdown.ts';
import { runsRightToLeft } from '../right-to-left.ts';
import { orderedRows } from '../../../space/tables/order.ts';
import { textsIn, type Cell, type Table } from '../table-cells.ts';
import { appendInline, type Source } from './inline.ts';

const alignsOf = (delimiter: string, isRightToLeft: boolean): string[] =>
  textsIn(delimiter).map(dashes =>
    /^:.*:$/.test(dashes)
      ? 'center'
      : dashes.endsWith(':') || (isRightToLeft && !dashes.startsWith(':'))
        ? 'right'
        : 'left',
  );

function newCell(isHead: boolean): HTMLTableCellElement {
  return Object.assign(document.createElement(isHead ? 'th' : 'td'), { dir: 'auto' });
}

/** For reading. Each cell says in `data-at` where its text begins. Undefined above `cellsMax` cells. */
export function tableElement(
  node: SyntaxNode,
  source: Source,
  cellsMax: number,
): HTMLTableElement | undefined {
  const { from = 0, to = 0 } = node.getChild('TableDelimiter') ?? {};
  const isRightToLeft = runsRightToLeft(source.text.slice(node.from, node.to));
  const aligns = alignsOf(source.text.slice(from, to), isRightToLeft);
  const rows = [...node.getChildren('TableHeader'), ...node.getChildren('TableRow')];
  // Markdown drops cells that have no heading, but somebody wrote them.
  for (const row of rows) {
    const width = textsIn(source.text.slice(row.from, row.to)).findLastIndex(text => text !== '') + 1;
    while (aligns.length < width) aligns.push('left');
  }
  if (rows.length * aligns.length > cellsMax) return undefined;
  const table = document.createElement('table');
  if (isRightToLeft) table.dir = 'rtl';
  const [head, body] = [table.createTHead(), table.createTBody()];
  for (const [n, row] of rows.entries()) {
    const cells = aligns.map(align => Object.assign(newCell(n === 0), { className: `md-${align}` }));
    (n === 0 ? head : body).appendChild(document.createElement('tr')).append(...cells);
    // An empty cell has no node, so the pipes say which column a cell is in.
    let column = row.firstChild?.name === 'TableDelimiter' ? -1 : 0;
    for (let child = row.firstChild; child !== null; child = child.nextSibling) {
      const cell = cells[column];
      if (child.name !== 'TableCell') column++;
      else if (cell !== undefined) {
        cell.dataset.at = String(child.from);
        appendInline(cell, child, source);
      }
    }
  }
  return table;
}

/** Adds and removes children until there are `count`, with `pinned` at `index` if it is one of them. */
function resize(
  parent: Element,
  count: number,
  make: () => Element,
  pinned?: Element | null,
  index = 0,
): void {
  if (pinned?.parentElement === parent) {
    let at = [...parent.children].indexOf(pinned);
    for (; at < index; at++) pinned.before(make());
    for (; at > index; at--) pinned.previousElementSibling?.remove();
  }
  let length = parent.childElementCount;
  for (; length < count; length++) parent.append(make());
  for (; length > count; length--) parent.lastElementChild?.remove();
}

/** What the links in a cell lead to. */
type Links = Pick<Source, 'definitions' | 'hrefOf'>;

export function cellContent(markdown: string, links: Links = {}): HTMLElement {
  const content = document.createElement('span');
  const text = `| ${markdown} |\n|-|`;
  const node = /[^\p{L}\p{N} ]/u.test(markdown)
    ? language.parser.parse(text).topNode.firstChild?.firstChild?.getChild('TableCell')
    : undefined;
  if (node) appendInline(content, node, { text, ...links });
  else content.append(markdown);
  return content;
}

export class TableDom {
  readonly #box: HTMLElement;
  readonly #table = document.createElement('table');
  readonly #body: HTMLElement;
  readonly #links: Links;
  /** The Markdown that each row and cell shows. */
  readonly #shown = new WeakMap<Element, string>();
  #layout = '';

  constructor(box: HTMLElement, links: Links) {
    [this.#box, this.#links] = [box, links];
    this.#table.createTHead().insertRow();
    this.#body = this.#table.createTBody();
    box.append(this.#table);
  }

  /** `caret`: the cell that the open field, if there is one, belongs to in this text. */
  draw(text: string, { columns, order }: Table, caret?: Cell): void {
    for (const ghost of this.#table.querySelectorAll('[data-ghost]')) ghost.remove();
    const [head = '', delimiter = '', ...body] = orderedRows(text.split('\n'), order?.rows ?? []);
    const stored = Array.from({ length: columns }, (_, column) => order?.columns[column] ?? column);
    const dir = runsRightToLeft(text) ? 'rtl' : 'ltr';
    if (this.#box.dir !== dir) this.#box.dir = dir;
    const aligns = alignsOf(delimiter, dir === 'rtl');
    const layout = [aligns, stored].join();
    const isRealigned = this.#layout !== layout;
    this.#layout = layout;
    const open = caret && this.#table.querySelector('textarea')?.parentElement;
    const { row: openRow = 0, column: openColumn } = caret ?? {};
    resize(
      this.#body,
      body.length,
      () => document.createElement('tr'),
      open?.parentElement,
      Math.max(0, openRow - 1),
    );
    const { rows } = this.#table;
    for (const [n, line] of [head, ...body].entries()) {
      const row = rows[n];
      if (row === undefined || (!isRealigned && this.#shown.get(row) === line)) continue;
      this.#shown.set(row, line);
      resize(
        row,
        columns,
        () => Object.assign(newCell(n === 0), n === 0 && { scope: 'col' }),
        open,
        openColumn,
      );
      const texts = textsIn(line);
      for (const [drawn, cell] of [...row.cells].entries()) {
        const column = stored[drawn] ?? drawn;
        cell.className = `md-${aligns[column] ?? 'left'}`;
        // The field covers its cell. Changing the text below it would lay out the table at each keystroke.
        if (cell === open) this.#shown.delete(row);
        else this.#fill(cell, texts[column] ?? '');
      }
    }
  }

  /** Other code has changed the cell's content, so the next `draw` writes it again. */
  invalidate(cell: Element): void {
    this.#shown.delete(cell);
    if (cell.parentElement !== null) this.#shown.delete(cell.parentElement);
  }

  #fill(cell: HTMLElement, written: string): void {
    if (this.#shown.get(cell) === written) return;
    this.#shown.set(cell, written);
    cell.querySelector(':scope > span')?.remove();
    cell.prepend(cellContent(written, this.#links));
  }
}
