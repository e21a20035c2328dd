/**
 * Renders list markers: a bullet, or a running number. A task shows only its checkbox.
 *
 * Markdown counts a numbered list from its first number on, whatever the others say. We show that count and
 * leave the text alone. If the numbers themselves were kept in order, two people who add an item at once
 * would both write a new `3` there, and get `33`.
 */
import { EditorSelection, EditorState, type Extension } from '@codemirror/state';
import { WidgetType } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { textStartOf } from '../block-marks.ts';
import { marksOf } from '../../../workspace/text/line-marks.ts';

/** In a quote, the marks of an item are text like any other. */
function isItem(line: string): boolean {
  const { quotes, sign } = marksOf(line);
  return quotes === '' && sign !== '';
}

export class Bullet extends WidgetType {
  readonly #text: string;
  constructor(text: string) {
    super();
    this.#text = text;
  }
  override eq(other: Bullet): boolean {
    return other.#text === this.#text;
  }
  override toDOM(): HTMLElement {
    const sign = document.createElement('span');
    if (this.#text !== '') sign.className = this.#text === '•' ? 'md-dot' : 'md-dot md-number';
    sign.textContent = this.#text;
    return sign;
  }
  override ignoreEvent(): boolean {
    return false;
  }
}

const dot = new Bullet('•');
const nothing = new Bullet('');

/** Computes items' numbers. Use one per render, since it caches how far it has counted. */
export class ListCount {
  /** By where a list begins: the last item that was asked for, and its number. */
  readonly #counted = new Map<number, { readonly from: number; readonly number: number }>();

  of(item: SyntaxNode, state: EditorState): number {
    const list = item.parent;
    if (list === null) return 1;
    const known = this.#counted.get(list.from);
    const cursor = list.cursor();
    if (!(known === undefined ? cursor.firstChild() : cursor.childAfter(known.from))) return 1;
    let number = known?.number ?? parseInt(state.sliceDoc(list.from, list.from + 9), 10);
    while (cursor.from < item.from && cursor.nextSibling()) if (cursor.name === 'ListItem') number++;
    this.#counted.set(list.from, { from: item.from, number });
    return number;
  }
}

/** What is shown for the mark of an item, `node`. */
export function bulletOf(node: SyntaxNode, state: EditorState, count: ListCount): Bullet {
  const mark = state.sliceDoc(node.from, node.to);
  const { kind } = marksOf(state.sliceDoc(node.from, node.to + 8).replace(/[\r\n]/, ' \n'));
  if (kind === 'checklist') return nothing;
  if (mark.length === 1) return dot;
  return new Bullet(`${String(node.parent === null ? 1 : count.of(node.parent, state))}${mark.slice(-1)}`);
}

/**
 * A caret that is about to stand before a bullet stands after it. Nobody could see there that it is among the
 * marks, and the next letter would end the list.
 */
export const caretBesideBullets: Extension = EditorState.transactionFilter.of(transaction => {
  const { selection, startState, docChanged } = transaction;
  if (selection === undefined || docChanged || !transaction.isUserEvent('select')) return transaction;
  const { main, ranges } = selection;
  if (ranges.length > 1 || !main.empty) return transaction;
  const line = startState.doc.lineAt(main.head);
  const begin = textStartOf(startState, line);
  if (main.head >= begin || !isItem(line.text)) return transaction;
  // To the left of the first letter is the end of the line before.
  const leaves = startState.selection.main.head === begin && !transaction.isUserEvent('select.pointer');
  const anchor = leaves && line.from > 0 ? line.from - 1 : begin;
  return [transaction, { selection: EditorSelection.cursor(anchor) }];
});
