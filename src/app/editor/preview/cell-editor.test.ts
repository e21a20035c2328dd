import { afterEach, expect, test } from 'vitest';
import { cdp, userEvent } from 'vitest/browser';
import '../../../ui/tokens.css';
import { textAids } from '../../page/writing-aids.ts';
import { PlainPage } from '../../testing/plain-page.ts';
import { PlainValues } from '../../testing/plain-values.ts';
import { openSession } from '../../testing/session.ts';
import { openEditor } from '../editor.ts';
import { shownMarkdown } from '../../../space/pages/shown-markdown.ts';
import { editTable } from '../../../workspace/editing/tables.ts';
import { beginThread } from '../../comments/comments.ts';
import { replica } from '../../testing/plain-status.ts';
import { preview } from './preview.ts';

let close = (): void => undefined;
afterEach(() => close());

const table = '| A | B |\n| - | - |\n| a1 | b1 |\n| a2 | b2 |';

async function open(text: string, cell?: number) {
  const page = new PlainPage(text);
  const root = document.body.appendChild(document.createElement('div'));
  root.style.cssText = 'height: 600px; width: 400px; --measure: 100%';
  const values = new PlainValues();
  const editor = openEditor({
    parent: root,
    page,
    values,
    onComment: () => undefined,
    onTitle: () => undefined,
    preview,
  });
  const session = await openSession();
  session.setProfile({ name: 'Sam Hill', colour: 1 });
  editor.extend(textAids(session));
  close = () => {
    editor.close();
    root.remove();
  };
  if (cell === undefined) editor.focus();
  else await userEvent.click(root.querySelectorAll('th, td')[cell]!);
  /** Someone else inserts each text before its anchor text, in one edit. */
  const insert = (...all: (readonly [words: string, text: string])[]) =>
    page.receive(
      all.toReversed().map(([words, insert]) => ({
        from: page.text().indexOf(words),
        to: page.text().indexOf(words),
        insert,
      })),
    );
  return { page, root, insert, values };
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
  [
    'into a second line',
    table,
    2,
    '{Shift>}{Enter}{/Shift}x{ArrowUp}{End}y',
    table.replace('a1', 'a1y<br>x'),
  ],
  ['past a backslash and a pipe', table, 2, '\\|x', table.replace('a1', 'a1\\\\\\|x')],
  [
    'back with an undone move',
    table,
    2,
    '{Alt>}{ArrowDown}{/Alt}{Control>}z{/Control}x',
    table.replace('a1', 'a1x'),
  ],
  [
    'over selected cells',
    table,
    2,
    '{Shift>}{ArrowDown}{/Shift}x',
    table.replace('a1', 'x').replace('a2', ''),
  ],
  ['through bold', table, 2, ' {Control>}b{/Control}x', table.replace('a1', 'a1 **x**')],
  ['through undo', table, 2, 'x{Control>}z{/Control}y', table.replace('a1', 'a1y')],
  ['through a mention', table, 2, ' @hi{Enter}x', table.replace('a1', 'a1 @Sam Hill x ')],
])('the keyboard goes %s', { tags: 'rest' }, async (_name, text, cell, keys, result) => {
  const { page } = await open(text, cell);
  await userEvent.keyboard(keys);
  expect(shownMarkdown(page.crdt(), []).text).toBe(result);
});

test('a table can still be typed as Markdown', { tags: 'slow' }, async () => {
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
    '| A | B |  |\n| - | - | --- |\n| a1 | b1 |  |\n| a2 | two<br>lines | 2\\|3 |\n|  |  | 5" nail |',
  );
});

test(
  'an IME composition survives others’ edits of the page, the rows, the columns and its own cell',
  { tags: 'rest' },
  async () => {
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
  },
);

test('the caret follows its row when someone else moves it', { tags: 'rest' }, async () => {
  const { page } = await open(table, 2);
  const move = {
    axis: 'row',
    item: table.indexOf('| a1'),
    side: 'after',
    target: table.indexOf('| a2'),
  } as const;
  await userEvent.keyboard('{ArrowLeft}');
  page.transact(transaction => editTable(transaction, 0, [], move));
  await userEvent.keyboard('x');
  expect(shownMarkdown(page.crdt(), []).text).toContain('| a2 | b2 |\n| ax1 | b1 |');
  expect(document.activeElement!.closest('tr')!.rowIndex).toBe(2);
});

test('[TABLE9] the caret leaves the table when someone else deletes its row', { tags: 'rest' }, async () => {
  const { page } = await open(table, 2);
  page.transact(transaction =>
    editTable(transaction, 0, [{ from: table.indexOf('\n| a1'), to: table.indexOf('\n| a2'), insert: '' }]),
  );
  await userEvent.keyboard('x');
  expect(page.text()).toBe('| A | B |\n| - | - |\n| a2 | b2 |\n\nx');
});

test('pasted lines without tabs stay in one cell', async () => {
  const { page } = await open(table, 2);
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', ' Mill Lane\r\nNorthtown\r\n');
  document.activeElement!.dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true }));
  expect(page.text()).toBe(table.replace('a1', 'a1 Mill Lane<br>Northtown'));
});

test('a drag selects cells, which are copied as they are drawn', { tags: 'rest' }, async () => {
  const { root } = await open(table.replace('b1', '**b1**<br>x'), 2);
  await userEvent.keyboard('{Alt>}{ArrowDown}{/Alt}');
  const cells = root.querySelectorAll('td');
  await userEvent.dragAndDrop(cells[0]!, cells[3]!);
  const clipboardData = new DataTransfer();
  document.activeElement!.dispatchEvent(new ClipboardEvent('copy', { clipboardData, cancelable: true }));
  expect(root.querySelectorAll('[data-selected]')).toHaveLength(4);
  expect(clipboardData.getData('text/plain')).toBe('a2\tb2\na1\t"b1\nx"');
  expect(clipboardData.getData('text/html')).toContain('<strong>b1</strong>');
});

test.each([0, 5])(
  'a cell shows comments and others’ carets, with cell %i open',
  { tags: 'rest' },
  async opened => {
    const text = table.replace('b2', 'a **b** word more');
    const { page, root, values } = await open(text, opened);
    const at = text.indexOf('word');
    const words = { name: 'Ana', colour: 1, wallMs: 1, text: 'Which?' };
    values.transact(document =>
      beginThread(document, '1'.repeat(32), { anchor: page.anchorOf(at, at + 4), quote: 'word' }, words),
    );
    page.setCursors([{ replicaId: replica(2), profile: { name: 'Bo', colour: 2 }, anchor: at, head: at }]);
    await expect.poll(() => root.querySelector('td .cm-comment')?.textContent).toBe('word');
    const word = root.querySelector('.cm-comment')!.getBoundingClientRect();
    const caret = root.querySelector('.cm-peer-caret')!.getBoundingClientRect();
    expect(Math.hypot(caret.x - word.x, caret.y - word.y)).toBeLessThan(3);
  },
);

test('a cell without a heading is drawn', async () => {
  const { root } = await open(`Top\n\n${table} more |`);
  expect(root.querySelector('tbody tr:last-child')!.textContent).toBe('a2b2more');
});

test('a key in a table of 200 rows adds and removes no element', { tags: 'rest' }, async () => {
  const { root } = await open(`Top\n\n${table}` + '\n| some | more |'.repeat(200), 2);
  const seen: MutationRecord[] = [];
  new MutationObserver(records => seen.push(...records)).observe(root.querySelector('.cm-content')!, {
    childList: true,
    subtree: true,
  });
  await userEvent.keyboard('abc');
  expect([seen.length, root.querySelector('textarea')?.value]).toEqual([0, 'a1abc']);
});

test('a table in a right-to-left script runs that way, and so does its menu', { tags: 'rest' }, async () => {
  const { root, page } = await open('| البند | السعر |\n| - | - |', 0);
  const [first, second] = [...root.querySelectorAll('th')].map(cell => cell.getBoundingClientRect().x);
  expect(first).toBeGreaterThan(second!);
  await userEvent.keyboard('{Alt>}{F10}{/Alt}');
  await userEvent.click([...root.querySelectorAll('li')].find(one => one.textContent === 'Add column left')!);
  expect(page.text()).toContain('| - | --- | - |');
});
