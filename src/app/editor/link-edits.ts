/** Turns text into a link, and changes where a link leads. */
import type { EditorView } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { letGo } from './preview/touch.ts';
import type { EditorState } from '@codemirror/state';
import type { TextSpan } from '../../space/codemirror/composition.ts';
import { textStartOf } from './block-marks.ts';
import { completeEdit, nodeAround } from './markup/complete-edit.ts';
import { isComplete } from './markup/filter.ts';
import { textRangesIn } from './markup/text-in.ts';

/** The link around the selection. */
export function linkAt({ state }: Pick<EditorView, 'state'>): SyntaxNode | undefined {
  const { from, to } = state.selection.main;
  // Its syntax is hidden, so a caret at either end counts as in it.
  const node = nodeAround(state, from === to ? from : from + 1, /^Link$/);
  return node && node.from <= from && to <= node.to ? node : undefined;
}

/** The text of the link around the selection, or else the selected text of its first line or cell. */
export function linkTextRange(state: EditorState): TextSpan {
  const [open, close] = linkAt({ state })?.getChildren('LinkMark') ?? [];
  if (open && close) return { from: open.to, to: close.from };
  const { main } = state.selection;
  const line = state.doc.lineAt(main.from);
  const from = Math.max(main.from, textStartOf(state, line));
  return textRangesIn(state, main)[0] ?? { from, to: from };
}

/**
 * Links the selected text of each line or cell, or gives its link this address. Without an address, only the
 * text stays. `label`: Markdown that replaces the text.
 */
export function linkTo(
  view: Pick<EditorView, 'state' | 'dispatch'>,
  href: string,
  userEvent = 'input',
  label?: string,
): void {
  const { state } = view;
  const { from, to } = linkTextRange(state);
  const link = linkAt(view);
  // A bracket in an address would end it.
  const address = href.replace(/[()]/g, one => (one === '(' ? '%28' : '%29'));
  const mark = href === '' ? '' : `](${address})`;
  const edit = state.changes([
    link ? { from: link.from, to: from } : [],
    label === undefined ? [] : { from, to, insert: label },
    link ? { from: to, to: link.to } : [],
  ]);
  const pieces = [link ?? { from, to }, ...textRangesIn(state, state.selection.main).slice(1)];
  const restyled = pieces.map(piece => ({
    from: edit.mapPos(piece.from, -1),
    to: edit.mapPos(piece.to, 1),
    styles: { Link: mark },
  }));
  const { changes } = completeEdit(state, edit, { origin: 'typed', restyled });
  view.dispatch({
    changes: edit.compose(changes),
    selection: { anchor: changes.mapPos(restyled.at(-1)?.to ?? to, 1) },
    effects: letGo.of(null),
    annotations: isComplete.of(true),
    userEvent,
  });
}
