/**
 * What the editor remembers from one keystroke to the next: the characters that may still turn out to be
 * markup, and the styles for the next letter.
 */
import { syntaxTree } from '@codemirror/language';
import { StateEffect, StateField, Transaction, type EditorState } from '@codemirror/state';
import { ViewPlugin } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import type { Styles } from '../../../workspace/merge/markup/roles.ts';

/**
 * The range before the caret whose meaning the next letter decides: stars, spaces, or a word being composed.
 */
export interface Typing extends TextSpan {
  /** For that range and the next letter. Markdown has no empty pair that could hold them. */
  readonly styles: Styles;
}

export const setTyping = StateEffect.define<Typing | undefined>({
  map: (value, changes) =>
    value && { ...value, from: changes.mapPos(value.from, 1), to: changes.mapPos(value.to, 1) },
});

export const typing = StateField.define<Typing | undefined>({
  create: () => undefined,
  update(before, transaction) {
    const { changes, docChanged, effects, newDoc, newSelection } = transaction;
    for (const effect of effects) if (effect.is(setTyping)) return effect.value;
    if (!before || (docChanged && transaction.annotation(Transaction.remote) !== true)) return undefined;
    const { head, empty } = newSelection.main;
    const to = changes.mapPos(before.to);
    // A cell keeps its caret before trailing spaces.
    const hasMoved =
      !empty ||
      Math.abs(head - to) > 8 ||
      /[^ ]/.test(newDoc.sliceString(Math.min(head, to), Math.max(head, to)));
    return hasMoved
      ? undefined
      : { ...before, from: Math.min(head, changes.mapPos(before.from, 1)), to: head };
  },
});

/**
 * Leaving the editor finishes markup that was being typed. CodeMirror's own handlers get no events from a
 * table cell's field.
 */
export const endTypingOnLeave = ViewPlugin.define(view => {
  const left = (): void =>
    queueMicrotask(() => {
      if (view.state.field(typing, false) && !view.dom.contains(view.root.activeElement))
        view.dispatch({ effects: setTyping.of(undefined) });
    });
  view.dom.addEventListener('focusout', left);
  return { destroy: () => view.dom.removeEventListener('focusout', left) };
});

/** The emphasis that the delimiters around this position give. */
export function emphasisAt(state: EditorState, at: number): Styles {
  const styles: Record<string, string> = {};
  for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(at); node; node = node.parent)
    if (/(?:Emphasis|Strikethrough)$/.test(node.name))
      styles[node.name] = state.sliceDoc(node.from, node.firstChild?.to);
  return styles;
}

/** For an edit that only prepares the next keystroke: the styles that were chosen for it go on at `at`. */
export function keepTyping(state: EditorState, at: number): StateEffect<unknown> {
  const styles = state.field(typing, false)?.styles;
  return setTyping.of(styles && { from: at, to: at, styles });
}
