/** Moves the caret by the characters that people see, so that no key is spent on hidden syntax. */
import { syntaxTree } from '@codemirror/language';
import { EditorSelection, EditorState, Prec, type Extension } from '@codemirror/state';
import { Direction, keymap, type Command, type EditorView } from '@codemirror/view';
import { shownInline } from '../../../workspace/text/shown-text.ts';
import { nodeAround } from '../markup/complete-edit.ts';
import { isHidden } from '../replacements.ts';
import { hiddenMarks } from './marks.ts';
import { cellAt } from './tables.ts';

/** The end of the hidden syntax that begins at `at` in this direction, or `at`. */
function pastSyntax(view: EditorView, at: number, isForward: boolean): number {
  let end = at;
  view.plugin(hiddenMarks)?.decorations.between(at, at, (from, to, decoration) => {
    if (isHidden(decoration)) end = isForward ? Math.max(end, to) : Math.min(end, from);
  });
  return end === at ? at : pastSyntax(view, end, isForward);
}

const byCharacter =
  (isRight: boolean, isSelecting: boolean): Command =>
  view => {
    const {
      doc,
      selection: { main },
    } = view.state;
    const isForward = isRight === (view.textDirectionAt(main.head) === Direction.LTR);
    const start = pastSyntax(view, main.head, isForward);
    if (start === main.head || (!main.empty && !isSelecting)) return false;
    const line = doc.lineAt(start);
    // At the end of a line one press leaves the style, so that plain text can follow it.
    const leavesStyle =
      isForward && !isSelecting && start === line.to && doc.sliceString(main.head, start) !== '\r';
    const { head } = leavesStyle
      ? { head: start }
      : view.moveByChar(EditorSelection.cursor(start), isForward);
    view.dispatch({
      selection: { anchor: isSelecting ? main.anchor : head, head },
      scrollIntoView: true,
      userEvent: 'select',
    });
    return true;
  };

/** Leaves an escape, the end of a link, a delimiter or a CRLF. `from`: where the caret comes from. */
function outsideSyntax(state: EditorState, at: number, from: number): number {
  if (at > 0 && state.sliceDoc(at - 1, at + 1) === '\r\n' && !cellAt(state, at)) return at - 1;
  const node = syntaxTree(state).resolveInner(at);
  if (node.name === 'Escape') return node.from;
  const link = nodeAround(state, at, /^Link$/);
  const close = link?.getChildren('LinkMark')[1];
  const isInAddress =
    link &&
    close &&
    close.from < at &&
    at < link.to &&
    shownInline(state.sliceDoc(link.from, link.to)).pieces[0]?.from !== 0;
  if (isInAddress) return at < from ? close.from : link.to;
  if (!/^(?:Emphasis|Strikethrough)Mark$/.test(node.name)) return at;
  return at < from ? node.from : node.to;
}

const caretOutsideSyntax = EditorState.transactionFilter.of(transaction => {
  const { selection, startState, docChanged } = transaction;
  if (selection === undefined || docChanged || !transaction.isUserEvent('select')) return transaction;
  const { main } = selection;
  const anchor = outsideSyntax(startState, main.anchor, startState.selection.main.head);
  const head = outsideSyntax(startState, main.head, startState.selection.main.head);
  return anchor === main.anchor && head === main.head
    ? transaction
    : [transaction, { selection: { anchor, head } }];
});

/** Selects a CRLF, and leaves the key to the usual bindings. */
const wholeLineEnd =
  (isForward: boolean): Command =>
  view => {
    const { head, empty } = view.state.selection.main;
    const from = isForward ? head : head - 2;
    if (empty && from >= 0 && view.state.sliceDoc(from, from + 2) === '\r\n')
      view.dispatch({ selection: { anchor: from, head: from + 2 } });
    return false;
  };

export const caretOverSyntax: Extension = [
  caretOutsideSyntax,
  Prec.high(
    keymap.of([
      { key: 'ArrowLeft', run: byCharacter(false, false), shift: byCharacter(false, true) },
      { key: 'ArrowRight', run: byCharacter(true, false), shift: byCharacter(true, true) },
      { key: 'Backspace', run: wholeLineEnd(false) },
      { key: 'Delete', run: wholeLineEnd(true) },
    ]),
  ),
];
