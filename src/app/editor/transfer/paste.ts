/** How text from the clipboard goes into a page. */
import type { EditorState, TransactionSpec } from '@codemirror/state';
import { asPasted, literalText } from '../../../workspace/text/stored-text.ts';
import { cleanText } from '../../documents/markdown-files.ts';
import { isVerbatim } from '../markup/complete-edit.ts';
import { beginsLine } from '../../../workspace/merge/markup/layout.ts';
import { nextNumber } from '../markup/typed-text.ts';
import { ownMarkdown } from './copy.ts';
import { asItems, fitted, fittedInTable, hasBlockAtEdge } from './fitted.ts';
import { isInCode, isWithin } from './surroundings.ts';
import { marksOf } from '../../../workspace/text/line-marks.ts';
import { codeMargin } from '../block-keys.ts';

/** The last keystroke asked for plain text. Not every browser takes the formatting away then. */
let isPlainKey = false;

/** Any event but the paste key resets `isPlainKey`. */
export function notePasteKey(event: Event): void {
  isPlainKey =
    event instanceof KeyboardEvent &&
    event.shiftKey &&
    (event.ctrlKey || event.metaKey) &&
    event.key.toLowerCase() === 'v';
}

export const isPlainAsked = (): boolean => isPlainKey;

/** What *Copy as Markdown* last copied. The clipboard holds it as plain text, for other programs. */
let copiedSource: string | undefined;

export function noteCopiedSource(markdown: string): string {
  copiedSource = markdown;
  return markdown;
}

/** What to insert for text without a known source. */
export function typedMarkdown({ doc, selection }: EditorState, text: string): string {
  if (text === copiedSource) return text;
  const line = doc.lineAt(selection.main.from);
  // After a bullet no number begins a list.
  const number =
    marksOf(line.text).sign.length === 1 && selection.main.from > line.from ? NaN : nextNumber(doc, line, '');
  return asPasted(text, text.includes('\n') || beginsLine(doc, selection.main.from), number);
}

/**
 * What to insert at the selection. Plain text that comes with HTML, as from a word processor, is literal text
 * and not Markdown.
 */
export function markdownOfPaste(state: EditorState, data: DataTransfer): string {
  const text = cleanText(data.getData('text/plain') || data.getData('text/uri-list'));
  const own = isPlainKey ? undefined : ownMarkdown(data);
  // Text at a fence goes beside the block, and several lines end a span of code.
  const isInSpan = !text.includes('\n') && !isWithin(state, ['FencedCode']);
  if (isInCode(state) && (isInSpan || isVerbatim(state, state.selection.main)))
    return text.replaceAll('\n', `\n${codeMargin(state, state.selection.main.from)}`);
  if (own !== undefined) return cleanText(own);
  return isPlainKey || data.types.includes('text/html')
    ? literalText(text, text.includes('\n') || beginsLine(state.doc, state.selection.main.from))
    : typedMarkdown(state, text);
}

/** A table needs an empty line between itself and the text of the line that it splits. */
function withTablesApart(state: EditorState, markdown: string): string {
  if (isInCode(state)) return markdown;
  const { from, to } = state.selection.main;
  const before = markdown.startsWith('\n|') && from > state.doc.lineAt(from).from ? '\n' : '';
  const after = markdown.endsWith('|\n') && to < state.doc.lineAt(to).to ? '\n' : '';
  return before + markdown + after;
}

export const withItems = (state: EditorState, markdown: string): string =>
  (isInCode(state) ? undefined : asItems(state.doc, state.selection.main.from, markdown)) ?? markdown;

export function pasting(state: EditorState, data: DataTransfer): TransactionSpec {
  const markdown = withItems(state, withTablesApart(state, markdownOfPaste(state, data)));
  if (markdown === '') return {};
  const { main } = state.selection;
  const how = { userEvent: 'input.paste', scrollIntoView: true };
  const neighbours =
    state.sliceDoc(Math.max(0, main.from - 2), main.from) + state.sliceDoc(main.to, main.to + 2);
  // A heading, a list or a table cannot begin in the middle of a line.
  if (
    (ownMarkdown(data) === undefined && !markdown.includes('\n')) ||
    /^\n*$/.test(neighbours) ||
    isVerbatim(state, main) ||
    (isInCode(state) && !markdown.includes('\n')) ||
    !hasBlockAtEdge(markdown, main.from === state.doc.lineAt(main.from).from)
  )
    return { ...state.replaceSelection(markdown), ...how };
  const { changes, end } = (isWithin(state, ['Table']) ? fittedInTable : fitted)(state, main, markdown);
  return { changes, selection: { anchor: end }, ...how };
}
