/**
 * Escapes ordinary writing that Markdown would parse as markup: `2*3*4`, `Spieler*innen`, `17. April`,
 * `[Ana]: agreed`. A shortcut is markup that is typed by hand on purpose, such as `**bold**` or `> `, and is
 * not escaped.
 */
import { Text, type ChangeSet, type ChangeSpec, type Line } from '@codemirror/state';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { isReferredTo, starsInWords } from '../../../workspace/text/stored-text.ts';
import { definitionPattern, fenceOf } from '../../../workspace/merge/markup/layout.ts';
import { readInline } from '../../../workspace/merge/markup/read.ts';
import { unitsOf, type Kind, type Styles } from '../../../workspace/merge/markup/roles.ts';
import { itemNumbersOf, marksOf, prefixOf } from '../../../workspace/text/line-marks.ts';
import { listItemAt, numberAfter } from '../../../workspace/merge/markup/list-model.ts';
import { openFormula } from '../../../space/pages/formula-rule.ts';

/** The text ends in code, a formula or an address, where a backslash would stay. */
const endsVerbatim = (text: string): boolean =>
  openFormula.test(text) ||
  text.replace(/\\[\\`]/g, '').split(/`+/).length % 2 === 0 ||
  /:\/\/|www\.|\]\(/.test(text.split(/[\s)]/).at(-1) ?? '');

function literalStars({ text, from: start }: Line, { from, to }: TextSpan): number[] {
  return starsInWords(text).flatMap(({ from: index, to: end }) => {
    const length = end - index;
    if (start + index < from || start + index + length > to) return [];
    if (endsVerbatim(text.slice(0, index))) return [];
    const units = unitsOf(text);
    const { roles } = readInline(units);
    // Until a letter is typed after them, they may be about to close a shortcut. `**bold**s` is one too.
    const mayClose =
      start + index + length === to
        ? /(?<!\\)\*/.test(text.slice(0, index))
        : length > 1 && roles.get(units[index])?.type === 'close';
    return mayClose ? [] : Array.from({ length }, (_, n) => start + index + n);
  });
}

/** The number that an item on this line would be drawn with, if it goes on with a list; otherwise 1. */
export function nextNumber(doc: Text, { from, to }: Line, lead: string): number {
  const withItem = doc.replace(from, to, Text.of([`${lead}1. `]));
  return numberAfter(listItemAt(withItem, withItem.lineAt(from))?.previous);
}

/**
 * Where backslashes must go for the `typed` range of a line to show as typed. `old`: that line before the
 * key.
 */
export function escapesFor(doc: Text, typed: TextSpan, old: string): number[] {
  const line = doc.lineAt(typed.to);
  const escapes = literalStars(line, typed);
  const prefix = prefixOf(line.text);

  const number = itemNumbersOf(line.text).slice(itemNumbersOf(old).length).at(-1);
  if (number?.end === prefix.length - 1) {
    const lead = prefix.slice(0, number.from);
    if (/[^\s>]/.test(lead) || number.digits !== String(nextNumber(doc, line, lead)))
      escapes.push(line.from + number.end - 1);
  }

  // Only its space makes a quote of `>`: see `shortcutEscape`.
  const quote = line.from + prefix.search(/>+$|$/);
  if (prefix.endsWith('>') && quote >= typed.from) escapes.push(quote);
  // Three tildes in a row are no delimiter, and begin code.
  if (doc.sliceString(typed.to - 1, typed.to + 2) === '~~~' && fenceOf(old) === undefined)
    escapes.push(typed.to - 1);
  // With the dash of its bullet, two more would be a rule.
  if (/^[\s>]*([-*])(?:\s+\1|\1){2,}\s*$/.test(line.text) && marksOf(old).sign !== '' && prefix !== line.text)
    escapes.push(line.from + line.text.trimEnd().length - 1);

  const [, label] = definitionPattern.exec(line.text.slice(prefix.length)) ?? [];
  if (label !== undefined && !definitionPattern.test(old.slice(prefixOf(old).length))) {
    if (!isReferredTo(doc.toString(), label)) escapes.push(line.from + line.text.indexOf('[', prefix.length));
  }
  // Two dashes above a signature would make a heading of the line before them.
  const isBelowText = line.number > 1 && /[^\s>]/.test(doc.line(line.number - 1).text);
  const [, margin] = /^([\s>]*)(?:--|=+)\s*$/.exec(line.text) ?? [];
  if (isBelowText && margin !== undefined) escapes.push(line.from + margin.length);
  return escapes;
}

/** The offset of the backslash that goes, if `text` after `lead` completes a quote's shortcut. */
export function shortcutEscape(lead: string, text: string): number | undefined {
  // A further line of an item has its margin before the sign.
  const length = prefixOf(lead).length + lead.slice(prefixOf(lead).length).search(/[^ ]|$/);
  return text === ' ' && /^\\>+$/.test(lead.slice(length)) && marksOf(lead).heading + marksOf(lead).box === ''
    ? length
    : undefined;
}

const shortcutKinds: Readonly<Record<string, Kind>> = {
  '*': 'Emphasis',
  _: 'Emphasis',
  '**': 'StrongEmphasis',
  __: 'StrongEmphasis',
  '~~': 'Strikethrough',
};
const escapedPair =
  /(?<![\p{L}\p{N}\\*_~])((?:\\[*_~]){1,2})([^\s\\*_~](?:[^\\*_~]*[^\s\\*_~])?)((?:\\?[*_~]){1,2})$/u;

/**
 * A style's shortcut that ends at `to`, directly before styled text. Its opening signs would have paired with
 * that text's, and so were escaped. Returns the deletion of its signs, and its own text after that.
 */
export function escapedShortcut(
  doc: Text,
  to: number,
): { changes: ChangeSpec; content: TextSpan & { styles: Styles } } | undefined {
  const line = doc.lineAt(to);
  if (!/[*_~]/.test(doc.sliceString(to, to + 1))) return undefined;
  const [all = '', open = '', content = '', close = ''] =
    escapedPair.exec(line.text.slice(0, to - line.from)) ?? [];
  const mark = open.replaceAll('\\', '');
  const kind = shortcutKinds[mark];
  if (kind === undefined || close.replaceAll('\\', '') !== mark) return undefined;
  const from = to - all.length;
  return {
    changes: [
      { from, to: from + open.length },
      { from: to - close.length, to },
    ],
    content: { from, to: from + content.length, styles: { [kind]: mark } },
  };
}

/** Markdown hides the `#` that end a heading. Undefined if there are none. */
function closingHashes(line: string): number | undefined {
  const { heading, content } = marksOf(line);
  const at = heading === '' ? -1 : content.search(/(?<=^|\s)#+\s*$/);
  return at < 0 ? undefined : line.length - content.length + at;
}

/** Escapes the `#` that these changes have left at the end of a heading. Those of an imported page stay hidden. */
export function literalHashes(before: Text, changes: ChangeSet, doc: Text): ChangeSpec {
  const escapes = new Set<number>();
  changes.iterChangedRanges((fromA, toA, from, to) => {
    if ([fromA, toA].some(at => closingHashes(before.lineAt(at).text) !== undefined)) return;
    for (const line of [doc.lineAt(from), doc.lineAt(to)]) {
      const at = closingHashes(line.text);
      if (at !== undefined) escapes.add(line.from + at);
    }
  });
  return [...escapes].map(from => ({ from, insert: '\\' }));
}

/** Backslashes, and what would vanish as an entity, a tag or the brackets of an address. `lead`: the line before `text`. */
export function literalSigns(lead: string, text: string): number[] {
  const line = lead + text;
  const backslashes = [...text.matchAll(/\\/g)].map(({ index }) => lead.length + index);
  const tags = [...line.matchAll(/(?<!\\)(?:&#?\w{1,31};|<[^\s<>@:]+[@:][^\s<>]+>|<\/?[a-z]+\/?>)/gi)]
    .filter(({ index, 0: { length } }) => index + length > lead.length)
    .map(({ index }) => index);
  return [...backslashes, ...tags].filter(at => !endsVerbatim(line.slice(0, at)));
}

/** Four blanks before a line's text would make it code. These changes write no-break spaces instead. */
export function literalIndent(doc: Text, line: Line): ChangeSpec {
  const prefix = prefixOf(line.text);
  const blanks = line.text.slice(prefix.length).search(/[^ ]|$/);
  if (blanks < 4 || marksOf(prefix).heading !== '') return [];
  // A further line of an item is indented as far as the item's text. An empty one needs a letter to be read so.
  const withWord = doc.replace(line.to, line.to, Text.of(['a']));
  const margin = marksOf(prefix).sign === '' ? (listItemAt(withWord, line)?.inner ?? 0) : 0;
  const from = line.from + prefix.length + margin;
  return blanks - margin < 4
    ? []
    : { from, to: from + blanks - margin, insert: '\u00a0'.repeat(blanks - margin) };
}
