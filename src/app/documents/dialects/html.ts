/** Converts the HTML in a Markdown page, by the converter that pastes use. */
import { formulaAt } from '../../../space/pages/formula-rule.ts';
import { anchor } from './anchors.ts';
import { attributeOf } from './tags.ts';

export type MarkdownOfHtml = (html: string) => Promise<string>;

/** Stands for Markdown that passes through the converter untouched. */
const slot = (n: number): string => `\ufdd2${String(n)}\ufdd3`;

export class HtmlConverter {
  /** What had no counterpart: the names of tags and components. */
  readonly unshown = new Set<string>();
  /** MDX imports a picture under a name. */
  readonly imported = new Map<string, string>();
  readonly #read: MarkdownOfHtml;
  readonly #known = new Map<string, string>();

  constructor(read: MarkdownOfHtml) {
    this.#read = read;
  }

  /** What stands before and behind the content of this tag in Markdown. */
  async marksOf(tag: string, name: string): Promise<readonly [string, string]> {
    const [before = '', after = ''] = (await this.#convert(`${tag}${slot(0)}</${name}>`)).split(slot(0));
    return [anchorsOf(tag) + before, after];
  }

  /** The links and formulas that Markdown has in it are kept. */
  async whole(written: string): Promise<string> {
    const html = written.replace(
      /^[ \t]*(`{3,})(\w*).*\n([^]*?)\n[ \t]*\1/gm,
      (_, _fence, language: string, code: string) =>
        `<pre><code class="language-${language}">${code.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</code></pre>`,
    );
    const kept: string[] = [];
    let short = '';
    let end = 0;
    const parts =
      /<(pre|code|kbd|script|style)\b[^]*?<\/\1>|<[a-z/][^<>]*>|(!?\[[^[\]\n]*\]\([^()\n]*\)|`[^`\n]+`|\*\*[^*<\n]+\*\*|\$)/gi;
    for (let found = parts.exec(html); found !== null; found = parts.exec(html)) {
      const length = found[2] === '$' ? formulaAt(html, found.index) : found[2]?.length;
      if (length === undefined) continue;
      short += html.slice(end, found.index) + slot(kept.length);
      parts.lastIndex = end = found.index + length;
      kept.push(html.slice(found.index, end).replace(/\s*\n\s*/g, ' '));
    }
    const markdown = (await this.#convert(short + html.slice(end))).replace(/^.*\ufdd2.*$/gm, line =>
      line.replace(/\ufdd2(\d+)\ufdd3/g, (_, n: string) => {
        const written = kept[Number(n)] ?? '';
        return line.startsWith('|') ? written.replace(/(?<!\\)\|/g, '\\|') : written;
      }),
    );
    for (const [, name = ''] of html.matchAll(/<(script|svg|canvas|form)\b/gi))
      this.unshown.add(name.toLowerCase());
    for (const [tag, name = ''] of html.matchAll(/<(iframe|video|audio|embed|object)\b[^]*?(?:<\/\1>|$)/gi))
      if (!/["']https?:/.test(tag)) this.unshown.add(name.toLowerCase());
    return anchorsOf(html) + markdown;
  }

  async #convert(written: string): Promise<string> {
    const html = written
      .replace(/\s([\w-]+)=\{((?:[^{}]|\{[^{}]*\})*)\}/g, (_, name: string, code: string) => {
        const value = this.imported.get(code) ?? /(["'`])([^"'`]*)\1/.exec(code)?.[2];
        return value === undefined || name === 'style' ? '' : ` ${name}="${value}"`;
      })
      .replace(/\{\s*(["'`])((?:(?!\1)[^<])*)\1\s*\}/g, '$2')
      .replace(/<([a-z]+)\b([^<>]*)\/>/g, (all, name: string, rest: string) =>
        name === 'br' ? all : `<${name}${rest}></${name}>`,
      )
      // The converter keeps links to files, and drops those to a part that it does not see.
      .replace(/(\shref\s*=\s*["']?)#/gi, '$1./#');
    let markdown = this.#known.get(html);
    if (markdown === undefined) {
      markdown = (await this.#read(html)).trim().replaceAll('](./#', '](#');
      this.#known.set(html, markdown);
    }
    return markdown;
  }
}

export const anchorsOf = (html: string): string =>
  [...html.matchAll(/<(\w+)\s[^<>]*>/g)]
    .map(([tag, name]) =>
      anchor(attributeOf(tag, 'id') ?? (name === 'a' ? attributeOf(tag, 'name') : undefined)),
    )
    .join('');
