import type { EditorView } from '@codemirror/view';
import type {} from '@vitest/browser-playwright';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { cdp, userEvent } from 'vitest/browser';
import { PlainPage } from '../testing/plain-page.ts';
import { PlainValues } from '../testing/plain-values.ts';
import { openEditor } from './editor.ts';

const plan = '# Plan\n\nBring rope.';
const ana = { name: 'Ana', colour: 2 };
let host: HTMLElement;
let close = (): void => undefined;
beforeEach(() => {
  host = document.createElement('div');
  document.body.append(host);
});
afterEach(() => {
  close();
  host.remove();
});

/** Like a page that has just opened: with the focus, and a caret that nobody has placed. */
function open(text: string, isNewHere = true): { page: PlainPage; view: EditorView } {
  const page = Object.assign(new PlainPage(text), { isNewHere });
  const editor = openEditor({
    parent: host,
    page,
    values: new PlainValues(),
    onComment: () => undefined,
    onTitle: () => undefined,
  });
  close = () => editor.close();
  editor.focus();
  return { page, view: editor.view };
}

test('typing right after a page opens starts a paragraph at its end, and continues there', async () => {
  const { page } = open(plan);
  await userEvent.keyboard('quick');
  expect(page.text()).toBe(`${plan}\n\nquick`);
});

test('pasting or inserting text right after a page opens starts a paragraph at its end', async () => {
  const { page, view } = open(`${plan}\n`);
  await cdp().send('Input.insertText', { text: 'quick' });
  await expect.poll(() => page.text()).toBe(`${plan}\n\nquick`);
  close();
  const other = open(plan);
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', 'pasted');
  other.view.contentDOM.dispatchEvent(
    new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
  );
  expect(other.page.text()).toBe(`${plan}\n\npasted`);
  expect(view).not.toBe(other.view);
});

test('typing on an empty page whose text has just arrived starts a paragraph at its end', async () => {
  const { page } = open('', false);
  page.receive([{ from: 0, to: 0, insert: plan }], ana);
  await userEvent.keyboard('quick');
  expect(page.text()).toBe(`${plan}\n\nquick`);
});

test.each([
  ['a key that moves nothing', () => userEvent.keyboard('{Control>}{Home}{/Control}')],
  ['a click', () => userEvent.click(host.querySelector('.cm-line')!, { position: { x: 1, y: 5 } })],
])('a caret position that the user chose is kept, even at the very start: %s', async (_, choose) => {
  const { page } = open('Bring rope.');
  await choose();
  await userEvent.keyboard('Do ');
  expect(page.text()).toBe('Do Bring rope.');
});

test.each([
  ['at the beginning of a line goes on with that line', 'one\ntwo', 4, '\n', ana, 5],
  ['on an empty line stays there', 'one\n', 4, '\n', ana, 4],
  ['within a line that somebody parts stays behind what stood before it', 'onetwo', 3, '\n', ana, 3],
  ['before words that become a paragraph goes on with them', 'onetwo', 3, '\n\n', undefined, 5],
  ['before a word stays where another is put there', 'two', 0, 'one ', ana, 0],
])('after a remote insertion, a caret %s', (_, text, caret, insert, author, head) => {
  const { page, view } = open(text, false);
  view.dispatch({ selection: { anchor: caret } });
  page.receive([{ from: caret, to: caret, insert }], author);
  expect(view.state.doc.toString()).toBe(page.text());
  expect(view.state.selection.main.head).toBe(head);
});
