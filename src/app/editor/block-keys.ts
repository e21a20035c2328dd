/**
 * Enter and Backspace beside the marks that begin a line. Enter goes on with a list or a quote, and
 * leaves it on an empty line; Backspace before the first letter takes the mark away. In a nested
 * list both go back one level first.
 *
 * CodeMirror has such commands (`insertNewlineContinueMarkup`), but they act only on its own
 * language. Two things differ here. What leaves a list gets an empty line around it, or Markdown
 * would count it to the item above. And the numbers that follow stay as they are: the page shows
 * them counted (preview/bullets.ts).
 */
import { syntaxTree } from '@codemirror/language';
import type { ChangeSpec, EditorState, Line } from '@codemirror/state';
import type { Command, EditorView } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { wordsFrom } from './block-marks.ts';
import { nested } from './list-nesting.ts';
import { isEmptyLine } from './markup/layout.ts';

const quotes = /^(?:[ \t]{0,3}>[ \t]?)*/;
const item = /^([ \t]*)(?:([-*+])|(\d{1,9})([.)]))([ \t]+)(\[[ xX]\][ \t]+)?/;

const isEmpty = ({ text }: Line): boolean => !/[^\s>]/.test(text);

function around(state: EditorState, at: number, name: string): SyntaxNode | undefined {
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(at, -1);
  while (node !== null && node.name !== name) node = node.parent;
  return node ?? undefined;
}

/** Whether the items of the list at this place have an empty line between them. */
function isLoose(state: EditorState, at: number): boolean {
  const [first, second] = around(state, at, 'ListItem')?.parent?.getChildren('ListItem') ?? [];
  if (first === undefined || second === undefined) return false;
  return isEmpty(state.doc.line(state.doc.lineAt(second.from).number - 1));
}

/** What the line after this one begins with, if it goes on with the same; undefined: with nothing. */
function nextMarks(state: EditorState, { from, text }: Line): string | undefined {
  const [quote = ''] = quotes.exec(text) ?? [];
  const match = item.exec(text.slice(quote.length));
  if (match === null) {
    // Further lines of an item.
    const indent = /^[ \t]*/.exec(text)?.[0] ?? '';
    if (quote !== '') return quote;
    return indent !== '' && around(state, from + indent.length + 1, 'ListItem') !== undefined
      ? indent
      : undefined;
  }
  const [, indent = '', bullet, number, point = '', space = ' ', task] = match;
  const mark = bullet ?? `${String(Number(number) + 1)}${point}`;
  return `${quote}${indent}${mark}${space}${task === undefined ? '' : '[ ] '}`;
}

/** The caret, if it is the only one, and not in code. */
function caretIn({ state }: EditorView): { readonly at: number; readonly line: Line } | undefined {
  const { main, ranges } = state.selection;
  const isCode = ['FencedCode', 'CodeBlock'].some(name => around(state, main.head, name) !== undefined);
  if (ranges.length > 1 || !main.empty || state.readOnly || isCode) return undefined;
  return { at: main.head, line: state.doc.lineAt(main.head) };
}

/** Takes the marks from `from` to `to` away. An item that becomes a paragraph stands apart. */
function unmark(view: EditorView, line: Line, from: number, to: number, isBlock: boolean): boolean {
  const { doc } = view.state;
  const [above, below] = [line.number - 1, line.number + 1].map(number =>
    isBlock && number > 0 && number <= doc.lines && !isEmpty(doc.line(number)) ? '\n' : '',
  );
  const changes: ChangeSpec[] = [{ from, to, insert: above ?? '' }];
  if (below === '\n') changes.push({ from: line.to, insert: '\n' });
  view.dispatch({
    changes,
    selection: { anchor: from + (above ?? '').length },
    scrollIntoView: true,
    userEvent: 'delete.backward',
  });
  return true;
}

/** Moves an item one level out; false if there is none. */
function moveOut(view: EditorView, { number }: Line): boolean {
  const changes = nested(view.state.doc, number, number, false) ?? [];
  if (changes.length > 0) view.dispatch({ changes, scrollIntoView: true, userEvent: 'input.indent' });
  return changes.length > 0;
}

export const enter: Command = view => {
  const caret = caretIn(view);
  const { state } = view;
  if (caret === undefined) return false;
  const { at, line } = caret;
  const words = wordsFrom(state, line);
  const isMarked = words > line.from;
  const marks = nextMarks(state, line);
  const quoted = quotes.exec(line.text)?.[0].length ?? 0;
  const isItem = isMarked && item.test(line.text.slice(quoted));
  if (at < words) return false;
  if (isMarked && isEmptyLine({ text: state.sliceDoc(words, line.to) }) && marks !== undefined) {
    if (!isItem) return unmark(view, line, line.from, line.to, true);
    return moveOut(view, line) || unmark(view, line, line.from + quoted, line.to, quoted === 0);
  }
  if (marks === undefined) {
    if (!isMarked || at > words || words === line.to) return false;
    // Before the first letter of a heading, the heading moves down.
    view.dispatch({ changes: { from: line.from, insert: '\n' }, scrollIntoView: true, userEvent: 'input' });
    return true;
  }
  if (isItem && at === words && marks.includes('[')) {
    // The box stays with its words, so that a tick from someone else does too.
    const above = state.sliceDoc(line.from, words).replace(/\[[xX]\]/, '[ ]');
    const insert = `${above}\n${isLoose(state, at) ? '\n' : ''}`;
    view.dispatch({ changes: { from: line.from, insert }, scrollIntoView: true, userEvent: 'input' });
    return true;
  }
  let from = at;
  while (from > words && /\s/.test(state.sliceDoc(from - 1, from))) from--;
  const insert = `\n${isItem && isLoose(state, at) ? '\n' : ''}${marks}`;
  view.dispatch({
    changes: { from, to: at, insert },
    selection: { anchor: from + insert.length },
    scrollIntoView: true,
    userEvent: 'input',
  });
  return true;
};

/** The innermost mark goes first. */
export const backspace: Command = view => {
  const caret = caretIn(view);
  if (caret === undefined) return false;
  const { at, line } = caret;
  if (at === line.from || at !== wordsFrom(view.state, line)) return false;
  const marks = line.text.slice(0, at - line.from);
  const quoted = quotes.exec(marks)?.[0].length ?? 0;
  const heading = /#+[ \t]+$/.exec(marks)?.[0].length;
  if (heading === undefined && item.test(marks))
    return moveOut(view, line) || unmark(view, line, line.from + quoted, at, quoted === 0);
  const length = heading ?? />[ \t]?$/.exec(marks)?.[0].length ?? marks.length - quoted;
  return unmark(view, line, at - length, at, false);
};
