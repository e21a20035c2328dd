/**
 * Writes the marks of bold, italic, struck and linked words anew where a merge has doubled, crossed or
 * emptied them. As in Peritext, styles are merged character by character: a side's change wins over the base.
 */
import { language } from '../../editor/markdown.ts';
import {
  isBlank,
  linesOf,
  shownOf,
  split,
  textOf,
  viewOf,
  type Char,
  type Repair,
  type Version,
} from './weave.ts';

/** From the outermost to the innermost. */
const kinds = ['Link', 'Strikethrough', 'StrongEmphasis', 'Emphasis'];

interface Span<T> {
  readonly kind: string;
  readonly open: readonly T[];
  readonly words: readonly T[];
  readonly close: readonly T[];
  /** It lies within a span of its own kind. */
  readonly isDoubled: boolean;
}

function spansIn<T extends { readonly text: string }>(line: readonly T[]): Span<T>[] {
  const spans: Span<T>[] = [];
  const ends = new Map<string, number>();
  // With this before it, any line is a paragraph.
  const lead = '. ';
  const slice = (from: number, to: number): T[] => line.slice(from - lead.length, to - lead.length);
  language.parser.parse(lead + line.map(({ text }) => text).join('')).iterate({
    enter: ({ name: kind, from, to, node }) => {
      const close =
        kind === 'Link' ? node.getChild('URL') && node.getChildren('LinkMark')[1] : node.lastChild;
      if (!kinds.includes(kind) || !node.firstChild || !close || close.from === node.firstChild.to) return;
      spans.push({
        kind,
        open: slice(from, node.firstChild.to),
        words: slice(node.firstChild.to, close.from),
        close: slice(close.from, to),
        isDoubled: from < (ends.get(kind) ?? 0),
      });
      ends.set(kind, to);
    },
  });
  return spans;
}

const marksOf = <T>(spans: readonly Span<T>[]): T[] =>
  spans.flatMap(({ open, close }) => [...open, ...close]);

/** The closing mark of a character's style of this kind; empty if it has none. */
type Styles = (kind: string, char: Char) => string;

/** The marks before each of the characters, and after the last. */
function marksAround(words: readonly Char[], styles: Styles): string[] {
  const gaps = Array.from({ length: words.length + 1 }, () => '');
  const write = (run: readonly Char[], start: number, [kind, ...inner]: readonly string[]): void => {
    if (kind === undefined) return;
    const marks = run.map(char => styles(kind, char));
    for (let from = 0, to = 0; from < run.length; from = to) {
      const mark = marks[from] ?? '';
      while (marks[to] === mark) to++;
      // A mark must touch a letter on its inner side.
      const part = run.slice(from, to);
      const [first, last] = [
        part.findIndex(char => !isBlank(char)),
        part.findLastIndex(char => !isBlank(char)) + 1,
      ];
      if (first < 0) continue;
      const add = (at: number, text: string): string =>
        (gaps[start + from + at] = (gaps[start + from + at] ?? '') + text);
      add(first, kind === 'Link' && mark !== '' ? '[' : mark);
      write(part.slice(first, last), start + from + first, inner);
      add(last, mark);
    }
  };
  write(words, 0, kinds);
  return gaps;
}

function areReadAsMarks(gaps: readonly string[], words: readonly Char[]): boolean {
  const marks = gaps.map(gap => gap.split('').map(text => ({ text })));
  const read = new Set(marksOf(spansIn(marks.flatMap((gap, at) => gap.concat(words[at] ?? [])))));
  return marks.flat().every(mark => read.has(mark));
}

/** Returns the characters that are such marks in some version. */
export function repairInlineMarks(
  chars: readonly Char[],
  base: Version,
  sides: readonly Version[],
  repair: Repair,
): Set<Char> {
  const views = [base, ...sides].map(version =>
    linesOf(viewOf(chars, version)).flatMap(line => spansIn(line.chars)),
  );
  const all = new Set(marksOf(views.flat()));
  const order = new Map<Char | undefined, number>(chars.map((char, at) => [char, at]));
  const isBefore = (a?: Char, b?: Char): boolean => (order.get(a) ?? 0) < (order.get(b) ?? 0);
  const lineOf = new Map<Char | undefined, number>(
    split(chars, char => char.isShown && char.text === '\n').flatMap((line, at) =>
      line.chars.map(char => [char, at] as const),
    ),
  );
  // Lines that someone else added between a span's marks do not take its style.
  const covers = ({ open, words, close }: Span<Char>, char: Char): boolean =>
    isBefore(open[0], char) &&
    isBefore(char, close[0]) &&
    words.some(one => lineOf.get(one) === lineOf.get(char));
  const merged: Styles = (kind, char) => {
    const [was = '', ...now] = views.map(spans => {
      const span = spans.find(one => one.kind === kind && covers(one, char));
      return textOf(span?.close ?? []);
    });
    return now.find(mark => mark !== was) ?? was;
  };
  // Markdown cannot put every style everywhere: `_` is a letter within a word, and `**` beside punctuation.
  const fallbacks: Styles[] = [
    merged,
    (kind, char) => (kind === 'Link' ? merged(kind, char) : merged(kind, char).replaceAll('_', '*')),
    (kind, char) => (kind === 'Emphasis' ? '' : merged(kind, char)),
    (kind, char) => (kind === 'Link' ? merged(kind, char) : ''),
  ];

  for (const { chars: line } of linesOf(shownOf(chars))) {
    const spans = spansIn(line);
    const read = new Set(marksOf(spans));
    const keepsKind = ({ kind, open }: Span<Char>): boolean =>
      !open.some(char => all.has(char)) ||
      views
        .flat()
        .some(one => one.kind === kind && [...one.open, ...one.close].some(char => line.includes(char)));
    if (!line.some(char => all.has(char))) continue;
    if (
      line.every(char => !all.has(char) || read.has(char)) &&
      spans.every(span => !span.isDoubled && keepsKind(span))
    )
      continue;
    const words = line.filter(char => !all.has(char));
    const gaps = fallbacks.map(styles => marksAround(words, styles)).find(one => areReadAsMarks(one, words));
    if (gaps === undefined) continue;
    let next = 0;
    for (const [at, gap] of gaps.entries()) {
      const from = next;
      while (next < line.length && line[next] !== words[at]) next++;
      repair.rewrite(line.slice(from, next++), gap, line[from]?.at ?? (line.at(-1)?.at ?? 0) + 1);
    }
    for (const { kind, close } of views.slice(1).flat()) {
      const char = close.find(
        one => one.insertedBy !== undefined && !base(one.insertedBy) && line.includes(one),
      );
      if (kind === 'Link' && char && !gaps.join('').includes(textOf(close)))
        repair.displaced.push({ char, text: textOf(close).slice(2, -1), reason: 'changed' });
    }
  }
  return all;
}
