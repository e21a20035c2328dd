/** Makes lines headings, list items, quotes or plain text. */
import { syntaxTree } from '@codemirror/language';
import {
  EditorSelection,
  type ChangeSpec,
  type EditorState,
  type Line,
  type TransactionSpec,
} from '@codemirror/state';
import { textStartOf } from './block-marks.ts';
import { letGo } from './preview/touch.ts';
import { marksOf } from '../../workspace/text/line-marks.ts';
import { listItemAt, listItemsAround } from '../../workspace/merge/markup/list-model.ts';

export const lineMarks = {
  text: '',
  heading: '# ',
  subheading: '## ',
  smallHeading: '### ',
  checklist: '- [ ] ',
  list: '- ',
  numbered: '1. ',
  quote: '> ',
} as const;
export type LineStyle = keyof typeof lineMarks;

export const isListStyle = (style: LineStyle): boolean =>
  style === 'checklist' || style === 'list' || style === 'numbered';

export function lineStyleOf(
  state: EditorState,
  line = state.doc.lineAt(state.selection.main.from),
): LineStyle {
  const { heading, kind, quotes } = marksOf(state.sliceDoc(line.from, textStartOf(state, line)));
  if (heading !== '')
    return (['heading', 'subheading'] as const)[heading.trim().length - 1] ?? 'smallHeading';
  return kind ?? (quotes === '' ? 'text' : 'quote');
}

function isProse(state: EditorState, { from }: Line): boolean {
  const cursor = syntaxTree(state).cursorAt(from, 1);
  do if (/^(?:Table|FencedCode|CodeBlock|FrontMatter|HorizontalRule)$/.test(cursor.name)) return false;
  while (cursor.parent());
  return true;
}

/** Gives the selected lines this style. Tables, code and the empty lines between paragraphs are skipped. */
export function setLineStyle(state: EditorState, style: LineStyle): TransactionSpec {
  const {
    doc,
    selection: { main },
  } = state;
  const [first, last] = [doc.lineAt(main.from).number, doc.lineAt(Math.max(main.from, main.to - 1)).number];
  const specs: ChangeSpec[] = [];
  // The further lines of a selected item stay part of it.
  const items = isListStyle(style)
    ? listItemsAround(doc, main).filter(({ line }) => line.number >= first)
    : [];
  const furtherLines = new Set(items.flatMap(({ more }) => more.map(({ number }) => number)));
  for (let number = first; number <= last; number++) {
    const line = doc.line(number);
    const was = lineStyleOf(state, line);
    if (was === style || (line.length === 0 && first < last) || !isProse(state, line)) continue;
    // An item keeps its depth in another kind of list.
    const { quotes, indent } = marksOf(line.text);
    if (furtherLines.has(number) && indent !== '') continue;
    const kept = [was, style].every(isListStyle) ? quotes.length + indent.length : 0;
    // Markdown would count a paragraph directly below an item to that item.
    const isBelowItem =
      style === 'text' &&
      number === first &&
      number > 1 &&
      listItemAt(doc, doc.line(number - 1)) !== undefined;
    specs.push({
      from: line.from + kept,
      to: textStartOf(state, line),
      insert: isBelowItem ? '\n' : lineMarks[style],
    });
  }
  const changes = state.changes(specs);
  const selection = EditorSelection.single(changes.mapPos(main.anchor, 1), changes.mapPos(main.head, 1));
  return { changes, selection, effects: letGo.of(null), scrollIntoView: true, userEvent: 'input' };
}
