/**
 * Adds HTML to copied text, so that an email shows headings and lists. A browser accepts both only during the
 * copy event.
 */
import type { Extension } from '@codemirror/state';
import { ViewPlugin, type EditorView } from '@codemirror/view';
import { fragmentOf } from '../page/as-html.ts';
import type { ImageStore } from '../images/image-store.ts';
import { encodeMarkdown, markdownAttribute, markdownType } from '../editor/transfer/copy.ts';
import { pictureTaker } from './pictures.ts';
import { isInCode } from '../editor/transfer/surroundings.ts';

/** Longer texts are handed on as files. */
const unitsMax = 400_000;

/** Undefined if the text has no formatting. */
function htmlOf(text: string, shown: string, imageStore: ImageStore): string | undefined {
  const fragment = fragmentOf(text, imageStore);
  // Few programs take MathML, and many take TeX.
  for (const formula of fragment.querySelectorAll<HTMLElement>('.formula'))
    formula.replaceWith(formula.dataset.tex ?? '');
  if (text === shown && fragment.querySelector(':not(p, br)') === null) return undefined;
  const box = document.createElement('div');
  box.setAttribute(markdownAttribute, encodeMarkdown(text));
  const [only, ...others] = fragment.children;
  // Part of a sentence is copied inline, without a paragraph around it.
  box.append(...(only?.localName === 'p' && others.length === 0 ? only.childNodes : [fragment]));
  return box.outerHTML;
}

class Copies {
  readonly #view: EditorView;
  readonly #ended = new AbortController();

  constructor(view: EditorView) {
    this.#view = view;
    // On an ancestor of the text: by then the editor has put the Markdown on the clipboard.
    for (const type of ['copy', 'cut'] as const)
      view.dom.addEventListener(type, event => this.#copied(event), { signal: this.#ended.signal });
  }
  destroy(): void {
    this.#ended.abort();
  }

  #copied({ clipboardData, defaultPrevented }: ClipboardEvent): void {
    const { state } = this.#view;
    const text = clipboardData?.getData(markdownType) ?? '';
    const imageStore = state.facet(pictureTaker)?.imageStore;
    if (clipboardData === null || !defaultPrevented || imageStore === undefined) return;
    if (text === '' || text.length > unitsMax || isInCode(state)) return;
    const html = htmlOf(text, clipboardData.getData('text/plain'), imageStore);
    if (html !== undefined) clipboardData.setData('text/html', html);
  }
}

export const copies: Extension = ViewPlugin.fromClass(Copies);
