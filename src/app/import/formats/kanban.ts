/**
 * A board of Obsidian's Kanban plugin: Markdown with a heading for each lane and a list item for each
 * card, then the archive below `***`, and a comment with the settings.
 */
import { frontMatterEnd } from '../../../workspace/model/front-matter.ts';
import { marksOf } from '../../../workspace/text/line-marks.ts';
import { boardOf } from '../../documents/incoming-board.ts';
import type { BoardContent, IncomingCard } from '../../documents/incoming.ts';
import { Refusal } from '../member.ts';

/** Also if the file ends within its front matter. */
export const isKanban = (text: string): boolean =>
  text.startsWith('---') && /^kanban-plugin:/m.test(text.slice(0, frontMatterEnd(text) || 40));

const tags = /(?<=^|\s)#([\p{L}\p{M}\p{N}_/-]*[\p{L}_][\p{L}\p{M}\p{N}_/-]*)/gu;
/** The plugin's own dates, and those of the Tasks and Dataview plugins. */
const date = /(?<!@)@\{([^{}]+)\}|@\[\[([^[\]]+)\]\]|📅 ?(\d{4}-\d\d-\d\d)|\[due:: ?([^[\]]+)\]/u;

function cardOf(lines: readonly string[], isArchived: boolean): IncomingCard {
  const [item = ''] = lines;
  // Obsidian allows any character in a box.
  const [, box = ' ', first = ''] = /^(?:\[(.)\] ?)?(.*)$/su.exec(item.slice(marksOf(item).boxAt)) ?? [];
  let text = [first, ...lines.slice(1).map(line => line.replace(/^(?:\t| {1,4})/, ''))]
    .join('\n')
    .replace(/<br\s*\/?>/g, '\n')
    .replace(/ \^[\w-]+$/m, '');
  const found = date.exec(text);
  // A date in another format stays in the text.
  const due = found?.slice(1).find(day => /^\d{4}-\d\d-\d\d$/.test(day) && !Number.isNaN(Date.parse(day)));
  if (found !== null && due !== undefined) text = text.replace(found[0], '');
  const [line = '', ...rest] = text.split('\n');
  const links = line.match(/!?\[\[[^[\]]+\]\]|\[[^[\]]+\]\([^()]+\)/g) ?? [];
  const title = line
    .replace(tags, '')
    .replace(/@@\{([^{}]+)\}/, '$1')
    .replace(/!?\[\[(?:[^[\]|]+\|)?([^[\]]+)\]\]|\[([^[\]]+)\]\([^()]+\)|\*\*([^*]+)\*\*/g, '$1$2$3')
    .replace(/\s+/g, ' ')
    .trim();
  return {
    title: title || line.trim(),
    // A title holds no links.
    note: [
      rest
        .join('\n')
        .replace(/^\s*\n/, '')
        .trimEnd(),
      ...links,
    ]
      .filter(Boolean)
      .join('\n\n'),
    tags: [...[...text.matchAll(tags)].map(([, tag = '']) => tag), ...(/x/i.test(box) ? ['done'] : [])],
    people: [],
    ...(due !== undefined && { due }),
    ...(/x/i.test(box) && { isDone: true }),
    ...(isArchived && { isArchived }),
  };
}

export function readKanban(text: string): { content: BoardContent } {
  const start = frontMatterEnd(text);
  const [body = '', settings] = text.slice(start).split(/^%% kanban:settings\s*/m);
  const [, json] = /^```\w*\n([^]*?)\n```\s*%%/.exec(settings ?? '```\n{}\n```%%') ?? [];
  if (start === 0 || json === undefined) throw new Refusal('damaged');
  const lanes: { title: string; isArchive: boolean; items: string[][] }[] = [];
  let isArchive = false;
  for (const line of body.split('\n')) {
    const { quotes, indent, sign, heading, content } = marksOf(line);
    const isOutermost = quotes + indent === '';
    const isCard = isOutermost && sign.length === 1;
    const item = lanes.at(-1)?.items.at(-1);
    if (isOutermost && sign === '' && heading !== '')
      lanes.push({ title: content.replace(/<br>/g, ' ').trim(), isArchive, items: [] });
    else if (/^\*\*\*\s*$/.test(line)) isArchive = true;
    else if (item !== undefined && !isCard) item.push(line);
    // A bold word below the heading marks the lane of completed cards.
    else if (line.trim() !== '' && !/^\*\*[^*]+\*\*\s*$/.test(line)) {
      if (lanes.length === 0) lanes.push({ title: '', isArchive, items: [] });
      lanes.at(-1)?.items.push([isCard ? line : `- ${line}`]);
    }
  }
  const columns = lanes.map(lane => ({
    title: lane.title,
    cards: lane.items.map(item => cardOf(item, lane.isArchive)),
  }));
  return { content: boardOf(columns) };
}
