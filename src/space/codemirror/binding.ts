/**
 * Binds a CodeMirror view to a page's text CRDT (Fugue): local transactions become edits of the text, and
 * remote edits become transactions.
 *
 * Positions are UTF-16 code units on both sides, and the editor must treat only `\n` as a line break, so the
 * two texts are equal unit for unit. Whatever a page sends is shown in the same turn, except for what would
 * cut a word that is being composed (held-changes.ts), and for a long history while it arrives.
 */
import {
  Annotation,
  type EditorState,
  Facet,
  StateEffect,
  Transaction,
  type ChangeSet,
  type Extension,
} from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { assert } from '../../base/assert.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import type { BoundText } from './bound-text.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { RemoteCursor } from './bound-text.ts';
import { composition } from './composition.ts';
import {
  changesForPage,
  heldChanges,
  heldOf,
  pagePosition,
  setHeld,
  shownPosition,
  splitAt,
  type HeldChanges,
} from './held-changes.ts';
import { cursorsChanged, setCursors } from './remote-cursors.ts';
import { composedChanges } from './text-changes.ts';

/**
 * Marks a transaction that the page already has: an undo. It is our own edit, so our caret goes
 * with it.
 */
export const fromPage = Annotation.define<boolean>();

export interface Fresh {
  /** The changes of the transaction that carries the effect. */
  readonly changes: ChangeSet;
  readonly colour: number;
  readonly now: number;
}
/** Accompanies another person's edit, so that an editor can highlight what it inserted. */
export const markFresh = StateEffect.define<Fresh>();

const isRemote = (transaction: Transaction): boolean => transaction.annotation(Transaction.remote) === true;
const isReported = (transaction: Transaction): boolean =>
  isRemote(transaction) || transaction.annotation(fromPage) === true;

export interface ReportHooks {
  /** Returns true if it has written the transaction to the page itself. */
  readonly write?: (transaction: Transaction) => boolean;
  /** Further transactions for the same update, once the page has these. They must not change the text. */
  readonly append?: (transactions: readonly Transaction[]) => readonly Transaction[];
}

/**
 * Reports our own edits to the page: the `dispatchTransactions` of a view. The page gets an edit
 * before the view draws it. So the edit is signed meanwhile, and is on its way to the others a
 * millisecond or two earlier.
 */
export const reportTo =
  (page: BoundText, { write, append }: ReportHooks = {}) =>
  (transactions: readonly Transaction[], view: EditorView): void => {
    for (const transaction of transactions) {
      if (isReported(transaction) || write?.(transaction) === true || !transaction.docChanged) continue;
      page.edit(changesForPage(transaction), transaction.isUserEvent('input.paste'));
    }
    view.update(transactions.concat(append?.(transactions) ?? []));
    if (import.meta.env.DEV && transactions.some(one => one.docChanged && !isRemote(one)))
      assertEqual(view.state, page);
  };

/** Reports our selection to the page. */
function reportSelectionTo(page: BoundText): Extension {
  return EditorView.updateListener.of(update => {
    const selected = update.transactions.some(
      transaction =>
        !isRemote(transaction) && (transaction.docChanged || transaction.selection !== undefined),
    );
    if (!selected && !update.focusChanged) return;
    const { anchor, head } = update.state.selection.main;
    const selection = { anchor: pagePosition(update.state, anchor), head: pagePosition(update.state, head) };
    // A widget's field, such as a table's cell, counts as the editor.
    const { hasFocus, contentDOM, root } = update.view;
    const isInField = root.activeElement !== contentDOM && contentDOM.contains(root.activeElement);
    page.select(hasFocus || isInField ? selection : undefined);
  });
}

/** Missing if a view has ended and its state is only the text: see steady-view.ts. */
const boundPage = Facet.define<BoundText, BoundText | undefined>({ combine: ([page]) => page });

/**
 * The extension that ties an editor's state to its page, and to the remote edits that are held back during a
 * composition.
 */
export const boundTo = (page: BoundText): Extension => [
  boundPage.of(page),
  heldChanges,
  composition,
  reportSelectionTo(page),
];

/** The cursors of others, at their positions in the shown text. */
function cursorsOf(page: BoundText, held: HeldChanges | undefined): readonly RemoteCursor[] {
  const cursors = page.cursors();
  if (held === undefined) return cursors;
  return cursors.map(cursor => ({
    ...cursor,
    anchor: shownPosition(held, cursor.anchor),
    head: shownPosition(held, cursor.head),
  }));
}

/** `held`: what must still be shown after this. */
function show(
  page: BoundText,
  view: EditorView,
  changes: ChangeSet,
  author: Profile | undefined,
  held?: HeldChanges,
): void {
  const effects: StateEffect<unknown>[] = [setHeld.of(held), setCursors.of(cursorsOf(page, held))];
  if (author !== undefined)
    effects.push(markFresh.of({ changes, colour: author.colour, now: performance.now() }));
  const height = view.contentHeight;
  view.dispatch({
    changes,
    effects,
    annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)],
  });
  // CodeMirror keeps the top line in place when it next measures, once per frame. A second
  // transaction before that makes it forget how far the first one moved that line. Asking for a
  // line makes it measure now.
  if (view.contentHeight !== height) view.lineBlockAtHeight(0);
}

/** Makes the editor show everything that its page has, for code that needs the same positions in both. */
export function showHeld(view: EditorView): void {
  const page = view.state.facet(boundPage);
  const held = heldOf(view.state);
  if (page !== undefined && held !== undefined) show(page, view, held.changes, held.author);
}

/**
 * Old history arrives in packs (compressed sets of batches). Drawing a page after each costs as much as
 * unpacking it, so drawing waits for a pause this long.
 */
const unpackedAfterMs = 200;

/** Shows the edits and cursors of others, from the page. Returns a function that ends this. */
export function showFrom(page: BoundText, view: EditorView): () => void {
  let unpacking: ReturnType<typeof setTimeout> | undefined;
  let isEnded = false;
  const receive = (
    list: readonly TextChange[],
    author: Profile | undefined,
    isPack = page.isUnpacking,
  ): void => {
    const wasUnpacking = unpacking !== undefined;
    clearTimeout(unpacking);
    unpacking = undefined;
    // The view that replaces this one begins with everything that the page has.
    if (view.state.facet(boundPage) === undefined) return;
    // One step of a replica can apply several batches before it reports the first.
    if (import.meta.env.DEV) queueMicrotask(() => isEnded || assertEqual(view.state, page));
    const { doc } = view.state;
    const before = heldOf(view.state);
    const changes = composedChanges(list, before?.changes.newLength ?? doc.length);
    const composing = view.plugin(composition);
    const range = composing?.range;
    const all = before?.changes.compose(changes) ?? changes;
    if (isPack === true && !view.state.readOnly) {
      show(page, view, view.state.changes(), undefined, { changes: all, author: undefined });
      unpacking = setTimeout(() => receive([], author, false), unpackedAfterMs);
      return;
    }
    if ((before === undefined || wasUnpacking) && range === undefined) {
      show(page, view, all, author);
      return;
    }
    const [elsewhere, here] = splitAt(all, range ?? doc.lineAt(view.state.selection.main.head));
    const isOne = before === undefined || before.author?.colour === author?.colour;
    const held = here.empty ? undefined : { changes: here, author: isOne ? author : undefined };
    show(page, view, elsewhere, author, held);
    if (held === undefined) return;
    composing?.wait(
      ({ from, to }) => heldOf(view.state)?.changes.touchesRange(from, to) !== false,
      () => showHeld(view),
    );
  };
  const showCursors = (): void => {
    const cursors = cursorsOf(page, heldOf(view.state));
    if (!cursorsChanged(view.state, cursors)) return;
    view.dispatch({ effects: setCursors.of(cursors), annotations: Transaction.remote.of(true) });
  };
  const ends = [page.subscribe((list, author) => receive(list, author)), page.subscribeCursors(showCursors)];
  showCursors();
  return () => {
    isEnded = true;
    clearTimeout(unpacking);
    for (const end of ends) end();
  };
}

/** Only in development: an editor that differs from its page must not go on writing. */
function assertEqual(state: EditorState, page: BoundText): void {
  if (state.facet(boundPage) === undefined) return;
  const length = heldOf(state)?.changes.newLength ?? state.doc.length;
  assert(length === page.text().length, 'the editor and its page hold texts of different lengths');
}
