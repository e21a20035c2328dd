/**
 * Holds back remote edits to the line in which an IME is composing a word: Japanese, Chinese, an accent, or
 * on Android every word.
 *
 * The browser composes in a text node of the line. An edit that changes this node ends the composition, but
 * the keyboard continues, and writes the word a second time. So such edits wait. Meanwhile the editor shows
 * another text than the page has:
 *
 *   text shown ── held changes ──▶ text of the page
 *
 * Our own edits are made in the shown text. For the page, they are mapped over the held changes, and the held
 * changes over them, as in operational transformation with one sequence on each side. If both insert at one
 * position, the composed word stays together, and the others' text follows it. Meanwhile, every position that
 * goes from the editor to the page or back is mapped by `pagePosition` or `shownPosition`.
 */
import {
  ChangeSet,
  StateEffect,
  StateField,
  type EditorState,
  type Text,
  type Transaction,
} from '@codemirror/state';
import type { TextChange } from '../../crdt/text/messages.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { TextSpan } from './composition.ts';
import { composedChanges, sequentialChanges } from './text-changes.ts';

export interface HeldChanges {
  /** From the shown text to that of the page. */
  readonly changes: ChangeSet;
  /** Undefined if there are several. */
  readonly author: Profile | undefined;
}

/** On every transaction that shows what others wrote: what is still held after it. */
export const setHeld = StateEffect.define<HeldChanges | undefined>();

export const heldChanges = StateField.define<HeldChanges | undefined>({
  create: () => undefined,
  update(held, transaction) {
    for (const effect of transaction.effects) if (effect.is(setHeld)) return effect.value;
    if (held === undefined || !transaction.docChanged) return held;
    return { ...held, changes: held.changes.map(wholeChanges(transaction)) };
  },
});

export const heldOf = (state: EditorState): HeldChanges | undefined => state.field(heldChanges, false);

/**
 * In whole characters. Otherwise, if an emoji is deleted, half of one would be mapped to half a
 * character.
 */
function wholeChanges({ changes, startState, newDoc }: Transaction): ChangeSet {
  return composedChanges(sequentialChanges(changes, startState.doc, newDoc), startState.doc.length);
}

/** Our own edit as an edit of the page's text. */
export function changesForPage(transaction: Transaction): TextChange[] {
  const { startState, changes, newDoc } = transaction;
  const held = heldOf(startState);
  if (held === undefined) return sequentialChanges(changes, startState.doc, newDoc);
  const before: Text = held.changes.apply(startState.doc);
  const mapped = wholeChanges(transaction).map(held.changes, true);
  return sequentialChanges(mapped, before, mapped.apply(before));
}

/**
 * Splits `changes` into two sets that apply one after the other: those that leave that range of the text
 * alone, and the rest.
 */
export function splitAt(
  changes: ChangeSet,
  { from, to }: TextSpan,
): readonly [elsewhere: ChangeSet, here: ChangeSet] {
  const elsewhere: { from: number; to: number; insert: Text }[] = [];
  const here: typeof elsewhere = [];
  changes.iterChanges((fromA, toA, _fromB, _toB, insert) => {
    (fromA <= to && toA >= from ? here : elsewhere).push({ from: fromA, to: toA, insert });
  });
  const first = ChangeSet.of(elsewhere, changes.length);
  return [first, ChangeSet.of(here, changes.length).map(first)];
}

/** Maps a position in the shown text to the page's text. */
export function pagePosition(state: EditorState, position: number): number {
  return heldOf(state)?.changes.mapPos(position, -1) ?? position;
}
/**
 * Maps a position in the page's text to the shown text. A page can apply several batches before it reports
 * the first, so its positions may lie beyond what is held.
 */
export function shownPosition(held: HeldChanges | undefined, position: number): number {
  return held?.changes.invertedDesc.mapPos(Math.min(position, held.changes.newLength), -1) ?? position;
}
/** The same for anything that has a range of the text. */
export function shownRange<Position extends TextSpan>(state: EditorState, position: Position): Position {
  const held = heldOf(state);
  if (held === undefined) return position;
  return { ...position, from: shownPosition(held, position.from), to: shownPosition(held, position.to) };
}
