/**
 * Draws comments, competing versions (concurrent replacements of one word) and others' carets inside a
 * table's widget, which CodeMirror's decorations do not reach.
 */
import { Facet, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { widgetRects } from '../../../space/codemirror/remote-cursors.ts';
import { shownInline } from '../../../workspace/text/shown-text.ts';
import { cellsIn, isDelimiterRow, cellIn, textOfCell, type Cell } from '../table-cells.ts';
import { cellAt, drawnTables, elementOfCell, redrawAround } from './tables.ts';

export interface CellMark extends TextSpan {
  /** Changes when the mark looks different. */
  readonly key: string;
  /** Styles the element around the marked text. Whatever it adds must have the attribute `data-added`. */
  draw(element: HTMLElement): void;
}

export const cellMarks = Facet.define<readonly CellMark[], readonly CellMark[]>({
  combine: all => all.flat(),
});

/** For what else is drawn into tables, and must be there again after a cell was redrawn. */
export const afterCellMarks = Facet.define<(view: EditorView) => void>();

const contentOf = (cell: Element | null): HTMLElement | null => cell?.querySelector(':scope > span') ?? null;

/** By a cell's content: the field's text that it copies, and the marks that it shows. */
const mirrored = new WeakMap<Element, string>();
const signatures = new WeakMap<Element, string>();

/**
 * Copies a field's text into the cell below it. That lays out the table, so it is not done at each keystroke.
 */
export function mirrorField(field: HTMLTextAreaElement | null): void {
  const content = field && contentOf(field.parentElement);
  if (field === null || content === null || mirrored.get(content) === field.value) return;
  mirrored.set(content, field.value);
  signatures.delete(content);
  // A last line that is empty needs a character to have a height.
  content.textContent = field.value.replace(/\n$/, '\n ');
}

/** The point at an offset in a cell's shown text. */
function pointAt(content: Element, offset: number): [Node, number] {
  const walker = document.createTreeWalker(content);
  let left = offset;
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    if (node.parentElement?.closest('[data-added]')) continue;
    if (node instanceof Text && left <= node.length) return [node, Math.max(0, left)];
    left -= node instanceof Text ? node.length : Number(node.nodeName === 'BR');
  }
  return [content, content.childNodes.length];
}

function rangeIn({ state }: EditorView, cell: Cell, content: Element, { from, to }: TextSpan): Range {
  const text = textOfCell(state.doc, cell) ?? { from, to };
  const shown = shownInline(state.sliceDoc(text.from, text.to));
  const range = new Range();
  range.setStart(...pointAt(content, shown.toShown(from - text.from)));
  range.setEnd(...pointAt(content, shown.toShown(to - text.from)));
  return range;
}

/** The drawn cells whose text a range touches. */
function cellsUnder({ state }: EditorView, { from, to }: TextSpan): Cell[] {
  const cells: Cell[] = [];
  for (const table of drawnTables(state))
    for (let at = Math.max(from, table.from); at <= Math.min(to, table.to);) {
      const line = state.doc.lineAt(at);
      for (const text of isDelimiterRow(line.text) ? [] : cellsIn(line.text, line.from))
        if (text.from <= to && from <= text.to) cells.push(cellIn(state.doc, table, text.from));
      at = line.to + 1;
    }
  return cells;
}

const markedCells = new WeakMap<EditorView, readonly HTMLElement[]>();

function unmark(view: EditorView, element: HTMLElement): void {
  const content = contentOf(element);
  const field = element.querySelector('textarea');
  if (content === null || !signatures.has(content)) return;
  mirrored.delete(content);
  if (field === null) redrawAround(view, element);
  else mirrorField(field);
}

export function drawCellMarks(view: EditorView): void {
  const wanted = new Map<HTMLElement, { readonly cell: Cell; readonly marks: readonly CellMark[] }>();
  for (const mark of view.state.facet(cellMarks))
    for (const cell of cellsUnder(view, mark)) {
      const element = elementOfCell(view, cell);
      if (element) wanted.set(element, { cell, marks: [...(wanted.get(element)?.marks ?? []), mark] });
    }
  for (const element of markedCells.get(view) ?? []) if (!wanted.has(element)) unmark(view, element);
  markedCells.set(view, [...wanted.keys()]);
  for (const [element, { cell, marks }] of wanted) {
    const start = textOfCell(view.state.doc, cell)?.from ?? 0;
    const signature = marks.map(({ key, from, to }) => [key, from - start, to - start]).join();
    mirrorField(element.querySelector('textarea'));
    if (signatures.get(contentOf(element) ?? element) === signature) continue;
    unmark(view, element);
    const content = contentOf(element);
    if (content === null) continue;
    signatures.set(content, signature);
    // From the end, since a mark may replace its text by a longer one.
    for (const mark of marks.toSorted((a, b) => b.from - a.from)) {
      const range = rangeIn(view, cell, content, mark);
      const wrapper = document.createElement('span');
      wrapper.toggleAttribute('data-cell-mark', true);
      wrapper.append(range.extractContents());
      range.insertNode(wrapper);
      mark.draw(wrapper);
    }
  }
  for (const draw of view.state.facet(afterCellMarks)) draw(view);
}

const othersCarets = widgetRects.of((view, range) => {
  const cell = cellAt(view.state, range.from);
  if (cell === undefined || range.to > view.state.doc.lineAt(range.from).to) return undefined;
  const element = elementOfCell(view, cell);
  const content = element && contentOf(element);
  const box = element?.closest('.md-table-box')?.getBoundingClientRect();
  if (!element || !content || !box) return [];
  mirrorField(element.querySelector('textarea'));
  const rects = [...rangeIn(view, cell, content, range).getClientRects()];
  const { x, y } = element.getBoundingClientRect();
  const shown = range.empty ? [rects[0] ?? new DOMRect(x + 12, y + 8, 0, 19)] : rects;
  return shown.filter(({ left, right }) => box.left <= right && left <= box.right);
});

export const marksInCells: Extension = [
  othersCarets,
  EditorView.updateListener.of(({ view }) => drawCellMarks(view)),
];
