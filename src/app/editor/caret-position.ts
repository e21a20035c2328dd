/**
 * Where the caret goes if its owner has not placed it.
 *
 * A joiner may type before they have seen or looked at the page. The caret is then at the very beginning,
 * which in Markdown is before the mark of the heading, and they would write `quick# Plan`. The same happens
 * to a person whose caret is in an empty page when others begin to write there. Until they choose a position,
 * their caret waits at the end, and what they type or paste becomes a paragraph there.
 *
 * If a caret is at the beginning of some text, and lines arrive just before that text, the caret moves
 * with it.
 */
import { EditorState, Transaction, type Extension, type Text } from '@codemirror/state';
import { ViewPlugin, type EditorView, type ViewUpdate } from '@codemirror/view';
import type { PageSession } from '../session/document-session.ts';
import { markFresh } from '../../space/codemirror/binding.ts';

const isRemote = (transaction: Transaction): boolean => transaction.annotation(Transaction.remote) === true;
/** Also true for white space alone. */
const isBlank = (doc: Text): boolean => doc.length < 1000 && doc.toString().trim() === '';

const modifiers = new Set(['Alt', 'AltGraph', 'CapsLock', 'Control', 'Fn', 'Meta', 'NumLock', 'Shift']);
/** Keys that begin text without being text: a line, an accent, a composition. */
const beginnings = new Set(['Enter', 'Dead', 'Process', 'Unidentified']);

class Placed {
  #isPlaced: boolean;
  #isDestroyed = false;

  constructor(view: EditorView, isPlaced: boolean) {
    this.#isPlaced = isPlaced;
    this.#leaveTitle(view);
  }
  destroy(): void {
    this.#isDestroyed = true;
  }

  /**
   * Moves the caret out of the title, once. It does not follow the end of the page afterwards, since each
   * move is sent to everyone.
   */
  #leaveTitle(view: EditorView): void {
    if (this.#isPlaced) return;
    // No transaction can be dispatched during an update.
    queueMicrotask(() => {
      const { doc, selection } = view.state;
      const { head } = selection.main;
      const isInTitle = doc.lines > 1 ? head <= doc.line(1).to : head === 0 && doc.length > 0;
      if (isInTitle && !this.#isPlaced && !this.#isDestroyed)
        view.dispatch({ selection: { anchor: doc.length }, annotations: Transaction.remote.of(true) });
    });
  }

  update({ startState, transactions, docChanged, view }: ViewUpdate): void {
    for (const transaction of transactions) {
      if (!isRemote(transaction))
        this.#isPlaced ||= transaction.docChanged || transaction.selection !== undefined;
      // A position in an empty page does not count as chosen.
      else if (transaction.docChanged && isBlank(startState.doc)) this.#isPlaced = false;
    }
    if (docChanged) this.#leaveTitle(view);
  }

  key({ key, ctrlKey, metaKey, altKey }: KeyboardEvent, view: EditorView): void {
    if (modifiers.has(key)) return;
    const isText = beginnings.has(key) || /^.$/u.test(key);
    // AltGr is Ctrl and Alt on Windows.
    if (isText && ctrlKey === altKey && !metaKey) this.begin(view);
    // This includes keys that move nothing, such as Home at the beginning.
    else if (!isText) this.#isPlaced = true;
  }

  /** A click counts even if the caret was already there. */
  pointed(): void {
    this.#isPlaced = true;
  }

  /** Called before the browser writes. */
  begin(view: EditorView): void {
    const { doc, readOnly } = view.state;
    if (this.#isPlaced || readOnly || isBlank(doc)) return;
    const end = doc.sliceString(Math.max(0, doc.length - 2), doc.length, '\n');
    const insert = end === '\n\n' ? '' : end.endsWith('\n') ? '\n' : '\n\n';
    const anchor = doc.length + insert.length;
    view.dispatch({ changes: { from: doc.length, insert }, selection: { anchor }, scrollIntoView: true });
  }
}

const placedOn = (page: PageSession) =>
  ViewPlugin.define(view => new Placed(view, page.isNewHere !== true), {
    eventHandlers: {
      keydown(event, view) {
        this.key(event, view);
      },
      pointerdown() {
        this.pointed();
      },
      // Handles text that comes without a keystroke: dictation, or an emoji from a menu.
      beforeinput({ inputType }, view) {
        if (inputType.startsWith('insert')) this.begin(view);
      },
      paste(_, view) {
        this.begin(view);
      },
    },
  });

const followItsText = EditorState.transactionFilter.of(transaction => {
  const { doc, selection } = transaction.startState;
  const { head, empty } = selection.main;
  if (!isRemote(transaction) || !transaction.docChanged || transaction.selection !== undefined || !empty)
    return transaction;
  const line = doc.lineAt(head);
  if (head === line.to) return transaction;
  const isByPerson = transaction.effects.some(effect => effect.is(markFresh));
  let breaks = 0;
  transaction.changes.iterChanges((from, to, _from, _to, { lines, length }) => {
    if (from !== head || to !== head || lines === 1) return;
    // If only an empty line came in, and not from a person, what follows them is now a paragraph.
    if (head === line.from || (lines > 2 && length === lines - 1 && !isByPerson)) breaks += lines - 1;
  });
  if (breaks === 0) return transaction;
  return [transaction, { selection: { anchor: transaction.changes.mapPos(head, 1) }, sequential: true }];
});

export const caretPosition = (page: PageSession): Extension => [placedOn(page), followItsText];
