/** Translates what other programs write within a line: formulas, tags, highlights and the names of places. */
import { formulaAt } from '../../../space/pages/formula-rule.ts';
import { anchor } from './anchors.ts';
import { isComponent, isKnown, type Setting } from './blocks.ts';
import { foreignFormulaAt } from './formulas.ts';
import { anchorsOf, type HtmlConverter } from './html.ts';
import { attributeOf, literals, phrases, structures, tagsIn, type Tag } from './tags.ts';
import { bold } from './callouts.ts';

export interface Edit {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

export interface Page extends Setting {
  readonly html: HtmlConverter;
  /** It has formulas between `\(` and `\)`. */
  readonly hasBrackets: boolean;
}

const tokens = new RegExp(
  [
    String.raw`(?<formula>\$|\\[([])`,
    String.raw`\\[^]|\[\[[^[\]\n]+\]\]`,
    String.raw`(?<tag><)`,
    String.raw`(?<![\w=])==(?!>)(?<marked>[^\s=](?:.*?[^\s=<])?)==(?![\w=])`,
    // Obsidian names a block.
    String.raw`(?:^|\s)(?<block>\^(?=[\w-]*[a-z]|\d{6})[a-z\d-]{2,})$`,
    // The attributes of a heading, a link or a picture.
    String.raw`(?:\[\]\(\)| ?)\{(?:\/\*|:)? *#(?<id>[^\s{}*]+)(?: +(?:\.[\w-]+|[\w-]+=\S+|\*\/))*(?:\*\/)? *\}`,
    String.raw`(?<attributes>(?<=\))\{:? *(?:\.[a-z]|[\w-]+=)[^{}\n]*\}|\s\{:? *\.[a-z][^{}\n]*\}$)`,
    String.raw`\{(?:(?<quote>["'])(?<string>.*?)\k<quote>|(?<code>[a-z][^{}\n]*))\}`,
  ].join('|'),
  'gi',
);

/** For a paragraph, a heading or a cell. `visible`: its text with code and addresses blanked. */
export async function inlineEdits(text: string, visible: string, page: Page): Promise<Edit[]> {
  const edits: Edit[] = [];
  const tags = tagsIn(text, visible);
  const scan = new RegExp(tokens);
  for (let found = scan.exec(visible); found !== null; found = scan.exec(visible)) {
    const { index: from, groups = {} } = found;
    const to = scan.lastIndex;
    const tag = tags.get(from);
    if (groups.formula !== undefined) {
      const length = formulaAt(text, from);
      const foreign = length === undefined ? foreignFormulaAt(visible, from, page.hasBrackets) : undefined;
      if (foreign !== undefined) edits.push({ from, ...foreign });
      scan.lastIndex = foreign?.to ?? (length === undefined ? to + Number(text[to] === '$') : from + length);
    } else if (tag !== undefined) {
      const made = await tagEdits(text, tag, page);
      edits.push(...made);
      scan.lastIndex = Math.max(to, made[0]?.to ?? 0);
    } else if (groups.marked !== undefined) {
      // As in a paste, only the words stay: emphasis would change their meaning.
      edits.push({ from, to: from + 2, insert: '' }, { from: to - 2, to, insert: '' });
      scan.lastIndex = from + 2;
    } else if (groups.block !== undefined) {
      // It may be a word of the sentence, as in "git log ^main".
      const isWord = /[\p{L}\p{N}]/u.test(text.charAt(from - 1)) && /^ \^[a-z]+$/i.test(found[0]);
      edits.push({ from, to: isWord ? from : to, insert: anchor(groups.block) });
    } else if (groups.id ?? groups.attributes) {
      const endsHeading = /^(?:[ #]*$|\n[ >]*[=-]+$)/.test(text.slice(to)) && /^#|\n[ >]*[=-]+$/.test(text);
      const isAttached =
        /^(?:\[|\s?\{[:/])/.test(found[0]) || /^(?:[)\n]\{|\n)/.test(text.charAt(from - 1) + found[0]);
      if (endsHeading || isAttached) edits.push({ from, to, insert: anchor(groups.id) });
    } else if (page.isMdx && groups.string !== undefined)
      edits.push({ from, to, insert: text.slice(from + 2, to - 2) });
    else if (page.isMdx && groups.code !== undefined) page.html.unshown.add(text.slice(from, to));
    else if (text[from] === '{') scan.lastIndex = from + 1;
  }
  return edits;
}

/** The text in a component's attributes, as one line. */
export function wordsOf(written: string): string {
  const title = ['label', 'title', 'summary'].map(name => attributeOf(written, name)).find(Boolean);
  const target = targetOf(written);
  const head = title === undefined ? '' : target === undefined ? bold(title) : `[${title}](${target})`;
  return [head, ...['description', 'caption', 'text'].map(name => attributeOf(written, name))]
    .filter(Boolean)
    .join(' ');
}

/** A component whose content is elsewhere keeps its title, and its picture or link. */
export async function markdownOfComponent(
  written: string,
  { name }: Tag,
  html: HtmlConverter,
): Promise<string> {
  const picture = /\s(?:src|img|light)\s*[=:]\s*\{?[^"'}]*?(?:["']([^"']+\.\w+)["']|(\w+)\})/.exec(written);
  const source = picture?.[1] ?? html.imported.get(picture?.[2] ?? '') ?? '';
  if (/\.(?:png|jpe?g|gif|webp|svg|avif)$/i.test(source))
    return html.whole(`<img src="${source}" alt="${attributeOf(written, 'alt') ?? ''}">`);
  const words = wordsOf(written);
  html.unshown.add(name);
  return words;
}

export const targetOf = (written: string): string | undefined =>
  attributeOf(written, 'to') ?? attributeOf(written, 'href');

/** `<code>` may hold links, and Markdown's code may not. */
const withLinksOutside = (html: string): string =>
  html.startsWith('<code>')
    ? html
        .replace(/\[([^[\]]+)\]\(([^()\s"]+)\)/g, '<a href="$2">$1</a>')
        .replace(/(<a\s[^<>]*>)([^<>]*)<\/a>/g, '</code>$1<code>$2</code></a><code>')
        .replace(/<code>(\s*)<\/code>/g, '$1')
    : html;

async function tagEdits(text: string, tag: Tag, page: Page): Promise<Edit[]> {
  const { name, from, to, kind, closer } = tag;
  const written = text.slice(from, to);
  const isOwn = isComponent(tag, page);
  if (isOwn && kind === 'single')
    return [{ from, to, insert: await markdownOfComponent(written, tag, page.html) }];
  // `List<T>` and "<name>" are text.
  if (closer === undefined && (kind !== 'single' || !isKnown(tag) || /^<(?!wbr)\w+>$/.test(written)))
    return [];
  const end = closer?.to ?? to;
  if (closer === undefined || (!isOwn && (literals.test(name) || structures.test(name)))) {
    const markdown = await page.html.whole(
      withLinksOutside(text.slice(from, end).replace(/\n[ \t>]*/g, ' ')),
    );
    return [{ from, to: end, insert: markdown.replace(/\n+/g, '<br>') }];
  }
  const inner = text.slice(to, closer.from);
  if (inner.trim() === '') return [{ from, to: end, insert: anchorsOf(written) + inner }];
  const target = isOwn ? targetOf(written) : undefined;
  const [before, after] =
    target !== undefined
      ? await page.html.marksOf(`<a href="${target}">`, 'a')
      : !isOwn && phrases.test(name)
        ? await page.html.marksOf(written.replace(/\n[ \t>]*/g, ' '), name)
        : [anchorsOf(written), name === 'summary' ? ' ' : ''];
  // Marks must touch their words.
  const [lead, tail] = [inner.length - inner.trimStart().length, inner.length - inner.trimEnd().length];
  return [
    { from, to: to + lead, insert: (lead > 0 ? ' ' : '') + before },
    { from: closer.from - tail, to: end, insert: after + (tail > 0 ? ' ' : '') },
  ];
}
