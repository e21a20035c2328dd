/**
 * The marks with which Markdown begins a line: `> `, `- [ ] `, `1. `, `## `. The parser needs a whole page, and has
 * no answer for a line that an edit or a merge has broken, so code that edits single lines reads them here.
 */

const sign = String.raw`(?:[-*+]|\d{1,9}[.)])`;
const box = String.raw`\[[ xX]\]`;
const hashes = '#{1,6}';

const prefixPattern = new RegExp(
  String.raw`^(?:[ \t]*(?:> ?|${sign}[ \t])){0,20}(?:(?<=[-*+.)][ \t]) *${box} | {0,3}${hashes}[ \t])?`,
);
/** All marks of a line, however they are nested, with one blank after the last. */
export const prefixOf = (line: string): string => prefixPattern.exec(line)?.[0] ?? '';

/** Finds one whole prefix among the remains of several. */
export const wholePrefix = new RegExp(`(?:> )?(?: *${sign} (?:${box} )?|${hashes} )|> `);

/** The inside of a task's box. Concurrent ticks and undos can leave any number of characters there. */
export const boxContent = /(?<=\[)[ xX]*(?=\])/g;

const boxPattern = new RegExp(`^${box}$`);
export const isBox = (text: string): boolean => boxPattern.test(text);

export type ListKind = 'list' | 'numbered' | 'checklist';

/** The strings are the parts of the line, in this order. Each may be empty. */
export interface LineMarks {
  readonly quotes: string;
  readonly indent: string;
  /** `-`, `12.` */
  readonly sign: string;
  readonly gap: string;
  /** With the blanks after it, as is `heading`. */
  readonly box: string;
  readonly heading: string;
  readonly content: string;
  readonly kind: ListKind | undefined;
  /** As it is stored. Only that of a list's first item counts. */
  readonly number: number | undefined;
  /** The offset of the box, or of what stands in its place. */
  readonly boxAt: number;
}

const marksPattern = new RegExp(
  String.raw`^((?: {0,3}> ?)*)([ \t]*)(?:(${sign})([ \t]+)(${box}[ \t]+)?)?(${hashes}[ \t]+)?`,
);

export function marksOf(line: string): LineMarks {
  const [all = '', quotes = '', indent = '', sign = '', gap = '', box = '', heading = ''] =
    marksPattern.exec(line) ?? [];
  const number = sign.length > 1 ? parseInt(sign, 10) : undefined;
  const kind = box ? 'checklist' : number !== undefined ? 'numbered' : sign ? 'list' : undefined;
  const boxAt = all.length - box.length - heading.length;
  return { quotes, indent, sign, gap, box, heading, content: line.slice(all.length), kind, number, boxAt };
}

/** Keeps a line of text from beginning with marks. A bare mark counts, since it would be an empty item. */
export const escapeMarks = (line: string): string =>
  prefixOf(`${line.trimEnd()} `) === '' ? line : line.replace(/[^\s\d]/, '\\$&');

/** The numbers of the nested items that a line begins. `end`: the offset after the full stop. */
export const itemNumbersOf = (line: string): { digits: string; from: number; end: number }[] =>
  [...prefixOf(line).matchAll(/\d+/g)].map(({ index, 0: digits }) => ({
    digits,
    from: index,
    end: index + digits.length + 1,
  }));

/** What someone has typed who is beginning a list: `-` or `1. `. */
export function isEmptyFirstItem(line: string): boolean {
  const { sign, number } = marksOf(line);
  return line.trimEnd() === '-' || (number === 1 && line.trimEnd() === sign);
}
