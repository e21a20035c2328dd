/**
 * Links open with Mod-click. One to another site opens in a window that knows nothing about this
 * one; one to a document of this space opens here.
 */
import { syntaxTree } from '@codemirror/language';
import { Facet, type EditorState } from '@codemirror/state';
import { EditorView, type Command } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import type { DocumentId } from '../../base/ids.ts';
import { imageIdOf } from '../images/image-store.ts';
import { safeHref } from '../../workspace/export/safe-href.ts';
import { definitionsOf, targetOf } from '../../workspace/text/syntax/link-targets.ts';

/** The address of a document of this space. */
export const documentHref = Facet.define<(id: DocumentId) => string>();

const names = new Set(['Link', 'Image', 'Autolink', 'URL']);

/** Where the link around `at` leads. A picture, or an address, within its text belongs to that link. */
export function addressAround(state: EditorState, at: number): string | undefined {
  const slice = (from: number, to: number): string => state.sliceDoc(from, to);
  const tree = syntaxTree(state);
  let found: string | undefined;
  for (let node: SyntaxNode | null = tree.resolveInner(at, 1); node !== null; node = node.parent)
    if (names.has(node.name)) found = targetOf(node, slice, () => definitionsOf(tree, slice)) ?? found;
  return found;
}

/** Follows the link around `at`. */
function followAt({ state }: EditorView, at: number): boolean {
  const address = addressAround(state, at);
  if (address === undefined) return false;
  const id = imageIdOf(address);
  const href = id === undefined ? safeHref(address) : state.facet(documentHref)[0]?.(id);
  if (href === undefined) return false;
  if (id === undefined) window.open(href, '_blank', 'noopener,noreferrer');
  else location.hash = href;
  return true;
}

/** Follows the link at the caret. */
const follow: Command = view => {
  const { head } = view.state.selection.main;
  return followAt(view, head) || followAt(view, Math.max(0, head - 1));
};

/** These come after the keys of tasks: on a line with a box, the same keys tick the box. */
export const linkKeys = [{ key: 'Mod-Enter', run: follow }];

export const links = EditorView.domEventHandlers({
  mousedown(event, view) {
    if (event.button !== 0 || !(event.metaKey || event.ctrlKey)) return false;
    const at = view.posAtCoords({ x: event.clientX, y: event.clientY });
    if (at === null || !followAt(view, at)) return false;
    event.preventDefault();
    return true;
  },
});
