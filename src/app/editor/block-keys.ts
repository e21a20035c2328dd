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
import { textStartOf } from './block-marks.ts';
import { nested } from './list-nesting.ts';
import { isEmptyLine } from '../../workspace/merge/markup/layout.ts';
import { listItemAt, nextMarks } from '../../workspace/merge/markup/list-model.ts';
import { marksOf } from '../../workspace/text/line-marks.ts';
import { hasRemoteCaret } from '../../space/codemirror/remote-cursors.ts';

const isEmpty = ({ text }: Line): boolean => !/[^\s>]/.test(text);

function around(state: EditorState, at: number, name: string): SyntaxNode | undefined {
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(at, -1);
  while (node !== null && node.name !== name) node = node.parent;
  return node ?? undefined;
}

/** Whether the items of the list at this position have an empty line between them. */
function isLoose(state: EditorState, at: number): boolean {
  let second = around(state, at, 'ListItem')?.parent?.firstChild?.nextSibling;
  while (second?.name === 'QuoteMark') second = second.nextSibling;
  if (!second) return false;
  return isEmpty(state.doc.line(state.doc.lineAt(second.from).number - 1));
}

/** The caret, if it is the only one, and not in code. `mayReplace`: a selection within a line counts too. */
function caretIn(
  { state }: EditorView,
  mayReplace = false,
): { readonly at: number; readonly line: Line } | undefined {
  const { main, ranges } = state.selection;
  const isCode = ['FencedCode', 'CodeBlock'].some(name => around(state, main.head, name) !== undefined);
  const line = state.doc.lineAt(main.from);
  if (ranges.length > 1 || main.to > (mayReplace ? line.to : main.from) || state.readOnly || isCode)
    return undefined;
  return { at: main.from, line };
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

/**
 * Breaks the line and deletes nothing: a space before the caret may be the last keystroke of someone who is
 * still typing there.
 */
function breakLine(view: EditorView, insert: string): boolean {
  view.dispatch(view.state.replaceSelection(insert), { scrollIntoView: true, userEvent: 'input' });
  return true;
}

/** What each line of the fenced code at this position needs, to stay in its item or quote. */
export function codeMargin(state: EditorState, at: number): string {
  const block = around(state, at, 'FencedCode');
  if (block === undefined || block.parent?.name === 'Document') return '';
  return state.sliceDoc(state.doc.lineAt(block.from).from, block.from).replace(/[^>\t]/g, ' ');
}

export const breakInCode: Command = view => {
  const margin = view.state.readOnly ? '' : codeMargin(view.state, view.state.selection.main.from);
  return margin !== '' && breakLine(view, `\n${margin}`);
};

export const enter: Command = view => {
  const caret = caretIn(view, true);
  const { state } = view;
  if (caret === undefined) return false;
  const { at, line } = caret;
  const textStart = textStartOf(state, line);
  if (at < textStart) return false;
  const isMarked = textStart > line.from;
  const { quotes, indent, sign, box, boxAt } = marksOf(line.text);
  const isItem = isMarked && sign !== '';
  const item = isItem || indent !== '' ? listItemAt(state.doc, line) : undefined;
  const { empty } = state.selection.main;
  // Enter does not remove the mark of an empty item in which someone else is about to write.
  const leaves =
    empty &&
    isEmptyLine({ text: state.sliceDoc(textStart, line.to) }) &&
    !hasRemoteCaret(state, textStart, line.to);
  if (leaves && isItem)
    return moveOut(view, line) || unmark(view, line, line.from + quotes.length, line.to, quotes === '');
  if (leaves && quotes !== '') return unmark(view, line, line.from, line.to, true);
  const gap = item && isLoose(state, at) ? `\n${quotes.trimEnd()}\n` : '\n';
  const isHeading = isMarked && !item && quotes === '';
  if (empty && at === textStart && at < line.to && (isHeading || box !== '')) {
    // A heading or a task moves down whole. The checkbox stays with its text, so that a tick from someone
    // else does too.
    const above = isHeading ? '' : `${line.text.slice(0, boxAt)}[ ] `;
    view.dispatch({
      changes: { from: line.from, insert: above + gap },
      scrollIntoView: true,
      userEvent: 'input',
    });
    return true;
  }
  return (item !== undefined || quotes !== '') && breakLine(view, gap + (item ? nextMarks(item) : quotes));
};

/** Shift+Enter begins a further line of the same item, quote or paragraph. */
export const lineBreak: Command = view => {
  const caret = caretIn(view, true);
  if (caret === undefined || caret.at < textStartOf(view.state, caret.line)) return false;
  const inner = listItemAt(view.state.doc, caret.line)?.inner ?? 0;
  // An empty line belongs to no item yet, but has its margin.
  const lead = isEmpty(caret.line) ? caret.line.text : marksOf(caret.line.text).quotes + ' '.repeat(inner);
  return lead !== '' && breakLine(view, `\n${lead}`);
};

/** The innermost mark goes first. */
export const backspace: Command = view => {
  const caret = caretIn(view);
  if (caret === undefined) return false;
  const { at, line } = caret;
  if (at === line.from || at !== textStartOf(view.state, line)) return false;
  const marks = line.text.slice(0, at - line.from);
  const { quotes, sign, heading } = marksOf(marks);
  if (heading === '' && sign !== '')
    return moveOut(view, line) || unmark(view, line, line.from + quotes.length, at, quotes === '');
  const length = heading.length || marks.length - Math.max(0, marks.lastIndexOf('>'));
  return unmark(view, line, at - length, at, false);
};
