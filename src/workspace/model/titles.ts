/** Derives a title for a document that has none of its own. */
import { shorten, truncate } from '../../base/shorten.ts';
import { shownText } from '../text/shown-text.ts';
import { frontMatterEnd } from './front-matter.ts';

/** Each keystroke asks for its page's title, and few change that line. */
let lastParsed: { readonly start: string; readonly text: string | undefined } | undefined;

/** The text of a line without its Markdown marks; undefined: it has none. */
function plainTextOf(line: string): string | undefined {
  // A line may be as long as a book.
  const start = truncate(line, 400);
  if (lastParsed?.start !== start) lastParsed = { start, text: parsePlainText(start) };
  return lastParsed.text;
}

function parsePlainText(start: string): string | undefined {
  const markdown = start
    .trim()
    // Other programs' links and tags, in an imported page.
    .replace(/\[\[(?:[^[\]|]*\|)?([^[\]]*)\]\](?!\()/g, '$1')
    .replace(/(?<!\\)<\/?(?:a|b|i|em|img|span|strong)\b[^>]*>/g, '')
    // The cut may have taken the end of an address.
    .replace(/\]\([^)]*$/, ']()');
  const textWith = (labels: 'links' | 'all'): string => shownText(markdown, { labels }).text.trim();
  const plain = textWith('links') || (markdown.lastIndexOf('![') === 0 ? textWith('all') : '');
  return /[\p{L}\p{N}]/u.test(plain) ? plain : undefined;
}

/** As many lines as another program writes above a page for itself. */
const aboveMax = 2000;
const fence = /^(?:---|\+\+\+|\.\.\.)\s*$/;

/**
 * The first heading or line, or the title that another program wrote above them. Reads no further
 * than necessary.
 */
export function titleOf(lines: Iterable<string>): string {
  /** The first lines, as long as they may be front matter. */
  let above: string[] | undefined = [];
  const first = (): string | undefined => above?.map(plainTextOf).find(one => one !== undefined);
  for (const line of lines) {
    if (above !== undefined && above.length < aboveMax && (above.length > 0 || fence.test(line))) {
      above.push(line);
      if (above.length === 1 || !fence.test(line)) continue;
      const text: string = above.join('\n');
      const title = frontMatterEnd(text) === 0 ? first() : nameIn(text);
      above = undefined;
      if (title !== undefined) return shortened(title);
      continue;
    }
    const title = first() ?? plainTextOf(line);
    if (title !== undefined) return shortened(title);
    above = undefined;
  }
  // Only its beginning may have been read.
  return shortened(nameIn(above?.join('\n') ?? '') ?? first() ?? 'Untitled');
}

/** What YAML or TOML calls the title. */
const nameIn = (text: string): string | undefined =>
  /^title\s*[:=][ \t]*(["']?)(.*\S)\1[ \t]*$/m.exec(text)?.[2];

const shortened = (title: string): string => shorten(title, 80);

/** How far into a page to look for its title, in UTF-16 units. */
export const titleUnits = 400;
/** Front matter is no part of that, up to this length. */
const frontMatterUnitsMax = 64 * 1024;

export function titleOfPage(page: { start(length: number): string }): string {
  const above = fence.test(page.start(3)) ? frontMatterEnd(page.start(frontMatterUnitsMax)) : 0;
  // Two more units show whether the last character is whole.
  return titleOf(truncate(page.start(above + titleUnits + 2), above + titleUnits).split('\n'));
}
