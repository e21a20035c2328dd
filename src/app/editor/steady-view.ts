/**
 * An editor view that shuts down and reports the error when it cannot render the page, instead of throwing.
 *
 * CodeMirror catches errors from its plugins. It does not catch those from a field of the state, from a
 * decoration at an invalid position, or from a replacement for text. Such an error leaves `dispatch`, when
 * the page already has the edit, or comes in the next frame. What remains is a view of neither the old text
 * nor the new one. So the view ends there. Its state continues with only the text, so anything else that is
 * dispatched in the same turn still finds the positions that it knows.
 */
import { EditorState, type EditorSelection, type Text, type Transaction } from '@codemirror/state';
import { EditorView, type EditorViewConfig } from '@codemirror/view';

declare module '@codemirror/view' {
  /** What CodeMirror's types leave out. */
  interface EditorView {
    /** Called once per frame while there is something to draw, and also to measure a position. */
    measure(flush?: boolean): void;
    /** 0: no update is running. */
    readonly updateState: number;
  }
}

/** The focus and the scroll position, for the view that replaces this one. */
export interface Stand {
  readonly hasFocus: boolean;
  readonly scrollTop: number;
}

export class SteadyView extends EditorView {
  readonly #onFailure: (error: unknown, stand: Stand) => void;

  /**
   * Throws if `state` cannot be drawn at all, and leaves nothing behind. CodeMirror's own
   * constructor would leave what it began: plugins that listen to the page and draw in a dead view.
   * So the view is first made empty, and then gets its state. `onFailure`: called in the turn in which
   * the view ends, when the page may be in the middle of reporting an edit.
   */
  constructor(
    { state, ...config }: EditorViewConfig & { readonly state: EditorState },
    onFailure: (error: unknown, stand: Stand) => void,
  ) {
    super(config);
    this.#onFailure = onFailure;
    try {
      this.setState(state);
    } catch (error) {
      this.destroy();
      throw error;
    }
  }

  override update(transactions: readonly Transaction[]): void {
    const first = transactions[0]?.startState ?? this.state;
    // A call at the wrong time, or with another state, is the caller's mistake, and the caller must
    // get the error.
    const isMistake = this.updateState !== 0 || first !== this.state;
    try {
      super.update(transactions);
    } catch (error) {
      if (isMistake) throw error;
      const { newDoc, newSelection } = transactions.at(-1) ?? {
        newDoc: this.state.doc,
        newSelection: this.state.selection,
      };
      this.#end(error, newDoc, newSelection);
    }
  }

  override measure(flush?: boolean): void {
    try {
      super.measure(flush);
    } catch (error) {
      this.#end(error, this.state.doc, this.state.selection);
    }
  }

  #end(error: unknown, doc: Text, selection: EditorSelection): void {
    const stand = { hasFocus: this.hasFocus, scrollTop: this.scrollDOM.scrollTop };
    this.destroy();
    this.setState(EditorState.create({ doc, selection, extensions: EditorState.lineSeparator.of('\n') }));
    this.#onFailure(error, stand);
  }
}
