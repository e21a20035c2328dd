import { Text } from '@codemirror/state';
import { Decoration, EditorView, WidgetType } from '@codemirror/view';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { replaceLines, replaceText } from './replacements.ts';

class Star extends WidgetType {
  override toDOM(): HTMLElement {
    const star = document.createElement('b');
    star.textContent = '*';
    return star;
  }
}
const star = new Star();

const someText = fc.string({ unit: fc.constantFrom('a', ' ', '\n', '\r', '😀', 'ب'), maxLength: 30 });
const anyPlace = fc.integer({ min: -3, max: 70 });

test('a replacing decoration covers any range except its line breaks, with the widget on its first line', async () => {
  await fc.assert(
    fc.property(someText, anyPlace, anyPlace, fc.boolean(), (text, from, to, isShown) => {
      const pieces = replaceText(Text.of(text.split('\n')), from, to, isShown ? star : undefined);
      const covered = new Set<number>();
      for (const [index, piece] of pieces.entries()) {
        const { widget } = piece.value.spec as { widget?: WidgetType };
        expect(widget).toBe(isShown && index === 0 ? star : undefined);
        for (let at = piece.from; at < piece.to; at++) covered.add(at);
      }
      const wanted = [...text.split('').keys()].filter(at => at >= from && at < to && text[at] !== '\n');
      expect([...covered]).toEqual(wanted);
    }),
  );
});

test('the editor draws whatever is replaced, in as many lines as the text has', async () => {
  const ranges = fc.array(fc.tuple(anyPlace, anyPlace), { maxLength: 5 });
  await fc.assert(
    fc.property(someText, ranges, (text, ranges) => {
      const lines = text.split('\n');
      const pieces = ranges.flatMap(([from, to]) => replaceText(Text.of(lines), from, to, star));
      const view = new EditorView({
        doc: Text.of(lines),
        // As a function, like a plugin's decorations.
        extensions: EditorView.decorations.of(() => Decoration.set(pieces, true)),
      });
      expect(view.contentDOM.querySelectorAll('.cm-line')).toHaveLength(lines.length);
      view.destroy();
    }),
    { numRuns: 50 },
  );
});

test('a block takes the place of whole lines', () => {
  const { from, to, value } = replaceLines(Text.of(['before', 'one', 'two', 'after']), 8, 12, star);
  expect([from, to]).toEqual([7, 14]);
  expect((value.spec as { block?: boolean }).block).toBe(true);
});
