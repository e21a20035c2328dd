/** Ana rearranges a list while Bo types in one of its items. The oracle is an outline that knows no Markdown. */
import { assert } from '../../../base/assert.ts';
import type { SeededRandom } from '../../../base/random.ts';
import type { Device, Driver } from './driver.ts';
import { Letters } from './letters.ts';
import { oneOf, type Scenario } from './scenario.ts';

const kinds = {
  numbered: { drawn: '#.', markdown: '#. ' },
  list: { drawn: '•', markdown: '- ' },
  checklist: { drawn: '☐', markdown: '- [ ] ' },
};
type Kind = keyof typeof kinds;

interface Item {
  kind: Kind;
  readonly lines: [string, ...string[]];
  children: Item[];
}

/** Each item with its siblings, its depth and its number. Numbers count from 1, and anew after another kind. */
function* walk(
  siblings: Item[],
  depth = 0,
): Generator<{ item: Item; siblings: Item[]; depth: number; number: number }> {
  let number = 0;
  for (const item of siblings) {
    number = item.kind === 'numbered' ? number + 1 : 0;
    yield { item, siblings, depth, number };
    yield* walk(item.children, depth + 1);
  }
}

async function select(device: Device, words: string, what: 'start' | 'end' | 'line'): Promise<void> {
  const { source } = await device.snapshot();
  const start = source.indexOf(words);
  const end = start + words.length;
  assert(start >= 0, 'the item is on the page');
  if (what === 'line') await device.select(source.lastIndexOf('\n', start) + 1, end + 1);
  else if (what === 'start') await device.select(start, start);
  else await device.select(end, end);
}

type Keys = (device: Device) => Promise<void>;
interface Target {
  readonly item: Item;
  readonly siblings: Item[];
  readonly at: number;
  readonly word: string;
  readonly kind: Kind;
}

const isOneLine = ({ lines, children }: Item): boolean => lines.length === 1 && children.length === 0;

const move =
  (step: 1 | -1) =>
  ({ item, siblings, at }: Target): Keys | undefined => {
    if (siblings[at + step] === undefined) return undefined;
    siblings.splice(at + step, 0, ...siblings.splice(at, 1));
    return async device => {
      await select(device, item.lines[0], 'end');
      await device.press(step < 0 ? 'Alt-ArrowUp' : 'Alt-ArrowDown');
    };
  };

const breakAfter =
  (line: string, key: string, word: string): Keys =>
  async device => {
    await select(device, line, 'end');
    await device.press(key);
    await device.type(word);
  };

/** Each changes the outline and returns the keys that do the same, or undefined if it does not apply. */
const commands: Record<string, (target: Target) => Keys | undefined> = {
  up: move(-1),
  down: move(1),
  delete({ item, siblings, at }) {
    if (item.lines.length > 1) return undefined;
    const above = siblings[at - 1];
    above?.children.push(...item.children);
    siblings.splice(at, 1, ...(above ? [] : item.children));
    return async device => {
      await select(device, item.lines[0], 'line');
      await device.press('Backspace');
    };
  },
  'cut and paste'({ item, siblings, at }) {
    const [first] = siblings;
    if (!first || at === 0 || !isOneLine(item)) return undefined;
    siblings.unshift(...siblings.splice(at, 1));
    return async device => {
      await select(device, item.lines[0], 'line');
      await device.copy(true);
      await select(device, first.lines[0], 'start');
      await device.paste();
    };
  },
  restyle({ item, kind }) {
    item.kind = kind;
    return async device => {
      await select(device, item.lines[0], 'end');
      await device.press('Alt-F10');
      await device.click('menu', (await device.actionIds('menu')).indexOf(kind));
    };
  },
  enter({ item, siblings, at, word }) {
    siblings.splice(at + 1, 0, { kind: item.kind, lines: [word], children: item.children });
    item.children = [];
    return breakAfter(item.lines.at(-1) ?? '', 'Enter', word);
  },
  'line break'({ item, word }) {
    item.lines.push(word);
    return breakAfter(item.lines.at(-2) ?? '', 'Shift-Enter', word);
  },
};

export function listEdits(random: SeededRandom): Scenario {
  const letters = new Letters();
  const anyKind = (): Kind => oneOf(random, ['numbered', 'numbered', 'list', 'checklist'] as const);
  const listOf = (length: number, kind: Kind): Item[] =>
    Array.from({ length }, () => ({ kind, lines: [letters.fill('xx')], children: [] }));
  const outerKind = anyKind();
  const outline = listOf(4, outerKind);
  oneOf(random, outline).children = listOf(2, anyKind());
  const indent = ' '.repeat(outerKind === 'numbered' ? 3 : 2);
  const markdown = [...walk(outline)].map(
    ({ item, depth, number }) =>
      indent.repeat(depth) + kinds[item.kind].markdown.replace('#', String(number)) + item.lines[0],
  );
  const typedIn = oneOf(random, outline);
  const typed = letters.fill(' x xx');
  const steps: { readonly name: string; readonly keys: Keys }[] = [];
  while (steps.length < typed.length) {
    const others = [...walk(outline)].filter(({ item }) => item !== typedIn);
    const { item, siblings } = oneOf(random, others);
    const [name, command] = oneOf(random, Object.entries(commands));
    const keys = command({
      item,
      siblings,
      at: siblings.indexOf(item),
      word: letters.fill('xx'),
      kind: anyKind(),
    });
    if (keys) steps.push({ name: `${name} ${item.lines[0]}`, keys });
  }
  const expected = [...walk(outline)].flatMap(({ item, depth, number }) => [
    '→'.repeat(depth) +
      kinds[item.kind].drawn.replace('#', String(number)) +
      item.lines[0] +
      (item === typedIn ? typed : ''),
    ...item.lines.slice(1),
  ]);

  async function run(driver: Driver): Promise<void> {
    const [ana, bo] = driver.devices;
    assert(ana !== undefined && bo !== undefined, 'two people edit the list');
    await select(bo, typedIn.lines[0], 'end');
    for (const [n, { keys }] of steps.entries()) {
      await ana.focus();
      await keys(ana);
      await bo.focus();
      await bo.type(typed.charAt(n));
      await driver.wait(oneOf(random, [100, 300, 3000]));
    }
  }

  return {
    people: 2,
    text: `# Trip\n\n${markdown.join('\n')}\n\nEnd`,
    description: steps.map(({ name }) => name).join(', '),
    run,
    checkStored: ({ source }) => (source.includes(typedIn.lines[0] + typed) ? [] : [`torn: ${typed}`]),
    checkDrawn({ lines }) {
      const drawn = lines.slice(1, -1).map(({ item, text }) => item + text);
      return drawn.join() === expected.join() ? [] : [`list: ${drawn.join()} instead of ${expected.join()}`];
    },
  };
}
