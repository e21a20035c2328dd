/**
 * Decorations for the visible part of a page, from its syntax tree.
 *
 * They are made when the view asks for them, not when the plugin hears of an update. If something
 * throws during an update, CodeMirror catches it and goes on with a half-drawn page. Thrown here,
 * the error reaches the code that can draw the page in a plainer way (steady-view.ts).
 */
import { syntaxTree } from '@codemirror/language';
import type { EditorView, DecorationSet, PluginValue, ViewUpdate } from '@codemirror/view';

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
    if (update.docChanged || update.viewportChanged || tree !== this.#tree) this.drawAgain();
    this.#tree = tree;
  }
  protected drawAgain(): void {
    this.#drawn = undefined;
  }
  get decorations(): DecorationSet {
    return (this.#drawn ??= this.#decorate(this.#view));
  }
}
