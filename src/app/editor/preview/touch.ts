/**
 * Tracks the ranges that the user "touches", where hidden marks may show: their caret or selection, once they
 * have clicked or typed. A page that opens has a caret that nobody put there, and shows no marks for it.
 *
 * While a mouse button is down, this stays as it was. A mark that appeared under the pointer would push the
 * text aside, and the user would select some of it.
 */
import { StateEffect, StateField, Transaction, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { TextSpan } from '../../../space/codemirror/composition.ts';

interface Touch {
  readonly isPressed: boolean;
  readonly ranges: readonly TextSpan[];
}

const press = StateEffect.define<boolean>();
/**
 * Goes with an edit by a button or a key, whose author typed no marks. The marks stay hidden until the next
 * click or keystroke.
 */
export const letGo = StateEffect.define();

const touch = StateField.define<Touch>({
  create: () => ({ isPressed: false, ranges: [] }),
  update(before, transaction) {
    const { changes, docChanged, effects, newSelection, selection } = transaction;
    let { isPressed } = before;
    let isReleased = false;
    for (const effect of effects) {
      if (effect.is(letGo)) return { isPressed, ranges: [] };
      if (!effect.is(press)) continue;
      isPressed = effect.value;
      isReleased = !effect.value;
    }
    const isOurs =
      transaction.annotation(Transaction.remote) !== true && (docChanged || selection !== undefined);
    const hasBegun = before.ranges.length > 0 || isReleased || isOurs;
    if (hasBegun && !isPressed) return { isPressed, ranges: newSelection.ranges };
    if (isPressed === before.isPressed && !docChanged) return before;
    const ranges = before.ranges.map(({ from, to }) => ({
      from: changes.mapPos(from, -1),
      to: changes.mapPos(to, 1),
    }));
    return { isPressed, ranges };
  },
});

const presses = EditorView.domEventObservers({
  pointerdown({ pointerType }, view) {
    if (pointerType !== 'mouse') return;
    view.dispatch({ effects: press.of(true) });
    const ended = new AbortController();
    const release = (): void => {
      ended.abort();
      view.dispatch({ effects: press.of(false) });
    };
    for (const type of ['pointerup', 'pointercancel', 'blur'])
      window.addEventListener(type, release, { signal: ended.signal });
  },
});

/** Empty until the person has clicked or typed. */
export const touchedRanges = ({ state }: Pick<EditorView, 'state'>): readonly TextSpan[] =>
  state.field(touch, false)?.ranges ?? [];

export const touched: Extension = [touch, presses];
