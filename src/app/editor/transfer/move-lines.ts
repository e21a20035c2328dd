/**
 * Moves lines by Alt+↑ and Alt+↓. CodeMirror's commands know no lists, and always write the neighbour anew.
 */
import { Prec, type EditorState } from '@codemirror/state';
import { keymap, type Command } from '@codemirror/view';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { hasRemoteCaret } from '../../../space/codemirror/remote-cursors.ts';
import { itemOf, listItemsAround } from '../../../workspace/merge/markup/list-model.ts';
import { isVerbatim } from '../markup/complete-edit.ts';
import { fenceOf, isRow } from '../../../workspace/merge/markup/layout.ts';
import { markdownIn } from './copy.ts';
import { moveSource, moveTarget } from './record-moves.ts';

/**
 * The two ranges to swap. An item moves with all that it contains, past a whole sibling, and stays in its
 * parent.
 */
function swapOf(state: EditorState, step: 1 | -1): { own: TextSpan; neighbour: TextSpan } | undefined {
  const { doc } = state;
  const { main } = state.selection;
  const first = doc.lineAt(main.from);
  const last = doc.lineAt(Math.max(main.from, main.to - 1));
  const items = isVerbatim(state, main) ? [] : listItemsAround(doc, main);
  const item = /^[^\s>]/.test(first.text)
    ? items.find(({ line }) => line.from === first.from)
    : itemOf(items, first);
  const selected = items.filter(({ line }) => item && item.line.from <= line.from && line.from <= last.from);
  const own = { from: (item?.line ?? first).from, to: Math.max(last.to, ...selected.map(({ to }) => to)) };
  const sibling =
    step < 0
      ? item?.previous
      : items.find(({ previous, parent }) => previous?.to === own.to && parent === item?.parent);
  if (item && sibling) return { own, neighbour: { from: sibling.line.from, to: sibling.to } };
  if (item?.parent || (step < 0 ? own.from === 0 : own.to === doc.length)) return undefined;
  const neighbour = doc.lineAt(step < 0 ? own.from - 1 : own.to + 1);
  const isBlock = fenceOf(neighbour.text) !== undefined || isRow(neighbour.text);
  return item && isBlock ? undefined : { own, neighbour };
}

const moveLines =
  (step: 1 | -1): Command =>
  view => {
    const { state } = view;
    const swap = swapOf(state, step);
    if (state.readOnly || swap === undefined) return true;
    const { main } = state.selection;
    const { own, neighbour } = swap;
    // One of the two is written anew, which would strand a caret in it. Rewriting an empty line loses nothing.
    const isEmpty = ({ from, to }: TextSpan): boolean => state.sliceDoc(from, to).trim() === '';
    const hasCaret = ({ from, to }: TextSpan): boolean => hasRemoteCaret(state, from, to);
    const keepsOwn = isEmpty(neighbour) || (!isEmpty(own) && hasCaret(own) && !hasCaret(neighbour));
    const [moved, fixed] = keepsOwn ? [neighbour, own] : [own, neighbour];
    const text = isVerbatim(state, main) ? state.sliceDoc(moved.from, moved.to) : markdownIn(state, moved);
    const gap =
      fixed.from < moved.from ? state.sliceDoc(fixed.to, moved.from) : state.sliceDoc(moved.to, fixed.from);
    // A line goes with the break after it, as when it is deleted, so a deletion of a neighbour takes another
    // break.
    const hasBreak = ({ to }: TextSpan): boolean => gap === '\n' && to < state.doc.length;
    const changes =
      fixed.from < moved.from
        ? [
            { from: fixed.from, insert: text + gap },
            hasBreak(moved) ? { from: moved.from, to: moved.to + 1 } : { from: fixed.to, to: moved.to },
          ]
        : [
            { from: moved.from, to: fixed.from },
            hasBreak(fixed)
              ? { from: fixed.to + 1, insert: text + gap }
              : { from: fixed.to, insert: gap + text },
          ];
    const growth = text.length - (moved.to - moved.from);
    const start = step < 0 ? neighbour.from : own.from + neighbour.to - own.to + (keepsOwn ? growth : 0);
    const positionOf = (at: number): number =>
      start + Math.min(at - own.from, keepsOwn ? own.to - own.from : text.length);
    view.dispatch({
      changes,
      selection: { anchor: positionOf(main.anchor), head: positionOf(main.head) },
      scrollIntoView: true,
      annotations: [moveSource.of(moved), moveTarget.of(true)],
      userEvent: 'move.line',
    });
    return true;
  };

/** After the keys that stop a line at code or a table, and before CodeMirror's. */
export const lineMoves = Prec.high(
  keymap.of([
    { key: 'Alt-ArrowUp', run: moveLines(-1) },
    { key: 'Alt-ArrowDown', run: moveLines(1) },
  ]),
);
