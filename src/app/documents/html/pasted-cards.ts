/** Reads a formatted list as cards. Its plain text has neither ticks nor links, and hides where an item ends. */
import { marksOf } from '../../../workspace/text/line-marks.ts';
import { shownText } from '../../../workspace/text/shown-text.ts';
import { markdownFromHtml } from './html-to-markdown.ts';
import { doneCard, plainItem, type List } from '../list.ts';

export async function cardsOfHtml(html: string): Promise<List> {
  const { markdown } = await markdownFromHtml(html);
  const entries: { readonly first: string; readonly isDone: boolean; readonly more: string[] }[] = [];
  for (const line of markdown.split('\n').filter(one => one.trim() !== '')) {
    const { indent, sign, box, content } = marksOf(line);
    const last = entries.at(-1);
    if (last !== undefined && sign === '' && indent !== '') last.more.push(line.trim());
    else entries.push({ first: content, isDone: /x/i.test(box), more: [] });
  }
  const items = entries.map(({ first, isDone, more }) => {
    // A title holds no links.
    const links = first.match(/\[(?:\\.|[^[\]\\])+\]\([^()]+\)/g) ?? [];
    return {
      ...plainItem(shownText(first, { labels: 'all' }).text.trim()),
      ...(isDone && doneCard),
      rest: [...more, ...links].map(line => ['', line] as const),
      isMarkdown: true,
    };
  });
  return { title: '', items, remarks: [] };
}
