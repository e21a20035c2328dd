/**
 * Renders inline Markdown as DOM elements: in the cells of a table, on a page that is read, on paper and in
 * files. It is built from nodes and text, never from HTML. A link gets an address only if safe-href.ts allows
 * it.
 */
import type { SyntaxNode } from '@lezer/common';
import type { DocumentId } from '../../../base/ids.ts';
import { imageIdOf } from '../../images/image-store.ts';
import { fileIdIn } from '../../../space/files/address.ts';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { letterOf } from '../../../workspace/text/syntax/entities.ts';
import { footnoteName } from '../../../workspace/text/syntax/footnotes.ts';
import {
  linkTitleOf,
  targetOf,
  writtenTarget,
  type Definitions,
} from '../../../workspace/text/syntax/link-targets.ts';
import { parseAddress } from '../../../workspace/text/address.ts';
import { hrefOfAddress, isAppHref, type HrefOf } from '../../links/address.ts';
import { formulaElement } from '../../technical/formula.ts';
import { formulaOfNode } from '../../../workspace/text/syntax/formulas.ts';

const elements: Readonly<Record<string, string>> = {
  Emphasis: 'em',
  StrongEmphasis: 'strong',
  Strikethrough: 'del',
};
const marks = new Set([
  'EmphasisMark',
  'StrikethroughMark',
  'QuoteMark',
  'HeaderMark',
  'TaskMarker',
  'FootnoteMark',
  'Comment',
]);
const links = new Set(['Link', 'Image', 'URL', 'Autolink']);
/** Emphasis within emphasis, deeper than anybody reads. */
const depthMax = 20;

export interface Source {
  /** Everything that was parsed. */
  readonly text: string;
  /** A picture of this space; undefined: it is not here. */
  readonly picture?: (id: DocumentId, label: string) => Node | undefined;
  /** An attached file; without this it is a link to its address, which an export replaces. */
  readonly file?: (id: string, label: string) => Node;
  readonly hrefOf?: HrefOf | undefined;
  /** What the page defines for all of its text. */
  readonly definitions?: () => Definitions | undefined;
  /** What is inside a link cannot be one. */
  readonly isInLink?: boolean;
}

/** Each line of the text is a line for its readers, too. */
export function appendLines(parent: HTMLElement, text: string): void {
  const begins = parent.lastChild instanceof HTMLBRElement;
  (begins ? text.trimStart() : text).split(/[ \t\r]*\n[ \t]*/).forEach((line, n) => {
    if (n > 0) parent.append(document.createElement('br'));
    if (line !== '') parent.append(line);
  });
}

/** Appends the content of `node`, or a range of it, to `parent`. */
export function appendInline(
  parent: HTMLElement,
  node: SyntaxNode,
  source: Source,
  depth = 0,
  { from, to }: TextSpan = node,
): void {
  const { text } = source;
  const target = links.has(node.name) ? writtenTarget(node)?.from : undefined;
  let at = from;
  const plain = (to: number): void => {
    if (to > at) appendLines(parent, text.slice(at, to));
    at = Math.max(at, to);
  };
  /** Instead of the text up to `to`. */
  const put = (to: number, ...shown: readonly (Node | string)[]): void => {
    parent.append(...shown);
    at = Math.max(at, to);
  };
  if (depth > depthMax) {
    plain(to);
    return;
  }
  for (let child = node.firstChild; child !== null; child = child.nextSibling) {
    if (child.to <= from || child.from >= to) continue;
    plain(child.from);
    const written = text.slice(child.from, child.to);
    const name = elements[child.name];
    if (marks.has(child.name)) put(child.to);
    else if (child.name === 'HardBreak' || /^<br\s*\/?>$/i.test(written))
      put(child.to, document.createElement('br'));
    else if (child.name === 'Escape') put(child.to, written.slice(1));
    else if (child.name === 'Entity') put(child.to, letterOf(written));
    else if (child.name === 'InlineCode') put(child.to, codeOf(child, source));
    else if (child.name === 'Formula') put(child.to, formulaElement(formulaOfNode(child, written)));
    else if (child.name === 'FootnoteCall') {
      const note = footnoteName(written);
      if (source.definitions?.()?.footnotes.has(note) === true) put(child.to, noteSign(note));
      else plain(child.to);
      // The address of a link that leads nowhere is text like the rest of it.
    } else if (links.has(child.name) && child.from !== target) {
      appendLink(parent, child, source, depth);
      put(child.to);
    } else if (name !== undefined) {
      const element = document.createElement(name);
      appendInline(element, child, source, depth + 1);
      put(child.to, element);
    } else plain(child.to);
  }
  plain(to);
}

/** The sign of a footnote, in the text and before the note. */
export function noteSign(name: string): HTMLElement {
  const sign = document.createElement('sup');
  sign.textContent = name;
  return sign;
}

/** One blank on either side belongs to the marks, so that code can begin with one of them. */
function codeOf(node: SyntaxNode, { text }: Source): HTMLElement {
  const code = document.createElement('code');
  const [open, close] = [node.firstChild, node.lastChild];
  const content = text.slice(open?.to ?? node.from, close?.from ?? node.to).replace(/\n/g, ' ');
  const inner = /^ .* $/.test(content) && content.trim() !== '' ? content.slice(1, -1) : content;
  code.textContent = node.parent?.name === 'TableCell' ? inner.replaceAll('\\|', '|') : inner;
  return code;
}

function appendLink(parent: HTMLElement, node: SyntaxNode, source: Source, depth: number): void {
  const { text, picture, hrefOf, isInLink = false } = source;
  const address = targetOf(
    node,
    (from, to) => text.slice(from, to),
    () => source.definitions?.(),
  );
  const id = address === undefined ? undefined : imageIdOf(address);
  const label = labelOf(node);
  const isPicture = node.name === 'Image';
  const append = (to: HTMLElement): void => {
    if (label === undefined) to.append(address ?? '');
    else if (isPicture)
      to.append(plainLabel(node, source, label) || (id === undefined ? (address ?? '') : ''));
    else appendInline(to, node, { ...source, isInLink: true }, depth + 1, label);
  };
  const fileId = fileIdIn(address ?? '');
  if (fileId !== undefined) {
    const name = plainLabel(node, source, label);
    parent.append(
      source.file?.(fileId, name) ??
        Object.assign(document.createElement('a'), { href: address, textContent: name }),
    );
    return;
  }
  if (isPicture && id !== undefined) {
    const shown = picture?.(id, plainLabel(node, source, label));
    if (shown === undefined) append(parent);
    else parent.append(shown);
    return;
  }
  const href = hrefOfAddress(address ?? '', hrefOf);
  const isOwn = parseAddress(address ?? '') !== undefined;
  // What leads nowhere stays as it was written, so that everybody sees where it was to lead.
  if (href === undefined && !isOwn) appendInline(parent, node, source, depth + 1);
  else if (href === undefined || isInLink) append(parent);
  else {
    const link = document.createElement('a');
    link.href = href;
    if (!isOwn && !isAppHref(href)) Object.assign(link, { target: '_blank', rel: 'noopener noreferrer' });
    const title = linkTitleOf(
      node,
      (from, to) => text.slice(from, to),
      () => source.definitions?.(),
    );
    if (title !== undefined) link.title = title;
    append(link);
    parent.append(link);
  }
}

/** A picture's alt text, without any marks. */
function plainLabel(node: SyntaxNode, source: Source, label: TextSpan | undefined): string {
  if (label === undefined) return '';
  const box = document.createElement('span');
  appendInline(box, node, { text: source.text, isInLink: true }, 1, label);
  for (const line of box.querySelectorAll('br')) line.replaceWith(' ');
  return box.textContent.replace(/\s+/g, ' ').trim();
}

/** The range of a link's text: between its first two marks. */
function labelOf(node: SyntaxNode): TextSpan | undefined {
  const [open, close] = node.getChildren('LinkMark');
  if (node.name === 'URL' || node.name === 'Autolink' || open === undefined || close === undefined)
    return undefined;
  return { from: open.to, to: close.from };
}
