import { afterEach, expect, test } from 'vitest';
import { cdp, userEvent } from 'vitest/browser';
import '../../../ui/tokens.css';
import { formatting } from '../../page/writing-aids.ts';
import { PlainPage } from '../../testing/plain-page.ts';
import { PlainSession, PlainValues } from '../../testing/plain-session.ts';
import { openEditor } from '../editor.ts';
import { preview } from './preview.ts';

let close = (): void => undefined;
afterEach(() => close());

const table = '| A | B |\n| - | - |\n| a1 | b1 |\n| a2 | b2 |';

async function open(text: string, cell?: number) {
  const page = new PlainPage(text);
  const root = document.body.appendChild(document.createElement('div'));
  root.style.cssText = 'height: 600px; width: 400px; --measure: 100%';
  const editor = openEditor({
    parent: root,
    page,
    values: new PlainValues(),
    onComment: () => undefined,
    onTitle: () => undefined,
    preview,
  });
  const session = new PlainSession();
  session.setProfile({ name: 'Sam Hill', colour: 1 });
  editor.extend(formatting(session));
  close = () => {
    editor.close();
    root.remove();
  };
  if (cell === undefined) editor.focus();
  else await userEvent.click(root.querySelectorAll('th, td')[cell]!);
  /** Someone else inserts each text before its words, in one edit. */
  const insert = (...all: (readonly [words: string, text: string])[]) =>
    page.receive(
      all.toReversed().map(([words, insert]) => ({
        from: page.text().indexOf(words),
        to: page.text().indexOf(words),
        insert,
      })),
    );
  return { page, root, insert };
}

test.each([
  ['below the last row', table, 5, '{ArrowDown}x', `${table}\n\nx`],
  ['above the head', table, 0, '{ArrowUp}x', `x\n\n${table}`],
  ['between a table and a paragraph', `${table}\n\nEnd`, 5, '{Escape}xy', `${table}\n\nxy\nEnd`],
  [
    'back into the table',
    `${table}\n\nEnd`,
    5,
    '{Escape}{Backspace}x',
    `${table.replace('b2', 'b2x')}\n\nEnd`,
  ],
  ['to the next cell', table, 2, '{ArrowRight}x', table.replace('b1', 'b1x')],
  [
    'with a moved row',
    table,
    2,
    '{Alt>}{ArrowDown}{/Alt}x',
    '| A | B |\n| - | - |\n| a2 | b2 |\n| a1x | b1 |',
  ],
  ['through bold', table, 2, ' {Control>}b{/Control}x', table.replace('a1', 'a1 **x**')],
  ['through undo', table, 2, 'x{Control>}z{/Control}y', table.replace('a1', 'a1y')],
  ['through a mention', table, 2, ' @hi{Enter}x', table.replace('a1', 'a1 @Sam Hill x ')],
])('the keyboard goes %s', async (_name, text, cell, keys, result) => {
  const { page } = await open(text, cell);
  await userEvent.keyboard(keys);
  expect(page.text()).toBe(result);
});

test('a table can still be typed as Markdown', { tags: 'rest' }, async () => {
  const { page, root } = await open('');
  await userEvent.keyboard(`${table}\n\nEnd`.replaceAll('\n', '{Enter}'));
  expect([page.text(), root.querySelectorAll('td').length]).toEqual([`${table}\n\nEnd`, 4]);
});

test('pasted cells fill cells, and the table grows', async () => {
  const { page } = await open(table, 5);
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', '"two\r\nlines"\t2|3\r\n\t5" nail\r\n');
  document.activeElement!.dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true }));
  expect(page.text()).toBe(
    '| A | B |  |\n| - | - | --- |\n| a1 | b1 |  |\n| a2 | two lines | 2\\|3 |\n|  |  | 5" nail |',
  );
});

test('a composition outlasts others’ edits of the page, the rows, the columns and its own cell', async () => {
  const { page, insert } = await open(`Top\n\n${table}\n\nEnd`, 5);
  const edits = [
    () => insert(['Top', 'New\n\n'], ['End', 'The ']),
    () => insert(['\n| A', 'Above\n']),
    () => insert(['\n| a1', '\n| a0 | b0 |']),
    () => insert(...['| A', '| -', '| a0', '| a1', '| a2'].map(words => [words, '| - '] as const)),
    () => insert(['b2', 'big ']),
    () => insert(['\n| - | A', '\n\n\n\n\n'], ['a0', 'x'], ['The', '\n']),
    () => undefined,
  ];
  for (const [at, edit] of edits.entries()) {
    await cdp().send('Input.imeSetComposition', {
      text: 'にほんごですね'.slice(0, at + 1),
      selectionStart: at + 1,
      selectionEnd: at + 1,
    });
    edit();
  }
  await cdp().send('Input.insertText', { text: '日本語' });
  await userEvent.keyboard('!');
  expect(page.text()).toContain('| - | a2 | big b2日本語! |');
});

test('the caret follows its row when someone else moves it', async () => {
  const { page } = await open(table, 2);
  const [row, from] = ['\n| a1 | b1 |', table.indexOf('\n| a1')];
  page.receive([
    { from: table.length, to: table.length, insert: row },
    { from, to: from + row.length, insert: '' },
  ]);
  await userEvent.keyboard('x');
  expect(page.text()).toContain('| a2 | b2 |\n| a1x | b1 |');
});

test('a key in a table of 200 rows adds and removes no element', async () => {
  const { root } = await open(`Top\n\n${table}` + '\n| some | more |'.repeat(200), 2);
  const seen: MutationRecord[] = [];
  new MutationObserver(records => seen.push(...records)).observe(root.querySelector('.cm-content')!, {
    childList: true,
    subtree: true,
  });
  await userEvent.keyboard('abc');
  expect([seen.length, root.querySelector('input')?.value]).toEqual([0, 'a1abc']);
});

test('a table in a right-to-left script runs that way, and so does its menu', async () => {
  const { root, page } = await open('| البند | السعر |\n| - | - |', 0);
  const [first, second] = [...root.querySelectorAll('th')].map(cell => cell.getBoundingClientRect().x);
  expect(first).toBeGreaterThan(second!);
  await userEvent.keyboard('{Alt>}{F10}{/Alt}');
  await userEvent.click([...root.querySelectorAll('li')].find(one => one.textContent === 'Add column left')!);
  expect(page.text()).toContain('| - | --- | - |');
});
