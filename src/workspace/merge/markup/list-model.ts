/**
 * The one model of lists: each item's kind, depth and number, and each list's start.
 *
 * Markdown has no levels: an item belongs to the one above whose text begins no further right than the item's own
 * mark. So `- a` accepts children from the third column, `1. a` from the fourth and `10. a` from the fifth. It also
 * has no start apart from the first item's number. Unlike the parser, this reads a list that an edit has left
 * with a wrong number or indentation, so that those can be put right.
 */
import type { Line, Lines } from './lines.ts';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { marksOf, type LineMarks } from '../../text/line-marks.ts';
import { fenceOf, isRow, isRule } from './layout.ts';

export interface ListItem {
  readonly line: Line;
  readonly marks: LineMarks;
  /** Its further lines of text, without those of its children. */
  readonly more: Line[];
  /** The end of its last line, children included. */
  to: number;
  readonly parent: ListItem | undefined;
  /** The sibling above, of any kind. */
  readonly previous: ListItem | undefined;
  /** 0 for an item without a parent. */
  readonly depth: number;
  /** The columns of its sign and of its text, after any quotes. */
  readonly indent: number;
  readonly inner: number;
  /** Shared by all items of one list. */
  readonly list: { readonly start: number };
  /** Its index in that list. A numbered item shows `list.start + index`. */
  readonly index: number;
}

/** A tab goes to the next column that is a multiple of four. */
export function widthOf(blanks: string): number {
  let width = 0;
  for (const blank of blanks) width += blank === '\t' ? 4 - (width % 4) : 1;
  return width;
}

/** From the sign to the text. After more than four blanks the text is code, and only the first one counts. */
export const signWidthOf = ({ sign, gap, box, content }: LineMarks): number =>
  sign.length + (gap.length <= 4 && box + content !== '' ? gap.length : 1);

/** Another bullet, or another sign after the number, begins another list. */
export const continuesList = (above: LineMarks | undefined, { sign }: LineMarks): boolean =>
  above?.sign.at(-1) === sign.at(-1);

/** Bounds the work of one keystroke in a numbered list, whose first item decides every number. */
const linesMax = 2000;
/** So many lines of prose, or outermost bullets, are all the context that an edit of a list needs. */
const contextMax = 20;

/** The next line in this direction that no list reaches across, or beyond which a list has no bearing on `at`. */
function edgeOf(doc: Lines, at: number, step: 1 | -1): number {
  const start = doc.lineAt(at).number;
  let number = start;
  let proseLines = 0;
  let bullets = 0;
  while (number !== (step < 0 ? 1 : doc.lines) && Math.abs(number - start) < linesMax) {
    number += step;
    const { text } = doc.line(number);
    const { sign, indent, quotes } = marksOf(text);
    const isAtMargin = /^[^\s>]/.test(text) && sign === '';
    if (isAtMargin && fenceOf(text) !== undefined) return number - step;
    if (isAtMargin && number > 1 && doc.line(number - 1).length === 0) break;
    proseLines = sign === '' && indent === '' && text !== '' ? proseLines + 1 : 0;
    if (sign.length === 1 && quotes + indent === '') bullets++;
    if (proseLines > contextMax || bullets > contextMax) break;
  }
  return number;
}

/** The items of the lists in and around a range that begins outside code, in the order of their lines. */
export function listItemsAround(doc: Lines, { from, to }: TextSpan): ListItem[] {
  const items: ListItem[] = [];
  /** The last item and its ancestors, outermost first. */
  let open: ListItem[] = [];
  let fence: string | undefined;
  let isBelowText = false;
  for (let number = edgeOf(doc, from, -1), last = edgeOf(doc, to, 1); number <= last; number++) {
    const line = doc.line(number);
    const marks = marksOf(line.text);
    const wasBelowText = isBelowText;
    isBelowText = /[^\s>]/.test(line.text);
    if (!isBelowText) continue;
    if (open[0]?.marks.quotes.split('>').length !== marks.quotes.split('>').length) open = [];
    const indent = widthOf(marks.indent);
    const ancestors = open.filter(({ inner }) => inner <= indent);
    const found = fenceOf(line.text);
    if (marks.sign !== '' && fence === undefined) {
      const depth = ancestors.length;
      const previous = open[depth];
      const place =
        previous && continuesList(previous.marks, marks)
          ? { list: previous.list, index: previous.index + 1 }
          : { list: { start: marks.number ?? 1 }, index: 0 };
      const inner = indent + signWidthOf(marks);
      const item = {
        line,
        marks,
        more: [],
        to: line.to,
        parent: ancestors.at(-1),
        previous,
        depth,
        indent,
        inner,
        ...place,
      };
      items.push(item);
      open = [...ancestors, item];
    } else {
      // Text directly below an item belongs to it, however it is indented.
      const isLazy = wasBelowText && !marks.heading && !found && !isRow(line.text) && !isRule(line.text);
      if (!isLazy) open = ancestors;
      open.at(-1)?.more.push(line);
    }
    if (fence === undefined) fence = found;
    else if (found?.startsWith(fence)) fence = undefined;
    for (const item of open) item.to = line.to;
  }
  return items;
}

/** The item to which the text of this line belongs. */
export const itemOf = (items: readonly ListItem[], { number }: Line): ListItem | undefined =>
  items.find(({ line, more }) => line.number === number || more.some(one => one.number === number));

export const listItemAt = (doc: Lines, line: Line): ListItem | undefined =>
  itemOf(listItemsAround(doc, line), line);

/** The number of an item that follows `previous`. */
export const numberAfter = (previous: ListItem | undefined): number =>
  previous?.marks.number === undefined ? 1 : previous.list.start + previous.index + 1;

/** The marks of the item that comes `distance` items after this one. */
export function nextMarks(item: ListItem, distance = 1): string {
  const { quotes, indent, sign, number, box } = item.marks;
  const next = number === undefined ? sign : String(numberAfter(item) + distance - 1) + sign.slice(-1);
  return quotes + indent + next + ' '.repeat(item.inner - item.indent - sign.length) + (box && '[ ] ');
}

/** One change, or none. */
type LineChange = { readonly from: number; readonly to?: number; readonly insert?: string } | readonly [];

/** Moves a line by some columns. It changes only blanks that come or go, so it merges with others' edits of the line. */
export function shifted({ from, text }: Line, by: number): LineChange {
  const { quotes, indent } = marksOf(text);
  const start = from + quotes.length;
  if (by === 0) return [];
  if (indent.includes('\t'))
    return { from: start, to: start + indent.length, insert: ' '.repeat(Math.max(0, widthOf(indent) + by)) };
  return by > 0
    ? { from: start + indent.length, insert: ' '.repeat(by) }
    : { from: start, to: start + Math.min(indent.length, -by) };
}

export function renumbered({ line, marks }: ListItem, number: number): LineChange {
  if (marks.number === undefined || marks.number === number) return [];
  const from = line.from + marks.quotes.length + marks.indent.length;
  return { from, to: from + marks.sign.length - 1, insert: String(number) };
}
