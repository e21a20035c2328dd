/** Places that their authors have named. While a page is translated, each name stays in the text as a marker. */
import { headingsOf } from '../../../workspace/text/headings.ts';

/** These code points are noncharacters, which Unicode sets aside for a program's own use. */
const marker = /\ufdd0([^\ufdd0\ufdd1]*)\ufdd1/g;
export const anchor = (name: string | undefined): string => (name === undefined ? '' : `\ufdd0${name}\ufdd1`);

/** The text without markers, and by their names the slug of the heading that has one, follows it directly, or is above it. */
export function withoutAnchors(marked: string): { text: string; anchors: Record<string, string> } {
  const places: [name: string, at: number][] = [];
  let removed = 0;
  const text = marked.replace(marker, (all, name: string, at: number) => {
    places.push([name, at - removed]);
    removed += all.length;
    return '';
  });
  const headings = places.length === 0 ? [] : headingsOf(text);
  const anchors = places.flatMap(([name, at]) => {
    const beginsLine = /(?:^|\n)[ \t>]*$/.test(text.slice(Math.max(0, at - 40), at));
    const next = at + (beginsLine ? text.slice(at, at + 200).search(/[^\s>]|$/) : 0);
    const heading = headings.findLast(({ from }) => from <= next);
    return heading === undefined ? [] : [[name, heading.slug] as const];
  });
  return { text, anchors: Object.fromEntries(anchors) };
}
