/** Reads the blocks that other programs add to Markdown. Each takes its lines as they are, to be read in turn. */
import type { Tree } from '@lezer/common';
import type { BlockContext, Line, MarkdownParser } from '@lezer/markdown';
import { pageParser } from '../../../workspace/text/syntax/parser.ts';
import { literals, phrases, structures, tagsIn, withoutCode, wrappers, type Tag } from './tags.ts';

export type Block = {
  /** Without the marks of the quotes and lists around them. */
  readonly lines: readonly string[];
} & Opening;

type Opening =
  /** `!!! note "Title"` or `=== "Tab"` above indented lines, and `:::note` or `/// note` up to a closing line. */
  | { readonly type: 'indented' | 'fenced'; readonly word: string; readonly title: string }
  | { readonly type: 'formula' | 'script' | 'element' | 'margin' };

/** `isMdx`: indentation makes no code. `isInElement`: it makes none of a tag. */
export interface Setting {
  readonly isMdx: boolean;
  readonly isInElement: boolean;
}

const indentedStart =
  /^(?:(?:!!!|\?\?\?\+?) *([\w-]+)(?: inline)?(?: end)?(?: +([^"“]+?))?|===[+!]*(?= ))(?: +["'“](.*)["'”])?\s*$/;
const fencedStart = /^(:{3,}|\/{3,}) *([a-z][\w-]*)(?:\[(.*)\]| *\| *(.*?)| +([^{].*?))? *(?:\{.*\})?\s*$/i;
const formulaStart = /^(?:\$\$|\\\[\s*$|\\begin\{([a-z]+\*?)\})/i;
export const importStatement = /^import\s+(?:[\w*{}, ]+\s+from\s+)?(["'])[^\s"']+\1;?\s*$/;

export const isComponent = ({ name }: Tag, { isMdx }: Setting): boolean => isMdx && /^[A-Z]/.test(name);
export const isKnown = ({ name }: Tag): boolean =>
  [wrappers, structures, literals, phrases].some(names => names.test(name));

export class BlockReader {
  readonly #parser: MarkdownParser;
  #text = '';
  #visible = '';
  #tags: ReadonlyMap<number, Tag> = new Map();
  #setting: Setting = { isMdx: false, isInElement: false };
  #blocks = new Map<number, Block>();

  constructor() {
    this.#parser = pageParser({
      defineNodes: [{ name: 'Foreign', block: true }],
      parseBlock: [
        {
          name: 'Foreign',
          before: 'FrontMatter',
          parse: (context, line) => this.#parse(context, line),
          endLeaf: (context, line, { content }) => {
            const opening = this.#opening(context, line)?.opening.type;
            if (opening === 'formula') return content.split('$$').length % 2 === 1;
            if (opening !== 'element') return opening === 'indented' || opening === 'fenced';
            return !phrases.test(this.#tags.get(context.lineStart + line.pos)?.name ?? '');
          },
        },
      ],
    });
  }

  /** `blocks`: by where their `Foreign` nodes begin. */
  read(text: string, setting: Setting): { tree: Tree; blocks: ReadonlyMap<number, Block> } {
    this.#text = text;
    this.#setting = setting;
    this.#visible = withoutCode(text);
    this.#tags = tagsIn(text, this.#visible);
    this.#blocks = new Map();
    return { tree: this.#parser.parse(text), blocks: this.#blocks };
  }

  #parse(context: BlockContext, line: Line): boolean {
    const found = this.#opening(context, line);
    if (found === undefined) return false;
    const from = context.lineStart + (found.opening.type === 'margin' ? line.basePos : line.pos);
    const lines = [line.text.slice(line.basePos)];
    let [to, count] = [context.lineStart + line.text.length, 1];
    while (context.nextLine() && (line as Line & { depth: number }).depth >= context.depth) {
      if (!found.goesOn(line, context.lineStart)) break;
      lines.push(line.text.slice(line.basePos));
      if (line.next >= 0) [to, count] = [context.lineStart + line.text.length, lines.length];
    }
    context.addElement(context.elt('Foreign', from, to));
    this.#blocks.set(from, { ...found.opening, lines: lines.slice(0, count) });
    return true;
  }

  #opening(
    context: BlockContext,
    line: Line,
  ): { opening: Opening; goesOn: (next: Line, at: number) => boolean } | undefined {
    const { indent, baseIndent } = line;
    const { isMdx, isInElement } = this.#setting;
    const text = line.text.slice(line.pos);
    const from = context.lineStart + line.pos;
    const deeperThan = (column: number) => (next: Line) => next.next < 0 || next.indent > column;
    const upTo = (opening: Opening, end: number) =>
      end < 0 ? undefined : { opening, goesOn: (_: Line, at: number) => at < end };

    if (indent >= baseIndent + 4)
      return isMdx || (isInElement && this.#tags.has(from))
        ? { opening: { type: 'margin' }, goesOn: deeperThan(baseIndent + 3) }
        : undefined;
    if (text.startsWith('<')) return upTo({ type: 'element' }, this.#endOfElement(from));
    const [, kind, words, quoted] = indentedStart.exec(text) ?? [];
    // People also write "!!! Do not touch".
    if (quoted !== undefined || (kind !== undefined && this.#hasIndentedBody(from, line))) {
      const title = quoted ?? words?.replace(/^'(.*)'$/, '$1') ?? '';
      return { opening: { type: 'indented', word: kind ?? 'tab', title }, goesOn: deeperThan(indent + 1) };
    }
    const [, fence, word = '', ...titles] = fencedStart.exec(text) ?? [];
    if (fence !== undefined)
      return upTo({ type: 'fenced', word, title: titles.find(Boolean) ?? '' }, this.#endOfFence(from, fence));
    const formula = formulaStart.exec(text);
    if (formula !== null) return upTo({ type: 'formula' }, this.#endOfFormula(from, formula));
    const isScript =
      importStatement.test(text) ||
      (isMdx && /^(?:import \{|export (?:const|default|function|let|\{))/.test(text));
    if (!isScript || !isMdx || context.depth > 1) return undefined;
    // A blank line ends it, unless the code goes on indented or with a closing bracket.
    const end = /\n\s*\n(?![\s})])|$/g;
    end.lastIndex = from;
    return upTo({ type: 'script' }, end.exec(this.#text)?.index ?? -1);
  }

  #hasIndentedBody(from: number, { indent }: Line): boolean {
    const [, margin = ''] = /^.*\n(?:[ \t>]*\n)*([ \t>]*)/.exec(this.#text.slice(from, from + 2000)) ?? [];
    return margin.replaceAll('\t', '    ').length > indent + 1;
  }

  /** -1: the tag is part of a paragraph, or no tag that anybody would have seen drawn. */
  #endOfElement(from: number): number {
    const tag = this.#tags.get(from);
    if (tag === undefined) return -1;
    const end = (tag.closer ?? tag).to;
    if (wrappers.test(tag.name) || structures.test(tag.name)) return end;
    const endsLine = (at: number): boolean => /^[ \t]*(?:\n|$)/.test(this.#text.slice(at, at + 200));
    if (isComponent(tag, this.#setting)) return endsLine(tag.to) || endsLine(end) ? end : -1;
    return endsLine(tag.to) && (isKnown(tag) || tag.closer !== undefined || /^br$/i.test(tag.name))
      ? end
      : -1;
  }

  #endOfFence(from: number, fence: string): number {
    const marks = new RegExp(String.raw`^[ \t>]*${fence.charAt(0)}{3,}( *[a-z])?`, 'gim');
    marks.lastIndex = from + 1;
    let depth = 1;
    for (let found = marks.exec(this.#visible); found !== null; found = marks.exec(this.#visible))
      if ((depth += found[1] === undefined ? -1 : 1) === 0) return marks.lastIndex;
    return -1;
  }

  /** -1 also for one that ends on its line, or has text behind it. */
  #endOfFormula(from: number, { 0: start, 1: environment }: RegExpExecArray): number {
    const mark = environment === undefined ? (start === '$$' ? '$$' : '\\]') : `\\end{${environment}}`;
    const rest = this.#visible.slice(from, from + 16_000);
    const at = rest.indexOf(mark, 2);
    const isOneLine = environment === undefined && !rest.slice(0, at).includes('\n');
    return at < 0 || isOneLine || !/^[ \t]*(?:\n|$)/.test(rest.slice(at + mark.length)) ? -1 : from + at + 1;
  }
}
