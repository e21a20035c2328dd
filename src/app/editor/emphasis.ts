/**
 * Bold, italic and strikethrough by a key or a button. They apply to the selected text of each line or cell,
 * to the word around the caret, or else to what is typed next. Pressed again, the same key ends them.
 */
import { syntaxTree } from '@codemirror/language';
import { EditorSelection, type EditorState, type TransactionSpec } from '@codemirror/state';
import type { Command } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import type { TextSpan } from '../../space/codemirror/composition.ts';
import { completeEdit } from './markup/complete-edit.ts';
import { isComplete } from './markup/filter.ts';
import { setTyping, typing } from './markup/typing-state.ts';
import { textRangesIn } from './markup/text-in.ts';
import { letGo } from './preview/touch.ts';

const kinds = {
  bold: { name: 'StrongEmphasis', mark: '**' },
  italic: { name: 'Emphasis', mark: '_' },
  strikethrough: { name: 'Strikethrough', mark: '~~' },
} as const;
export type Emphasis = keyof typeof kinds;

/** The outermost emphasis of this kind around the range. */
function around(state: EditorState, { from, to }: TextSpan, kind: Emphasis): SyntaxNode | undefined {
  let found: SyntaxNode | undefined;
  for (
    let node: SyntaxNode | null = syntaxTree(state).resolveInner(from, from === to ? 0 : 1);
    node;
    node = node.parent
  )
    if (node.name === kinds[kind].name && node.from <= from && node.to >= to) found = node;
  return found;
}

export const hasEmphasis = (state: EditorState, range: TextSpan, kind: Emphasis): boolean =>
  around(state, range, kind) !== undefined;

export function isEmphasized(state: EditorState, range: TextSpan, kind: Emphasis): boolean {
  const next = state.field(typing, false)?.styles[kinds[kind].name];
  return next === undefined ? hasEmphasis(state, range, kind) : next !== '';
}

function toggle(state: EditorState, range: TextSpan, kind: Emphasis): TransactionSpec {
  const { name, mark } = kinds[kind];
  const { main } = state.selection;
  const pieces = textRangesIn(state, range);
  if (pieces.length === 0) return {};
  const styles = { [name]: pieces.every(piece => around(state, piece, kind)) ? '' : mark };
  const restyled = pieces.map(piece => ({ ...piece, styles }));
  const { changes, mapCaret } = completeEdit(state, state.changes(), { origin: 'command', restyled });
  if (main.empty) return { changes, selection: { anchor: mapCaret(main.head) } };
  const selection = EditorSelection.range(pieces[0]?.from ?? main.from, pieces.at(-1)?.to ?? main.to).map(
    changes,
  );
  return { changes, selection, effects: letGo.of(null) };
}

function atCaret(state: EditorState, at: number, kind: Emphasis): TransactionSpec {
  const { name, mark } = kinds[kind];
  const caret = { from: at, to: at };
  const styles = state.field(typing, false)?.styles;
  if (styles?.[name] === undefined) {
    const node = around(state, caret, kind);
    const word = state.wordAt(at);
    if (node?.lastChild?.from === at) return { selection: { anchor: node.to } };
    if (node && textRangesIn(state, { from: at, to: node.to }).length > 0) return toggle(state, node, kind);
    const isInWord = word && word.from < at && at < word.to && !state.sliceDoc(at - 1, at + 1).includes('_');
    if (!node && isInWord) return toggle(state, word, kind);
  }
  const next = { ...styles, [name]: isEmphasized(state, caret, kind) ? '' : mark };
  return { selection: { anchor: at }, effects: setTyping.of({ ...caret, styles: next }) };
}

export const emphasize =
  (kind: Emphasis): Command =>
  view => {
    const { state } = view;
    const { main } = state.selection;
    if (state.readOnly) return false;
    const spec = main.empty ? atCaret(state, main.head, kind) : toggle(state, main, kind);
    view.dispatch({ ...spec, annotations: isComplete.of(true), scrollIntoView: true, userEvent: 'input' });
    return true;
  };
