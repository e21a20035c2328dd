/**
 * Renders a page as semantic HTML elements. It is made from the same tree as the page in the editor, so both
 * show the same, and of each block it is known where its text begins. Printouts and exports are made from it,
 * too. Nothing in it comes from HTML.
 */
import type { SyntaxNode } from '@lezer/common';
import { language } from '../editor/markdown.ts';
import { appendInline, appendLines, noteSign, type Source } from '../editor/preview/inline.ts';
import { codeOf } from '../editor/preview/code-text.ts';
import { tableElement } from '../editor/preview/table-dom.ts';
import { footnoteName } from '../../workspace/text/syntax/footnotes.ts';
import { definitionsOf } from '../../workspace/text/syntax/link-targets.ts';
import { nextPiece } from '../../workspace/text/syntax/long-paragraphs.ts';
import { calloutOf } from '../../workspace/text/callouts.ts';
import { calloutTitles } from '../technical/strings.ts';

export interface Block {
  /** Where its text begins. */
  readonly from: number;
  /** Where it began when `element` was made. */
  readonly madeAt: number;
  readonly text: string;
  /** The page's link and footnote definitions when the block was made. */
  readonly defined: string;
  readonly element: HTMLElement;
}

/** Blocks that hold text, … */
const lines: Readonly<Record<string, string>> = {
  ATXHeading1: 'h1',
  ATXHeading2: 'h2',
  ATXHeading3: 'h3',
  ATXHeading4: 'h4',
  ATXHeading5: 'h5',
  ATXHeading6: 'h6',
  SetextHeading1: 'h1',
  SetextHeading2: 'h2',
  Paragraph: 'p',
};
/** … blocks that hold other blocks, … */
const holders: Readonly<Record<string, string>> = {
  Blockquote: 'blockquote',
  BulletList: 'ul',
  OrderedList: 'ol',
  ListItem: 'li',
  Footnote: 'div',
};
/** … and raw HTML, which is shown as it was written, except for its comments. */
const foreign = new Set(['HTMLBlock', 'CommentBlock', 'ProcessingInstructionBlock']);

/** As many cells as a browser lays out in a moment. */
const cellsMax = 20_000;

interface Making extends Source {
  /** Where the whole block begins that is being made. */
  readonly begin: number;
}

/** Undefined for what is not shown: the addresses of links, for instance. */
function make(node: SyntaxNode, making: Making): HTMLElement | undefined {
  const { text } = making;
  const [line, holder] = [lines[node.name], holders[node.name]];
  if (line !== undefined) return withText(line, node, making);
  if (holder !== undefined) return withBlocks(holder, node, making);
  if (foreign.has(node.name)) {
    const content = text
      .slice(node.from, node.to)
      .replace(/<!--[^]*?-->/g, '')
      .replace(/<br\s*\/?>/gi, '\n')
      .trim();
    if (content === '') return undefined;
    const element = withDirection('p');
    appendLines(element, content);
    return element;
  }
  switch (node.name) {
    case 'FencedCode':
    case 'CodeBlock': {
      const box = document.createElement('pre');
      const code = document.createElement('code');
      code.append(codeOf(node, text).replaceAll('\r', ''));
      const info = node.getChild('CodeInfo');
      if (info !== null) code.dataset.info = text.slice(info.from, info.to);
      box.append(code);
      return box;
    }
    case 'Table': {
      const table = tableElement(node, making, cellsMax);
      const box = document.createElement(table === undefined ? 'pre' : 'div');
      if (table !== undefined) box.className = 'table';
      box.append(table ?? text.slice(node.from, node.to));
      return box;
    }
    case 'HorizontalRule':
      return document.createElement('hr');
    case 'Task':
      return task(node, making);
    default:
      return undefined;
  }
}

function withDirection(name: string): HTMLElement {
  const element = document.createElement(name);
  element.dir = 'auto';
  return element;
}

/**
 * The blocks in a node. The parser splits a long paragraph into pieces, which are one block here, from the
 * first piece `node` to the end of the last.
 */
function blocksIn(parent: SyntaxNode, text: string): { node: SyntaxNode; to: number }[] {
  const blocks: { node: SyntaxNode; to: number }[] = [];
  for (let node = parent.firstChild; node !== null;) {
    let last = node;
    for (let next = nextPiece(last, text); next; next = nextPiece(last, text)) last = next;
    blocks.push({ node, to: last.to });
    node = last.nextSibling;
  }
  return blocks;
}

function appendText(element: HTMLElement, node: SyntaxNode, making: Making): void {
  appendInline(element, node, making);
  for (let piece = nextPiece(node, making.text); piece; piece = nextPiece(piece, making.text)) {
    appendLines(element, '\n');
    appendInline(element, piece, making);
  }
}

function withText(name: string, node: SyntaxNode, making: Making): HTMLElement {
  const element = withDirection(name);
  appendText(element, node, making);
  // Removes the whitespace that separated the text from a mark before or below it.
  while (element.lastChild instanceof HTMLBRElement) element.lastChild.remove();
  const { firstChild: first, lastChild: last } = element;
  if (first instanceof Text) first.data = first.data.trimStart();
  if (last instanceof Text) last.data = last.data.trimEnd();
  return element;
}

function withBlocks(name: string, node: SyntaxNode, making: Making): HTMLElement {
  const { text } = making;
  const element = withDirection(name);
  if (element instanceof HTMLOListElement) element.start = parseInt(text.slice(node.from, node.from + 9), 10);
  const list = node.name === 'ListItem' ? node.parent : null;
  const isTight = list !== null && !hasGaps(list, text);
  for (const { node: child } of blocksIn(node, text))
    if (isTight && child.name === 'Paragraph') appendText(element, child, making);
    else {
      const inner = make(child, making);
      if (inner !== undefined) element.append(inner);
    }
  if (node.name === 'Blockquote')
    markCallout(element, text.slice(node.from, Math.min(node.to, node.from + 24)));
  const mark = node.getChild('FootnoteMark');
  if (mark === null) return element;
  element.className = 'footnote';
  const first = element.firstElementChild ?? element;
  first.prepend(noteSign(footnoteName(text.slice(mark.from, mark.to))), ' ');
  return element;
}

/** Replaces the marker in a quote's first line by a title. `start`: the beginning of the quote's Markdown. */
function markCallout(quote: HTMLElement, start: string): void {
  const kind = calloutOf(start)?.kind;
  const first = quote.firstElementChild;
  if (kind === undefined || first === null) return;
  quote.className = `callout callout-${kind}`;
  while (first.firstChild !== null && !(first.firstChild instanceof HTMLBRElement)) first.firstChild.remove();
  first.firstChild?.remove();
  if (!first.hasChildNodes()) first.remove();
  const title = document.createElement('div');
  title.className = 'callout-title';
  title.textContent = calloutTitles[kind];
  quote.prepend(title);
}

const gaps = new WeakMap<object, boolean>();

/** Whether empty lines separate its items, or the blocks in one of them. */
function hasGaps(list: SyntaxNode, text: string): boolean {
  const known = list.tree === null ? undefined : gaps.get(list.tree);
  if (known !== undefined) return known;
  const parts = (node: SyntaxNode): boolean => {
    for (let child = node.firstChild; child !== null; child = child.nextSibling) {
      let next = child.nextSibling;
      while (next?.name === 'QuoteMark') next = next.nextSibling;
      if (next !== null && child.name !== 'ListMark' && /\n[ \t\r>]*\n/.test(text.slice(child.to, next.from)))
        return true;
      if (node === list && parts(child)) return true;
    }
    return false;
  };
  const found = parts(list);
  if (list.tree !== null) gaps.set(list.tree, found);
  return found;
}

/** `data-at`: where its `[` stands in the text of the whole block. */
function task(node: SyntaxNode, making: Making): HTMLElement {
  const label = document.createElement('label');
  const mark = node.getChild('TaskMarker') ?? node;
  const box = document.createElement('input');
  box.type = 'checkbox';
  box.checked = /x/i.test(making.text.slice(mark.from, mark.from + 3));
  box.dataset.at = String(mark.from - making.begin);
  label.append(box, withText('span', node, making));
  return label;
}

/**
 * The blocks of a page. Those that are the same as in `before` are taken from there. So if others
 * write elsewhere on the page, a person who reads or has selected something notices nothing.
 */
export function blocksOf(source: Source, before: readonly Block[] = []): Block[] {
  const { text } = source;
  const tree = language.parser.parse(text);
  const definitions = definitionsOf(tree, (from, to) => text.slice(from, to));
  const defined = JSON.stringify([
    [...definitions.addresses],
    [...definitions.titles],
    [...definitions.footnotes],
  ]);
  const nodes = blocksIn(tree.topNode, text).filter(({ node }) => isShown(node, text));
  const texts = nodes.map(({ node, to }) => text.slice(node.from, to));
  const isSame = (at: number): boolean => {
    const [block, now] = [before.at(at), texts.at(at)];
    return block !== undefined && block.text === now && (block.defined === defined || !now.includes('['));
  };
  const most = Math.min(before.length, texts.length);
  let first = 0;
  while (first < most && isSame(first)) first++;
  let last = 0;
  while (last < most - first && isSame(-1 - last)) last++;
  return nodes.map(({ node }, n) => {
    const { from } = node;
    const known = n < first ? before[n] : n < nodes.length - last ? undefined : before.at(n - nodes.length);
    if (known !== undefined) return { ...known, from, defined };
    const making = { ...source, begin: from, definitions: () => definitions };
    const element = make(node, making) ?? document.createElement('p');
    return { from, madeAt: from, text: texts[n] ?? '', defined, element };
  });
}

/** Front matter, comments and other text for programs or authors is not shown. */
function isShown({ name, from, to }: SyntaxNode, text: string): boolean {
  if (name === 'LinkReference' || name === 'FrontMatter') return false;
  return (
    name !== 'CommentBlock' ||
    text
      .slice(from, to)
      .replace(/<!--[^]*?-->/g, '')
      .trim() !== ''
  );
}
