/**
 * Turns changes of a table cell's input field into changes of its Markdown. The field has the shown text,
 * without syntax; stored positions are those in the Markdown.
 */
import type { ChangeSpec, EditorState } from '@codemirror/state';
import type { TextChange } from '../../../crdt/text/messages.ts';
import { changesBetween } from '../../../replica/documents/changes-between.ts';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { isDelimiterRow, pipesIn, textsIn } from '../../../space/tables/syntax.ts';
import type { ShownText } from '../../../workspace/text/positions.ts';
import { shownInline } from '../../../workspace/text/shown-text.ts';
import { literalInline } from '../../../workspace/text/stored-text.ts';
import { layoutOf } from '../../../workspace/merge/markup/layout.ts';
import { textOf, unitsOf } from '../../../workspace/merge/markup/roles.ts';
import { literalSigns } from '../markup/typed-text.ts';
import { textOfCell } from '../table-cells.ts';
import { caretCell } from './tables.ts';

/** Lines of a page as one cell, without the markup of blocks. */
export function asCell(markdown: string): string {
  const lines = layoutOf(unitsOf(markdown)).map(({ type, units, prefix }) => {
    const line = textOf(units).slice(prefix.length);
    if (type === 'row') return isDelimiterRow(line) ? '' : `${textsIn(line).join(' ').trim()}\n`;
    return type === 'text' ? line : type === 'code' ? literalInline(line) : '';
  });
  return inOneCell(lines.join('').replace(/\n+$/, ''));
}

/** Escapes what would end the cell or its row. */
export const inOneCell = (markdown: string): string =>
  markdown.replace(/\\.|\|/g, found => (found === '|' ? '\\|' : found)).replaceAll('\n', '<br>');

/** The changes that type `text` over a range of a cell that begins at `start`. */
export function typedInCell(
  { doc }: EditorState,
  start: number,
  { from, to }: TextSpan,
  text: string,
): ChangeSpec {
  const lead = doc.sliceString(start, from);
  const signs = literalSigns(lead, text);
  const escaped = text
    .split('')
    .map((unit, n) => (signs.includes(lead.length + n) ? `\\${unit}` : unit))
    .join('');
  // An unpaired backslash, as in code, must not take the escape of a pipe for its own, or escape the next pipe.
  const isOpen = (markdown: string): boolean => pipesIn(`${markdown}|`).length === 0;
  let insert = inOneCell(escaped);
  if (isOpen(lead) && insert.startsWith('\\|')) insert = `\\${insert}`;
  if (isOpen(lead + insert) && /^\\?\|/.test(doc.sliceString(to, to + 2))) insert += ' ';
  return [
    ...signs.filter(at => at < lead.length).map(at => ({ from: start + at, insert: '\\' })),
    { from, to, insert },
  ];
}

/** A field's value and selection without the spaces at its ends, which would be padding. `known`: the cell's text. */
export function contentOfField(
  { value, selectionStart, selectionEnd }: HTMLTextAreaElement,
  known: string,
): TextSpan & { readonly text: string } {
  const start = known.startsWith(' ') ? 0 : value.search(/[\S\n]|$/);
  const rest = value.slice(start);
  const text = known.endsWith(' ') ? rest : rest.replace(/(?<![^\S\n])[^\S\n]+$/, '');
  const offset = (at: number): number => Math.min(Math.max(0, at - start), text.length);
  return { text, from: offset(selectionStart), to: offset(selectionEnd) };
}

/**
 * The edit that makes `before` read as the field. All of `selected` is replaced, even letters that stay the same.
 * With `isFirst`, so is any number that the edit touches: a digit that arrives alone means nothing.
 */
export function changeOfField(
  before: string,
  { text: after, to: caret }: ReturnType<typeof contentOfField>,
  selected: TextSpan | undefined,
  isFirst: boolean,
): TextChange | undefined {
  // The caret tells which of two equal letters is new.
  const rest = before.endsWith(after.slice(caret)) ? after.length - caret : 0;
  const [change] = changesBetween(before.slice(0, before.length - rest), after.slice(0, after.length - rest));
  if (change === undefined) return undefined;
  let { from, to } = change;
  if (selected !== undefined && selected.from < selected.to) {
    from = Math.min(from, selected.from);
    to = Math.max(to, selected.to);
  }
  if (isFirst && /\d/.test(before.slice(from, to) + change.insert.charAt(0)))
    for (const { index, 0: number } of before.matchAll(/\d+(?:[.,:]\d+)*/g))
      if (index <= to && from <= index + number.length) {
        from = Math.min(from, index);
        to = Math.max(to, index + number.length);
      }
  return { from, to, insert: after.slice(from, to + after.length - before.length) };
}

/** The cell that holds the selection, with positions in its shown text. */
export class CaretText {
  readonly range: TextSpan;
  readonly text: string;
  /** The editor's selection. */
  readonly selected: TextSpan;
  readonly #shown: ShownText;
  readonly #selection: TextSpan;

  static of(state: EditorState): CaretText | undefined {
    const cell = caretCell(state);
    const range = cell && textOfCell(state.doc, cell);
    return range && new CaretText(state, range);
  }

  private constructor(state: EditorState, range: TextSpan) {
    const { from, to } = state.selection.main;
    const inside = (at: number): number => Math.min(Math.max(range.from, at), range.to);
    this.range = range;
    this.#shown = shownInline(state.sliceDoc(range.from, range.to));
    this.#selection = { from: inside(from), to: inside(to) };
    this.text = this.#shown.text;
    this.selected = {
      from: this.#shown.toShown(from - range.from),
      to: this.#shown.toShown(to - range.from),
    };
  }

  /** The stored range of its text, without the syntax at its ends. */
  get textRange(): TextSpan {
    const { from, to } = this.#shown.toStored(0, this.text.length);
    return { from: this.range.from + from, to: this.range.from + to };
  }

  /** Only the editor's selection knows on which side of hidden syntax the caret is, so that stays if it fits. */
  toStored({ from, to }: TextSpan): TextSpan {
    if (from === this.selected.from && to === this.selected.to) return this.#selection;
    const stored = this.#shown.toStored(from, to);
    return { from: this.range.from + stored.from, to: this.range.from + stored.to };
  }
}
