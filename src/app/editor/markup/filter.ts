/** Completes each of this person's edits in its own transaction, so that others and undo never see half of it. */
import {
  Annotation,
  ChangeSet,
  EditorSelection,
  EditorState,
  type Transaction,
  type Extension,
  type TransactionSpec,
} from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { Stretch } from '../../../space/codemirror/composition.ts';
import { wordsFrom } from '../block-marks.ts';
import { completeEdit, extentOf, isVerbatim, regionAround, type Completion } from './complete-edit.ts';
import { fenceOf, isRule, prefixOf } from './layout.ts';
import { readRoles } from './read.ts';
import { restoreMarkup } from './restore.ts';
import { textOf, unitsOf } from './roles.ts';
import { escapesFor } from './typed-text.ts';
import { emphasisAt, endTypingOnLeave, setTyping, typing } from './typing-state.ts';

/** Marks a transaction whose command has called `completeEdit` itself. */
export const isComplete = Annotation.define<true>();
const compositionEnded = Annotation.define<true>();

/** An edit of more text than this goes through as it is. */
const regionUnitsMax = 100_000;
const isTooLarge = (state: EditorState, stretch: Stretch, added = 0): boolean => {
  const { from, to } = regionAround(state, stretch);
  return to - from + added > regionUnitsMax;
};

/** Most keys change letters among letters, after the first word of a line has begun. They need no parsing. */
function isPlain({ startState: { doc } }: Transaction, { from, to }: Stretch, inserted: string): boolean {
  const line = doc.lineAt(from);
  const at = from - line.from;
  const around = line.text.slice(at - 1, to - line.from + 1) + inserted;
  const lead = line.text.slice(0, at);
  return (
    to <= line.to &&
    !/[\n*_~`[\]()\\:]/.test(around) &&
    /\p{L}(?!\])|\|/u.test(lead) &&
    lead.lastIndexOf('](') <= lead.lastIndexOf(')')
  );
}

function specOf({ changes, mapCaret }: Completion, { ranges, mainIndex }: EditorSelection): TransactionSpec {
  if (changes.empty) return {};
  const mapped = ranges.map(range =>
    range.empty ? EditorSelection.cursor(mapCaret(range.head)) : range.map(changes),
  );
  return { changes, selection: EditorSelection.create(mapped, mainIndex), sequential: true };
}

/** `to`: the end of the typed text. */
function completeTyping(transaction: Transaction, from: number, to: number): TransactionSpec[] {
  const { startState, changes, newDoc, newSelection } = transaction;
  const known = startState.field(typing);
  const text = newDoc.sliceString(from, to);
  const typed = { from: Math.min(from, known?.from ?? from), to, styles: known?.styles ?? {} };
  // Changing the text beside a composition would interrupt the input method.
  if (transaction.isUserEvent('input.type.compose') && startState.selection.main.empty)
    return [{ effects: setTyping.of(typed), sequential: true }];
  // Backticks are meant to turn markup into text.
  const line = startState.doc.lineAt(from);
  const isInWords =
    from >= line.from + prefixOf(line.text).length && !isRule(line.text) && !fenceOf(line.text);
  if (text.trim() === '`' && isInWords && startState.selection.main.empty) return [];

  const escapes = ChangeSet.of(
    escapesFor(newDoc, typed, line.text).map(at => ({ from: at, insert: '\\' })),
    newDoc.length,
  );
  const stretch = { from: escapes.mapPos(typed.from, -1), to: escapes.mapPos(to, -1) };
  // Whoever types a delimiter chooses the style by hand.
  const styles = /^ *[*_~]$/.test(text) ? {} : typed.styles;
  const completion = completeEdit(startState, changes.compose(escapes), {
    origin: 'typed',
    tentative:
      known && /^[*_~#+-]+$/.test(startState.sliceDoc(known.from, known.to).trimStart()) ? known : undefined,
    restyled: Object.keys(styles).length > 0 || changes.empty ? [{ ...stretch, styles }] : [],
  });
  const specs = [{ changes: escapes, sequential: true }, specOf(completion, newSelection.map(escapes))];
  // A cell's field types the space again that has gone into its padding.
  const padding = completion.changes.mapPos(stretch.to, 1);
  if (
    known &&
    text.startsWith(' ') &&
    transaction.isUserEvent('input.type.cell') &&
    newDoc.sliceString(to, to + 3) === '  |'
  )
    specs.push({ changes: { from: padding, to: padding + 1 }, sequential: true });
  const undecided = /(?:[*_~#+-]+|[ .,:;!?("']+)$/.exec(newDoc.sliceString(typed.from, to))?.[0];
  if (undecided === undefined) return specs;
  const caret = completion.mapCaret(stretch.to);
  // A space cannot end a pair, nor can punctuation before a word. It goes behind, and the next letter takes it back in.
  const pushedOut = completion.changes.empty ? {} : emphasisAt(startState, from);
  const next = {
    from: Math.min(caret, completion.changes.mapPos(stretch.to - undecided.length, 1)),
    to: caret,
    styles: !/[*_~]/.test(undecided) ? { ...pushedOut, ...styles } : {},
  };
  return [...specs, { effects: setTyping.of(next), sequential: true }];
}

function completeOther(transaction: Transaction, origin: 'pasted' | 'command'): TransactionSpec[] {
  const { startState, changes, newDoc, newSelection } = transaction;
  const { head } = newSelection.main;
  const known = startState.field(typing);
  const isStyled =
    known &&
    origin === 'pasted' &&
    Object.keys(known.styles).length > 0 &&
    head <= newDoc.lineAt(known.from).to;
  const completion = completeEdit(startState, changes, {
    origin,
    restyled: isStyled ? [{ ...known, to: head }] : [],
  });
  if (completion.changes.empty) return [];
  const caret = completion.mapCaret(head);
  const isAfterSpace = newDoc.sliceString(head - 1, head) === ' ' && transaction.isUserEvent('delete');
  const next = { from: caret - 1, to: caret, styles: emphasisAt(startState, extentOf(changes).from) };
  return [
    specOf(completion, newSelection),
    { effects: isAfterSpace && caret > 0 ? setTyping.of(next) : [], sequential: true },
  ];
}

function complete(transaction: Transaction): TransactionSpec[] {
  const { startState, changes, docChanged, newDoc } = transaction;
  const known = startState.field(typing, false);
  if (known && transaction.annotation(compositionEnded))
    return completeTyping(transaction, known.from, known.to);
  if (!docChanged || !['input', 'delete', 'move'].some(event => transaction.isUserEvent(event))) return [];
  if (transaction.isUserEvent('input.table') || transaction.annotation(isComplete)) return [];
  const extent = extentOf(changes);
  const end = extent.to + changes.newLength - changes.length;
  const inserted = newDoc.sliceString(extent.from, end);
  if (!known && isPlain(transaction, extent, inserted)) return [];
  if (isVerbatim(startState, extent) || isTooLarge(startState, extent, inserted.length)) return [];
  const isTyped = transaction.isUserEvent('input.type') && inserted !== '';
  if (isTyped && !inserted.includes('\n')) return completeTyping(transaction, extent.from, end);
  const isPasted = isTyped || transaction.isUserEvent('input.paste') || transaction.isUserEvent('input.drop');
  return completeOther(transaction, isPasted ? 'pasted' : 'command');
}

/** Copied text takes along both halves of each pair that it has a part of. */
function completeCopy(text: string, state: EditorState): string {
  const { main } = state.selection;
  const { from, to } = main.empty ? state.doc.lineAt(main.head) : main;
  if (text !== state.sliceDoc(from, to) || isVerbatim(state, main) || isTooLarge(state, main)) return text;
  const region = regionAround(state, main);
  const units = unitsOf(state.sliceDoc(region.from, region.to));
  const roles = readRoles(units);
  const copied = units.slice(from - region.from, to - region.from);
  // Part of an address is copied as text.
  if (copied.every(unit => roles.get(unit) === roles.get(copied[0])) && !/[*_~`[\]\\]/.test(text))
    return text;
  return textOf(restoreMarkup({ units: copied, deleted: new Set(), roles, survives: () => true }));
}

/** An undo, or someone else's edit, can leave the caret before or in a line's prefix. Words belong behind it. */
const typeBehindPrefix = EditorView.inputHandler.of((view, from, to, text) => {
  const line = view.state.doc.lineAt(from);
  const { head, empty } = view.state.selection.main;
  if (from !== to || !empty || /[#>\n]/.test(text) || view.compositionStarted) return false;
  // A sign that was just typed before a blank only looks like a prefix.
  if (
    head > line.from + prefixOf(line.text).length ||
    (view.state.field(typing)?.to === head && head > line.from)
  )
    return false;
  // The number of an item is the only part of a prefix that people edit.
  if (/\d/.test(line.text.slice(0, head - line.from))) return false;
  const at = wordsFrom(view.state, line);
  if (head < line.from || at <= head) return false;
  view.dispatch({
    changes: { from: at, insert: text },
    selection: { anchor: at + text.length },
    scrollIntoView: true,
    userEvent: 'input.type',
  });
  return true;
});

/**
 * Replacing a selection, a browser clones the elements around it and gives them inline styles, which the page's
 * policy forbids. CodeMirror would read the clones as new text, without their hidden markup.
 */
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data, isComposing }, view) {
    const { state } = view;
    const { from, to } = state.selection.main;
    if (inputType !== 'insertText' || !data || isComposing || state.readOnly || from === to) return false;
    const insertion = (): Transaction =>
      state.update(state.replaceSelection(data), { scrollIntoView: true, userEvent: 'input.type' });
    if (!state.facet(EditorView.inputHandler).some(handle => handle(view, from, to, data, insertion)))
      view.dispatch(insertion());
    return true;
  },
});

export const markupFilter: Extension = [
  typing,
  endTypingOnLeave,
  typeBehindPrefix,
  typeOverSelection,
  EditorState.transactionFilter.of(transaction => {
    const specs = complete(transaction);
    return specs.length > 0 ? [transaction, ...specs] : transaction;
  }),
  EditorView.clipboardOutputFilter.of(completeCopy),
  EditorView.domEventObservers({
    compositionend(_event, view) {
      // CodeMirror reads the last change of a composition after this event.
      setTimeout(() => {
        if (!view.compositionStarted && view.state.field(typing, false))
          view.dispatch({ annotations: compositionEnded.of(true) });
      }, 60);
    },
  }),
];
