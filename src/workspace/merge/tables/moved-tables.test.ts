/** A table that is cut and pasted, or deleted and brought back, beside other people's edits. In real editors. */
import { afterEach, expect, test } from 'vitest';
import type { Device, Driver } from '../../../app/testing/random-user/driver.ts';
import { openInPage } from '../../../app/testing/random-user/in-page.ts';
import { act } from '../../../app/testing/random-user/turns.ts';

let driver: Driver | undefined;
afterEach(() => driver?.close());

const page =
  '# Club\n\n## Fees\n\n| Who | Fee |\n| --- | --- |\n| Adults | 40 |\n| Children | 15 |\n\n## Boats\n\nTwo.\n\n## End';

type Action = (device: Device) => Promise<void>;

const inCell =
  (row: number, column: number, where: 'end' | 'all', keys: string, command?: string): Action =>
  async device => {
    await device.focus();
    await device.openCell({ table: 0, row, column }, where);
    if (command !== undefined) {
      await device.press('Alt-F10');
      await device.click('menu', (await device.actionIds('menu')).indexOf(command));
    }
    await act(device, '', keys);
  };
const both =
  (...actions: Action[]): Action =>
  async device => {
    for (const action of actions) await action(device);
  };
async function selectSection(device: Device): Promise<void> {
  const { source } = await device.snapshot();
  const from = source.indexOf('## Fees');
  await device.select(from, source.indexOf('## ', from + 1));
}
const cut: Action = both(selectSection, device => act(device, '', '{cut}'));
const pasteAbove =
  (heading: string): Action =>
  device =>
    act(device, `‸## ${heading}`, '{paste}');
const move = both(cut, pasteAbove('End'));

const moves = {
  'is cut and pasted': move,
  'is moved twice': both(move, cut, pasteAbove('Boats')),
  'is moved, and that is undone': both(move, device => act(device, '', '{Mod-z}{Mod-z}')),
  'is deleted, and that is undone': inCell(1, 0, 'end', '{Mod-z}', 'deleteTable'),
} satisfies Record<string, Action>;

const edits = {
  typing: [inCell(1, 0, 'end', ' only'), 'Who Fee/Adults only 40/Children 15'],
  'a correction': [inCell(2, 1, 'all', '28'), 'Who Fee/Adults 40/Children 28'],
  'a new row': [inCell(1, 0, 'end', 'Dogs', 'addRowBelow'), 'Who Fee/Adults 40/Dogs /Children 15'],
  'a new last row': [inCell(2, 0, 'end', 'Dogs', 'addRowBelow'), 'Who Fee/Adults 40/Children 15/Dogs '],
  'a new column': [inCell(1, 0, 'end', 'Age', 'addColumnRight'), 'Who Age Fee/Adults  40/Children  15'],
  'a moved row': [inCell(2, 0, 'end', '', 'moveRowUp'), 'Who Fee/Children 15/Adults 40'],
  'a deleted row': [inCell(1, 0, 'end', '', 'deleteRow'), 'Who Fee/Children 15'],
  'a deleted column': [inCell(1, 1, 'end', '', 'deleteColumn'), 'Who/Adults/Children'],
  'the same move': [both(move, inCell(1, 0, 'end', ' only')), 'Who Fee/Adults only 40/Children 15'],
} satisfies Record<string, readonly [Action, string]>;

/** The tables after the two actions were taken apart. The rest of the page must be as it was, and Review empty. */
async function merged(first: Action, second: Action, before?: Action): Promise<string[]> {
  await driver?.close();
  driver = await openInPage(3, page);
  const [ana, bo] = driver.devices as [Device, Device];
  await before?.(ana);
  await driver.settle();
  for (const device of driver.devices) await device.setOnline(false);
  await first(ana);
  await second(bo);
  await driver.settle();
  await driver.wait(11_000);
  await driver.settle();
  await ana.select(0, 0);
  const { tables, lines, quoted, source } = await ana.snapshot();
  expect((await bo.snapshot()).source).toBe(source);
  expect(quoted, source).toEqual([]);
  expect(lines.map(({ text }) => text).sort(), source).toEqual(['Boats', 'Club', 'End', 'Fees', 'Two.']);
  return tables.map(rows => rows.map(cells => cells.join(' ')).join('/'));
}

test('[TABLE10] what someone typed and added follows a section that was cut and pasted', async () => {
  expect(await merged(move, both(edits.typing[0], edits['a new row'][0]))).toEqual([
    'Who Fee/Adults only 40/Dogs /Children 15',
  ]);
});

test.for(
  Object.entries(moves).flatMap(one =>
    Object.entries(edits).map(other => [one[0], other[0], one[1], ...other[1]] as const),
  ),
)('[TABLE10] a table that %s keeps %s', { tags: 'rest' }, async ([, , moving, editing, table]) =>
  expect(await merged(moving, editing)).toEqual([table]),
);

test(
  '[TABLE10] edits follow their cells in a table that is drawn in another order',
  { tags: 'rest' },
  async () => {
    const reorder = both(edits['a moved row'][0], inCell(0, 0, 'end', '', 'moveColumnRight'));
    expect(
      await merged(move, both(inCell(1, 0, 'all', '28'), inCell(2, 1, 'end', ' only')), reorder),
    ).toEqual(['Fee Who/28 Children/40 Adults only']);
  },
);

test(
  '[TABLE10] Restore puts text that came between a cut and its paste into the moved table',
  { tags: 'rest' },
  async () => {
    driver = await openInPage(2, page);
    const [ana, bo] = driver.devices as [Device, Device];
    await bo.setOnline(false);
    await edits['a new row'][0](bo);
    await cut(ana);
    await driver.settle();
    await pasteAbove('End')(ana);
    await driver.settle();
    await bo.click(
      'review',
      (await bo.actionIds('review')).findIndex(id => /restore/i.test(id)),
    );
    await expect
      .poll(async () => (await bo.snapshot()).tables)
      .toEqual([
        [
          ['Who', 'Fee'],
          ['Adults', '40'],
          ['Children', '15'],
          ['Dogs', ''],
        ],
      ]);
  },
);
