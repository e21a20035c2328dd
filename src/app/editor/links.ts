/**
 * Links open with a click or a tap. One to another site opens in a window that knows nothing about this
 * one; one to a document of this space opens here.
 */
import { syntaxTree } from '@codemirror/language';
import { Facet, type EditorState } from '@codemirror/state';
import { ViewPlugin, type Command, type EditorView } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { hrefOfAddress, isAppHref, type HrefOf } from '../links/address.ts';
import { definitionsOf, targetOf } from '../../workspace/text/syntax/link-targets.ts';

/** Where the documents, headings and cards of this space are. */
export const hrefOfTargets = Facet.define<HrefOf, HrefOf | undefined>({ combine: values => values[0] });

/** The elements that are drawn as links. */
export const linkSelector = '.md-link, .md-url, .md-table-box a[href]';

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

export function hrefAround(state: EditorState, at: number): string | undefined {
  const address = addressAround(state, at);
  return address === undefined ? undefined : hrefOfAddress(address, state.facet(hrefOfTargets));
}

function open({ dom }: EditorView, href: string | undefined): boolean {
  if (href === undefined) return false;
  if (isAppHref(href)) {
    // The frame sees it like a click on any other link, also if the address stays the same.
    const link = dom.appendChild(Object.assign(document.createElement('a'), { href }));
    link.click();
    link.remove();
  } else window.open(href, '_blank', 'noopener,noreferrer');
  return true;
}

/** Follows the link at the caret. */
const follow: Command = view => {
  const { state } = view;
  const { head } = state.selection.main;
  return open(view, hrefAround(state, head) ?? hrefAround(state, Math.max(0, head - 1)));
};

/** These come after the keys of tasks: on a line with a box, the same keys tick the box. */
export const linkKeys = [{ key: 'Mod-Enter', run: follow }];

/** A press on a link moves no caret, so it opens neither a table's cell nor a phone's keyboard. */
export const links = ViewPlugin.define(view => {
  const press = (event: MouseEvent): void => {
    const link = (event.target as Element).closest(linkSelector);
    if (link === null || event.button !== 0 || event.shiftKey || event.altKey || event.defaultPrevented)
      return;
    event.preventDefault();
    event.stopPropagation();
    if (event.type === 'click')
      open(view, link.getAttribute('href') ?? hrefAround(view.state, view.posAtDOM(link)));
  };
  for (const type of ['mousedown', 'click'] as const) view.scrollDOM.addEventListener(type, press, true);
  return {};
});
