/**
 * Maps a page's stored Markdown to the text that people see, and positions in both directions. Stripping signs by
 * pattern gets escapes, code and tables wrong, so this reads the tree that the page is drawn from.
 * docs/adr/0093-shown-text.md lists its users.
 */
import type { SyntaxNode, Tree } from '@lezer/common';
import type { DocumentId } from '../../base/ids.ts';
import { fileIdIn } from '../../space/files/address.ts';
import {
  isDrawable,
  openConflicts,
  versionsBehind,
  type ConflictSession,
} from '../../space/pages/conflicts.ts';
import { tableOrders, type TableOrder } from '../../space/tables/order.ts';
import { cellsIn, isDelimiterRow, lineAt, pipesIn } from '../../space/tables/syntax.ts';
import { safeHref } from '../export/safe-href.ts';
import { ShownText, type Piece, type TextRange } from './positions.ts';
import { letterOf } from './syntax/entities.ts';
import { footnoteName } from './syntax/footnotes.ts';
import { definitionsOf, targetOf } from './syntax/link-targets.ts';
import { inlineSign, markdownParser } from './syntax/parser.ts';
import { calloutOf } from './callouts.ts';

/**
 * What the page displays beyond its Markdown: the order of moved table rows and columns, and competing
 * versions. It is plain data, so a Worker can take it.
 */
export interface PageView {
  readonly orders?: readonly TableOrder[];
  /**
   * Unresolved concurrent replacements of a word: the Markdown of the other versions, which is drawn after
   * the stored one at `at`. In text order.
   */
  readonly versions?: readonly { readonly at: number; readonly markdown: string }[];
}

interface Options extends PageView {
  /** The syntax tree of the whole text, if the caller has it. */
  readonly tree?: Tree | undefined;
  /** Blocks outside this range are left out. */
  readonly within?: TextRange;
  /** Whether bullets, numbers and boxes are included. */
  readonly hasMarkers?: boolean;
  /** For a name: links, or pictures too, are reduced to their text, even if they lead nowhere. */
  readonly labels?: 'links' | 'all';
  /** It was cut from a page, so rows may lack their table's head. */
  readonly isExcerpt?: boolean;
}

/** Emphasis within emphasis, deeper than anybody reads. */
const depthMax = 100;

class Reader {
  readonly pieces: Piece[] = [];
  readonly #markdown: string;
  readonly #options: Options;
  readonly #tree: Tree;
  /**
   * The offset up to which the Markdown has been read. It goes back only in a table that is drawn in another
   * order.
   */
  #at = 0;
  #isInCell = false;

  constructor(markdown: string, options: Options) {
    this.#markdown = markdown;
    this.#options = options;
    this.#tree = options.tree ?? markdownParser.parse(markdown);
    const { from = 0, to = markdown.length } = options.within ?? {};
    for (let node = this.#tree.topNode.firstChild; node && node.from <= to; node = node.nextSibling)
      if (node.to < from) this.#at = node.to;
      else this.#node(node, 0);
    this.#copy(to);
  }

  readonly #slice = (from: number, to: number): string => this.#markdown.slice(from, to);
  readonly #definitions = () => definitionsOf(this.#tree, this.#slice);

  /** The text up to `to` shows as `text`. */
  #put(to: number, text: string, kind: Piece['kind']): void {
    if (text !== '') this.pieces.push({ from: this.#at, to, text, kind });
    this.#at = Math.max(this.#at, to);
  }

  /** The text up to `to` shows as it is. */
  #copy(to: number, kind: Piece['kind'] = 'words'): void {
    const start = this.#at;
    for (const { index } of this.#slice(start, to).matchAll(this.#isInCell ? /\\(?=\|)/g : /\r/g)) {
      this.#put(start + index, this.#slice(this.#at, start + index), kind);
      this.#at++;
    }
    this.#put(to, this.#slice(this.#at, to), kind);
  }

  #hide({ from, to }: TextRange, text = '', kind: Piece['kind'] = 'words'): void {
    this.#copy(from);
    this.#put(to, text, kind);
  }

  /** With what follows it, if that matches. */
  #extended({ from, to }: TextRange, pattern = /^[ \t]*/): TextRange {
    return { from, to: to + (pattern.exec(this.#slice(to, to + 8))?.[0].length ?? 0) };
  }

  #children(node: SyntaxNode, depth: number, { from, to }: TextRange = node): void {
    for (let child = node.firstChild; child && depth < depthMax; child = child.nextSibling)
      if (child.from >= from && child.to <= to) this.#node(child, depth + 1);
  }

  #node(node: SyntaxNode, depth: number): void {
    const { name, from, to } = node;
    const written = this.#slice(from, to);
    switch (name) {
      case 'EmphasisMark':
      case 'StrikethroughMark':
      case 'Comment':
      case 'HorizontalRule':
      case 'FrontMatter':
      case 'LinkReference':
        this.#hide(node);
        break;
      case 'QuoteMark':
        this.#hide(this.#extended(node, /^ /));
        break;
      case 'HeaderMark':
        this.#hide(from === node.parent?.from ? this.#extended(node) : { from: from - 1, to });
        break;
      case 'TaskMarker':
        this.#marker(node, written === '[ ]' ? '☐ ' : '☑ ');
        break;
      case 'BulletList':
      case 'OrderedList':
        this.#list(node, depth);
        break;
      case 'Escape':
        this.#hide(node, written.slice(1));
        break;
      case 'Entity':
        this.#hide(node, letterOf(written));
        break;
      case 'HardBreak':
        this.#hide(node, '\n');
        break;
      case 'HTMLTag':
      case 'HTMLBlock':
      case 'CommentBlock':
        for (const { index, 0: tag } of written.matchAll(/<!--[^]*?-->|<br\s*\/?>/gi))
          this.#hide({ from: from + index, to: from + index + tag.length }, tag.startsWith('<!') ? '' : '\n');
        break;
      case 'FootnoteCall':
      case 'FootnoteMark':
        if (this.#definitions().footnotes.has(footnoteName(written)))
          this.#hide(node, footnoteName(written), 'drawn');
        break;
      case 'URL':
        this.#verbatim(node, [node]);
        break;
      case 'Formula':
        // Its lines, without the marks of a quote around it.
        this.#verbatim(
          node,
          [...written.matchAll(/(?<=^|\n)(?: *> ?)*([^\n]*\n?)/g)].map(({ index, 0: all, 1: line = '' }) => ({
            from: from + index + all.length - line.length,
            to: from + index + all.length,
          })),
        );
        break;
      case 'Autolink':
        this.#verbatim(node, safeHref(written.slice(1, -1)) === undefined ? [node] : node.getChildren('URL'));
        break;
      case 'InlineCode':
        this.#verbatim(node, [{ from: node.firstChild?.to ?? from, to: node.lastChild?.from ?? to }]);
        break;
      case 'FencedCode':
      case 'CodeBlock':
        this.#verbatim(node, node.getChildren('CodeText'));
        break;
      case 'Link':
      case 'Image':
        if (this.#beginsCallout(node)) this.#hide(this.#extended(node, /^[ \r]*\n?/));
        else this.#link(node, depth);
        break;
      case 'Table':
        this.#table(node, [...node.getChildren('TableHeader'), ...node.getChildren('TableRow')], depth);
        break;
      default:
        if (name !== 'Paragraph' || this.#options.isExcerpt !== true || !/^\|.*\||\|.*\|$/.test(written))
          this.#children(node, depth);
        else
          this.#table(
            node,
            [...written.matchAll(/.+/g)]
              .filter(([line]) => !isDelimiterRow(line))
              .map(({ index, 0: line }) => ({ from: from + index, to: from + index + line.length, node })),
            depth,
          );
    }
  }

  #verbatim(whole: TextRange, parts: readonly TextRange[]): void {
    this.#copy(whole.from);
    for (const { from, to } of parts) {
      this.#at = from;
      this.#copy(to, 'verbatim');
    }
    this.#at = whole.to;
  }

  #marker(mark: TextRange, text: string): void {
    this.#hide(this.#extended(mark), this.#options.hasMarkers === true ? text : '', 'drawn');
  }

  /** Items are counted from the first one's number, whatever the others say. */
  #list(list: SyntaxNode, depth: number): void {
    let number = parseInt(this.#slice(list.from, list.from + 12), 10);
    for (let item = list.firstChild; item; item = item.nextSibling) {
      const mark = item.getChild('ListMark');
      if (mark) {
        const sign = list.name === 'BulletList' ? '•' : String(number++) + this.#slice(mark.to - 1, mark.to);
        this.#marker(mark, item.getChild('Task') ? '' : `${sign} `);
      }
      this.#node(item, depth + 1);
    }
  }

  /** The page draws a title in place of `[!NOTE]`. */
  #beginsCallout({ from, parent }: SyntaxNode): boolean {
    const quote = parent?.parent;
    if (quote?.name !== 'Blockquote' || from > quote.from + 8) return false;
    return (
      calloutOf(this.#slice(quote.from, Math.min(quote.to, quote.from + 24)))?.from === from - quote.from
    );
  }

  #link(node: SyntaxNode, depth: number): void {
    const [open, close] = node.getChildren('LinkMark');
    const address = targetOf(node, this.#slice, this.#definitions) ?? '';
    const isOwn = address.startsWith('peerloom:');
    const { labels } = this.#options;
    const isLink =
      isOwn ||
      address.startsWith('#') ||
      safeHref(address) !== undefined ||
      (labels !== undefined && close?.to !== node.to);
    const isDrawn =
      labels === undefined ? isOwn && !this.#isInCell && fileIdIn(address) === undefined : labels === 'links';
    // What leads nowhere is drawn as it was written.
    if (!open || !close || !isLink) this.#children(node, depth);
    else if (node.name === 'Image' && isDrawn) this.#hide(node);
    else {
      this.#hide(open);
      this.#children(node, depth, { from: open.to, to: close.from });
      this.#hide({ from: close.from, to: node.to });
    }
  }

  /** Cells are separated by tabs, as spreadsheets expect. */
  #table(
    table: TextRange,
    rows: readonly (TextRange & { readonly node: SyntaxNode })[],
    depth: number,
  ): void {
    this.#copy(table.from);
    const order = this.#options.orders?.find(({ from }) => from === table.from);
    this.#isInCell = true;
    for (const [n, row] of inOrder(rows, order?.rows).entries())
      for (const [column, cell] of inOrder(
        cellsIn(this.#slice(row.from, row.to), row.from),
        order?.columns,
      ).entries()) {
        this.#at = cell.start - 1;
        if (n + column > 0) this.#put(cell.start, column === 0 ? '\n' : '\t', 'drawn');
        this.#at = cell.from;
        this.#children(row.node, depth, cell);
        this.#copy(cell.to);
      }
    this.#isInCell = false;
    this.#at = table.to;
  }
}

const inOrder = <Item>(items: readonly Item[], order: readonly number[] = []): Item[] => [
  ...order.flatMap(index => items.slice(index, index + 1)),
  ...items.slice(order.length),
];

export function shownText(markdown: string, options: Options = {}): ShownText {
  let shown = new ShownText(new Reader(markdown, options).pieces);
  for (const version of options.versions ?? [])
    shown = shown.withDrawn(version.at, shownInline(version.markdown).text);
  return shown;
}

/** A cell, or a few words of a line: nothing in it begins a block. */
export function shownInline(markdown: string): ShownText {
  const { length } = markdown;
  if (!inlineSign.test(markdown))
    return new ShownText([{ from: 0, to: length, text: markdown, kind: 'words' }]);
  // The full stops keep spaces at its ends.
  const lead = '|. ';
  const isCell = !markdown.includes('\n') && pipesIn(markdown).length === 0;
  const { pieces } = shownText(`${lead}${markdown} .${isCell ? '|\n|-|' : ''}`).within({
    from: lead.length,
    to: lead.length + length,
  });
  return new ShownText(
    pieces.map(piece => ({ ...piece, from: piece.from - lead.length, to: piece.to - lead.length })),
  );
}

/** What a range of a page shows, read with the rest of its lines. */
export function shownExcerpt(
  markdown: string,
  { from, to }: TextRange = { from: 0, to: markdown.length },
): string {
  const start = lineAt(markdown, from).from;
  return shownText(markdown.slice(start, lineAt(markdown, to).to), { isExcerpt: true }).within({
    from: from - start,
    to: to - start,
  }).text;
}

export function pageViewOf(session: ConflictSession, documentId: DocumentId): PageView {
  const text = session.pageOf(documentId).crdt();
  return {
    orders: tableOrders(text),
    versions: openConflicts(session, documentId)
      .filter(conflict => isDrawable(text, conflict))
      .map(conflict => ({ at: conflict.to, markdown: versionsBehind(conflict) })),
  };
}
