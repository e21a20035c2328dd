/** A page as its reader sees it, read from the HTML of any editor. */

export interface Style {
  readonly isBold?: boolean;
  readonly isItalic?: boolean;
  readonly address?: string;
}

/** A line, or a table's cell. */
export interface PageLine {
  /** `p`, `h2`, `ul`, `ol`, `task`, `cell`, or `further` for a line of an item after its first. */
  kind: string;
  readonly depth: number;
  text: string;
  /** One for each unit of `text`. */
  readonly styles: Style[];
  isTicked?: boolean;
  /** The number of a numbered list's first item. */
  readonly start?: number;
  readonly row?: number;
  readonly column?: number;
}

export type Page = readonly PageLine[];

interface Context {
  readonly kind: string;
  readonly depth: number;
  readonly style: Style;
}

export const isItem = ({ kind }: Pick<PageLine, 'kind'>): boolean => /^(?:ul|ol|task)$/.test(kind);

export const tokensOf = ({ text, styles }: PageLine): { word: string; styles: Style[] }[] =>
  [...text.matchAll(/[\p{L}\p{N}]+/gu)].map(({ index, 0: word }) => ({
    word,
    styles: styles.slice(index, index + word.length),
  }));
export const wordsOf = (line: PageLine): string[] => tokensOf(line).map(({ word }) => word);

/** Where a whole word stands in a text, outside addresses; otherwise -1. */
export const indexOfWord = (text: string, word: string): number =>
  text.search(new RegExp(`(?<![\\p{L}\\p{N}/])${word}(?![\\p{L}\\p{N}])`, 'u'));

function styled(style: Style, element: Element): Style {
  if (element.localName === 'strong') return { ...style, isBold: true };
  if (element.localName === 'em') return { ...style, isItalic: true };
  return element.localName === 'a' ? { ...style, address: element.getAttribute('href') ?? '' } : style;
}

export function readPage(root: Element): Page {
  const lines: PageLine[] = [];
  let line: PageLine | undefined;
  const begin = ({ kind, depth }: Context, more: Partial<PageLine> = {}): PageLine => {
    line = { kind, depth, text: '', styles: [], ...more };
    lines.push(line);
    return line;
  };
  const write = (text: string, context: Context): void => {
    if (line === undefined && text.trim() === '') return;
    const target = line ?? begin(context);
    target.text += text;
    target.styles.push(...text.split('').map(() => context.style));
  };
  const endLine = (context: Context): void => {
    if (context.kind === 'cell') write(' ', context);
    else if (line?.text.trim() !== '') line = undefined;
  };
  const readChildren = (node: Node, context: Context): void => {
    for (const child of node.childNodes) read(child, context);
  };
  const readBlock = (node: Node, context: Context): void => {
    readChildren(node, context);
    if (context.kind !== 'cell') line = undefined;
  };
  function read(node: Node, context: Context): void {
    if (node instanceof Text)
      write(node.data.replace(/[\u2060\u200b\ue000\ue001]/g, '').replaceAll('\n', ' '), context);
    else if (node instanceof HTMLBRElement) endLine(context);
    else if (node instanceof HTMLInputElement)
      Object.assign(line ?? {}, { kind: 'task', isTicked: node.checked });
    else if (node instanceof HTMLTableElement) {
      const inCell = { ...context, kind: 'cell', depth: 0 };
      for (const [row, { cells }] of [...node.rows].entries())
        for (const [column, cell] of [...cells].entries()) {
          begin(inCell, { row, column });
          readChildren(cell, inCell);
        }
      line = undefined;
    } else if (node instanceof HTMLLIElement) {
      const list = node.parentElement;
      const inItem = { ...context, kind: 'further', depth: context.depth + 1 };
      const isNumbered = list instanceof HTMLOListElement;
      const start = isNumbered && list.firstElementChild === node ? { start: list.start } : {};
      begin({ ...inItem, kind: isNumbered ? 'ol' : 'ul' }, start);
      readBlock(node, inItem);
    } else if (!(node instanceof Element)) return;
    else if (node.matches('p')) {
      endLine(context);
      readBlock(node, context);
    } else if (node.matches('h1, h2, h3, h4, h5, h6, pre, hr, blockquote, ul, ol')) {
      const kind = node.matches('ul, ol') ? context.kind : node.localName;
      line = undefined;
      if (kind === 'hr') begin({ ...context, kind });
      readBlock(node, { ...context, kind });
    } else readChildren(node, { ...context, style: styled(context.style, node) });
  }
  readChildren(root, { kind: 'p', depth: 0, style: {} });
  return lines;
}

/** One line of text, for reports and comparisons. */
export function describePage(page: Page): string {
  const signOf = ({ isBold, isItalic, address }: Style = {}): string =>
    `${isBold ? '*' : ''}${isItalic ? '_' : ''}${address ? `^${address.slice(-1)}` : ''}`;
  return page
    .map(line => {
      const kind = line.kind === 'task' && line.isTicked ? 'done' : line.kind;
      const text = line.text.replace(/\S+/g, (word, at: number) => signOf(line.styles[at]) + word);
      return `${'→'.repeat(Math.max(0, line.depth - 1))}${kind}${String(line.start ?? '')}: ${text.trim()}`;
    })
    .join(' ¶ ');
}
