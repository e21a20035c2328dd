/**
 * Decorations for the visible part of a page, from its syntax tree.
 *
 * They are made when the view asks for them, not when the plugin is notified of an update. If something
 * throws during an update, CodeMirror catches it and goes on with a half-drawn page. Thrown here, the error
 * reaches the code that can draw the page in a plainer way (steady-view.ts).
 */
import { syntaxTree } from '@codemirror/language';
import type { EditorView, DecorationSet, PluginValue, ViewUpdate } from '@codemirror/view';
import { composed, isComposed } from './markup/composed.ts';

export class InSight implements PluginValue {
  readonly #view: EditorView;
  readonly #decorate: (view: EditorView) => DecorationSet;
  #tree: unknown;
  #drawn: DecorationSet | undefined;

  constructor(view: EditorView, decorate: (view: EditorView) => DecorationSet) {
    this.#view = view;
    this.#decorate = decorate;
    this.#tree = syntaxTree(view.state);
  }
  update(update: ViewUpdate): void {
    const tree = syntaxTree(update.state);
    // The markup around a composed word is completed only at its end. Until then it keeps its look.
    const word = update.state.field(composed, false);
    if (
      word !== undefined &&
      /[*_~`[\]]/.test(word.replaced + update.state.sliceDoc(Math.max(0, word.from - 1), word.to + 1)) &&
      !update.viewportMoved &&
      update.transactions.every(one => !one.docChanged || isComposed(one))
    )
      this.#drawn = this.#drawn?.map(update.changes);
    else if (
      update.docChanged ||
      update.viewportChanged ||
      tree !== this.#tree ||
      word !== update.startState.field(composed, false)
    )
      this.drawAgain();
    this.#tree = tree;
  }
  protected drawAgain(): void {
    this.#drawn = undefined;
  }
  get decorations(): DecorationSet {
    return (this.#drawn ??= this.#decorate(this.#view));
  }
}
