/** The keys of the editor, on several kinds of keyboards and systems. */
import { keymap, type EditorView } from '@codemirror/view';
import { afterEach, expect, test } from 'vitest';
import { userEvent } from 'vitest/browser';
import '../../ui/tokens.css';
import { PlainPage } from '../testing/plain-page.ts';
import { PlainValues } from '../testing/plain-values.ts';
import type { Commenting } from './comment-marks.ts';
import { openEditor } from './editor.ts';
import { eventually } from '../testing/eventually.ts';

let close = (): void => undefined;
afterEach(() => close());

/** The caret is at `|`, and a button follows the editor. */
function open(marked: string): { page: PlainPage; view: EditorView; asked: Commenting[] } {
  const page = new PlainPage(marked.replace('|', ''));
  const host = document.createElement('div');
  const button = document.createElement('button');
  document.body.append(host, button);
  const asked: Commenting[] = [];
  const editor = openEditor({
    parent: host,
    page,
    values: new PlainValues(),
    onComment: commenting => asked.push(commenting),
    onTitle: () => undefined,
  });
  close = () => {
    editor.close();
    host.remove();
    button.remove();
  };
  const { view } = editor;
  view.focus();
  view.dispatch({ selection: { anchor: marked.indexOf('|') } });
  return { page, view, asked };
}

/** Returns whether somebody handled the key. What the browser does with an unhandled key is not simulated. */
function press(
  view: EditorView,
  key: string,
  code: string,
  keyCode: number,
  held: KeyboardEventInit,
): boolean {
  const init = { key, code, bubbles: true, cancelable: true, ...held, ...{ keyCode } };
  return !view.contentDOM.dispatchEvent(new KeyboardEvent('keydown', init));
}

test.each([
  ['a list', '- one{Enter}{Tab}two{Enter}{Shift>}{Tab}{/Shift}three', '- one\n  - two\n- three'],
  ['numbers', '1. one{Enter}{Tab}two{Enter}three', '1. one\n   1. two\n   2. three'],
  ['the first item', '- {Tab}one', '- one'],
  ['a paragraph', 'one{Tab} two{Shift>}{Tab}{/Shift} three', 'one two three'],
  ['code', '```{Enter}{Tab}one', '```\n\tone'],
  [
    'a table',
    '| a | b |{Enter}| --- | --- |{Enter}|  |  |{ArrowUp}{ArrowUp}{Home}{Tab}1{Tab}2{Tab}3',
    '| a1 | b2 |\n| --- | --- |\n| 3 |  |',
  ],
])('what is typed after Tab in %s stays on the page', { tags: 'rest' }, async (_, keys, text) => {
  const { page } = open('|');
  await userEvent.keyboard(keys);
  expect(page.text()).toBe(text);
});

test.each([
  ['goes on with a list', '- one|', '{Enter}two', '- one\n- two'],
  ['goes on with a task that is open', '- [x] one|', '{Enter}two', '- [x] one\n- [ ] two'],
  ['counts on', '9. nine|', '{Enter}ten', '9. nine\n10. ten'],
  ['leaves a list, which Markdown ends with an empty line', '- one|', '{Enter}{Enter}end', '- one\n\nend'],
  [
    'leaves a nested list a level at a time',
    '- a\n  - b|',
    '{Enter}{Enter}c{Enter}{Enter}d',
    '- a\n  - b\n- c\n\nd',
  ],
  ['goes on with a list of paragraphs', '- one\n\n- two|', '{Enter}three', '- one\n\n- two\n\n- three'],
  ['goes on with a quote, and leaves it', '> one|', '{Enter}two{Enter}{Enter}end', '> one\n> two\n\nend'],
  [
    'begins the next item after a further line of an item',
    '- one\n  more|',
    '{Enter}and',
    '- one\n  more\n- and',
  ],
  ['splits an item', '- one|two', '{Enter}', '- one\n- two'],
  ['makes room above an item', '- |one', '{Enter}', '- \n- one'],
  ['makes room above a heading', '# |One', '{Enter}', '\n# One'],
  ['is a plain line in code', '```\n- one|\n```', '{Enter}two', '```\n- one\ntwo\n```'],
])('Enter %s', async (_, marked, keys, text) => {
  const { page } = open(marked);
  await userEvent.keyboard(keys);
  expect(page.text()).toBe(text);
});

test.each([
  ['an item becomes a paragraph', '- one\n- |two', '- one\n\ntwo'],
  ['so does one between others', '1. a\n2. |b\n3. c', '1. a\n\nb\n\n2. c'],
  ['a nested item moves out', '- one\n  - |two', '- one\n- two'],
  ['a task loses its box with its mark', '- [ ] |one', 'one'],
  ['a heading becomes a paragraph', '## |One', 'One'],
  ['a quote ends', '> |one', 'one'],
  ['within words it deletes a letter', '- on|e', '- oe'],
])('Backspace before the first letter: %s', async (_, marked, text) => {
  const { page } = open(marked);
  await userEvent.keyboard('{Backspace}');
  expect(page.text()).toBe(text);
});

const bold = '{Control>}b{/Control}';
test.each([
  ['what is typed between two presses', 'so |', `${bold}bold${bold} then`, 'so **bold** then'],
  ['not the space typed last', 'so |', `${bold}bold ${bold}then`, 'so **bold** then'],
  ['nothing, if nothing was typed', 'so |', `${bold}${bold}then`, 'so then'],
  ['the word around the caret, and no longer', 'a wo|rd', bold, 'a **word**'],
  ['it no longer', 'a **wo|rd**', bold, 'a word'],
  [
    'a selection, without the space behind it',
    '|one two',
    `{Shift>}${'{ArrowRight}'.repeat(4)}{/Shift}${bold}`,
    '**one** two',
  ],
  [
    'part of it no longer',
    '**one |two three**',
    `{Shift>}${'{ArrowRight}'.repeat(3)}{/Shift}${bold}`,
    '**one** two **three**',
  ],
  [
    'each line for itself',
    '|- one\n- two',
    `{Shift>}{ArrowDown}{End}{/Shift}${bold}`,
    '- **one**\n- **two**',
  ],
  ['all of it once', '|one **two** three', `{Shift>}{End}{/Shift}${bold}`, '**one two three**'],
])('Bold is %s', async (_, marked, keys, text) => {
  const { page } = open(marked);
  await userEvent.keyboard(keys);
  expect(page.text()).toBe(text);
});

test('Escape, then Tab leaves the page in either direction', async () => {
  const { view } = open('- one\n- two|');
  await userEvent.keyboard('{Escape}{Tab}');
  expect(document.activeElement).toBeInstanceOf(HTMLButtonElement);
  view.focus();
  await userEvent.keyboard('{Tab}');
  expect(view.hasFocus).toBe(true);
  await userEvent.keyboard('{Escape}{Shift>}{Tab}{/Shift}');
  await eventually(() => expect(view.hasFocus).toBe(false));
});

test('the editor explains how to leave it by keyboard', async () => {
  const { view } = open('words|');
  await userEvent.keyboard('{Tab}');
  expect(view.dom.querySelector('.cm-announced')?.textContent).toContain('Escape');
});

test('undo and redo have the keys of every system, and of letters that are not Latin', async () => {
  const { page, view } = open('|');
  await userEvent.keyboard('mine');
  const held = { ctrlKey: true };
  for (const [key, code, keyCode, shiftKey, text] of [
    ['z', 'KeyZ', 90, false, ''],
    ['Z', 'KeyZ', 90, true, 'mine'],
    ['я', 'KeyZ', 90, false, ''],
    ['Я', 'KeyZ', 90, true, 'mine'],
    ['ζ', 'KeyZ', 90, false, ''],
    ['y', 'KeyY', 89, false, 'mine'],
  ] as const) {
    expect(press(view, key, code, keyCode, { ...held, shiftKey })).toBe(true);
    expect(page.text(), key).toBe(text);
  }
});

test('a letter that AltGr types is typed, and a comment has a key on every keyboard', () => {
  const { view, asked } = open('one two|');
  for (const [key, code, keyCode] of [
    ['µ', 'KeyM', 77],
    ['ę', 'KeyE', 69],
    ['@', 'KeyQ', 81],
    ['\\', 'Minus', 219],
    ['[', 'Digit8', 56],
  ] as const) {
    const old = { ctrlKey: true, altKey: true, modifierAltGraph: true };
    expect(press(view, key, code, keyCode, { modifierAltGraph: true }), key).toBe(false);
    expect(press(view, key, code, keyCode, old), key).toBe(false);
  }
  expect(asked).toEqual([]);
  expect(press(view, 'F2', 'F2', 113, { shiftKey: true })).toBe(true);
  expect(press(view, 'm', 'KeyM', 77, { ctrlKey: true, altKey: true })).toBe(true);
  expect(asked).toEqual(Array(2).fill({ type: 'begin', from: 4, to: 7 }));
});

test('no key of the editor is a combination that types a letter somewhere', () => {
  const { view } = open('|');
  const keys = view.state
    .facet(keymap)
    .flat()
    .flatMap(({ key, mac, win, linux }) => [key, mac, win, linux])
    .filter(key => key !== undefined);
  expect(keys.length).toBeGreaterThan(30);
  // On a Mac, Ctrl and Alt together type nothing.
  expect(keys.filter(key => /Alt-.$/.test(key) && key !== 'Ctrl-Alt-h')).toEqual([]);
});
