/**
 * The block structure of a few lines. The page's parser needs a whole list or table, and has no answer for a
 * line that a merge has broken. This needs only the neighbouring lines. A prefix is the markup that begins a
 * line, such as `> - `, and a unit is one UTF-16 code unit.
 */
import type { Lines } from './lines.ts';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { isDelimiterRow, pipesIn } from '../../../space/tables/syntax.ts';
import { linesOf, textOf, type Unit } from './roles.ts';
import { marksOf, prefixOf } from '../../text/line-marks.ts';

export const fenceOf = (line: string): string | undefined =>
  /^\s*(`{3,}(?!.*`)|~{3,})/.exec(line.slice(prefixOf(line).length))?.[1];
export const isRule = (line: string): boolean => /^ {0,3}-{3,}\s*$/.test(line);
export const isRow = (line: string): boolean => /^\s*\||(?<!\\)\|\s*$/.test(line);
/** `[label]:`, but not a footnote. */
export const definitionPattern = /^ {0,3}(\[[^[\]^][^[\]]*\]):/;

/** Where the text of an outermost bullet begins. */
const bulletColumn = 2;

export interface Line {
  readonly units: readonly Unit[];
  readonly type: 'text' | 'row' | 'rule' | 'opening-fence' | 'code' | 'closing-fence';
  readonly prefix: string;
  /** It goes on with the paragraph of the line above. */
  readonly continues: boolean;
  /** Why Markdown does not read its prefix or rule as one. */
  readonly obstacle: 'indentation' | 'paragraph' | undefined;
}

/** The first line must not be inside code. */
export function layoutOf(all: readonly Unit[]): Line[] {
  let fence: string | undefined;
  /** The column at which the last block's content began, and its depth in quotes. */
  let column = Infinity;
  let depth = 0;
  let isInParagraph = false;
  let isInTable = false;
  const lines = linesOf(all);
  const texts = lines.map(textOf);
  return lines.map((units, n): Line => {
    const text = texts[n] ?? '';
    const plain = { units, prefix: '', continues: false, obstacle: undefined };
    const found = fenceOf(text);
    if (fence !== undefined) {
      if (!found?.startsWith(fence) || !/^[\s>]*[`~]+\s*$/.test(text)) return { ...plain, type: 'code' };
      fence = undefined;
      return { ...plain, type: 'closing-fence' };
    }
    const wasInParagraph = isInParagraph;
    isInParagraph = false;
    fence = found;
    if (found !== undefined) return { ...plain, type: 'opening-fence' };
    if (isRule(text))
      return {
        ...plain,
        type: 'rule',
        obstacle: wasInParagraph && column + depth === 0 ? 'paragraph' : undefined,
      };

    const prefix = prefixOf(text);
    const { quotes, box, heading } = marksOf(prefix);
    const marker = prefix.slice(quotes.length);
    const indent = text.slice(quotes.length).search(/[^ ]|$/);
    const quoteDepth = quotes.split('>').length - 1;
    const isEmpty = text.slice(prefix.length).trim() === '';
    isInTable = text.includes('|') && (isInTable || isDelimiterRow(texts[n + 1] ?? ''));
    const type = isInTable || isRow(text) ? 'row' : 'text';
    const continues = wasInParagraph && type === 'text' && !isEmpty && marker === '' && quoteDepth <= depth;
    // Only the number 1 can begin a numbered list directly below a paragraph.
    const number = parseInt(marker, 10);
    const isWeak = !Number.isNaN(number) && number !== 1;
    let obstacle: Line['obstacle'];
    if (marker !== '' && indent >= column + 4) obstacle = 'indentation';
    else if (
      isWeak &&
      wasInParagraph &&
      (quoteDepth === depth ? indent >= column || column === bulletColumn : quoteDepth < depth)
    )
      obstacle = 'paragraph';
    isInParagraph = type === 'text' && !marker.includes('#') && (!isEmpty || marker.includes('['));
    if (!continues && text.trim() !== '') {
      column = marker.length - box.length - heading.length || (indent > 1 ? indent : 0);
      depth = quoteDepth;
    }
    return { units, type, prefix, continues, obstacle };
  });
}

/** The paragraphs and cells, without prefixes and pipes: what inline markup cannot reach out of. */
export function passagesOf(lines: readonly Line[]): Unit[][] {
  const passages: Unit[][] = [];
  for (const { units, type, prefix, continues } of lines) {
    if (type !== 'text' && type !== 'row') continue;
    const pipes = new Set(type === 'row' ? pipesIn(textOf(units)) : []);
    if (!continues) passages.push([]);
    for (const [at, unit] of units.entries())
      if (pipes.has(at)) passages.push([]);
      else if (at >= prefix.length) passages.at(-1)?.push(unit);
  }
  return passages;
}

const contextLinesMax = 12;

/** The lines of a range, and those around it whose markup can depend on them. */
export function withContext(doc: Lines, { from, to }: TextSpan): TextSpan {
  const edge = (at: number, step: 1 | -1) => {
    let line = doc.lineAt(at);
    if (isRow(line.text)) return line;
    for (let count = 0; count < contextLinesMax && line.number !== (step < 0 ? 1 : doc.lines); count++) {
      const wasBlank = line.length === 0;
      line = doc.line(line.number + step);
      if (isRow(line.text) || (line.length === 0 && !wasBlank && count > 0)) break;
    }
    return line;
  };
  return { from: edge(from, -1).from, to: edge(to, 1).to };
}

/** Whether nothing but the line's prefix is before this position. */
export function beginsLine(doc: Lines, at: number): boolean {
  const { from, text } = doc.lineAt(at);
  return text.slice(prefixOf(text).length, at - from).trim() === '';
}

export const isEmptyLine = ({ text }: { readonly text: string }): boolean => text === '' || text === '\r';
