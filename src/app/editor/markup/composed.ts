/**
 * The word that an input method is composing. The keyboard remembers it by its offsets, so nothing around it
 * may be rewritten meanwhile. Its steps go in as they are, and at the end they count as one keystroke.
 */
import { StateEffect, StateField, Transaction, type EditorState, type Extension } from '@codemirror/state';
import { EditorView, ViewPlugin } from '@codemirror/view';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { extentOf } from './complete-edit.ts';
import type { Styles } from '../../../workspace/merge/markup/roles.ts';
import { setTyping, typing } from './typing-state.ts';

interface Composed extends TextSpan {
  /** The text that it has replaced. */
  readonly replaced: string;
  /** The characters before it whose meaning was still open (typing-state.ts): how many, and their styles. */
  readonly undecided: { readonly length: number; readonly styles: Styles } | undefined;
}

export const endComposed = StateEffect.define();

/** Android deletes a composed letter by Backspace. */
export function isComposed(transaction: Transaction): boolean {
  if (transaction.isUserEvent('input.type.compose')) return true;
  const word = transaction.startState.field(composed, false);
  if (word === undefined || !transaction.isUserEvent('delete.backward')) return false;
  const { from, to } = extentOf(transaction.changes);
  return word.from <= from && to <= word.to;
}

export const composed: StateField<Composed | undefined> = StateField.define<Composed | undefined>({
  create: () => undefined,
  update(word, transaction) {
    const { changes, effects, startState } = transaction;
    if (effects.some(effect => effect.is(endComposed))) return undefined;
    if (changes.empty) return word;
    if (!isComposed(transaction)) {
      if (word === undefined || transaction.annotation(Transaction.remote) !== true) return undefined;
      const from = changes.mapPos(word.from, 1);
      const to = Math.max(from, changes.mapPos(word.to, -1));
      const { undecided } = word;
      // Someone else's text must not take the word's styles.
      return undecided && changes.touchesRange(word.from - undecided.length, word.from) !== false
        ? { ...word, from, to, undecided: { ...undecided, length: 0 } }
        : { ...word, from, to };
    }
    const step = extentOf(changes);
    const known = startState.field(typing);
    const before =
      word && changes.touchesRange(word.from, word.to) !== false
        ? word
        : {
            from: step.from,
            to: step.from,
            replaced: '',
            undecided: known && { length: known.to - known.from, styles: known.styles },
          };
    const from = Math.min(before.from, step.from);
    const to = Math.max(before.to, step.to);
    return {
      ...before,
      from,
      to: changes.mapPos(to, 1),
      replaced: startState.sliceDoc(from, before.from) + before.replaced + startState.sliceDoc(before.to, to),
    };
  },
});

/** A transaction that leads to the present text by typing the word at once. It is never dispatched. */
export function asOneKey(state: EditorState): Transaction | undefined {
  const word = state.field(composed, false);
  if (word === undefined) return undefined;
  const { from, to, replaced, undecided } = word;
  const end = from + replaced.length;
  const before = state.update({
    changes: { from, to, insert: replaced },
    selection: { anchor: from, head: end },
    effects: setTyping.of(
      undecided && { from: Math.max(0, from - undecided.length), to: from, styles: undecided.styles },
    ),
    filter: false,
  }).state;
  return before.update({
    changes: { from, to: end, insert: state.sliceDoc(from, to) },
    selection: state.selection,
    userEvent: 'input.type',
    filter: false,
  });
}

export const editContextOf = ({ contentDOM }: EditorView) =>
  (contentDOM as { editContext?: EventTarget | null }).editContext;

/** Chromium on Android sends these events to the editor's `EditContext`, and not to its element. */
export function onComposition(
  type: 'compositionstart' | 'compositionend',
  listener: (view: EditorView) => void,
): Extension {
  return [
    EditorView.domEventObservers({ [type]: (_event: Event, view: EditorView) => listener(view) }),
    ViewPlugin.define(view => {
      const ended = new AbortController();
      // Plugins are created before the context.
      queueMicrotask(() => {
        editContextOf(view)?.addEventListener(type, () => listener(view), { signal: ended.signal });
      });
      return { destroy: () => ended.abort() };
    }),
  ];
}
