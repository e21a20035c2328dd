/** Pages of millions of letters: what is accepted, and that a key reads only nearby text. */
import { Text } from '@codemirror/state';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { userEvent } from 'vitest/browser';
import '../../ui/tokens.css';
import { PlainPage } from '../testing/plain-page.ts';
import { PlainValues } from '../testing/plain-values.ts';
import { openEditor } from './editor.ts';
import { language } from './markdown.ts';
import { preview } from './preview/preview.ts';
import { roomOnPage } from '../clipboard/room-on-page.ts';
import { eventually } from '../testing/eventually.ts';
import { pageLengthMax } from '../../base/limits.ts';

let close = (): void => undefined;
afterEach(() => close());

function open(text: string) {
  const page = new PlainPage(text);
  const parent = document.createElement('div');
  document.body.append(parent);
  parent.style.height = '300px';
  const said: string[] = [];
  const editor = openEditor({
    parent,
    page,
    values: new PlainValues(),
    onComment: () => undefined,
    onTitle: () => undefined,
    onPlain: reason => said.push(reason),
    extensions: roomOnPage(words => said.push(words)),
    preview,
  });
  close = () => {
    editor.close();
    parent.remove();
  };
  const give = (type: 'paste' | 'drop', text: string): void => {
    const data = new DataTransfer();
    data.setData('text/plain', text);
    const { left, top } = editor.view.contentDOM.getBoundingClientRect();
    const how = { bubbles: true, cancelable: true, clientX: left + 5, clientY: top + 5 };
    editor.view.contentDOM.dispatchEvent(
      type === 'paste'
        ? new ClipboardEvent(type, { ...how, clipboardData: data })
        : new DragEvent(type, { ...how, dataTransfer: data }),
    );
  };
  return { page, editor, said, give };
}
const lines = (length: number, line = 'some words\n'): string =>
  line.repeat(Math.ceil(length / line.length)).slice(0, length);

describe('the length limit of a page', () => {
  test.each(['paste', 'drop'] as const)(
    'a %s is accepted up to the limit, and refused whole beyond it',
    { tags: 'slow' },
    type => {
      const { page, said, give } = open('here: ');
      give(type, lines(pageLengthMax));
      expect(page.text()).toBe('here: ');
      expect(said).toEqual([
        expect.stringMatching(/^Nothing was added: .* 4,194,304 .* on several pages\.$/),
      ]);
      give(type, lines(pageLengthMax - 6));
      expect(page.text()).toHaveLength(pageLengthMax);
      give(type, 'a few words');
      expect(page.text()).toHaveLength(pageLengthMax + 11);
      expect(said).toHaveLength(1);
    },
  );

  test(
    'an open page that others make too long is shown as plain text from then on, with the same caret',
    { tags: 'slow' },
    async () => {
      const { page, editor, said } = open('# words\nmine');
      editor.focus();
      editor.view.dispatch({ selection: { anchor: 12 } });
      page.receive([{ from: 0, to: 0, insert: lines(2 * pageLengthMax, '# words\n') }]);
      await eventually(() => expect(said).toEqual(['long']));
      expect(editor.view.dom.parentElement?.querySelectorAll('.cm-editor')).toHaveLength(1);
      expect(editor.view.contentDOM.querySelector('.md-h1')).toBeNull();
      await userEvent.keyboard('!');
      expect(page.text().endsWith('\nmine!')).toBe(true);
    },
  );

  test(
    'a page that others made too long is shown as plain text, and stays editable',
    { tags: 'slow' },
    async () => {
      const { page, editor, said } = open(lines(2 * pageLengthMax + 1, '# words\n'));
      expect(said).toEqual(['long']);
      expect(editor.view.contentDOM.querySelector('.md-h1')).toBeNull();
      editor.focus();
      await userEvent.keyboard('mine ');
      expect(page.start(12)).toBe('# mine words');
    },
  );
});

test.each([
  ['a paragraph with an open bracket in each line', '[a\n'],
  ['a table', '| a | b |\n|---|---|\n'],
  ['a quote with an open star in each line', '> *said\n'],
])(
  '%s of any length is read in ranges, so that a keystroke re-parses only one',
  { tags: 'rest' },
  (_, line) => {
    const tree = language.parser.parse(lines(500_000, line));
    let longest = 0;
    tree.iterate({
      enter: ({ name, from, to }) => {
        if (name === 'Paragraph' || name === 'Table') longest = Math.max(longest, to - from);
      },
    });
    expect(longest).toBeGreaterThan(10_000);
    expect(longest).toBeLessThan(70_000);
  },
);

test('a keystroke in a quote of ten thousand lines examines only the visible ones', async () => {
  const { editor } = open(lines(100_000, '> said so\n'));
  editor.focus();
  const looked = vi.spyOn(Text.prototype, 'lineAt');
  await userEvent.keyboard('a');
  expect(editor.view.contentDOM.querySelectorAll('.md-quoted').length).toBeGreaterThan(5);
  expect(looked.mock.calls.length).toBeGreaterThan(5);
  expect(looked.mock.calls.length).toBeLessThan(3000);
  looked.mockRestore();
});
