/** Moves beside other people's edits, in real editors on real replicas. All three devices repair at once. */
import * as fc from 'fast-check';
import { afterEach, expect, test } from 'vitest';
import { isListed } from '../../../app/testing/merging/judge.ts';
import { openPeerloom } from '../../../app/testing/merging/peerloom.ts';
import { runStory } from '../../../app/testing/merging/run-story.ts';
import { storyKinds } from '../../../app/testing/merging/stories.ts';
import type { Driver } from '../../../app/testing/random-user/driver.ts';
import { openInPage } from '../../../app/testing/random-user/in-page.ts';
import { takeTurns, type Turn } from '../../../app/testing/random-user/turns.ts';

let driver: Driver | undefined;
afterEach(() => driver?.close());

const list = '- [ ] Nets\n- [ ] Rope\n- [ ] Oars for 120\n- [ ] Tent';

/** The list after these turns, without its boxes unless they are ticked. */
async function merged(turns: readonly Turn[], text = list): Promise<string> {
  await driver?.close();
  driver = await openInPage(3, `# Trip\n\n${text}\n\nEnd`);
  const source = await takeTurns(driver, turns);
  return source.slice('# Trip\n\n'.length, -'\n\nEnd'.length).replaceAll('[ ] ', '');
}

type Keys = readonly (readonly [place: string, keys: string])[];
const by = (device: number, keys: Keys): Turn[] => keys.map(one => [device, ...one]);

/** Each puts the oars above the rope. */
const moves = {
  up: [['Oars‸', '{Alt-ArrowUp}']],
  'the neighbour down': [['Rope‸', '{Alt-ArrowDown}']],
  'up twice and down': [['Oars‸', '{Alt-ArrowUp}{Alt-ArrowUp}{Alt-ArrowDown}']],
  'cut and paste': [
    ['‸- [ ] Oars for 120\n‸', '{cut}'],
    ['‸Rope', '{paste}'],
  ],
  'cut and paste of the line at the caret': [
    ['Oars‸', '{cut}'],
    ['Rope‸', '{paste}'],
  ],
  'up, undone and redone': [['Oars‸', '{Alt-ArrowUp}{Mod-z}{Mod-Shift-z}']],
} satisfies Record<string, Keys>;

/** What someone else does meanwhile, and what stands between the nets and the rope afterwards. */
const edits = {
  deleting: [[['‸- [ ] Oars for 120\n‸', '{Backspace}']], ''],
  'deleting backwards': [[['‸\n- [ ] Oars for 120‸', '{Backspace}']], ''],
  moving: [moves.up, '- Oars for 120\n'],
  'styling and moving': [[['‸for‸', '{Mod-b}{Alt-ArrowUp}']], '- Oars **for** 120\n'],
  'moving and typing': [[['120‸', '{Alt-ArrowUp} euros']], '- Oars for 120 euros\n'],
  indenting: [[['Oars‸', '{Tab}']], '  - Oars for 120\n'],
  styling: [[['‸Oars for‸', '{Mod-b}']], '- **Oars for** 120\n'],
  ticking: [[['Oars‸', '{Mod-Enter}']], '- [x] Oars for 120\n'],
  correcting: [[['‸120‸', '150']], '- Oars for 150\n'],
  typing: [[['120‸', ' euros']], '- Oars for 120 euros\n'],
  splitting: [[['Oars ‸', '\n']], '- Oars \n- for 120\n'],
  'adding a child': [[['120‸', '\n{Tab}Long']], '- Oars for 120\n  - Long\n'],
  'deleting and undoing': [[['‸- [ ] Oars for 120\n‸', '{Backspace}{Mod-z}']], '- Oars for 120\n'],
} satisfies Record<string, readonly [Keys, string]>;

type Pair = readonly [move: keyof typeof moves, edit: keyof typeof edits, mover: number];
const pairs = Object.keys(moves)
  .flatMap(move => Object.keys(edits).flatMap(edit => [0, 1].map(mover => [move, edit, mover] as Pair)))
  // An item cannot keep a parent that moves below it. And two who delete the same line break leave an empty line.
  .filter(
    ([move, edit]) => move !== 'the neighbour down' || !['indenting', 'deleting backwards'].includes(edit),
  );

async function expectOneLine(some: readonly Pair[]): Promise<void> {
  for (const [move, edit, mover] of some) {
    const [keys, line] = edits[edit];
    const text = await merged([...by(mover, moves[move]), ...by(1 - mover, keys)]);
    expect.soft(text, `${move} beside ${edit}, ${String(mover)}`).toBe(`- Nets\n${line}- Rope\n- Tent`);
  }
}

test('[MERGE8] a moved line that someone else deletes, moves or corrects stays one line', () =>
  expectOneLine([
    ['up', 'deleting', 0],
    ['up', 'moving', 0],
    ['cut and paste', 'correcting', 1],
  ]));

test(
  '[MERGE8] a line stays one line for sampled pairs of a move and a concurrent edit',
  { tags: 'rest' },
  async () => expectOneLine(await fc.sample(fc.noBias(fc.constantFrom(...pairs)), { numRuns: 15 })),
);

test('[MERGE8] a line stays one line for every pair of a move and a concurrent edit', { tags: 'slow' }, () =>
  expectOneLine(pairs),
);

const up: Turn = [0, 'Oars‸', '{Alt-ArrowUp}'];
const undoBy = (device: number): Turn => [device, '', '{Mod-z}'];

test.for<readonly [string, readonly Turn[], string]>([
  [
    'the move, with what was typed since',
    [up, 'meet', [1, '‸120‸', 'all'], 'meet', undoBy(0)],
    '- Nets\n- Rope\n- Oars for all\n- Tent',
  ],
  [
    'the move, while someone types',
    [up, 'meet', [1, '120‸', ' euros'], undoBy(0)],
    '- Nets\n- Rope\n- Oars for 120 euros\n- Tent',
  ],
  [
    'nothing of a move that a later one has overridden',
    [up, [0, 'End‸', ''], 'meet', [1, 'Oars‸', '{Alt-ArrowUp}'], 'meet', undoBy(0)],
    '- Oars for 120\n- Nets\n- Rope\n- Tent',
  ],
  [
    'words that someone has moved since',
    [[1, '‸120‸', 'all'], 'meet', up, 'meet', undoBy(1)],
    '- Nets\n- Oars for 120\n- Rope\n- Tent',
  ],
  [
    'a correction that followed the line',
    [up, [1, '‸120‸', 'all'], 'meet', undoBy(1)],
    '- Nets\n- Oars for 120\n- Rope\n- Tent',
  ],
  [
    'a deletion that followed the line',
    [up, [1, '‸- [ ] Oars for 120\n‸', '{Backspace}'], 'meet', undoBy(1)],
    '- Nets\n- Rope\n- Oars for 120\n- Tent',
  ],
])('[MERGE8] undo takes back %s', { tags: 'rest' }, async ([, turns, text]) => {
  expect(await merged(turns)).toBe(text);
});

test('[MERGE2] two corrections in a moved line conflict', { tags: 'rest' }, async () => {
  const text = await merged([up, [1, '‸120‸', '150'], [2, '‸120‸', '180']]);
  expect(text).toMatch(/^- Nets\n- Oars for 1[58]0\n- Rope\n- Tent$/);
  expect((await driver!.devices[0]!.snapshot()).conflicts.flat().sort()).toEqual(['150', '180']);
});

test('[MERGE8] a line that is pasted long after its cut outlasts a move', { tags: 'rest' }, async () => {
  const text = await merged([up, [1, 'Oars‸', '{cut}'], 'meet', [1, 'Nets‸', '{paste}']]);
  expect(text).toBe('- Oars for 120\n- Nets\n- Rope\n- Tent');
});

test.for<readonly [string, string, readonly Turn[], string]>([
  [
    'a joined line has its bullet back below a new item',
    '- A\n- B',
    [
      [0, 'A‸\n- ‸B', ' '],
      [1, 'A‸', '\nC'],
    ],
    '- A \n- C\n- B',
  ],
  [
    'an indentation stays with the line that a move has passed',
    '- A\n- B\n- C',
    [
      [0, 'C‸', '{Alt-ArrowUp}'],
      [1, 'B‸', '{Tab}'],
    ],
    '- A\n- C\n  - B',
  ],
  [
    'also in the other order of ids',
    '- A\n- B\n- C',
    [
      [1, 'C‸', '{Alt-ArrowUp}'],
      [0, 'B‸', '{Tab}'],
    ],
    '- A\n- C\n  - B',
  ],
  [
    'the lines around one whose breaks two people delete stay apart',
    'A\nB\nC',
    [
      [0, '‸B\n‸', '{Backspace}'],
      [1, '‸\nB‸', '{Backspace}'],
    ],
    'A\nC',
  ],
  [
    'a new paragraph does not become part of a new item',
    'A',
    [
      [0, '‸A', '- '],
      [1, 'A‸', '\nB'],
    ],
    '- A\n\nB',
  ],
  [
    'an item is as deep as its author made it',
    '1. A B\n2. C',
    [
      [0, '‸A‸', '{Backspace}'],
      [1, 'C‸', '{Tab}'],
    ],
    '1.  B\n    1. C',
  ],
  [
    'a list that undo has made text stays text',
    'A\n\nB',
    [
      [0, '‸B', '- {Mod-z}'],
      [1, 'B‸', ' **c**'],
    ],
    'A\n\n\\- B **c**',
  ],
])('[MERGE9] %s', { tags: 'rest' }, async ([, text, turns, result]) => {
  expect(await merged(turns, text)).toBe(result);
});

const cutThroughEnter: Keys = [
  ['‸- [ ] Oars for 120\n‸', '{cut}'],
  ['Nets‸', '\n{paste}'],
];
const lateWords: Keys = [['one‸', ' more']];
const deleteOne = (marks = ''): Keys => [[`‸${marks}one\n‸`, '{Backspace}']];

test.for<readonly [string, string, Keys, Keys, RegExp]>([
  [
    'a tick follows an item that is pasted into an empty one',
    list,
    cutThroughEnter,
    edits.ticking[0],
    /^- Nets\n- \[x\] Oars for 120\n+- Rope/,
  ],
  [
    'words in a deleted line do not take the next line’s new marks',
    'one\ntwo',
    [...deleteOne(), ['‸two', '## ']],
    lateWords,
    /^ more\n## two$/,
  ],
  [
    'words in a deleted item stay an item',
    '- top\n- one\n- two',
    deleteOne('- '),
    lateWords,
    /^- top\n- +more\n- two$/,
  ],
  [
    'words in a deleted heading stay a heading',
    '## one\ntwo',
    deleteOne('## '),
    lateWords,
    /^## +more\ntwo$/,
  ],
  [
    'edits follow text that is deleted and restored',
    'a one for 120 days\ntwo',
    [['‸a one for 120 days\n‸', '{Backspace}{Mod-z}']],
    [...lateWords, ['1‸2‸0', '5']],
    /^a one more for 150 days\ntwo$/,
  ],
])('[MERGE10] %s', { tags: 'rest' }, async ([, text, first, second, result]) => {
  for (const one of [0, 1])
    expect(await merged([...by(one, first), ...by(1 - one, second)], text)).toMatch(result);
});

const agenda = '1. Hello\n2. Budget\n   - Boat\n   - Vests\n3. Camp\n4. Other';
const outdent: Keys = [['Vests‸', '{Shift-Tab}']];
const unmarkCamp: Keys = [['‸Camp', '{Backspace}']];

test.for<readonly [string, Keys, Keys, RegExp]>([
  ['a depth follows a restored item', outdent, [['‸   - Vests\n‸', '{Backspace}{Mod-z}']], /Boat\n- Vests\n/],
  [
    'a paragraph stays one when an item moves above it',
    unmarkCamp,
    [['Other‸', '{Alt-ArrowUp}']],
    /Other\n\n+Camp/,
  ],
  [
    'an item keeps its depth when it passes one that is outdented',
    [['Boat‸', '{Shift-Tab}']],
    [['Vests‸', '{Alt-ArrowUp}']],
    /Budget\n {3}- Vests\n- Boat/,
  ],
  [
    'a joined line that is parted again is an item again',
    [['Camp‸\n4. ‸Other', ' ']],
    [
      ['Other‸', '{Tab}'],
      ['Camp‸', '\nFood'],
    ],
    /Food\n *1\. Other$/,
  ],
  [
    'a joined item has its bullet back when it moves',
    [['Boat‸\n   - ‸Vests', ' ']],
    [['Vests‸', '{Alt-ArrowUp}']],
    /Budget\n {3}- Vests\n {3}- Boat/,
  ],
  [
    'a move that one of two movers undoes keeps its line break',
    [['Vests‸', '{Alt-ArrowUp}']],
    [['Vests‸', '{Alt-ArrowUp}{Mod-z}']],
    /Boat\n {3}- Vests\n3\. Camp/,
  ],
])('[MERGE10] %s', { tags: 'rest' }, async ([, first, second, result]) => {
  for (const one of [0, 1])
    expect(await merged([...by(one, first), ...by(1 - one, second)], agenda)).toMatch(result);
});

const join: Keys = [['Rope‸\n- [ ] ‸Oars', ' ']];

test.for<readonly [string, Keys, string]>([
  ['words that are added to the first line', [['‸Rope', 'Long ']], 'Long Rope Oars for 120'],
  ['words at the end of the second line', edits.typing[0], 'Rope Oars for 120 euros'],
  ['a correction in the first line', [['R‸op‸e', 'ak']], 'Rake Oars for 120'],
  ['a correction in the second line', edits.correcting[0], 'Rope Oars for 150'],
  ['a deletion in the second line', [['Oars‸ for‸', '{Backspace}']], 'Rope Oars 120'],
  ['a style in each line', [['‸Rope‸', '{Mod-i}'], ...edits.styling[0]], '_Rope_ **Oars for** 120'],
  ['a tick of the first line', [['Rope‸', '{Mod-Enter}']], '[x] Rope Oars for 120'],
])('[MERGE9] a join gives one line, with %s', { tags: 'rest' }, async ([, keys, line]) => {
  for (const one of [0, 1])
    expect(await merged([...by(one, join), ...by(1 - one, keys)])).toBe(`- Nets\n- ${line}\n- Tent`);
});

test(
  '[MERGE9] two people’s equal join gives one line, with the space that each typed',
  { tags: 'rest' },
  async () => {
    expect(await merged([...by(0, join), ...by(1, join)])).toBe('- Nets\n- Rope  Oars for 120\n- Tent');
    const byKey: Keys = [['one ‸', '{Delete}']];
    expect(await merged([...by(0, byKey), ...by(1, byKey)], '- one \n- two')).toBe('- one two');
  },
);

test(
  '[MERGE9] words that are added at the end of the first line stay before the second',
  { tags: 'rest' },
  async () => {
    for (const one of [0, 1])
      expect(await merged([...by(one, join), [1 - one, 'Rope‸', ' too']])).toMatch(
        /^- Nets\n- Rope +too(?: |\n- )Oars for 120\n- Tent$/,
      );
  },
);

test.for(['- [x] ', '1. ', '## ', '> ', '  - '])(
  '[MERGE10] undoing a join gives the line its marks "%s" back, with what was typed in it',
  { tags: 'rest' },
  async marks => {
    for (const one of [0, 1]) {
      const joined: Turn = [one, `Rope‸\n${marks}‸Oars`, ' '];
      const typed: Turn = [1 - one, 'Oars‸', ' too'];
      for (const turns of [
        [joined, typed, undoBy(one)],
        [joined, typed, 'meet', undoBy(one)],
        [joined, 'meet', typed, 'meet', undoBy(one)],
      ] as const)
        expect(await merged(turns, `- Rope\n${marks}Oars`)).toBe(`- Rope\n${marks}Oars too`);
    }
  },
);

test(
  '[MERGE8] what is typed in place of a cut line stays there after its paste',
  { tags: 'rest' },
  async () => {
    const turns: Turn[] = [
      [0, '‸one two‸', '{cut}new'],
      [0, 'last‸', '\n{paste}'],
      [1, 'first‸', ' line'],
    ];
    expect(await merged(turns, 'first\n\none two\n\nlast')).toBe('first line\n\nnew\n\nlast\none two');
  },
);

test(
  '[MERGE7] words stay on a moved line at whose end someone else begins another',
  { tags: 'rest' },
  async () => {
    for (const one of [1, 2])
      expect(await merged([up, [one, '120‸', ' euros'], [3 - one, '120‸', '\nMap']])).toBe(
        '- Nets\n- Oars for 120 euros\n- Map\n- Rope\n- Tent',
      );
  },
);

test('[MERGE1] repairs end when an indentation and an undone move meet', { tags: 'rest' }, async () => {
  const turns: Turn[] = [
    [0, 'Rope‸', '{Tab}'],
    [1, 'Oars‸', '{Alt-ArrowUp}{Mod-z}'],
  ];
  expect(await merged(turns, '- Nets\n- Rope\n  - Knots\n- Oars')).toBe(
    '- Nets\n  - Rope\n    - Knots\n- Oars',
  );
});

test('[MERGE11] Review points to a line that a repair has rebuilt, and to no other', async () => {
  const listed = async () => (await driver!.devices[2]!.snapshot()).rivals;
  await merged([...by(0, deleteOne('- ')), ...by(1, lateWords)], '- top\n- one\n- two');
  expect(await listed()).toContain('more');
  await merged([up, ...by(1, edits.ticking[0]), ...by(2, edits.typing[0])]);
  expect(await listed()).toEqual([]);
});

test('the checker of `bench -- merging` passes a correct merge, and finds a duplicated line', async () => {
  await driver?.close();
  driver = undefined;
  const story = Array.from({ length: 20 }, (_, n) => storyKinds.moves(n + 1)).find(({ apart }) =>
    apart.some(([step]) => step?.name === 'moveUp'),
  )!;
  const [[move] = []] = story.apart.filter(([step]) => step?.name === 'moveUp');
  const twice = { ...story, apart: [[move!], [move!]], afterwards: [] };
  const doubling: typeof openPeerloom = async (people, text) => {
    const engine = await openPeerloom(people, text);
    const [editor] = engine.editors;
    const page = () => editor!.page().flatMap(line => (line.text.includes(move!.word) ? [line, line] : line));
    let isMerged = false;
    return {
      ...engine,
      editors: engine.editors.map(one => ({ ...one, page: () => (isMerged ? page() : one.page()) })),
      async merge() {
        await engine.merge();
        isMerged = true;
      },
    };
  };
  expect((await runStory(openPeerloom, twice)).damage).toEqual([]);
  expect((await runStory(doubling, twice)).damage).toContain(`doubled ${move!.word}`);
});

test('the checker of `bench -- merging` counts damage as listed only if Review quotes a line near it', () => {
  const page = ['one', 'two', 'three', 'four', 'five'].map(text => ({
    kind: 'p',
    depth: 0,
    text,
    styles: [],
  }));
  const listed = ['', 'five', 'three', 'one'].map(review => isListed(page, ['one has kind p'], review));
  expect(listed).toEqual([false, false, true, true]);
});

test(
  '[MERGE1] merge repairs terminate when three devices indent one item at once',
  { tags: 'rest' },
  async () => {
    driver = undefined;
    expect((await runStory(openPeerloom, storyKinds.meetings(30_317))).damage).toEqual([]);
  },
);

test.for([
  ['a line that was moved within it', 5_000_068],
  ['words at the end of a line below which the mover began another', 5_000_098],
  ['a new row in a table that was moved out of it', 5_100_246],
  ['words in a line that the mover had deleted', 5_100_367],
] as const)('[MERGE8] a moved section is not damaged by %s', { tags: 'rest' }, async ([, seed]) => {
  expect((await runStory(openPeerloom, storyKinds.meetings(seed))).damage).toEqual([]);
});

test(
  '[MERGE8] what is typed into an empty line of a section follows its move',
  { tags: 'rest' },
  async () => {
    const turns = [
      ...by(0, [
        ['‸One\n\nTwo\n\n‸', '{cut}'],
        ['‸Four', '{paste}'],
      ]),
      ...by(1, [['One\n‸', 'New']]),
    ];
    expect(await merged(turns, 'One\n\nTwo\n\nThree\n\nFour')).toBe('Three\n\nOne\nNew\nTwo\n\nFour');
  },
);

test(
  '[MERGE11] Review points to a line that was moved both alone and with its section',
  { tags: 'rest' },
  async () => {
    expect(await runStory(openPeerloom, storyKinds.meetings(7_300_561))).toMatchObject({
      hasReview: true,
      isListed: true,
    });
  },
);

test.for([
  ['list marks', 7_300_398],
  ['indentation', 7_300_895],
] as const)(
  '[MERGE11] Review points to a moved line that gets someone else’s %s',
  { tags: 'rest' },
  async ([, seed]) => {
    expect(await runStory(openPeerloom, storyKinds.meetings(seed))).toMatchObject({
      hasReview: true,
      isListed: true,
    });
  },
);
