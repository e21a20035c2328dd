/**
 * Keys for people who write Markdown, beside those of block-keys.ts and emphasis.ts: Tab nests in a
 * list, and others tick a box or follow a link.
 */
import { indentLess, insertNewline, insertTab } from '@codemirror/commands';
import { syntaxTree } from '@codemirror/language';
import { EditorSelection, type EditorState, type Extension } from '@codemirror/state';
import { EditorView, keymap, type Command } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { backspace, breakInCode, enter, lineBreak } from './block-keys.ts';
import { textStartOf } from './block-marks.ts';
import { emphasize } from './emphasis.ts';
import { linkKeys } from './links.ts';
import { nested } from './list-nesting.ts';
import { besideCell } from './table-cells.ts';
import { taskKeys } from './tasks.ts';
import { contentStrings } from './content-strings.ts';

/**
 * The block of one of these kinds around `at`. `side`: which block to take if one ends and another
 * begins there; -1 takes the one that ends.
 */
function blockAt(
  state: EditorState,
  at: number,
  kinds: readonly string[],
  side: -1 | 1 = -1,
): SyntaxNode | undefined {
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(at, side);
  while (node !== null && !kinds.includes(node.name)) node = node.parent;
  return node ?? undefined;
}
const codeAt = (state: EditorState, at: number): SyntaxNode | undefined =>
  blockAt(state, at, ['FencedCode', 'CodeBlock']);

/**
 * How long after Escape a Tab still leaves the editor. CodeMirror's two seconds are too short for people who
 * depend on the keyboard.
 */
const leaveWithinMs = 60_000;

/**
 * After Escape, Tab leaves the page as it leaves any other field. This runs after CodeMirror, which
 * allows that only for a moment, has seen the key.
 */
const allowLeaving: Command = view => {
  queueMicrotask(() => view.setTabFocusMode(leaveWithinMs));
  return false;
};

/**
 * Tab nests in a list, indents in code, and goes to the next cell of a table. It never leaves the page:
 * otherwise further typing would go to a button. Nor does it write a tab within text, where Markdown has none
 * and would turn a paragraph into code.
 */
export function tab(forward: boolean): Command {
  return view => {
    const { state } = view;
    const { doc } = state;
    const { from, to, head, empty } = state.selection.main;
    if (state.readOnly) return false;
    if (codeAt(state, head) !== undefined) return (forward ? insertTab : indentLess)(view);
    const table = blockAt(state, head, ['Table']) ?? blockAt(state, head, ['Table'], 1);
    if (table !== undefined) {
      view.dispatch({ selection: { anchor: besideCell(state, table, head, forward) }, scrollIntoView: true });
      return true;
    }
    const last = doc.lineAt(to);
    // A selection of whole lines extends to the beginning of the next line.
    const lastNumber = !empty && to === last.from ? last.number - 1 : last.number;
    const changes = nested(doc, doc.lineAt(from).number, lastNumber, forward);
    if (changes === undefined) view.dispatch({ effects: EditorView.announce.of(contentStrings.leave) });
    else if (changes.length > 0) view.dispatch({ changes, scrollIntoView: true, userEvent: 'input.indent' });
    return true;
  };
}

/**
 * Home goes to where the line's text begins, after its marks, and End to its very end. Where marks are
 * hidden, CodeMirror finds the edge of a row only by its looks, and would stop among them.
 */
function lineEdge(forward: boolean, isSelecting: boolean): Command {
  return view => {
    const { state } = view;
    const { main, ranges } = state.selection;
    const line = state.doc.lineAt(main.head);
    const head = forward ? line.to : textStartOf(state, line);
    const side = forward ? -1 : 1;
    const [row, edge] = [view.moveToLineBoundary(main, forward).head, head].map(at =>
      view.coordsAtPos(at, side),
    );
    // In a line that is broken, the keys go to the edges of its rows.
    const isSameRow = row && edge && row.top < edge.bottom && edge.top < row.bottom;
    if (ranges.length > 1 || isSameRow !== true) return false;
    const selection = isSelecting ? { anchor: main.anchor, head } : { anchor: head };
    view.dispatch({ selection, scrollIntoView: true, userEvent: 'select' });
    return true;
  };
}

/**
 * Up and down stop at an empty line. It is drawn lower than others, and CodeMirror, which looks for the next
 * row so many pixels away, may miss it. The column is kept for the row after it.
 */
function emptyLine(forward: boolean, isSelecting: boolean): Command {
  return view => {
    const { doc, selection } = view.state;
    const { main, ranges } = selection;
    const moved = view.moveVertically(main, forward);
    const from = doc.lineAt(main.head).number;
    if (ranges.length > 1 || Math.abs(doc.lineAt(moved.head).number - from) < 2) return false;
    const line = doc.line(from + (forward ? 1 : -1));
    if (line.length > 0) return false;
    const anchor = isSelecting ? main.anchor : line.from;
    const range = EditorSelection.range(anchor, line.from, moved.goalColumn);
    view.dispatch({ selection: range, scrollIntoView: true, userEvent: 'select' });
    return true;
  };
}

/** CodeMirror's command for a line below deletes the selected lines if the first of them is empty. */
const collapse: Command = view => {
  const { to, empty } = view.state.selection.main;
  if (!empty) view.dispatch({ selection: { anchor: to } });
  return false;
};

const keys = keymap.of([
  ...taskKeys,
  ...linkKeys,
  { key: 'Mod-Enter', run: collapse },
  { key: 'Enter', run: enter, shift: lineBreak },
  { key: 'Enter', run: breakInCode, shift: breakInCode },
  // A page has no code indentation to carry over to the next line.
  { key: 'Enter', run: insertNewline },
  { key: 'Tab', run: tab(true), shift: tab(false) },
  // CodeMirror would indent a paragraph until it is code.
  { key: 'Mod-]', run: tab(true) },
  { key: 'Mod-[', run: tab(false) },
  { key: 'Escape', run: allowLeaving },
  { key: 'Backspace', run: backspace },
  { key: 'ArrowDown', run: emptyLine(true, false), shift: emptyLine(true, true) },
  { key: 'ArrowUp', run: emptyLine(false, false), shift: emptyLine(false, true) },
  { key: 'Home', mac: 'Cmd-ArrowLeft', run: lineEdge(false, false), shift: lineEdge(false, true) },
  { key: 'End', mac: 'Cmd-ArrowRight', run: lineEdge(true, false), shift: lineEdge(true, true) },
  { key: 'Mod-b', run: emphasize('bold') },
  { key: 'Mod-i', run: emphasize('italic') },
]);

export const markdownKeys: Extension = [
  keys,
  EditorView.domEventObservers({ blur: (_event, view) => view.setTabFocusMode(false) }),
];
