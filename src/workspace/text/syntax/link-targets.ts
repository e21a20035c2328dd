/**
 * Where a link leads: to the address in it, or to one that is written elsewhere on the page,
 * `[the office][1]` and `[1]: https://example.org`.
 */
import type { SyntaxNode, Tree } from '@lezer/common';
import { footnoteName } from './footnotes.ts';
import { letterOf } from './entities.ts';

type Slice = (from: number, to: number) => string;

/** An address without the marks that let it have blanks and brackets. */
const plainAddress = (written: string): string =>
  unescaped(/^<.*>$/.test(written) ? written.slice(1, -1) : written);

const unescaped = (written: string): string =>
  written.replace(/\\([!-/:-@[-`{-~])|&#?\w{1,31};/g, (all, sign?: string) => sign ?? letterOf(all));

function writtenTitle(node: SyntaxNode, slice: Slice): string | undefined {
  const title = node.getChild('LinkTitle');
  return title === null ? undefined : unescaped(slice(title.from + 1, title.to - 1));
}

/** Names are the same in capital letters, and however they are spaced. */
const nameOf = (label: string): string => label.replace(/\s+/g, ' ').trim().toLowerCase().toUpperCase();

/** What a page defines for all of its text. */
export interface Definitions {
  readonly addresses: ReadonlyMap<string, string>;
  readonly titles: ReadonlyMap<string, string | undefined>;
  readonly footnotes: ReadonlySet<string>;
}

const known = new WeakMap<Tree, Definitions>();

const containers = /^(?:Document|Blockquote|ListItem|\w+List)$/;

/** Also those in lists and quotes. */
export function definitionsOf(tree: Tree, slice: Slice): Definitions {
  const before = known.get(tree);
  if (before !== undefined) return before;
  const addresses = new Map<string, string>();
  const titles = new Map<string, string | undefined>();
  const footnotes = new Set<string>();
  const cursor = tree.cursor();
  while (cursor.next(containers.test(cursor.name))) {
    if (cursor.name !== 'LinkReference' && cursor.name !== 'Footnote') continue;
    const { node } = cursor;
    const [label, url, mark] = ['LinkLabel', 'URL', 'FootnoteMark'].map(name => node.getChild(name));
    if (mark) footnotes.add(footnoteName(slice(mark.from, mark.to)));
    if (!label || !url) continue;
    const name = nameOf(slice(label.from + 1, label.to - 1));
    // The first one counts.
    if (addresses.has(name)) continue;
    addresses.set(name, plainAddress(slice(url.from, url.to)));
    titles.set(name, writtenTitle(node, slice));
  }
  const found = { addresses, titles, footnotes };
  known.set(tree, found);
  return found;
}

/** The address in the brackets of `node`. Another one may stand in its text. */
export function writtenTarget(node: SyntaxNode): SyntaxNode | undefined {
  if (node.name === 'URL') return node;
  const textEnd = node.name === 'Autolink' ? node.from : (node.getChildren('LinkMark')[1]?.to ?? node.to);
  return node.getChildren('URL').find(({ from }) => from >= textEnd);
}

/** `node`: a link, a picture, or a bare address. Undefined: it leads nowhere. */
export function targetOf(
  node: SyntaxNode,
  slice: Slice,
  definitions: () => Definitions | undefined,
): string | undefined {
  const url = writtenTarget(node);
  if (url !== undefined) {
    const written = slice(url.from, url.to);
    return node.name === 'URL' || node.name === 'Autolink' ? written : plainAddress(written);
  }
  const name = referenceOf(node, slice);
  return name === undefined ? undefined : definitions()?.addresses.get(name);
}

/** The title in the link itself, or in its definition. */
export function linkTitleOf(
  node: SyntaxNode,
  slice: Slice,
  definitions: () => Definitions | undefined,
): string | undefined {
  const name = referenceOf(node, slice);
  return name === undefined ? writtenTitle(node, slice) : definitions()?.titles.get(name);
}

/** The name of the definition that a link refers to. */
function referenceOf(node: SyntaxNode, slice: Slice): string | undefined {
  const [open, close, ...more] = node.getChildren('LinkMark');
  if (open === undefined || close === undefined || more.length > 0) return undefined;
  const label = node.getChild('LinkLabel');
  const name = label === null || label.to - label.from === 2 ? '' : slice(label.from + 1, label.to - 1);
  return nameOf(name || slice(open.to, close.from));
}
