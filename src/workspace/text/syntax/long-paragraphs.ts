/**
 * Enter writes one line break, so an ordinary report is a single paragraph, and the parser reuses only whole
 * blocks. This ends the block between two lines wherever that changes no meaning. A long paragraph is then a
 * run of `Paragraph` nodes, its **pieces**, and a keystroke has one or two of them parsed again.
 */
import type { SyntaxNode } from '@lezer/common';
import type { BlockContext, Element, LeafBlock, Line, MarkdownConfig } from '@lezer/markdown';

/** An opening delimiter waits this long for its partner. */
const spanUnitsMax = 16_000;
const pieceUnitsMin = 500;
const pieceUnitsUsual = 2000;

/** By the line's own text, so that after an edit the pieces soon end where they did before. */
function isUsualEnd({ length }: string, nextLine: string): boolean {
  let sum = 0;
  for (let at = 0; at < Math.min(nextLine.length, 64); at++) sum += nextLine.charCodeAt(at);
  return length >= pieceUnitsUsual || (length >= pieceUnitsMin && sum % 4 === 0);
}

/** Lines that would begin another kind of block, or that need the line above. */
const needsParagraph = /^(?:\d+[.)]|[-+=<|]|\*\s*$|\[(?!.*\]\())/;
/** A task, a definition or a table. */
const isOtherLeaf = /^(?:\[[ xX]\]\s|\[[^\]]*\]:|.*\n[ \t|:]*-[ \t|:-]*(?:\n|$))/;
const opener = /[[`]|\$\$|(?:\*|~~)(?!\s|$)|(?<![\p{L}\p{N}])_(?!\s|$)|<[a-z/!?]|\0\(|\\$/giu;

/** The offset of the last sign that a later line could pair with, or -1. */
function lastOpenerIn({ parser }: BlockContext, text: string): number {
  let rest = '';
  const blank = (element: Element): void => {
    const { type, from, to, children = [] } = element as Element & { children?: readonly Element[] };
    if (children.length > 0 && parser.nodeSet.types[type]?.name !== 'InlineCode') children.forEach(blank);
    else if (from >= rest.length) rest += text.slice(rest.length, from) + '\0'.repeat(to - from);
  };
  parser.parseInline(text, 0).forEach(blank);
  return [...(rest + text.slice(rest.length)).matchAll(opener)].at(-1)?.index ?? -1;
}

/** The length at which a piece that could not end is tried again. Doubling keeps the work linear. */
const nextTries = new WeakMap<LeafBlock, number>();

function endsPiece(context: BlockContext, line: Line, leaf: LeafBlock): boolean {
  const { content } = leaf;
  const next = line.text.slice(line.pos);
  if (content.length < (nextTries.get(leaf) ?? 0) || !isUsualEnd(content, next)) return false;
  // A line without the marks of its quote or item belongs to them only as part of a paragraph.
  const isLazy = (line as Line & { depth: number }).depth < context.depth;
  if (isLazy || needsParagraph.test(next)) return false;
  if (isOtherLeaf.test(content)) {
    nextTries.set(leaf, Infinity);
    return false;
  }
  const open = lastOpenerIn(context, content);
  if (open < 0 || content.length - open > spanUnitsMax) return true;
  nextTries.set(leaf, Math.min(2 * content.length, open + spanUnitsMax + 1));
  return false;
}

export const longParagraphs: MarkdownConfig = { parseBlock: [{ name: 'LongParagraph', endLeaf: endsPiece }] };

/** The piece that follows this one in its paragraph. */
export function nextPiece(node: SyntaxNode, text: string): SyntaxNode | undefined {
  let next = node.name === 'Paragraph' ? node.nextSibling : null;
  while (next?.name === 'QuoteMark') next = next.nextSibling;
  return next?.name === 'Paragraph' && /^\n[ \t>]*$/.test(text.slice(node.to, next.from)) ? next : undefined;
}
