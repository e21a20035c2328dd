/**
 * Tracks an IME composition: the range that remote edits must not change meanwhile, and when it ends.
 *
 * Browsers do not always report the end. Safari leaves out the end after some dead keys. On Android a word
 * stays composed for as long as the caret is in it, however long ago it was typed. So while something waits
 * for the end, we check for it some tens of times a second.
 */
import { ViewPlugin, type EditorView, type ViewUpdate } from '@codemirror/view';

/** A range of the editor's text. */
export interface TextSpan {
  readonly from: number;
  readonly to: number;
}

const pollEveryMs = 25;
/** Phones deliver the last letters up to a frame after the end. */
const pollsAfterEnd = 2;
/** Choosing among characters takes time. A word that was left alone for this long is finished. */
const patienceMs = 10_000;
/** On Android, a word was mostly finished with its last letter. */
const patienceOnAndroidMs = 2000;
/** Longer than anything that a keyboard adds to a word. */
const wordUnitsMax = 200;

interface Composing {
  /** The line with the word. */
  readonly range: TextSpan | undefined;
  /** Calls `over` once no word is being composed in a range that `matters`. */
  wait(matters: (range: TextSpan) => boolean, over: () => void): void;
}

export const composition: ViewPlugin<Composing> = ViewPlugin.fromClass(
  class {
    readonly #view: EditorView;
    #typedMs = 0;
    #timer: number | undefined;

    constructor(view: EditorView) {
      this.#view = view;
    }
    update({ transactions }: ViewUpdate): void {
      if (transactions.some(transaction => transaction.isUserEvent('input.type.compose')))
        this.#typedMs = performance.now();
    }
    destroy(): void {
      window.clearInterval(this.#timer);
    }

    /**
     * Chromium on Android composes outside the DOM, in an `EditContext` whose text CodeMirror keeps equal to
     * the editor's.
     */
    get #isBeside(): boolean {
      const { contentDOM } = this.#view;
      return 'editContext' in contentDOM && contentDOM.editContext !== null;
    }

    get range(): TextSpan | undefined {
      const { composing, state } = this.#view;
      if (!composing) return undefined;
      const { from, to } = state.doc.lineAt(state.selection.main.head);
      const { length } = state.doc;
      // CodeMirror does not update that outside text until the word is finished, and cuts off what
      // is typed at the point where the page used to end.
      return this.#isBeside && length - to < wordUnitsMax ? { from: 0, to: length } : { from, to };
    }

    wait(matters: (range: TextSpan) => boolean, over: () => void): void {
      if (this.#timer !== undefined) return;
      const patience = this.#isBeside ? patienceOnAndroidMs : patienceMs;
      let polls = 0;
      const poll = (): void => {
        const { range } = this;
        const isFinished = performance.now() - this.#typedMs > patience;
        polls = range !== undefined && matters(range) && !isFinished ? 0 : polls + 1;
        if (polls < pollsAfterEnd) return;
        window.clearInterval(this.#timer);
        this.#timer = undefined;
        if (range !== undefined) this.#finish();
        over();
      };
      this.#timer = window.setInterval(poll, pollEveryMs);
    }

    /** A field that loses the focus keeps what was composed, and the keyboard begins a new word. */
    #finish(): void {
      if (!this.#view.hasFocus) return;
      this.#view.contentDOM.blur();
      this.#view.focus();
    }
  },
);
