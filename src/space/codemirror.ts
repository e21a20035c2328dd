/**
 * `peerloom/codemirror`: ties a CodeMirror view to a text of a space. The app's editor uses the
 * same binding.
 */
import { EditorState, Prec, Transaction, type Extension } from '@codemirror/state';
import { EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view';
import { boundTo, fromPage, showFrom } from './codemirror/binding.ts';
import { changesForPage } from './codemirror/held-changes.ts';
import { remoteCursors } from './codemirror/remote-cursors.ts';
import { composedChanges } from './codemirror/text-changes.ts';
import { undoOf } from './codemirror/undo.ts';
import type { BoundText } from './codemirror/bound-text.ts';
import { changesBetween } from '../replica/documents/changes-between.ts';
import type { Presence } from './presence.ts';
import type { SpaceText } from './space-text.ts';

/** The hues of the twelve colours that a person may have, by their number. */
const hues = [245, 35, 155, 335, 85, 200, 295, 10, 125, 265, 60, 180];
const colours = EditorView.baseTheme({
  '&': { '--on-peer': 'white', '--ui': 'system-ui, sans-serif' },
  ...Object.fromEntries(
    hues.map((hue, at) => [`.hue-${String(at + 1)}`, { '--c': `oklch(0.54 0.11 ${String(hue)})` }]),
  ),
});

/**
 * Binds a CodeMirror 6 view to a shared text. The view shows `text`, whatever it began with, and undo reverts
 * only our own edits. `presence`: carets are shared. Without it nobody sees ours, and we see none. One view
 * per text.
 *
 * @group Start here
 * @example
 * ```ts
 * import { EditorView } from '@codemirror/view';
 * import { collab } from 'peerloom/codemirror';
 * import { openSpace } from 'peerloom/space';
 *
 * const space = await openSpace();
 * const text = space.document('notes').text('body');
 * const view = new EditorView({ parent: document.body, extensions: collab(text, space.presence) });
 * view.dispatch({ changes: { from: 0, insert: 'Hello' } });
 * console.log(text.toString()); // Hello
 * ```
 */
export function collab(text: SpaceText, presence?: Presence): Extension {
  const { session } = text;
  const page = {
    text: () => session.text(),
    edit: (changes, isApart) => session.edit(changes, isApart),
    revert: which => (text.edits.isClosed ? [] : session.revert(which)),
    subscribe: notify => session.subscribe(notify),
    select: selection => {
      if (presence !== undefined) session.select(selection);
    },
    cursors: () => (presence === undefined ? [] : session.cursors()),
    subscribeCursors: notify => session.subscribeCursors(notify),
  } satisfies BoundText;
  const binding = ViewPlugin.define(view => new Binding(page, view));
  return [
    // A `\r` that someone else's device wrote is a character like any other, so positions stay equal on both
    // sides.
    EditorState.lineSeparator.of('\n'),
    EditorState.readOnly.of(session.isReadOnly),
    // Nothing typed into a closed space could be stored.
    EditorState.changeFilter.of(transaction => !text.edits.isClosed || isOfText(transaction)),
    colours,
    remoteCursors,
    boundTo(page),
    Prec.high(undoOf(page)),
    binding,
    EditorView.updateListener.of(update => update.view.plugin(binding)?.report(update)),
  ];
}

/** Whether the text already has what `transaction` changes. */
const isOfText = (transaction: Transaction): boolean =>
  transaction.annotation(Transaction.remote) === true || transaction.annotation(fromPage) === true;

class Binding {
  readonly #page: BoundText;
  /** The view shows the same as the text, so an edit of one is an edit of the other. */
  #isEqual: boolean;
  #end: (() => void) | undefined;
  #isClosed = false;

  constructor(page: BoundText, view: EditorView) {
    this.#page = page;
    this.#isEqual = view.state.doc.toString() === page.text();
    // A view cannot be written to while it is being made.
    queueMicrotask(() => {
      if (this.#isClosed) return;
      const changes = changesBetween(view.state.doc.toString(), page.text());
      if (changes.length > 0)
        view.dispatch({
          changes: composedChanges(changes, view.state.doc.length),
          annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)],
        });
      this.#isEqual = true;
      this.#end = showFrom(page, view);
    });
  }

  /** Passes what was typed on to the text. */
  report({ transactions }: ViewUpdate): void {
    if (!this.#isEqual) return;
    for (const transaction of transactions) {
      if (transaction.docChanged && !isOfText(transaction))
        this.#page.edit(changesForPage(transaction), transaction.isUserEvent('input.paste'));
    }
  }

  destroy(): void {
    this.#isClosed = true;
    this.#end?.();
    this.#page.select(undefined);
  }
}
