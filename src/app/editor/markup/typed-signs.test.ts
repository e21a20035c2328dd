/** Typed text shows as typed, in every view, except for the shortcuts that docs/writing.md lists. */
import * as fc from 'fast-check';
import { afterEach, expect, test } from 'vitest';
import type { Driver } from '../../testing/random-user/driver.ts';
import { page as documentId } from '../../../replica/line.testing.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { openInPage } from '../../testing/random-user/in-page.ts';

/** `‸`: where the text goes. */
const kinds = {
  paragraph: '‸',
  'line below another': 'Above\n‸',
  heading: '## ‸',
  bullet: '- ‸',
  'nested bullet': '- Above\n  - ‸',
  'numbered item': '1. ‸',
  task: '- [ ] ‸',
  'further line of an item': '- Above\n  ‸',
  quote: '> ‸',
  'further line of a quote': '> Above\n> ‸',
};

const signs = '!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~'.split('');
const runs = [
  ...signs.flatMap(sign => [sign, sign + sign]),
  ...'### 1. 1) 2. -> => >= <- [] [x] <3 *)'.split(' '),
];
/** With a space behind them, or alone on their line. */
const shortcut = /^(?:(?:#{1,6}|[-*+]|\d[.)]|\[x\])$|(?:#{1,6}|[-*+]|>+|1[.)]|\[x\]) )/;

/** `there`: existing text, in front of which the new text is typed. */
type Case = readonly [kind: keyof typeof kinds, typed: string, there?: string];
const cases = (Object.keys(kinds) as (keyof typeof kinds)[])
  .flatMap(kind =>
    runs.flatMap((run): Case[] => [
      ...[run, `${run}10 ab`, `${run}ab`, `${run} ab`, `ab${run}`, `ab ${run}`, `ab ${run} `].map(
        (typed): Case => [kind, typed],
      ),
      ...[run, `${run} `].flatMap(typed => ['ab', '**ab**'].map((there): Case => [kind, typed, there])),
    ]),
  )
  .filter(([, typed]) => !shortcut.test(typed));

let driver: Driver;
afterEach(() => driver.close());

async function faultsOf(all: readonly Case[]): Promise<string[]> {
  driver = await openInPage(1, '');
  const device = driver.devices[0]!;
  const page = (device as unknown as { session: SpaceSession }).session.pageOf(documentId);
  const faults: string[] = [];
  for (const [kind, typed, there = ''] of all) {
    const template = `# Title\n\n${kinds[kind]}${there}\n\nEnd`;
    page.replace(0, page.text().length, template.replace('‸', ''));
    await device.select(template.indexOf('‸'), template.indexOf('‸'));
    await device.type(typed);
    await device.press('Escape');
    const line = (typed + there.replaceAll('*', '')).trim();
    const wanted = ['Title', ...(kinds[kind].includes('Above') ? ['Above'] : []), line, 'End'].join('\n');
    const wrong = Object.entries(await device.views())
      .filter(([, { lines }]) => lines.map(({ text }) => text).join('\n') !== wanted)
      .map(([name]) => name);
    if (wrong.length > 0)
      faults.push(`${kind}: ${JSON.stringify([typed, there, page.text().slice(9, -5)])} in ${wrong.join()}`);
  }
  return faults;
}

test('Markdown characters at the edges of a line show as typed', async () => {
  const known: Case[] = [
    ['paragraph', '>10 people'],
    ['bullet', '>', 'ab'],
    ['bullet', '--'],
    ['heading', 'Room #'],
    ['further line of an item', '--'],
    ['further line of a quote', '='],
    ['paragraph', '**', '**ab**'],
  ];
  expect(await faultsOf(known)).toEqual([]);
});

test('sampled Markdown characters show as typed in any kind of line', { tags: 'rest' }, async () => {
  expect(await faultsOf(await fc.sample(fc.noBias(fc.constantFrom(...cases)), { numRuns: 100 }))).toEqual([]);
});

test.for(Object.keys(kinds))(
  'every Markdown character shows as typed in a %s',
  { tags: 'slow' },
  async kind => {
    expect(await faultsOf(cases.filter(one => one[0] === kind))).toEqual([]);
  },
);
