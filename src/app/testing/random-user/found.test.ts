/** Reported faults, and shrunk stories of the random user. They are written out, since a seed's story changes with the commands. */
import { afterEach, expect, test } from 'vitest';
import type { Device, Driver } from './driver.ts';
import { openInPage } from './in-page.ts';

/** `place`: some of the text, with `‸` at the caret or at both ends of the selection. `keys`: text, with named keys in braces. */
type Turn = readonly [device: number, place: string, keys: string] | 'meet';

let driver: Driver;
afterEach(() => driver.close());

async function act(device: Device, place: string, keys: string): Promise<void> {
  await device.focus();
  const start = (await device.look()).source.indexOf(place.replaceAll('‸', ''));
  expect(start, place).toBeGreaterThanOrEqual(0);
  const anchor = start + place.indexOf('‸');
  await device.select(anchor, Math.max(anchor, start + place.lastIndexOf('‸') - 1));
  for (const [part, name] of keys.matchAll(/\{(.+?)\}|[^{]+/g))
    await (name ? device.press(name) : device.type(part));
}

/** Turns are concurrent until the devices meet. A third device only repairs. */
async function merged(text: string, turns: readonly Turn[]): Promise<string> {
  driver = await openInPage(3, text);
  for (const turn of [...turns, 'meet'] as const)
    await (turn === 'meet' ? driver.settle() : act(driver.devices[turn[0]]!, turn[1], turn[2]));
  const sources = await Promise.all(driver.devices.map(async device => (await device.look()).source));
  expect(new Set(sources).size).toBe(1);
  return sources[0]!;
}

const stories: readonly (readonly [name: string, text: string, turns: readonly Turn[], result: RegExp])[] = [
  [
    'two people on one empty line get two lines',
    'A\n\n',
    [
      [0, '\n\n‸', 'cake'],
      [1, '\n\n‸', 'chairs'],
    ],
    /^A\n\n(cake\nchairs|chairs\ncake)$/,
  ],
  [
    'two people in one empty task get two tasks',
    '- [ ] a\n- [ ] ',
    [
      [0, '\n- [ ] ‸', 'b'],
      [1, '\n- [ ] ‸', 'c'],
    ],
    /^- \[ \] a(\n- \[ \] [bc]){2}$/,
  ],
  [
    'such lines can be joined',
    'A\n\n',
    [[0, '\n\n‸', 'b'], [1, '\n\n‸', 'b'], 'meet', [0, 'b‸\n', '{Delete}'], [1, 'A‸', 'x']],
    /^Ax\n\nbb$/,
  ],
  [
    'a star that a merge pairs stays',
    'a 2*3\n\n\nb 4*6',
    [
      [0, '3‸\n‸', '{Delete}'],
      [1, '‸\n‸b', '{Delete}'],
    ],
    /^a 2\\\*3\nb 4\\\*6$/,
  ],
  [
    'undoing one of two crossed bolds leaves the other',
    'a b c',
    [[0, '‸a b‸', '{Mod-b}'], [1, '‸b c‸', '{Mod-b}'], 'meet', [0, '‸a', '{Mod-z}']],
    /^a \*\*b c\*\*$/,
  ],
  [
    'undoing bold that someone has split leaves no half',
    'ab',
    [[0, '‸ab‸', '{Mod-b}'], 'meet', [1, 'a‸b', '\n\n'], 'meet', [0, '‸a', '{Mod-z}']],
    /^a\n\nb$/,
  ],
  [
    'bold closes at a paragraph that someone begins meanwhile',
    'ab',
    [
      [0, '‸ab‸', '{Mod-b}'],
      [1, 'a‸b', '\n\n'],
    ],
    /^\*\*a\*\*\n\n\*\*b\*\*$/,
  ],
  [
    'a pair goes when each deletes half of its words',
    'x **a b** y',
    [
      [0, '‸a‸', '{Delete}'],
      [1, '‸b‸', '{Delete}'],
    ],
    /^x +y$/,
  ],
  [
    'a tick stays with its words',
    '- [ ] Pay',
    [
      [0, '‸Pay', '\n'],
      [1, '‸Pay', '{Mod-Enter}'],
    ],
    /^- \[ \] \n- \[x\] Pay$/,
  ],
  [
    'markup below deleted fences keeps its meaning',
    '```\na\n\nb\n\nc\n\nd\n```\n## **e**',
    [
      [1, '‸```‸', 'x'],
      [0, 'e‸', 'f'],
    ],
    /^x\na\n\nb\n\nc\n\nd\n\n## \*\*ef\*\*$/,
  ],
  [
    'a restored heading stays one beside a new one',
    '# a\n\nb\n\nc\n\nd',
    [[0, '‸', '{Mod-a}\n'], 'meet', [1, '‸', '# '], 'meet', [0, '‸', '{Mod-z}']],
    /^# a\n\nb\n\nc\n\nd$/,
  ],
];

for (const [n, [name, text, turns, result]] of stories.entries())
  test(name, { tags: n === 0 ? [] : ['rest'] }, async () => {
    expect(await merged(text, turns)).toMatch(result);
  });
