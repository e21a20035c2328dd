/** What someone who returns to a page is shown and told, and what *Put back* does. In real editors. */
import * as fc from 'fast-check';
import { afterEach, expect, test } from 'vitest';
import { putBack } from '../../../workspace/changes/pages/put-back.ts';
import type { Device } from '../../testing/random-user/driver.ts';
import { act } from '../../testing/random-user/turns.ts';
import { inTable, openTwo, type Two } from '../../testing/returning.ts';

let two: Two | undefined;
afterEach(() => two?.driver.close());

async function open(markdown: string): Promise<Two> {
  await two?.driver.close();
  return (two = await openTwo(markdown));
}

const table = '| Who | Fee |\n| --- | --- |\n| Adults | 40 |\n| Children | 15 |';
const page = `# Club\n\nKeep **30 days** of logs.\n\n- [ ] Book the hall\n- [ ] Order cake\n\n${table}\n\nPay by May.\n\nThe end.`;

type Edit = (ana: Device) => Promise<void>;
const keys =
  (...turns: (readonly [string, string])[]): Edit =>
  async ana => {
    for (const [place, typed] of turns) await act(ana, place, typed);
  };
const command =
  (row: number, column: number, name: string, typed = ''): Edit =>
  async ana => {
    await inTable(ana, row, column, name);
    await act(ana, '', typed);
  };
const all =
  (...edits: Edit[]): Edit =>
  async ana => {
    for (const edit of edits) await edit(ana);
  };
const setCell: Edit = async ana => {
  await ana.focus();
  await ana.openCell({ table: 0, row: 2, column: 1 }, 'all');
  await ana.type('28');
};
const moveTable = keys([`‸${table}\n\n‸`, '{cut}'], ['‸The end', '{paste}']);
const movedTable = 'moved “Who · Fee · Adults · 40 · Children · 15”';

const cases: [name: string, Edit, sentences: string[], marked?: string[]][] = [
  ['a tick', keys(['hall‸', '{Mod-Enter}']), ['ticked “Book the hall”'], ['+Book the hall']],
  ['bold', keys(['‸by May‸', '{Mod-b}']), ['made “by May” bold'], ['+by May']],
  ['no more bold', keys(['‸30 days‸', '{Mod-b}']), ['removed the bold from “30 days”'], ['+30 days']],
  ['a heading', keys(['‸Pay', '## ']), ['made “Pay by May.” a heading']],
  ['an indent', keys(['cake‸', '{Tab}']), ['changed the indent of “Order cake”']],
  ['a digit', keys(['‸3‸0', '9']), ['replaced “30” with “90”'], ['-30', '+90']],
  [
    'a deleted task',
    keys(['‸- [ ] Book the hall\n‸', '{Backspace}']),
    ['deleted “Book the hall”'],
    ['-☐ Book the hall'],
  ],
  ['an undone deletion', keys(['‸Pay by May.\n\n‸', '{Backspace}{Mod-z}']), [], []],
  ['an undone move', all(moveTable, keys(['', '{Mod-z}{Mod-z}'])), [], []],
  [
    'a move',
    keys(['‸Pay by May.\n\n‸', '{cut}'], ['‸Keep', '{paste}']),
    ['moved “Pay by May.”'],
    ['→Pay by May.'],
  ],
  ['a moved item', keys(['cake‸', '{Alt-ArrowUp}']), ['moved “Order cake”']],
  [
    'edits before and after a move',
    keys(['‸by ‸', '{Backspace}'], ['‸Pay May.\n\n‸', '{cut}'], ['‸Keep', '{paste}'], ['May‸', ' first']),
    ['moved “Pay May first.”', 'deleted “by”', 'wrote “first”'],
  ],
  [
    'new words where a paragraph was',
    keys(['‸Pay by May.\n\n‸', '{Backspace}'], ['', 'Now ']),
    ['deleted “Pay by May.”', 'wrote “Now”'],
  ],
  ['a cell', setCell, ['replaced “15” with “28”'], ['-15', '+28']],
  ['a new row', command(1, 0, 'addRowBelow', 'Dogs'), ['added the row “Dogs”'], ['+Dogs']],
  ['a deleted row', command(1, 0, 'deleteRow'), ['deleted the row “Adults · 40”'], ['-Adults', '-40']],
  [
    'a deleted last row',
    command(2, 0, 'deleteRow'),
    ['deleted the row “Children · 15”'],
    ['-Children', '-15'],
  ],
  ['a moved row', command(2, 0, 'moveRowUp'), ['moved the row “Children · 15”'], ['→Children', '→15']],
  ['a new column', command(1, 0, 'addColumnRight', 'Age'), ['added the column “Age”'], ['+Age']],
  ['a deleted column', command(1, 1, 'deleteColumn'), ['deleted the column “Fee”'], ['-Fee', '-40', '-15']],
  ['a moved column', command(1, 1, 'moveColumnLeft'), ['moved the column “Fee”'], ['→Fee']],
  ['a deleted table', command(1, 1, 'deleteTable'), ['deleted “Who · Fee · Adults · 40 · Children · 15”']],
  [
    'a table that was deleted, brought back and added to',
    all(command(1, 1, 'deleteTable', '{Mod-z}'), command(2, 0, 'addRowBelow', 'Dogs')),
    ['added the row “Dogs”'],
    ['+Dogs'],
  ],
  ['a moved table', moveTable, [movedTable]],
  [
    'a row that was deleted before its table moved',
    all(
      command(1, 0, 'deleteRow'),
      keys(['‸| Who | Fee |\n| --- | --- |\n| Children | 15 |\n\n‸', '{cut}'], ['‸The end', '{paste}']),
    ),
    ['moved “Who · Fee · Children · 15”', 'deleted the row “Adults · 40”'],
  ],
];

async function check([, edit, sentences, marked]: (typeof cases)[number]): Promise<void> {
  const { ana, ...bo } = await open(page);
  await edit(ana);
  expect(await bo.sentences()).toEqual(sentences);
  if (marked !== undefined) expect(bo.marked()).toEqual(marked);
}

const isSample = ([name]: (typeof cases)[number]): boolean => ['a tick', 'a move', 'a cell'].includes(name);
test.for(cases.filter(isSample))('%s is described as people see it, and marked in place', check);
test.for(cases.filter(one => !isSample(one)))(
  '%s is described as people see it, and marked in place',
  { tags: 'rest' },
  check,
);

test.for(
  cases.filter(([, , sentences]) => sentences.every(one => /^(?:deleted|replaced|removed)/.test(one))),
)(
  'putting back %s gives the page as it was, also if that is done twice',
  { tags: 'rest' },
  async ([, edit]) => {
    const { ana, pages, changes, driver } = await open(page);
    await edit(ana);
    const found = await changes();
    for (const change of [...found, ...found]) putBack(pages.bo, change);
    await driver.settle();
    expect(pages.ana.text()).toBe(page);
  },
);

test('a deleted row stands under its columns, and its button puts it back', { tags: 'rest' }, async () => {
  const { ana, bo, changes, views, putBackButtons } = await open(page);
  await all(command(1, 0, 'deleteRow'), command(1, 0, 'addColumnRight', 'Age'))(ana);
  await changes();
  const rows = [...views.bo.contentDOM.querySelectorAll('tr, [role=row]')];
  expect(
    rows.map(row => [...row.children].map(cell => (cell.querySelector('del') ?? cell).textContent)),
  ).toEqual([
    ['Who', 'Age', 'Fee'],
    ['Adults', '', '40'],
    ['Children', '', '15'],
  ]);
  putBackButtons()[0]?.click();
  expect((await bo.snapshot()).tables[0]?.[1]).toEqual(['Adults', '', '40']);
});

test.for(['row', 'column'])(
  'a deleted row and column both come back whole, the %s first',
  { tags: 'rest' },
  async first => {
    const { ana, pages, changes, driver } = await open(page);
    await all(command(1, 0, 'deleteRow'), command(1, 1, 'deleteColumn'))(ana);
    const found = await changes();
    for (const change of first === 'row' ? found.toReversed() : found) {
      putBack(pages.bo, change);
      await driver.settle();
    }
    expect(pages.ana.text()).toBe(page);
    expect((await ana.snapshot()).quoted).toEqual([]);
  },
);

test(
  'History puts a word back where its line has moved, and no line that has only moved',
  { tags: 'rest' },
  async () => {
    const { ana, pages, driver } = await open(page);
    const { history } = pages.ana;
    const changesOf = async (edit: Edit) => {
      await history.read();
      const from = history.moments().length;
      await edit(ana);
      await driver.settle();
      return history.pageChanges(from, history.moments().length);
    };
    const word = await changesOf(keys(['‸by ‸', '{Backspace}']));
    const cut = await changesOf(keys(['‸Pay May.\n\n‸', '{cut}']));
    await changesOf(keys(['‸Keep', '{paste}']));
    for (const change of [...cut, ...word]) putBack(pages.ana, change);
    expect(pages.ana.text()).toBe(page.replace('Pay by May.\n\n', '').replace('Keep', 'Pay by May.\n\nKeep'));
  },
);

test('deleting a table offers Undo', async () => {
  const { ana, pages, views } = await open(page);
  await inTable(ana, 1, 0, 'deleteTable');
  expect(pages.ana.text()).not.toContain('Adults');
  views.ana.dom.querySelector<HTMLElement>('.cm-undo-notice button')?.click();
  expect(pages.ana.text()).toBe(page);
  expect(views.ana.dom.querySelector('.cm-undo-notice')).toBeNull();
});

/** Every word of this page, and every word that is typed, is there once. */
const start =
  '# w1\n\nw2 **w3 w4** w5\n\n- w6 w7\n- w8\n- w9 w10\n\n| w11 | w12 |\n| --- | --- |\n| w13 | w14 |\n| w15 | w16 |\n\nw17 w18\n\n> w19 w20\n\nw21';
const wordsIn = (text: string): string[] => text.match(/[\p{L}\p{N}]+/gu) ?? [];
const steps = [
  'type',
  'line',
  'replace',
  'deleteWord',
  'deleteBlock',
  'deleteLine',
  'moveBlock',
  'moveUp',
  'bold',
  'undo',
  'undo',
  'deleteRow',
  'addRowBelow',
  'deleteColumn',
  'deleteTable',
] as const;

async function perform(
  ana: Device,
  step: (typeof steps)[number],
  a: number,
  b: number,
  word: string,
): Promise<void> {
  await ana.select(0, 0);
  const { source, tables } = await ana.snapshot();
  const pick = (pattern: RegExp, n: number) => {
    const found = [...source.matchAll(pattern)].slice(1);
    const { index = source.length, 0: text = '' } = found[n % found.length] ?? {};
    return [index, index + text.length] as const;
  };
  const [from, to] = pick(/w\d+(?![^\n]*\|)/g, a);
  const blocks = /(?:[^\n]+\n)+\n/g;
  const [grid] = tables;
  if (/Row|Column|Table/.test(step)) {
    if (grid === undefined || grid.length < 2 || (step === 'deleteColumn' && grid[0]?.length === 1)) return;
    await inTable(ana, 1 + (a % (grid.length - 1)), b % (grid[0]?.length ?? 1), step);
    if (step === 'addRowBelow') await ana.type(word);
    return;
  }
  if (step === 'undo') return ana.press('Mod-z');
  if (step === 'deleteBlock' || step === 'moveBlock') await ana.select(...pick(blocks, a));
  else if (step === 'deleteLine') await ana.select(...pick(/^[^|\n]+\n/gm, a));
  else await ana.select(step === 'type' || step === 'line' ? to : from, to);
  if (step === 'moveBlock') {
    await ana.copy(true);
    const starts = [...(await ana.snapshot()).source.matchAll(/\n\n(?=[^|\n])/g)];
    const at = starts[b % starts.length]?.index;
    if (at !== undefined) await ana.select(at + 2, at + 2);
    return ana.paste();
  }
  const typed = {
    type: ` ${word}`,
    line: `\n${word} `,
    replace: word,
    bold: '{Mod-b}',
    moveUp: '{Alt-ArrowUp}',
  };
  await act(ana, '', step in typed ? typed[step as keyof typeof typed] : '{Backspace}');
}

async function putBackLosesAndDoublesNothing(numRuns: number): Promise<void> {
  const anyStep = fc.tuple(fc.constantFrom(...steps), fc.nat(30), fc.nat(30));
  await fc.assert(
    fc.property(
      fc.array(anyStep, { minLength: 2, maxLength: 8 }),
      fc.boolean(),
      async (edits, isReversed) => {
        const { ana, pages, changes, driver } = await open(start);
        for (const [n, [step, a, b]] of edits.entries())
          await perform(ana, step, a, b, `w${String(100 + n)}`);
        const found = (await changes()).filter(({ passages }) =>
          passages.some(({ removed }) => removed.length > 0),
        );
        const before = pages.bo.text();
        for (const change of isReversed ? found.toReversed() : found) putBack(pages.bo, change);
        await driver.settle();
        const after = wordsIn(pages.bo.text());
        const story = JSON.stringify([before, pages.bo.text()]);
        // Only a replacement takes words away, and then only those of one line.
        const replacing = found.flatMap(({ kind, added }) =>
          kind === 'replaced' && !added.includes('\n') ? wordsIn(added) : [],
        );
        expect(
          wordsIn(before).filter(word => !after.includes(word) && !replacing.includes(word)),
          story,
        ).toEqual([]);
        expect(
          after.filter((word, n) => after.indexOf(word) < n),
          story,
        ).toEqual([]);
        expect(
          wordsIn(start).filter(word => !after.includes(word)),
          story,
        ).toEqual([]);
      },
    ),
    { numRuns },
  );
}

test('after any edits, putting back every marked deletion loses no word and adds none twice', () =>
  putBackLosesAndDoublesNothing(3));
test('the same for many more edits', { tags: 'rest' }, () => putBackLosesAndDoublesNothing(100));
