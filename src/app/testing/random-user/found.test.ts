/** Reported faults, and shrunk stories of the random user. They are written out, since a seed's story changes with the commands. */
import { afterEach, expect, test } from 'vitest';
import type { Driver } from './driver.ts';
import { openInPage } from './in-page.ts';
import { reportOf, runStory } from './run-story.ts';
import { textsOn } from './screen.ts';
import type { Story as RandomStory } from './story.ts';
import { act, takeTurns, type Turn } from './turns.ts';

let driver: Driver;
afterEach(() => driver.close());

/** A third device only repairs. */
async function merged(text: string, turns: readonly Turn[]): Promise<string> {
  driver = await openInPage(3, text);
  return takeTurns(driver, turns);
}

type Story = readonly [name: string, text: string, turns: readonly Turn[], result: RegExp];

const stories: readonly Story[] = [
  [
    'a hyphen goes with the correction that it is in',
    '## ab\n\n- [ ] cd ef',
    [
      [0, 'a‸b', '231x-y'],
      [1, 'a‸b\n\n- [ ] ‸cd', '268'],
    ],
    /^## a(?:268|231x-yb?)\s*cd ef$/,
  ],
  [
    'prose that touches a corrected word stays whole',
    'ab cd305 ef',
    [
      [0, '‸cd', 'so x'],
      [1, '‸5‸', 'yz'],
    ],
    /^ab so xcd30yz ef$/,
  ],
  [
    'a deletion does not join a number to one that is typed meanwhile',
    'ab cd\n305 ef',
    [
      [0, '‸cd', '453'],
      [1, '‸cd\n‸', '{Delete}'],
    ],
    /^ab 453\s305 ef$/,
  ],
  [
    'a deletion does not join two numbers of one author',
    'ab cd ef',
    [
      [0, 'ab‸', ' x 342'],
      [0, '‸ef', '305 y '],
      [1, '‸ cd ‸', '{Delete}'],
    ],
    /^ab x 342 305 y ef$/,
  ],
  [
    'numbers that a person joins stay joined',
    'ab 342 305 ef',
    [
      [0, '‸ ‸305', '{Delete}'],
      [1, 'ef‸', ' gh'],
    ],
    /^ab 342305 ef gh$/,
  ],
  [
    'a word is not torn at its hyphen',
    'ab 120 cd',
    [
      [0, '‸cd', 'x-y'],
      [1, '‸cd', '{Backspace}'],
    ],
    /^ab 120x-ycd$/,
  ],
  [
    'the numbers of two people’s prose do not join',
    'ab cd',
    [
      [0, 'a‸b c‸d', '{Enter}305'],
      [1, '‸cd‸', '601 ef gh'],
    ],
    /^(?![^]*\d{4})(?=[^]*305)[^]*601 ef gh/,
  ],
  [
    'two lines stay apart when each of two people deletes one break between them',
    'ab\n\ncd ef',
    [
      [0, 'a‸b\n‸', '305'],
      [1, '‸\ncd ‸ef', 'xy'],
    ],
    /^a305\nxyef$/,
  ],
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
  ['typing among a heading’s blanks keeps its order', '# a b', [[0, '‸a‸', ' cd']], /^# +cd ?b$/],
  [
    'a pasted table does not take in the rest of the line',
    'xy\n\nz\n\n| a |\n| --- |\n| b |\n\nEnd',
    [
      [0, '‸z\n\n| a |\n| --- |\n| b |\n‸', '{cut}'],
      [0, 'x‸y', '{paste}'],
    ],
    /\| b \|\n\ny\n/,
  ],
  [
    'two whole words get a space',
    'Cook: ',
    [
      [0, ': ‸', 'Ana'],
      [1, ': ‸', 'Bo'],
    ],
    /^Cook: (Ana Bo|Bo Ana)$/,
  ],
  [
    'so do three',
    'Cook:',
    [
      [0, ':‸', 'Al'],
      [1, ':‸', 'Bo'],
      [2, ':‸', 'Cy'],
    ],
    /^Cook:\w\w \w\w \w\w$/,
  ],
  [
    'that space can be deleted',
    'A: ',
    [[0, ': ‸', 'b'], [1, ': ‸', 'b'], 'meet', [0, 'b‸ ', '{Delete}'], [1, 'A‸', 'x']],
    /^Ax: bb$/,
  ],
  [
    'letters inside a word get none',
    'a cat',
    [
      [0, 'c‸', 'h'],
      [1, 'c‸', 'o'],
      [0, 't‸', 's'],
      [1, 't‸', 'y'],
    ],
    /^a \w{7}$/,
  ],
  [
    'nor does Japanese',
    '係: ',
    [
      [0, ': ‸', '花子'],
      [1, ': ‸', '太郎'],
    ],
    /^係: \S{4}$/,
  ],
  [
    'a move keeps a tick on the neighbour',
    '- [ ] a\n- [ ] b',
    [
      [0, 'b‸', '{Alt-ArrowUp}'],
      [1, 'a‸', '{Mod-Enter}'],
    ],
    /^- \[ \] b\n- \[x\] a$/,
  ],
  [
    'a tick follows its moved task',
    '- [ ] a\n- [ ] b',
    [
      [0, 'b‸', '{Alt-ArrowUp}'],
      [1, 'b‸', '{Mod-Enter}'],
    ],
    /^- \[x\] b\n- \[ \] a$/,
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
  [
    '[MERGE2] dates compete',
    'On tbd.',
    [
      [0, '‸tbd‸', '3 April'],
      [1, '‸tbd‸', 'Sat, May 8th'],
    ],
    /^On (3 April|Sat, May 8th)\.$/,
  ],
  [
    '[MERGE2] a corrected number competes, and the words behind it stay',
    'Pay 120',
    [
      [0, '12‸0‸', '5 euros now'],
      [1, '‸1‸20', '2'],
    ],
    /^Pay (125|220) euros now$/,
  ],
  [
    '[MERGE3] a word and a sentence both stay',
    'Who: tbd.',
    [
      [0, '‸tbd‸', 'Ana'],
      [1, '‸tbd‸', 'ask Bo'],
    ],
    /^Who: (Ana ask Bo|ask Bo Ana)\.$/,
  ],
  [
    '[MERGE3] so do sentences without spaces',
    '注: 未定',
    [
      [0, '‸未定‸', '明天去买绳子'],
      [1, '‸未定‸', '十米就够了'],
    ],
    /^注: \S{5,6} \S{5,6}$/,
  ],
  [
    '[MERGE4] the same sentence is there once',
    'Who: tbd',
    [
      [0, '‸tbd‸', 'ask Bo'],
      [1, '‸tbd‸', 'ask Bo'],
    ],
    /^Who: ask Bo$/,
  ],
  [
    '[MERGE4] also beside a third',
    'Who: tbd',
    [
      [0, '‸tbd‸', 'ask Bo'],
      [1, '‸tbd‸', 'ask Bo'],
      [2, '‸tbd‸', 'not me'],
    ],
    /^Who: (ask Bo not me|not me ask Bo)$/,
  ],
  [
    '[MERGE6] a word that competes is continued after a reload',
    'Who: tbd',
    [
      [0, '‸tbd‸', 'Ana'],
      [1, '‸tbd‸', 'Bo'],
      'meet',
      [1, '', '{reload}'],
      [1, '', '{Mod-End} buys it'],
      'meet',
      [0, '', ' calls'],
    ],
    /^Who: (Ana calls Bo buys it|Bo buys it Ana calls)$/,
  ],
  [
    '[MERGE7] Enter leaves a caret behind its space',
    '- Food',
    [[0, 'd‸', ' for '], 'meet', [1, 'for ‸', '\nRope'], 'meet', [0, '', 'ten']],
    /^- Food for ten\n- Rope$/,
  ],
  ...[0, 1].flatMap((typist): Story[] => [
    [
      `[MERGE7] bold words of person ${String(typist)} stay on their line`,
      '- Food',
      [[typist, 'd‸', ' {Mod-b}for'], [1 - typist, 'd‸', '\nRope'], 'meet', [typist, '', ' ten']],
      /^- Food \*\*for ten\*\*\n- Rope$/,
    ],
    [
      `[MERGE7] person ${String(typist)} can undo such words`,
      '- Food',
      [[typist, 'd‸', ' for'], [1 - typist, 'd‸', '\nRope'], 'meet', [typist, '', '{Mod-z}']],
      /^- Food\n- Rope$/,
    ],
    [
      `[MERGE7] code of person ${String(typist)} stays on its line`,
      '```\nls\n```',
      [
        [typist, 's‸', ' -l'],
        [1 - typist, 's‸', '\npwd'],
      ],
      /\nls -l\npwd\n/,
    ],
  ]),
  [
    '[MERGE8] a sentence follows its moved item',
    '1. Hi\n2. Fees tbd\n3. Trip',
    [[0, 'Fees‸', '{Alt-ArrowUp}'], [1, '‸tbd‸', 'are due'], 'meet', [1, '', ' now']],
    /^1\. Fees are due now\n\d\. Hi\n3\. Trip$/,
  ],
  [
    '[MERGE8] also downwards',
    '- [ ] Fees\n- [ ] Trip',
    [
      [0, 'Fees‸', '{Alt-ArrowDown}'],
      [1, 'Fees‸', ' are due{Mod-Enter}'],
    ],
    /^- \[ \] Trip\n- \[x\] Fees are due$/,
  ],
  [
    '[MERGE9] two people delete the first item',
    '1. a\n2. b\n3. c',
    [
      [0, '‸1. a\n‸', '{Delete}'],
      [1, '‸1. a\n‸', '{Delete}'],
    ],
    /^1\. b\n3\. c$/,
  ],
  [
    '[MERGE9] they delete one item each',
    '1. a\n2. b\n3. c',
    [
      [0, '‸1. a\n‸', '{Delete}'],
      [1, '‸2. b\n‸', '{Delete}'],
    ],
    /^1\. c$/,
  ],
  [
    '[MERGE9] one deletes the first item, and one adds a second',
    '1. a\n2. b',
    [
      [0, '‸1. a\n‸', '{Delete}'],
      [1, 'a‸', '\nc'],
    ],
    /^\n?1\. c\n\d\. b$/,
  ],
  [
    '[MERGE8] what is written at the old place later stays there',
    'Fee 120\nCook',
    [[0, 'Fee‸', '{Alt-ArrowDown}'], [1, '‸120‸', '35'], 'meet', [1, '‸Cook', 'We all '], [0, 'Cook‸', 's']],
    /^We all Cooks\nFee 35$/,
  ],
];

for (const [n, [name, text, turns, result]] of stories.entries())
  test(name, { tags: n < 3 ? [] : ['rest'] }, async () => {
    expect(await merged(text, turns)).toMatch(result);
  });

async function screens(): Promise<string> {
  await driver.settle();
  const all = new Set<string>();
  for (const device of driver.devices) all.add(textsOn((await device.views()).reading).join('\n'));
  expect(all.size).toBe(1);
  return [...all].join();
}

const prices: readonly Turn[] = [
  [0, '‸300‸', '350'],
  [1, '‸300‸', '380'],
];

test('deleting a competing value settles it, and undo brings it back', { tags: 'rest' }, async () => {
  await merged('Bus 300 return', prices);
  const cy = driver.devices[2]!;
  const before = await screens();
  await act(cy, 'return‸', '{Mod-a}{Mod-b}');
  expect(await screens()).toMatch(/3[58]0 \/ 3[58]0/);
  await act(cy, 'return‸', '{Mod-a}{Backspace}We walk');
  expect([await screens(), (await cy.snapshot()).conflicts]).toEqual(['We walk', []]);
  await act(cy, '‸', '{Mod-z}');
  expect(await screens()).toBe(before);
});

test('a conflicting value that is cut and pasted keeps all versions', { tags: 'rest' }, async () => {
  await merged('Bus 300 return', [...prices, 'meet', [2, '‸', '{Mod-a}{cut}{paste}']]);
  expect(await screens()).toMatch(/^Bus (350 \/ 380|380 \/ 350) return$/);
});

test.for([0, 1])(
  'undo by side %i of a conflicting number does not mix the digits',
  { tags: 'rest' },
  async device => {
    await merged('Nets 120', [[0, '‸120‸', '35'], [1, '‸120‸', '48'], 'meet', [device, '‸', '{Mod-z}']]);
    expect(await screens()).toMatch(/^Nets (120|35|48) \/ (35|48)$/);
  },
);

test(
  'concurrent edits of a value from before history was erased still conflict',
  { tags: 'rest' },
  async () => {
    await merged('Nets 120', []);
    await driver.erase();
    await act(driver.devices[0]!, '1‸2‸0', '5');
    await act(driver.devices[1]!, '1‸20‸', '85');
    expect(await screens()).toMatch(/^Nets (150 \/ 185|185 \/ 150)$/);
  },
);

test.for([
  ['‸120‸', '150', 'The fee is 150 euros.'],
  ['12‸0‸', '5', 'The fee is 125 euros.'],
  ['is ‸', 'not ', 'The fee is not 120 euros.'],
  ['‸ euros‸', '{Delete}', 'The fee is 120.'],
] as const)(
  'a correction at %s follows its moved paragraph',
  { tags: 'rest' },
  async ([place, keys, line]) => {
    await merged('A\n\nThe fee is 120 euros.\n\nRoof\n\nEnd', [
      [0, '‸The fee is 120 euros.\n\n‸', '{cut}'],
      [0, '‸End', '{paste}'],
      [1, place, keys],
    ]);
    expect(await screens()).toBe(`A\nRoof\n${line}\nEnd`);
  },
);

test(
  '[MERGE3] Review quotes longer conflicting versions until someone keeps them',
  { tags: 'rest' },
  async () => {
    const text = await merged('Who: tbd', [
      [0, '‸tbd‸', 'not me'],
      [1, '‸tbd‸', 'ask Bo'],
    ]);
    const cy = driver.devices[2]!;
    expect((await cy.snapshot()).rivals).toEqual([text]);
    await cy.click('review', (await cy.actionIds('review')).indexOf('Keep'));
    expect([await screens(), (await driver.devices[0]!.snapshot()).rivals]).toEqual([text, []]);
  },
);

test.for([0, 1])(
  '[MERGE6] keystrokes of device %i after a conflicting value stay together',
  { tags: 'rest' },
  async device => {
    const text = await merged('Fee 120 a\nb', [
      [0, '‸120‸', '453'],
      [1, '‸120‸', '490'],
      'meet',
      [device, '‸ a\n‸', '601'],
    ]);
    expect(text).toContain('601');
  },
);

test.for([0, 1])(
  '[MERGE6] device %i continues its value with an input method',
  { tags: 'rest' },
  async device => {
    await merged('Fee 120', [
      [0, '‸120‸', 'ab'],
      [1, '‸120‸', 'cd'],
    ]);
    await driver.devices[device]!.focus();
    await driver.devices[device]!.compose('xyz');
    await driver.settle();
    expect((await screens()).split(' ').sort()).toEqual(
      device === 0 ? ['Fee', 'abxyz', 'cd'] : ['Fee', 'ab', 'cdxyz'],
    );
  },
);

test(
  'competing versions show in the editor when the stored one begins with an escape',
  { tags: 'rest' },
  async () => {
    const source = await merged('Top\n\nab 120 cd', [
      [0, '‸120‸', '\\1'],
      [1, '‸120‸', '\\2'],
    ]);
    expect(source).toMatch(/ab \\\\[12] cd/);
    const { editor } = await driver.devices[2]!.views();
    expect(textsOn(editor)[1]).toMatch(/^ab \\[12] ?\/ \\[12] cd$/);
  },
);

test(
  'text that a paste puts at the start of a line does not become a definition',
  { tags: 'rest' },
  async () => {
    driver = await openInPage(2, 'ab [c]: d');
    await act(driver.devices[0]!, 'ab ‸', '');
    await driver.devices[0]!.paste('x\n\n', 'plain');
    expect(await takeTurns(driver, [])).toMatch(/^ab x\n+\\\[c\]: d$/);
  },
);

test(
  '[MERGE7] a break between two concurrent words stays if its author saw both',
  { tags: 'rest' },
  async () => {
    const source = await merged('- ab \n\nEnd', [
      [0, 'ab ‸', 'cd'],
      [1, 'ab ‸', 'ef'],
    ]);
    const [device, first, second] = source.includes('cd ef') ? [0, 'cd', 'ef'] : [1, 'ef', 'cd'];
    await act(driver.devices[device]!, `${first}‸`, '');
    await driver.devices[device]!.paste('x\ny', 'text');
    expect(await takeTurns(driver, [])).toBe(`- ab ${first}x\n- y ${second}\n\nEnd`);
  },
);

test('an empty heading in an item shows no marks', { tags: 'rest' }, async () => {
  driver = await openInPage(2, 'ab\n\n1. ### \n2. cd');
  const { editor, reading } = await driver.devices[0]!.views();
  expect(textsOn(editor)).toEqual(textsOn(reading));
});

/** For a story that depends on when each repair runs. The model judges it. */
async function expectSound(story: RandomStory): Promise<void> {
  const outcome = await runStory(async (...args) => (driver = await openInPage(...args)), story);
  expect(outcome.faults, reportOf(story, outcome)).toEqual([]);
}

test('[MERGE2] a backslash that a repair wrote is no competing version', { tags: 'rest' }, async () => {
  await expectSound({
    scope: 'all',
    devices: 3,
    hasPartitions: true,
    steps: [
      [19, 'caret', 47183, 'enter', 34, 700],
      [4, 'caret', 89875, 'menu', 5663, 700],
      [35, 'stay', 67305, 'clash', 1225, 100],
      [46, 'stay', 91449, 'literal', 8991, 0],
      [43, 'caret', 55702, 'enter', 6546, 700],
      [13, 'stay', 97790, 'clash', 3502, 0],
      [28, 'caret', 57730, 'delete', 2203, 0],
      [4, 'caret', 27707, 'compose', 6532, 100],
      [8, 'caret', 38587, 'review', 6909, 700],
      [17, 'stay', 35827, 'slash', 6769, 700],
      [36, 'stay', 88637, 'network', 261, 0],
      [52, 'range', 27299, 'undo', 6468, 2000],
      [18, 'range', 62316, 'replace', 3400, 2000],
      [27, 'stay', 44705, 'number', 253, 100],
    ],
  });
});

test(
  '[MERGE8] text stays on the empty line that a moved line has left behind',
  { tags: 'rest' },
  async () => {
    await expectSound({
      scope: 'all',
      devices: 2,
      hasPartitions: true,
      steps: [
        [0, 'caret', 71759, 'enter', 2613, 700],
        [33, 'caret', 50442, 'key', 159, 0],
        [56, 'range', 27881, 'redo', 9069, 700],
        [55, 'same', 37396, 'paste', 8500, 2000],
        [6, 'stay', 44468, 'backspace', 6627, 0],
        [32, 'stay', 26185, 'menu', 9237, 100],
        [20, 'range', 72, 'word', 2792, 2000],
        [48, 'cell', 63191, 'slash', 121, 0],
        [31, 'same', 60387, 'key', 6123, 300],
        [24, 'stay', 94782, 'word', 9879, 0],
      ],
    });
  },
);

test(
  '[MERGE8] an empty line that moves with a caret in it takes no text along',
  { tags: 'rest' },
  async () => {
    await expectSound({
      scope: 'all',
      devices: 4,
      hasPartitions: true,
      steps: [
        [56, 'stay', 77797, 'network', 3112, 0],
        [47, 'caret', 61149, 'copy', 878, 0],
        [21, 'range', 46375, 'backspace', 190, 300],
        [37, 'stay', 98153, 'key', 423, 100],
        [40, 'range', 77932, 'paste', 6979, 100],
      ],
    });
  },
);
