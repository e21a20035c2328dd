/**
 * Completes the markup of each local edit within the same transaction, so that peers and undo never see half
 * of it. Completing adds the changes that keep the surrounding Markdown valid, such as deleting the partner
 * of a deleted `**`. A prefix is the markup that begins a line, and a shortcut is markup that is typed by
 * hand.
 */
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
import { showHeld } from '../../../space/codemirror/binding.ts';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { heldOf } from '../../../space/codemirror/held-changes.ts';
import { textStartOf } from '../block-marks.ts';
import { completeEdit, extentOf, isVerbatim, regionAround, type Completion } from './complete-edit.ts';
import { asOneKey, editContextOf, composed, endComposed, isComposed, onComposition } from './composed.ts';
import { beginsLine, fenceOf, isRule } from '../../../workspace/merge/markup/layout.ts';
import {
  escapedShortcut,
  escapesFor,
  literalHashes,
  literalIndent,
  literalSigns,
  shortcutEscape,
} from './typed-text.ts';
import { emphasisAt, endTypingOnLeave, keepTyping, setTyping, typing } from './typing-state.ts';
import { prefixOf } from '../../../workspace/text/line-marks.ts';
import { keepLists } from '../keep-lists.ts';

/** Marks a transaction whose command has called `completeEdit` itself. */
export const isComplete = Annotation.define<true>();

/** An edit of more text than this goes through as it is. */
const regionUnitsMax = 100_000;
export const isTooLarge = (state: EditorState, range: TextSpan, added = 0): boolean => {
  const { from, to } = regionAround(state, range);
  return to - from + added > regionUnitsMax;
};

/** Most keys change letters among letters, after the first word of a line has begun. They need no parsing. */
function isPlain({ startState: { doc } }: Transaction, { from, to }: TextSpan, inserted: string): boolean {
  const line = doc.lineAt(from);
  const at = from - line.from;
  const around = line.text.slice(at - 1, to - line.from + 1) + inserted;
  const lead = line.text.slice(0, at);
  return (
    to <= line.to &&
    !/#\s.*#/.test(line.text + inserted) &&
    !/[\n*_~`[\]()\\:;>]/.test(around) &&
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

  // Backticks are meant to turn markup into text.
  const line = startState.doc.lineAt(from);
  const isInText =
    from >= line.from + prefixOf(line.text).length && !isRule(line.text) && !fenceOf(line.text);
  if (text.trim() === '`' && isInText && startState.selection.main.empty) return [];

  // A third dash makes a rule of two that were text.
  if (line.text === '\\--' && text === '-')
    return [{ changes: { from: line.from, to: line.from + 1, insert: '\n' }, sequential: true }];
  const escape = shortcutEscape(line.text.slice(0, from - line.from), text);
  if (escape !== undefined)
    return [{ changes: { from: line.from + escape, to: line.from + escape + 1 }, sequential: true }];
  const shortcut = escapedShortcut(newDoc, to);
  if (shortcut !== undefined) {
    const signs = ChangeSet.of(shortcut.changes, newDoc.length);
    const styled = completeEdit(startState, changes.compose(signs), {
      origin: 'typed',
      restyled: [shortcut.content],
    });
    return [{ changes: signs, sequential: true }, specOf(styled, newSelection.map(signs))];
  }
  // A cell's field has escaped these already.
  const signs = transaction.isUserEvent('input.type.cell')
    ? []
    : literalSigns(line.text.slice(0, from - line.from), text);
  const escapes = ChangeSet.of(
    [...escapesFor(newDoc, typed, line.text), ...signs.map(at => line.from + at)].map(at => ({
      from: at,
      insert: '\\',
    })),
    newDoc.length,
  );
  const range = { from: escapes.mapPos(typed.from, -1), to: escapes.mapPos(to, -1) };
  // Whoever types a delimiter, or begins a block, chooses the style by hand.
  const isShortcut = /^ *[*_~]$/.test(text) || (/^[/#>|[+-]$/.test(text) && beginsLine(newDoc, from));
  const styles = isShortcut ? {} : typed.styles;
  const completion = completeEdit(startState, changes.compose(escapes), {
    origin: 'typed',
    tentative:
      known && /^[*_~#+-]+$/.test(startState.sliceDoc(known.from, known.to).trimStart()) ? known : undefined,
    restyled: Object.keys(styles).length > 0 || changes.empty ? [{ ...range, styles }] : [],
  });
  const specs = [{ changes: escapes, sequential: true }, specOf(completion, newSelection.map(escapes))];

  const undecided = /(?:[*_~#+-]+|[ .,:;!?("'、。，！？：「」（）]+)$/.exec(
    newDoc.sliceString(typed.from, to),
  )?.[0];
  if (undecided === undefined) return specs;
  const caret = completion.mapCaret(range.to);
  // A space cannot end a pair, nor can punctuation before a word. It goes after the closing mark, and the
  // next letter takes it back in.
  const pushedOut = completion.changes.empty ? {} : emphasisAt(startState, from);
  const next = {
    from: Math.min(caret, completion.changes.mapPos(range.to - undecided.length, 1)),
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
  const caret = completion.mapCaret(head);
  // The styles chosen for the next letter stay in effect after Enter.
  if (known && origin === 'command' && newDoc.lines > startState.doc.lines && beginsLine(newDoc, head))
    return [specOf(completion, newSelection), { effects: keepTyping(startState, caret), sequential: true }];
  if (completion.changes.empty) return [];
  const isAfterSpace = newDoc.sliceString(head - 1, head) === ' ' && transaction.isUserEvent('delete');
  const next = { from: caret - 1, to: caret, styles: emphasisAt(startState, extentOf(changes).from) };
  return [
    specOf(completion, newSelection),
    { effects: isAfterSpace && caret > 0 ? setTyping.of(next) : [], sequential: true },
  ];
}

/** Adds what lists, headings and indentation need after `specs`, whose changes are sequential. */
function withLists(transaction: Transaction, specs: readonly TransactionSpec[]): TransactionSpec[] {
  const { startState, changes, newDoc, newSelection } = transaction;
  const completion = specs.reduce(
    (all, spec) => all.compose(ChangeSet.of(spec.changes ?? [], all.newLength, '\n')),
    ChangeSet.empty(newDoc.length),
  );
  const { from, to } = extentOf(changes);
  const line = startState.doc.lineAt(from);
  // Whoever edits a number by hand chooses the start.
  const isByHand =
    to <= line.to &&
    newDoc.lines === startState.doc.lines &&
    /^\d+$/.test(startState.sliceDoc(from, to) + newDoc.sliceString(from, changes.mapPos(to, 1)));
  const lists = isByHand
    ? ChangeSet.empty(completion.newLength)
    : keepLists(startState.doc, changes, completion);
  const listed = completion.compose(lists);
  const hashes = ChangeSet.of(
    transaction.isUserEvent('input.paste')
      ? []
      : literalHashes(startState.doc, changes.compose(listed), listed.apply(newDoc)),
    listed.newLength,
  );
  const all = [...specs, { changes: lists.compose(hashes), sequential: true }];
  if (transaction.isUserEvent('input.paste') || newDoc.lines > startState.doc.lines + 2) return all;
  const both = listed.compose(hashes);
  const doc = both.apply(newDoc);
  const caret = both.mapPos(newSelection.main.head);
  const indent = ChangeSet.of(literalIndent(doc, doc.lineAt(caret)), doc.length);
  return indent.empty ? all : [...all, { changes: indent, selection: { anchor: caret }, sequential: true }];
}

function complete(transaction: Transaction): TransactionSpec[] {
  const { startState, changes, docChanged, newDoc } = transaction;
  const known = startState.field(typing, false);
  if (isComposed(transaction)) return [];
  if (!docChanged || !['input', 'delete', 'move'].some(event => transaction.isUserEvent(event))) return [];
  if (transaction.isUserEvent('input.table') || transaction.annotation(isComplete)) return [];
  const extent = extentOf(changes);
  const end = extent.to + changes.newLength - changes.length;
  const inserted = newDoc.sliceString(extent.from, end);
  if (!known && isPlain(transaction, extent, inserted)) return [];
  if (isVerbatim(startState, extent) || isTooLarge(startState, extent, inserted.length)) return [];
  const isTyped = transaction.isUserEvent('input.type') && inserted !== '';
  if (isTyped && !inserted.includes('\n'))
    return withLists(transaction, completeTyping(transaction, extent.from, end));
  const isPasted = isTyped || transaction.isUserEvent('input.paste') || transaction.isUserEvent('input.drop');
  return withLists(transaction, completeOther(transaction, isPasted ? 'pasted' : 'command'));
}

/** When an input method finishes a word, completes the markup as if the word had been typed. */
function completeComposition(view: EditorView): void {
  const typed = asOneKey(view.state);
  if (typed === undefined || view.compositionStarted) return;
  const completion = view.state.update(
    { effects: endComposed.of(null), annotations: isComplete.of(true), userEvent: 'input.complete' },
    ...complete(typed),
  );
  // Markup is written for the page's line, including the remote edits that were held back during the
  // composition. Nothing is held after `showHeld`, so the second call dispatches.
  if (completion.docChanged && heldOf(view.state) !== undefined) {
    showHeld(view);
    completeComposition(view);
  } else view.dispatch(completion);
}

/** For a button that is pressed while the keyboard still composes. Losing the focus commits the word. */
export function commitComposition(view: EditorView): void {
  if (view.compositionStarted) {
    view.contentDOM.blur();
    view.focus();
  }
  completeComposition(view);
}

function prepareComposition(view: EditorView): void {
  const { from, to, head, empty } = view.state.selection.main;
  // A browser that composes in the page would lose its word when the elements around it are drawn anew.
  if (!editContextOf(view) && !view.state.readOnly && /[\n*_~`[\]\\]/.test(view.state.sliceDoc(from, to))) {
    view.dispatch({ changes: { from, to }, userEvent: 'input.type.compose' });
    return;
  }
  const anchor = textStartOf(view.state, view.state.doc.lineAt(head));
  if (empty && head < anchor && view.state.field(typing) === undefined)
    view.dispatch({ selection: { anchor } });
}

/**
 * An undo, or someone else's edit, can leave the caret before or in a line's prefix. Typed text belongs after
 * it.
 */
const typeBehindPrefix = EditorView.inputHandler.of((view, from, to, text) => {
  const line = view.state.doc.lineAt(from);
  const { head, empty } = view.state.selection.main;
  if (from !== to || !empty || /[#>\n]/.test(text) || view.compositionStarted) return false;
  // A sign that was just typed before a blank only looks like a prefix.
  if (
    /\S/.test(line.text.slice(prefixOf(line.text).length, head - line.from)) ||
    (view.state.field(typing)?.to === head && /\S/.test(line.text.charAt(head - line.from - 1)))
  )
    return false;
  // The number of an item is the only part of a prefix that people edit.
  if (/\d/.test(line.text.slice(0, head - line.from))) return false;
  const at = textStartOf(view.state, line);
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
 * Replacing a selection, a browser clones the elements around it and gives them inline styles, which the
 * Content Security Policy forbids. CodeMirror would read the clones as new text, without their hidden markup.
 */
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data, isComposing }, view) {
    const { state } = view;
    const { from, to } = state.selection.main;
    if (inputType !== 'insertText' || !data || isComposing || view.compositionStarted || state.readOnly)
      return false;
    // Beside hidden markup, the browser does not know on which side of it the caret is.
    if (from === to && !/[*_~`[\])\\]/.test(state.sliceDoc(Math.max(0, from - 1), to + 1))) return false;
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
  composed,
  onComposition('compositionstart', prepareComposition),
  onComposition('compositionend', view => {
    queueMicrotask(() => completeComposition(view));
    // Safari reports the last change after this event.
    setTimeout(() => view.dom.isConnected && completeComposition(view), 60);
  }),
];
