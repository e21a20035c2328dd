/** Finds the ranges of a selection to which an inline style can apply. */
import type { EditorState } from '@codemirror/state';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { cellsIn, isDelimiterRow } from '../table-cells.ts';
import { nodeAround } from './complete-edit.ts';
import { readInline } from '../../../workspace/merge/markup/read.ts';
import { isBlank, spanOf, unitsOf } from '../../../workspace/merge/markup/roles.ts';
import { prefixOf } from '../../../workspace/text/line-marks.ts';

const blocks = /^(?:Table|FencedCode|CodeBlock|FrontMatter|HorizontalRule|LinkReference)$/;

/** The part of each line or cell in this range, without the spaces and the markup at its ends. */
export function textRangesIn(state: EditorState, { from, to }: TextSpan): TextSpan[] {
  const pieces: TextSpan[] = [];
  for (let at = from; at <= to; at = state.doc.lineAt(at).to + 1) {
    const line = state.doc.lineAt(at);
    const block = nodeAround(state, line.to, blocks)?.name;
    if ((block && block !== 'Table') || isDelimiterRow(line.text) || /^=+$/.test(line.text)) continue;
    for (const part of block
      ? cellsIn(line.text, line.from)
      : [{ from: line.from + prefixOf(line.text).length, to: line.to }]) {
      const units = unitsOf(state.sliceDoc(part.from, part.to));
      const { roles } = readInline(units);
      const isWord = units.map(
        (unit, n) =>
          from <= part.from + n && part.from + n < to && !isBlank(unit) && !spanOf(roles.get(unit)),
      );
      if (isWord.includes(true))
        pieces.push({ from: part.from + isWord.indexOf(true), to: part.from + isWord.lastIndexOf(true) + 1 });
    }
  }
  return pieces;
}
