/** The headings of a page, with the names by which links reach them. These are GitHub's slugs. */
import { foldedWords } from '../../base/text-match.ts';
import { shownInline } from './shown-text.ts';
import { pageParser } from './syntax/parser.ts';

export interface Heading {
  readonly from: number;
  readonly to: number;
  readonly level: number;
  /** Without Markdown. */
  readonly title: string;
  /** Unique in its page. */
  readonly slug: string;
}

export const slugOf = (title: string): string =>
  title
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-');

/** Most of the time of a parse goes into inline marks, which do not decide what is a heading. */
const blockParser = pageParser();
blockParser.parseInline = () => [];

export function headingsOf(text: string): Heading[] {
  const headings: Heading[] = [];
  const counts = new Map<string, number>();
  blockParser.parse(text).iterate({
    enter({ name, from, to, node }) {
      const level = /Heading(\d)$/.exec(name)?.[1];
      if (level === undefined) return name !== 'Table';
      const marks = node.getChildren('HeaderMark');
      const start = marks.find(mark => mark.from === from)?.to ?? from;
      const end = marks.find(mark => mark.from > from)?.from ?? to;
      const title = shownInline(text.slice(start, end).replace(/\s+/g, ' ').trim()).text.trim();
      const slug = slugOf(title);
      const count = counts.get(slug) ?? 0;
      counts.set(slug, count + 1);
      if (title !== '')
        headings.push({
          from,
          to,
          level: Number(level),
          title,
          slug: count ? `${slug}-${String(count)}` : slug,
        });
      return false;
    },
  });
  return headings;
}

/**
 * The heading that another program would have called `name`. Programs differ in what they do with signs and
 * accents, and some let the author name a place: `{#name}`, `<a id="name">`.
 */
export function headingLike(text: string, headings: readonly Heading[], name: string): Heading | undefined {
  const letters = (one: string): string => foldedWords(one).join('');
  // Outline begins each name with `h-`.
  const alike = [name, name.replace(/^h-/, '')]
    .map(letters)
    .flatMap(wanted => headings.find(({ slug }) => letters(slug) === wanted) ?? [])[0];
  if (alike !== undefined) return alike;
  const at = Math.max(...[`{#${name}}`, `id="${name}"`, `name="${name}"`].map(one => text.indexOf(one)));
  // An anchor stands in its heading, just above it, or else in its section.
  const lineEnd = text.indexOf('\n', at);
  return at < 0 ? undefined : headings.findLast(({ from }) => from <= (lineEnd < 0 ? at : lineEnd + 2));
}
