/**
 * Translates the Markdown of GitHub, Obsidian, MkDocs, Docusaurus, Outline and Notion into ours. What is ours already
 * stays letter for letter, and so does all code.
 */
import type { SyntaxNode } from '@lezer/common';
import type { Flaw } from '../incoming.ts';
import { frontMatterEnd } from '../../../workspace/model/front-matter.ts';
import { withoutAnchors } from './anchors.ts';
import { BlockReader, importStatement, isComponent, type Block } from './blocks.ts';
import { bold, boxOf, markerOf, paragraphs, titleOfWord } from './callouts.ts';
import { commentEdits, marginAt } from './comments.ts';
import { displayFormula, inlineFormula, isPlainBlock, isTex, usesBrackets } from './formulas.ts';
import { HtmlConverter, anchorsOf, type MarkdownOfHtml } from './html.ts';
import { inlineEdits, markdownOfComponent, targetOf, wordsOf, type Edit, type Page } from './inline.ts';
import { attributeOf, blanked, literals, phrases, structures, tagsIn, withoutCode } from './tags.ts';

export interface Translated {
  readonly text: string;
  /** By the names that the author gave to places, the slugs of their headings. */
  readonly anchors: Readonly<Record<string, string>>;
  readonly flaws: readonly Flaw[];
}

/** Boxes in boxes, deeper than anybody writes. */
const depthMax = 16;
const anyForeign = /[$<{^]|\\[([b\n]|==|%%|\[!|!!!|\?\?\?|:::|\/\/\/|(?:```|~~~) ?math|^(?:im|ex)port /m;

export async function translate(
  written: string,
  isMdxFile: boolean,
  readHtml: MarkdownOfHtml,
): Promise<Translated> {
  if (!anyForeign.test(written)) return { text: written, anchors: {}, flaws: [] };
  const start = frontMatterEnd(written);
  // Docusaurus hides MDX from other tools in such blocks, and reads `.md` files as MDX too.
  const body = written
    .slice(start)
    .replace(/^(`{3,})(.*)\n([^]*?)(?:^\1`*[ \t]*$|(?![^]))/gm, (all, _, info: string, inner: string) =>
      info.trim() === 'mdx-code-block' ? inner.trimEnd() : all,
    );
  const visible = withoutCode(body);
  const isMdx = isMdxFile || visible.split('\n').some(line => importStatement.test(line));
  const html = new HtmlConverter(readHtml);
  for (const [, name = '', path = ''] of visible.matchAll(/^import (\w+) from ["'](.+)["']/gm))
    html.imported.set(name, path);
  const page = { html, isMdx, isInElement: false, hasBrackets: usesBrackets(visible) };
  const { text, anchors } = withoutAnchors(
    written.slice(0, start) + (await new Translator().text(body, page)),
  );
  const included = [...body.matchAll(/^[ \t>]*-+8<-+ +["']([^"'\n]+)/gm)].map(([, path = '']) => path);
  const flaws: Flaw[] = [];
  if (html.unshown.size > 0)
    flaws.push({ type: 'skipped-named', what: 'web-parts', names: [...html.unshown] });
  if (included.length > 0) flaws.push({ type: 'skipped-named', what: 'included-files', names: included });
  return { text, anchors, flaws };
}

/** Removes the indentation that all lines share, but no more than `columns`. */
function dedented(lines: readonly string[], columns = Infinity): string {
  const depthOf = (line: string): number =>
    (/^[ \t]*/.exec(line)?.[0] ?? '').replace(/ {0,3}\t/g, '    ').length;
  const shared = lines.reduce(
    (least, line) => (line.trim() === '' ? least : Math.min(least, depthOf(line))),
    columns,
  );
  return lines
    .map(line => {
      let at = 0;
      while (at < line.length && depthOf(line.slice(0, at)) < shared && /[ \t]/.test(line.charAt(at))) at++;
      return line.slice(at);
    })
    .join('\n');
}

const trimLines = (text: string): string => text.replace(/^\s*\n/, '').trimEnd();

function applied(text: string, edits: readonly Edit[]): string {
  let [result, at] = ['', 0];
  for (const { from, to, insert } of edits.toSorted((a, b) => a.from - b.from || a.to - b.to)) {
    if (from < at) continue;
    result += text.slice(at, from) + insert;
    at = to;
  }
  return result + text.slice(at);
}

/** Puts a block in the place of `node`, within its quotes and lists, and apart from the lines around it. */
function inPlaceOf(text: string, { from, to }: SyntaxNode, block: string): Edit {
  const margin = marginAt(text, from);
  const lineStart = text.lastIndexOf('\n', from - 1) + 1;
  const isBelowText =
    text.slice(lineStart, from) === margin &&
    /[^\s>][ \t]*\n$/.test(text.slice(Math.max(0, lineStart - 200), lineStart));
  const isAboveText = /^\n[ \t>]*[^\s>]/.test(text.slice(to, to + 200));
  const lines = [...(isBelowText ? [''] : []), ...block.split('\n'), ...(isAboveText ? [''] : [])];
  const insert = lines.map((line, n) => (n === 0 ? line : line === '' ? margin.trimEnd() : margin + line));
  return { from, to, insert: insert.join('\n') };
}

class Translator {
  readonly #reader = new BlockReader();
  /** `<Tabs values={…}>` has the labels of the tabs in it, by their values. */
  readonly #tabLabels = new Map<string, string>();
  #depth = 0;

  async text(text: string, page: Page): Promise<string> {
    if (this.#depth >= depthMax || (!page.isMdx && !anyForeign.test(text))) return text;
    this.#depth++;
    const { tree, blocks } = this.#reader.read(text, page);
    const [nodes, hidden]: [SyntaxNode[], SyntaxNode[]] = [[], []];
    tree.iterate({
      enter({ name, node }) {
        if (/^(?:Foreign|FencedCode|InlineCode|Blockquote|Paragraph|Task|TableCell)$|Heading/.test(name))
          nodes.push(node);
        if (!/^(?:FencedCode|CodeBlock|InlineCode|URL|Autolink|LinkReference|Comment(?:Block)?)$/.test(name))
          return true;
        hidden.push(node);
        return false;
      },
    });
    const blank = ({ from, to }: SyntaxNode): Edit => ({ from, to, insert: blanked(text.slice(from, to)) });
    const visible = applied(text, hidden.map(blank));
    const edits = commentEdits(
      text,
      applied(visible, nodes.filter(({ name }) => name === 'Foreign').map(blank)),
    );
    for (const node of nodes) {
      const { name, from, to } = node;
      const block = name === 'Foreign' ? blocks.get(from) : undefined;
      const markdown = block && (await this.#block(block, page));
      if (markdown !== undefined) edits.push(inPlaceOf(text, node, markdown));
      else if (name === 'Blockquote') edits.push(...calloutEdits(text, node));
      else if (name.endsWith('Code')) edits.push(...formulaInCode(text, node));
      // Outline writes an empty paragraph as a backslash.
      else if (text.slice(from, to) === '\\' && name === 'Paragraph') edits.push({ from, to, insert: '' });
      else if (name !== 'Foreign')
        for (const edit of await inlineEdits(text.slice(from, to), visible.slice(from, to), page))
          edits.push({ ...edit, from: from + edit.from, to: from + edit.to });
    }
    this.#depth--;
    return applied(text, edits);
  }

  /** Undefined: it stays. */
  async #block(block: Block, page: Page): Promise<string | undefined> {
    const { lines } = block;
    switch (block.type) {
      case 'indented':
      case 'fenced': {
        const inner = block.type === 'fenced' ? lines.slice(1, -1) : lines.slice(1);
        const margin = (lines[0] ?? '').search(/\S/) + (block.type === 'fenced' ? 0 : 4);
        const body = dedented(inner, margin);
        // `///` has its options directly below it.
        const [options = '', word = block.word] =
          (lines[0]?.includes('///') === true ? /^(?: {4}(?:type: *(\w+)|\w+:.*)\n)+/.exec(body) : null) ??
          [];
        const title = await this.text(block.title.trim(), page);
        return boxOf(word, title, trimLines(await this.text(body.slice(options.length), page)));
      }
      case 'formula':
        return formulaBlock(dedented(lines).trim(), page);
      case 'script':
        return `<!--\n${lines.join('\n').replaceAll('-->', '- ->')}\n-->`;
      case 'margin':
        return this.text(dedented(lines), page);
      case 'element':
        return this.#element(lines.join('\n').trimStart(), page);
    }
  }

  async #element(text: string, outer: Page): Promise<string> {
    const page = { ...outer, isInElement: true };
    const tag = tagsIn(text, withoutCode(text)).get(0);
    if (tag === undefined) return text;
    const { name, to, closer } = tag;
    const written = text.slice(0, to);
    const end = (closer ?? tag).to;
    const rest = await this.text(text.slice(end).trim(), page);
    const isOwn = isComponent(tag, page);
    if (tag.kind === 'close') return rest;
    if (isOwn && closer === undefined)
      return paragraphs(await markdownOfComponent(written, tag, page.html), rest);
    if (
      !isOwn &&
      [structures, literals, phrases].some(names => names.test(name)) &&
      !/^(?:span|font|a)$/.test(closer && /\n\s*\n/.test(text) ? name : '')
    )
      return paragraphs(await page.html.whole(text.slice(0, end)), rest);

    const [first = '', ...lines] = text.slice(to, closer?.from ?? to).split('\n');
    // In Markdown, indented lines below an empty one are code.
    const below =
      !page.isMdx && lines[0]?.trim() === '' && !/^\s*</.test(lines.join(''))
        ? lines.join('\n')
        : dedented(lines);
    if (/^Code(?:Block)?$/.test(name)) return paragraphs(codeOf(written, `${first}\n${below}`), rest);
    for (const [entry] of written.matchAll(/\{[^{}]*\}/g)) {
      const [value, label] = ['value', 'label'].map(
        key => new RegExp(`\\b${key}: *(["'])(.*?)\\1`).exec(entry)?.[2],
      );
      if (value !== undefined && label !== undefined) this.#tabLabels.set(value, label);
    }
    const body = trimLines(await this.text(`${first.trimStart()}\n${below}`, page));
    const title =
      attributeOf(written, 'label') ?? attributeOf(written, 'title') ?? attributeOf(written, 'summary');
    const target = isOwn ? targetOf(written) : undefined;
    let markdown = body;
    if (name === 'aside' || name === 'Admonition')
      markdown = boxOf(attributeOf(written, 'type') ?? 'note', title ?? '', body);
    else if (name === 'summary') markdown = /^#|\n\n/.test(body) ? body : bold(body.trim());
    else if (target !== undefined && title === undefined)
      markdown = /^[^\n[]+$/.test(body) ? `[${body}](${target})` : paragraphs(`[${target}](${target})`, body);
    else if (isOwn) {
      const value = attributeOf(written, 'value') ?? '';
      markdown = paragraphs(wordsOf(written) || bold(this.#tabLabels.get(value) ?? value), body);
    }
    return paragraphs(anchorsOf(written) + markdown, rest);
  }
}

/** Docusaurus' `<CodeBlock>`, whose content may be a string in braces. */
function codeOf(tag: string, inner: string): string {
  const code = trimLines(inner.replace(/^\s*\{`([^]*)`\}\s*$/, '$1'));
  const fence = '`'.repeat(Math.max(3, ...[...code.matchAll(/`+/g)].map(([run]) => run.length + 1)));
  return `${fence}${attributeOf(tag, 'language') ?? ''}\n${code}\n${fence}`;
}

function formulaBlock(written: string, { hasBrackets }: Page): string | undefined {
  if (written.startsWith('\\begin')) return displayFormula(written);
  const tex = written.slice(2, -2);
  if (written.startsWith('$$')) return isPlainBlock(written) ? undefined : displayFormula(tex);
  return hasBrackets || isTex(tex) ? displayFormula(tex) : undefined;
}

/** GitHub's formulas: a block of code in the language `math`, and code between dollar signs. */
function formulaInCode(text: string, node: SyntaxNode): Edit[] {
  const { name, from, to } = node;
  const slice = (part: SyntaxNode | null): string => (part === null ? '' : text.slice(part.from, part.to));
  if (name === 'FencedCode')
    return slice(node.getChild('CodeInfo')) === 'math'
      ? [inPlaceOf(text, node, displayFormula(node.getChildren('CodeText').map(slice).join('')))]
      : [];
  if (text[from - 1] !== '$' || text[to] !== '$' || text[from - 2] === '\\') return [];
  const tex = slice(node).replace(/^`+|`+$/g, '');
  return [{ from: from - 1, to: to + 1, insert: inlineFormula(text, from - 1, to + 1, tex) }];
}

/** Obsidian has more kinds, and a title behind the marker. */
function calloutEdits(text: string, quote: SyntaxNode): Edit[] {
  const [, lead = '', marker, word = '', title = ''] =
    /^(> *)(\[!([\w-]+)(?:\|[^\]\n]*)?\][+-]?(?![([])[ \t]*)(.*?)[ \t]*(?:\n|$)/.exec(
      text.slice(quote.from, Math.min(quote.to, quote.from + 2000)),
    ) ?? [];
  if (marker === undefined || (marker.trim().toUpperCase() === markerOf(word) && title === '')) return [];
  const from = quote.from + lead.length;
  const to = from + marker.length;
  const below = `${markerOf(word)}\n${marginAt(text, quote.from)}> `;
  if (title === '')
    return [
      { from, to, insert: titleOfWord(word) === '' ? markerOf(word) : below + bold(titleOfWord(word)) },
    ];
  const stars = bold(title) === title ? '' : '**';
  return [
    { from, to, insert: below + stars },
    { from: to + title.length, to: to + title.length, insert: stars },
  ];
}
