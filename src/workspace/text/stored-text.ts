/**
 * Escapes a person's text, so that the stored Markdown shows it as it was written. Typing, pasting and
 * replacing share these rules.
 */
import type { SyntaxNode } from '@lezer/common';
import { escapeInline } from '../../space/pages/escape.ts';
import { lineAt } from '../../space/tables/syntax.ts';
import { addressAt } from '../export/bare-address.ts';
import { safeHref } from '../export/safe-href.ts';
import { escapeMarks } from './line-marks.ts';
import type { TextRange } from './positions.ts';
import { markdownParser } from './syntax/parser.ts';
import { unspaced } from '../../space/pages/formula-rule.ts';

/** A bare address shows as it is stored, so it gets no backslashes. */
export function literalInline(text: string): string {
  let written = '';
  let from = 0;
  for (const { index } of text.matchAll(/(?<![\p{L}\p{N}_])(?:https?:\/\/|www\.)/giu)) {
    if (index < from) continue;
    const address = addressAt(text, index);
    written += escapeInline(text.slice(from, index)) + address;
    from = index + address.length;
  }
  return written + escapeInline(text.slice(from));
}

/** Keeps a line from being code, a rule or a heading's underline, and from beginning with marks. */
const literalStart = (line: string): string =>
  escapeMarks(
    line
      .replace(/^(?: {4}| *\t)\s*(?=\S)/, indent => '\u00a0'.repeat(indent.replaceAll('\t', '    ').length))
      .replace(/^ *(?=[-=+][-=+\s]*$)/, '$&\\'),
  );

/** Markdown that shows exactly `text`. */
export function literalText(text: string, beginsLine = true): string {
  return text
    .split('\n')
    .map(literalInline)
    .map((line, n) => (n === 0 && !beginsLine ? line : literalStart(line)))
    .join('\n');
}

/** As in `2*3*4` and `Spieler*innen`. */
export const starsInWords = (text: string): TextRange[] =>
  [...text.matchAll(/(?<=[\p{L}\p{M}\p{N})])\*+(?=[\p{L}\p{N}(])/gu)]
    .map(({ index, 0: { length } }) => ({ from: index, to: index + length }))
    .filter(({ from, to }) => !unspaced.test(text.slice(from - 1, to + 1)));

/** `label`: with its brackets. */
export const isReferredTo = (page: string, label: string): boolean =>
  [`]${label}`, `${label}[]`].some(use => page.toLowerCase().includes(use.toLowerCase()));

/**
 * Finds list items that are more likely dates, as "17. April" is: those that the list would display with
 * another number, or that follow a bullet. Returns the offsets of their full stops, to be escaped.
 */
function datesIn(list: SyntaxNode, text: string, first: number): number[] {
  let next = first;
  return list.getChildren('ListItem').flatMap(item => {
    const { from, to } = item.getChild('ListMark') ?? item;
    const isBehindBullet = /[^\s>]/.test(text.slice(lineAt(text, from).from, from));
    if (isBehindBullet || text.slice(from, to - 1) !== String(next)) return to - 1;
    next++;
    return [];
  });
}

/**
 * Escapes text from elsewhere as typing would: it stays Markdown, except for ordinary writing that only looks
 * like markup, such as `2*3*4`. `nextNumber`: the number with which its first line would continue a list.
 */
export function asTyped(text: string, nextNumber = 1): string {
  const tree = markdownParser.parse(text);
  const nodeAt = (at: number): SyntaxNode => tree.resolveInner(at, 1);
  const isVerbatim = (at: number): boolean =>
    /Code|Formula|URL|HTML|Comment|FrontMatter|LinkTitle/.test(nodeAt(at).name);
  const escapes = new Set<number>();
  for (const { from, to } of starsInWords(text)) {
    const { name, parent } = nodeAt(from);
    const closesBold =
      to - from > 1 && name === 'EmphasisMark' && parent?.to === to && !escapes.has(parent.from);
    if (!closesBold && !isVerbatim(from)) for (let at = from; at < to; at++) escapes.add(at);
  }
  // Windows paths keep their backslashes.
  for (const path of text.matchAll(/(?<![^\s("])(?:\\\\[\p{L}\p{N}.-]+|[A-Z]:)\\(?!\\)\S*/gu))
    for (const { index } of isVerbatim(path.index) ? [] : path[0].matchAll(/\\/g))
      escapes.add(path.index + index);
  tree.iterate({
    enter({ name, node, from, to }) {
      const written = text.slice(from, to);
      if (name === 'OrderedList')
        for (const at of datesIn(node, text, from === 0 ? nextNumber : 1)) escapes.add(at);
      // ">10 people"
      if (name === 'QuoteMark' && /[\d=]/.test(text.charAt(to))) escapes.add(from);
      if (name === 'HeaderMark' && written === '--') escapes.add(from);
      if (name !== 'LinkReference') return;
      const [, label = '', address = ''] = /^([^]*?\]):\s*<?([^\s>]*)/.exec(written) ?? [];
      const isUsed =
        isReferredTo(text, label) || (safeHref(address) !== undefined && text.indexOf(label) < from);
      if (!isUsed) escapes.add(from);
    },
  });
  return escapedAt(text, [...escapes]);
}

function escapedAt(text: string, offsets: readonly number[]): string {
  const cuts = [0, ...offsets.toSorted((a, b) => a - b)];
  return cuts.map((at, n) => text.slice(at, cuts[n + 1])).join('\\');
}

/**
 * Syntax that hardly occurs by accident: a heading (`# x` above text is more likely a comment in a script), a
 * fence, a table's rule, a task, a link or bold words.
 */
const markdownSyntax =
  /^(?:#{2,6} \S|# .+\n\n|```|~~~|\$\$$|[ :-]*\|[ :|-]*--[ :|-]*$| *[-*] \[[ x]\] )|\]\([^\s()]*[:/.#][^\s()]*[ )]|(?<![^\s(])\*\*[^\s*](?:[^*]*[^\s*,(])?\*\*/m;

const itemMarker = /^ *(?:[-*]|\d{1,9}[.)]) (?=\S)/;

/**
 * Markdown for text from an unknown source. It shows as it is, unless it is evidently Markdown. Its lists
 * become lists, which look the same. `nextNumber`: as for `asTyped`.
 */
export function asPasted(text: string, beginsLine = true, nextNumber = 1): string {
  if (markdownSyntax.test(text)) return asTyped(text, nextNumber);
  const lines = text.split('\n');
  // One "- 5 °C" is no list, and "+ cheap" above "- far" must keep its sign.
  if (lines.filter(line => itemMarker.test(line)).length < 2 || /^ *\+ /m.test(text))
    return literalText(text, beginsLine);
  const listed = lines
    .map(line => {
      const [marker = ''] = itemMarker.exec(line) ?? [];
      return marker + literalText(line.slice(marker.length));
    })
    .join('\n');
  const dates: number[][] = [];
  markdownParser.parse(listed).iterate({
    enter({ name, node, from }) {
      if (name === 'OrderedList') dates.push(datesIn(node, listed, from === 0 ? nextNumber : 1));
    },
  });
  return escapedAt(listed, dates.flat());
}
