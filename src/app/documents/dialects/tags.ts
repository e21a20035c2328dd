/** Finds the tags of HTML and JSX in Markdown, and pairs them. */

export interface Tag {
  readonly name: string;
  readonly from: number;
  readonly to: number;
  readonly kind: 'open' | 'close' | 'single';
  closer?: Tag;
}

const tagUnitsMax = 20_000;
const empty = /^(?:area|br|col|embed|hr|img|input|link|meta|source|track|wbr)$/i;

/** Replaces all but line breaks, so that no position moves. */
export const blanked = (text: string): string => text.replace(/[^\n]/g, '\0');

/** A first guess at where code is, for what must be known before the text is parsed. */
export const withoutCode = (text: string): string =>
  text.replace(
    /^[ \t>]*(?:[-*+] +|\d+\. +)?(`{3,}|~{3,})[^`\n]*\n[^]*?(?:^[ \t>]*\1[`~]*[ \t]*$|(?![^]))|(?<!`)(`+)[^`\n].{0,2000}?(?<!`)\2(?!`)|<!--[^]*?(?:-->|(?![^]))/gm,
    blanked,
  );

/** The position behind the `>`, or -1. In JSX an attribute may hold code in braces. */
function endOfTag(text: string, start: number): number {
  let depth = 0;
  for (let at = start; at < Math.min(text.length, start + tagUnitsMax); at++) {
    const sign = text.charAt(at);
    if (sign === '{') depth++;
    else if (sign === '}') depth--;
    else if (depth > 0) continue;
    else if (sign === '>') return at + 1;
    else if (/["']/.test(sign) && /= ?$/.test(text.slice(at - 2, at))) at = text.indexOf(sign, at + 1);
    else if (!/[\w\s=:./#%-]/.test(sign)) return -1;
    if (at < 0) return -1;
  }
  return -1;
}

/** By where they begin. `visible`: the text with its code blanked. */
export function tagsIn(text: string, visible: string): ReadonlyMap<number, Tag> {
  const tags = new Map<number, Tag>();
  const open = new Map<string, Tag[]>();
  const start = /(?<!(?<!\\)\\)<(\/?)([a-z][\w.-]*)(?=[\s/>])/gi;
  for (let found = start.exec(visible); found !== null; found = start.exec(visible)) {
    const { index: from, 1: slash, 2: name = '' } = found;
    const to = endOfTag(text, start.lastIndex);
    if (to < 0) continue;
    start.lastIndex = to;
    const kind = slash === '/' ? 'close' : text[to - 2] === '/' || empty.test(name) ? 'single' : 'open';
    const tag: Tag = { name, from, to, kind };
    tags.set(from, tag);
    const waiting = open.get(name) ?? [];
    open.set(name, waiting);
    const opener = kind === 'close' ? waiting.pop() : undefined;
    if (opener !== undefined) opener.closer = tag;
    if (kind === 'open') waiting.push(tag);
  }
  return tags;
}

/** `written`: an opening tag. */
export const attributeOf = (written: string, name: string): string | undefined =>
  new RegExp(String.raw`\s${name}\s*=\s*\{?(?:"([^"]*)"|'([^']*)'|([^\s>{}]+))`)
    .exec(written)
    ?.slice(1)
    .find(Boolean);

const namesOf = (names: string): RegExp => new RegExp(`^(?:${names.replaceAll(' ', '|')})$`, 'i');

/** These only group what is in them, which is Markdown. */
export const wrappers = namesOf(
  'article aside center details div figcaption figure footer header main nav p section summary',
);
/** These are converted whole. */
export const structures = namesOf(
  'blockquote dl form h[1-6] head hr iframe link meta ol pre script style table ul',
);
/** Within a line, these are converted with their content as it is written. */
export const literals = namesOf(
  'audio canvas code embed iframe input kbd math object picture samp script style sub sup svg tt video',
);
export const phrases = namesOf(
  'a abbr b big button cite del em font i img ins label mark q s small span strike strong u var wbr',
);
