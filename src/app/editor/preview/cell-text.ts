/** A cell's Markdown as its field shows it: without escapes, and with real line breaks. */
import { ChangeSet, Text } from '@codemirror/state';
import { changesBetween } from '../../../replica/documents/changes-between.ts';
import type { Stretch } from '../../../space/codemirror/composition.ts';
import { layoutOf } from '../markup/layout.ts';
import { textOf, unitsOf } from '../markup/roles.ts';
import { isDelimiterRow, pipesIn, textsIn } from '../table-cells.ts';

/** Each is one character in the field. */
const encoded = /\\([!-/:-@[-`{-~])|<br\s*\/?>/gi;

export const fieldText = (markdown: string): string =>
  markdown.replace(encoded, (_, escaped: string | undefined) => escaped ?? '\n');

/** Lines of a page without the markup of blocks, which a cell would show as text. */
export const withoutBlocks = (markdown: string): string =>
  layoutOf(unitsOf(markdown))
    .map(({ type, units, prefix }) => {
      const line = textOf(units).slice(prefix.length);
      if (type === 'row') return isDelimiterRow(line) ? '' : `${textsIn(line).join(' ').trim()}\n`;
      return type === 'text' || type === 'code' ? line : '';
    })
    .join('');

export function offsetInMarkdown(markdown: string, offsetInField: number): number {
  let offset = offsetInField;
  for (const { index, 0: found } of markdown.matchAll(encoded))
    if (index < offset) offset += found.length - 1;
  return Math.min(offset, markdown.length);
}

/**
 * The edit that makes `markdown` read as `value`. All of `selected` is replaced, even letters that stay the same.
 * With `isFirst`, so is any number that the edit touches: a digit that arrives alone means nothing.
 */
export function changeOfField(
  markdown: string,
  value: string,
  selected: Stretch | undefined,
  isFirst: boolean,
): { readonly changes: ChangeSet; readonly text: string } {
  const before = fieldText(markdown);
  // Spaces at the ends would be padding.
  const after = value.replace(/^[^\S\n]+|(?<![^\S\n])[^\S\n]+$/g, '');
  const [change] = changesBetween(before, after);
  if (change === undefined) return { changes: ChangeSet.empty(markdown.length), text: markdown };
  let { from, to } = change;
  if (selected !== undefined && selected.from < selected.to) {
    const inField = (at: number): number => fieldText(markdown.slice(0, Math.max(0, at))).length;
    from = Math.min(from, inField(selected.from));
    to = Math.max(to, inField(selected.to));
  }
  if (isFirst && /\d/.test(before.slice(from, to) + change.insert.charAt(0)))
    for (const { index, 0: number } of before.matchAll(/\d+(?:[.,:]\d+)*/g))
      if (index <= to && from <= index + number.length) {
        from = Math.min(from, index);
        to = Math.max(to, index + number.length);
      }
  const insert = after
    .slice(from, to + after.length - before.length)
    .replaceAll('|', '\\|')
    .replaceAll('\n', '<br>');
  const doc = Text.of([markdown]);
  const typed = ChangeSet.of(
    { from: offsetInMarkdown(markdown, from), to: offsetInMarkdown(markdown, to), insert },
    doc.length,
  );
  // A backslash that now stands before an escaped pipe would free it.
  const escapes = pipesIn(typed.apply(doc).toString()).map(at => ({ from: at, insert: '\\' }));
  const changes = typed.compose(ChangeSet.of(escapes, typed.newLength));
  return { changes, text: changes.apply(doc).toString() };
}
