/**
 * What people do to a committee's minutes while they are partitioned. The actions and their weights are
 * invented.
 */
import { SeededRandom } from '../../../base/random.ts';
import { marksOf } from '../../../workspace/text/line-marks.ts';
import { oneOf } from '../random-user/scenario.ts';

/** No word is there twice, so the judge can follow each one. */
const minutes = `# Committee minutes

Present were **Marta Ivo** plus _several guests_ from town.

## Agenda items

1. Welcome everybody warmly
2. Review yearly **budget figures**
   - Boat shed repairs
   - New safety vests
3. Summer camp planning
4. Any other business

## Decisions taken

**Decision:** we rent the [village hall](http://localhost/u0) for autumn.

Fees rise slightly next season, unless members object.

## Open tasks

- [ ] Call our plumber today
- [x] Send spring newsletter
  - [ ] Update mailing addresses
- [ ] Order **blue paint** soon

| Thing | Cost | Owner |
| --- | --- | --- |
| Nets | 120 | Petra |
| Rope | 355 | Jonas |
| Oars | 640 | Lena |

Meeting closed around nine.`;

interface Target {
  readonly kind: 'row' | 'heading' | 'task' | 'item' | 'paragraph';
  readonly block: number;
  readonly words: readonly string[];
  readonly isNested: boolean;
  readonly isParent: boolean;
  /** It is the first item of its list. */
  readonly isFirst: boolean;
  /** The next line is of the same kind and depth. */
  readonly mayJoin: boolean;
}

function kindOf(line: string): Target['kind'] {
  const { heading, box, sign } = marksOf(line);
  if (line.startsWith('|')) return 'row';
  if (heading !== '') return 'heading';
  if (box !== '') return 'task';
  return sign === '' ? 'paragraph' : 'item';
}

const blocks = minutes.split('\n\n');
const firstSection = blocks.findIndex(block => block.startsWith('## '));
const targets = blocks.flatMap((text, block) =>
  text
    .split('\n')
    .filter(line => !/^# |^\| (?:---|Thing)/.test(line))
    .map((line): Target => ({
      kind: kindOf(line),
      block,
      words:
        marksOf(line)
          .content.replace(/\(http.*?\)/, '')
          .match(/[\p{L}\p{N}]+/gu) ?? [],
      isNested: line.startsWith(' '),
      isParent: /Review|Send/.test(line),
      isFirst: /Welcome|Boat|Call|Update/.test(line),
      mayJoin: /Decision:|Boat|Summer/.test(line),
    })),
);

const isRow = ({ kind }: Target): boolean => kind === 'row';
const isText = (target: Target): boolean => !isRow(target);
const isBody = (target: Target): boolean => isText(target) && target.kind !== 'heading';
const isInList = ({ kind }: Target): boolean => kind === 'item' || kind === 'task';

/** Each action's weight in a meeting, how many words it types, and where it applies. */
const actions = {
  append: [16, 'some', isText],
  insert: [8, 'some', isText],
  newLine: [16, 'some', isText],
  newSubItem: [4, 'some', isInList],
  typeBold: [2, 'some', isText],
  replace: [7, 'one', isText],
  deleteWord: [4, 'none', isText],
  bold: [5, 'none', isBody],
  italic: [2, 'none', isText],
  link: [2, 'none', isText],
  split: [3, 'none', isBody],
  join: [1, 'none', ({ mayJoin }) => mayJoin],
  deleteLine: [2, 'none', one => isText(one) && !one.isParent],
  heading: [1, 'none', ({ kind }) => kind === 'paragraph' || kind === 'heading'],
  bullet: [1, 'none', ({ kind }) => kind === 'paragraph'],
  plain: [1, 'none', one => isInList(one) && !one.isNested && !one.isParent],
  indent: [2, 'none', one => isInList(one) && !one.isFirst],
  outdent: [2, 'none', ({ isNested }) => isNested],
  tick: [5, 'none', ({ kind }) => kind === 'task'],
  moveUp: [2, 'none', one => isInList(one) && !one.isFirst && !one.isParent],
  cutAndPaste: [2, 'none', one => isInList(one) && !one.isFirst && !one.isParent],
  deleteAndRestyle: [1, 'none', ({ mayJoin, isNested }) => mayJoin && !isNested],
  deleteAndRestore: [1, 'none', one => isText(one) && !one.isParent],
  programAppend: [1, 'some', isText],
  programMoveUp: [1, 'none', one => isInList(one) && !one.isFirst && !one.isParent],
  programRow: [1, 'one', isRow],
  setCell: [4, 'one', isRow],
  addToCell: [2, 'some', isRow],
  addRow: [2, 'one', isRow],
  addColumn: [1, 'one', isRow],
  deleteRow: [1, 'none', isRow],
  moveTable: [1, 'none', isRow],
  moveSection: [2, 'none', ({ block }) => block >= firstSection],
} as const satisfies Record<string, readonly [number, 'none' | 'one' | 'some', (target: Target) => boolean]>;

type ActionName = keyof typeof actions;
const names = Object.keys(actions) as ActionName[];

export interface Step {
  readonly name: ActionName | 'undo';
  /** The first and the last word that it is about. */
  readonly word: string;
  readonly lastWord: string;
  readonly typed: readonly string[];
  readonly address: string;
}

export interface Story {
  readonly text: string;
  /** Each person's steps. */
  readonly apart: readonly (readonly Step[])[];
  /** What they do once the page has merged. */
  readonly afterwards: readonly (readonly Step[])[];
}

const undo: Step = { name: 'undo', word: '', lastWord: '', typed: [], address: '' };

class Author {
  readonly random: SeededRandom;
  readonly #used = new Set<string>();

  constructor(seed: number) {
    this.random = new SeededRandom(seed);
  }

  #unused(make: () => string): string {
    let word = make();
    while (this.#used.has(word) || minutes.includes(word)) word = make();
    this.#used.add(word);
    return word;
  }

  step(name: ActionName, { kind, words }: Target): Step {
    const { random } = this;
    const letter = (letters: string): string => letters.charAt(random.below(letters.length));
    const word = (): string => [0, 1, 2, 3, 4].map(n => letter(n % 2 ? 'aeiou' : 'bdfgklmnprstvz')).join('');
    const number = (): string => String(700 + random.below(300));
    let at = kind === 'row' ? 0 : random.below(words.length);
    if (name === 'split' || name === 'setCell') at = 1 + random.below(words.length - 1);
    if (name === 'addToCell') at = 2;
    const count = { none: 0, one: 1, some: 2 + random.below(2) }[actions[name][1]];
    return {
      name,
      word: words[at] ?? '',
      lastWord: words[Math.min(words.length - 1, at + random.below(3))] ?? '',
      typed: Array.from({ length: count }, () =>
        this.#unused(name === 'setCell' && at === 1 ? number : word),
      ),
      address: `http://localhost/u${String(1 + random.below(8))}`,
    };
  }
}

/** Two or three people take five actions each, and undo one in twelve at once. */
function meeting(seed: number): Story {
  const author = new Author(seed);
  const { random } = author;
  const weighted = names.flatMap(name => Array.from({ length: actions[name][0] }, () => name));
  const turn = (): Step[] => {
    const name = oneOf(random, weighted);
    const step = author.step(name, oneOf(random, targets.filter(actions[name][2])));
    return random.below(12) === 0 ? [step, undo] : [step];
  };
  const apart = Array.from({ length: 2 + (seed % 2) }, () => Array.from({ length: 5 }, turn).flat());
  return { text: minutes, apart, afterwards: [] };
}

/**
 * Two people take one action each, on one line or, one time in four, on neighbours. All actions are equally likely.
 * One time in six, one of the two undoes theirs after the merge.
 */
function collision(seed: number, hasMove: boolean): Story {
  const author = new Author(seed);
  const { random } = author;
  for (;;) {
    const at = random.below(targets.length);
    const lines = [at, at + Number(random.below(4) === 0)].flatMap(n => targets[n] ?? []);
    if (lines.length < 2 || (lines[0]?.kind === 'heading' && random.below(2) === 0)) continue;
    const chosen = lines.map(line => ({
      line,
      name: oneOf(
        random,
        names.filter(name => actions[name][2](line)),
      ),
    }));
    if (chosen.some(({ name }) => /move|cutAndPaste/i.test(name)) !== hasMove) continue;
    const apart = chosen.map(({ line, name }) => [author.step(name, line)]);
    if (random.below(2) === 0) apart.reverse();
    const undoer = random.below(12);
    // Only the title and the blocks around the two lines, which is quicker.
    const isNear = (block: number): boolean =>
      block === 0 || lines.some(line => Math.abs(line.block - block) <= 1);
    const needsAll = chosen.some(({ name }) => name === 'moveSection' || name === 'moveTable');
    const text = blocks.filter((_, block) => needsAll || isNear(block)).join('\n\n');
    return { text, apart, afterwards: apart.map((_, person) => (person === undoer ? [undo] : [])) };
  }
}

export const storyKinds = {
  meetings: meeting,
  moves: seed => collision(seed, true),
  collisions: seed => collision(seed, false),
} satisfies Record<string, (seed: number) => Story>;

export type StoryKind = keyof typeof storyKinds;

export const describeStory = ({ apart, afterwards }: Story): string =>
  apart
    .map((steps, person) => [
      ...steps.map(({ name, word, typed }) => [name, word, ...typed].join(' ').trim()),
      ...(afterwards[person] ?? []).map(({ name }) => `later ${name}`),
    ])
    .map(steps => steps.join(', '))
    .join(' ‖ ');
