import { EditorView } from '@codemirror/view';
import { expect, onTestFinished, test } from 'vitest';
import { markdown } from '../../editor/markdown.ts';
import { markPassages } from './passage-marks.ts';

test.each([
  ['a paragraph', '^Rest', 'Take *the inner route* by **nine**.\n\n', 'Take the inner route by nine.'],
  ['an item', '^- [ ] Rope', '- [x] Ask [Bo](https://example.com)\n', '☑ Ask Bo'],
  ['words', 'We go ^today', '**not** ', 'not '],
  ['only markup', 'We ^go', '**', '**'],
  ['a line of code', '```\n^b = 1\n```', 'a = 2*4*96\n', 'a = 2*4*96'],
  ['words in code', 'Run `a ^b`', '*x* ', '*x* '],
])('deleted text is struck through as the page showed it: %s', (_, page, removed, shown) => {
  const view = new EditorView({ doc: page.replace('^', ''), extensions: markdown, parent: document.body });
  onTestFinished(() => view.destroy());
  markPassages(view, [{ at: page.indexOf('^'), removed, added: [], label: '', putBack: undefined }]);
  expect(view.dom.querySelector('del')?.textContent).toBe(shown);
});
