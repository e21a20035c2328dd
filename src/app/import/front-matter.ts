/**
 * Reads the title from the front matter that Obsidian, Jekyll, Hugo and Joplin write above a page. The front
 * matter stays in the text, so that an export reproduces it; no page shows it.
 */
import { parse } from 'yaml';
import { frontMatterEnd } from '../../workspace/model/front-matter.ts';
import { marksOf } from '../../workspace/text/line-marks.ts';
import { shownText } from '../../workspace/text/shown-text.ts';
import { textsOf, valuesOf } from '../documents/json-values.ts';

/** Longer than any list of names and tags. */
const unitsMax = 64 * 1024;

export interface FrontMatter {
  /** Where the page's own text begins. */
  readonly end: number;
  /** Empty if it has none. */
  readonly title: string;
  /** Other names by which links find the page. */
  readonly aliases: readonly string[];
}

export function frontMatterOf(text: string): FrontMatter {
  const end = frontMatterEnd(text);
  if (end === 0) return logseqProperties(text);
  const source = text.slice(text.indexOf('\n') + 1, text.lastIndexOf('\n', end - 1)).slice(0, unitsMax);
  const { title, aliases } = (text.startsWith('+') ? tomlNames : yamlNames)(source);
  return { end: end + 1, title: title.trim(), aliases };
}

const namesIn = (list: string): string[] =>
  list
    .split(',')
    .map(name => name.replace(/^[\s["']+|[\s\]"']+$/g, ''))
    .filter(Boolean);

function yamlNames(source: string): Omit<FrontMatter, 'end'> {
  // Titles with a colon are common, and no YAML.
  const plain = /^title:[ \t]*(.*)$/m.exec(source)?.[1] ?? '';
  try {
    // Here all values are text: a title may look like a date or a number.
    const { title, aliases, alias, slug, permalink, id } = valuesOf(
      parse(source, { schema: 'failsafe', logLevel: 'silent' }),
    );
    return {
      title: typeof title === 'string' ? title : plain,
      aliases: [aliases, alias, slug, permalink, id].flatMap(names =>
        typeof names === 'string' ? namesIn(names.replace(/^\/|\/$/g, '')) : textsOf(names),
      ),
    };
  } catch {
    return { title: plain, aliases: namesIn(/^alias(?:es)?:(.*)$/m.exec(source)?.[1] ?? '') };
  }
}

const tomlNames = (source: string): Omit<FrontMatter, 'end'> => ({
  title: /^title\s*=\s*(["'])(.*)\1\s*$/m.exec(source)?.[2] ?? '',
  aliases: namesIn(/^aliases\s*=(.*)$/m.exec(source)?.[1] ?? ''),
});

/** Logseq writes `key:: value` in the first lines, which pages show. */
function logseqProperties(text: string): FrontMatter {
  const [lines = ''] = /^(?:(?:- | {2})?[\w-]+:: .*(?:\n|$))+/.exec(text.slice(0, unitsMax)) ?? [];
  const valueOf = (key: string): string =>
    new RegExp(`^[- ]*${key}:: (.*)$`, 'mi').exec(lines)?.[1]?.trim() ?? '';
  return { end: 0, title: valueOf('title'), aliases: namesIn(valueOf('alias')) };
}

/** What links may call a page besides its file's name: its title, its aliases and its first heading. */
export function namesOfPage(text: string): readonly string[] {
  const { end, title, aliases } = frontMatterOf(text);
  const lines = text
    .slice(end, end + unitsMax)
    .split(/\r?\n/)
    .map(marksOf);
  const first = lines.find(one => one.heading !== '' && one.content !== '' && one.quotes + one.indent === '');
  const heading = first?.content.slice(0, 400) ?? '';
  return [title, ...aliases, heading, shownText(`# ${heading}`, { labels: 'all' }).text];
}
