/**
 * The caret and the selection. The caret blinks by a timer, not by CodeMirror's animation. While an animation
 * runs, the browser draws sixty times a second, and each keystroke waits for the next of those frames. On a
 * page at rest a keystroke is drawn at once.
 */
import { Facet, Transaction, type Extension } from '@codemirror/state';
import { ViewPlugin, drawSelection, EditorView, type ViewUpdate } from '@codemirror/view';

const halfBlinkMs = 600;
const blinksForMs = Facet.define<number, number>({ combine: limits => Math.min(...limits) });

const isOwnAct = (transaction: Transaction): boolean =>
  transaction.annotation(Transaction.remote) !== true &&
  (transaction.docChanged || transaction.selection !== undefined);

class Blink {
  readonly #view: EditorView;
  readonly #still = matchMedia('(prefers-reduced-motion: reduce)');
  #timer: number | undefined;
  #shown = true;

  constructor(view: EditorView) {
    this.#view = view;
    if (view.hasFocus) this.#begin();
  }

  update({ view, transactions, focusChanged }: ViewUpdate): void {
    if (!focusChanged && !transactions.some(isOwnAct)) return;
    if (view.hasFocus) this.#begin();
    else this.destroy();
  }

  /** The caret stays visible while the person types, and for half a blink after that. */
  #begin(): void {
    window.clearInterval(this.#timer);
    this.#show(true);
    if (this.#still.matches) return;
    let leftMs = this.#view.state.facet(blinksForMs);
    this.#timer = window.setInterval(() => {
      leftMs -= halfBlinkMs;
      if (leftMs <= 0 || document.hidden) this.destroy();
      else this.#show(!this.#shown);
    }, halfBlinkMs);
  }
  #show(shown: boolean): void {
    if (this.#shown === shown) return;
    this.#shown = shown;
    const layer = this.#view.scrollDOM.querySelector<HTMLElement>(':scope > .cm-cursorLayer');
    if (layer !== null) layer.style.visibility = shown ? '' : 'hidden';
  }

  destroy(): void {
    window.clearInterval(this.#timer);
    this.#show(true);
  }
}

export const caret: Extension = [drawSelection({ cursorBlinkRate: 0 }), ViewPlugin.fromClass(Blink)];

/**
 * An idle tab draws no frames. The caret stops blinking after ten seconds, as in GTK. The browser's
 * own caret, which CodeMirror makes transparent, does not blink at all: that drew frames too.
 */
export const restingCaret: Extension = [
  blinksForMs.of(10_000),
  EditorView.theme({ '.cm-content': { caretAnimation: 'manual' } }),
];
