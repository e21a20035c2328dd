/**
 * Two or three people type at the same time, key by key, with pauses, typos and Enter. The random user's people
 * take turns, so no repair ever runs in the middle of their sentences.
 */
import { assert } from '../../../base/assert.ts';
import type { SeededRandom } from '../../../base/random.ts';
import type { Device, Driver, Drawn, Snapshot } from './driver.ts';
import { Letters, lettersIn } from './letters.ts';
import { textsOn } from './screen.ts';
import { oneOf, type Scenario } from './scenario.ts';

/** The last line of a page, and the list item that it and the lines begun from it must be. */
const blocks = [
  { markdown: 'Food', item: '' },
  { markdown: '## Food', item: '' },
  { markdown: '> Food', item: '' },
  { markdown: '- Food', item: '•' },
  { markdown: '- [ ] Food', item: '☐' },
  { markdown: '1. Food', item: '#.' },
  { markdown: '- Camp\n  1. Food', item: '→#.' },
];

const positions = [
  'next line',
  'next line',
  'same end',
  'empty line',
  'placeholder',
  'value',
  'cell',
] as const;
type Position = (typeof positions)[number];

const backspace = '\b';

interface Keystroke {
  readonly person: number;
  readonly atMs: number;
  readonly key: string;
}

/** Pauses fall on both sides of the time that a repair waits. After `restsAfter` keys comes a pause for all repairs. */
function keystrokesOf(
  random: SeededRandom,
  person: number,
  text: string,
  startMs: number,
  restsAfter: number,
): Keystroke[] {
  const strokes: Keystroke[] = [];
  let atMs = startMs;
  for (const [n, intended] of text.split('').entries()) {
    if (n === restsAfter) atMs += 7000;
    for (const key of random.below(12) === 0 && n > 0 ? ['q', backspace, intended] : [intended]) {
      strokes.push({ person, atMs, key });
      atMs += 90 + random.below(160);
    }
    if (random.below(intended === ' ' ? 3 : 20) === 0) atMs += 500 + random.below(4000);
  }
  return strokes;
}

/** A cell forgets a last space when it loses the focus. Devices that share one focus type it with the next letter. */
function withoutRestingOnSpaces(strokes: readonly Keystroke[]): Keystroke[] {
  const joined: Keystroke[] = [];
  let keys = '';
  for (const stroke of strokes) {
    keys += stroke.key;
    if (keys.startsWith(' ') && lettersIn(stroke.key).length === 0) continue;
    joined.push({ ...stroke, key: keys });
    keys = '';
  }
  return joined;
}

function pageFor(position: Position, block: string): string {
  if (position === 'cell') return '| Item | Note |\n| --- | --- |\n| Food |  |';
  if (position === 'empty line') return block.replace('Food', '');
  return position === 'placeholder' || position === 'value' ? `${block} tbd` : block;
}

/** Ana's line grows, so the others find its end when their turn comes. */
async function goToEndOfFood(device: Device): Promise<void> {
  const { source } = await device.snapshot();
  const end = `${source}\n`.indexOf('\n', source.indexOf('Food'));
  await device.select(end, end);
}

function faultsOfSentence(text: string, sentence: string): string[] {
  const [before = '', after, ...more] = text.split(sentence);
  if (after === undefined) return [`torn: ${sentence}`];
  if (more.length > 0 || lettersIn(sentence).some(letter => (before + after).includes(letter)))
    return [`doubled: ${sentence}`];
  return /[\p{L}\p{N}]/u.test(before.slice(-1) + after.charAt(0)) ? [`joined: ${sentence}`] : [];
}

export function typists(random: SeededRandom, link: number | 'apart'): Scenario {
  const letters = new Letters();
  const position = oneOf(random, positions);
  const block = oneOf(random, blocks);
  const people = 2 + Number(random.below(3) === 0);
  const head = `# Trip\n\n${pageFor(position, block.markdown)}`;
  const tail = oneOf(random, ['', '\n\nEnd', '\n## End']);
  const sentences = Array.from({ length: people }, () => {
    if (position === 'value') return [letters.fill(oneOf(random, ['N', 'xxx']))];
    const count = position !== 'cell' && random.below(3) === 0 ? 2 : 1;
    return Array.from({ length: count }, () =>
      letters.fill(oneOf(random, ['xxx xx xx', 'x xxx', 'xx x xxx'])),
    );
  });
  const leadOf = (person: number): string => {
    if (position === 'next line') return person === 0 ? ' ' : '\n';
    return position === 'same end' ? ' ' : '';
  };
  // Identical rivals become one (MERGE4). Those who then type on are writing in one word, so they rest only once they differ.
  const beginAlike = new Set(sentences.map(([first]) => first?.[0])).size === 1;
  const restsAfter = oneOf(random, [beginAlike ? 2 : 1, 2, 3, 4, Infinity, Infinity]);
  const spreadMs = position === 'next line' ? 1500 : 100 + (link === 'apart' ? 0 : link / 2);
  const strokes = sentences.map((own, person) =>
    keystrokesOf(
      random,
      person,
      leadOf(person) + own.join('\n'),
      person * random.below(spreadMs),
      restsAfter,
    ),
  );

  async function run(driver: Driver): Promise<void> {
    const selected = head.endsWith('tbd') ? 3 : 0;
    for (const device of driver.devices) {
      await device.focus();
      if (position === 'cell') await device.openCell({ table: 0, row: 1, column: 1 }, 'end');
      else await device.select(head.length - selected, head.length);
    }
    const all = strokes.flatMap(own =>
      position === 'cell' && driver.sharesFocus ? withoutRestingOnSpaces(own) : own,
    );
    let nowMs = 0;
    for (const stroke of all.sort((a, b) => a.atMs - b.atMs)) {
      const { person, atMs, key: keys } = stroke;
      const device = driver.devices[person];
      assert(device !== undefined, 'each typist has a device');
      await driver.wait(atMs - nowMs);
      nowMs = atMs;
      await device.focus();
      if (position === 'next line' && stroke === strokes[person]?.[0]) await goToEndOfFood(device);
      for (const key of keys) await (key === backspace ? device.press('Backspace') : device.type(key));
    }
  }

  function checkStored({ source, conflicts, rivals }: Snapshot): string[] {
    // The one exception: a short value that competes is in Review instead.
    const competing = position === 'value' ? conflicts.flat() : [];
    const areRivals = link === 'apart' && (position === 'placeholder' || position === 'cell');
    return [
      ...(areRivals && rivals.length === 0 ? ['review: it does not point to the rivals'] : []),
      ...sentences
        .flat()
        .filter(one => !competing.includes(one))
        .flatMap(one => faultsOfSentence(source, one)),
      ...(position !== 'value' && conflicts.length > 0 ? [`competing: ${conflicts.join()}`] : []),
    ];
  }

  function checkDrawn(page: Drawn): string[] {
    const text = textsOn(page).join('\n');
    const faults = sentences.flat().flatMap(one => faultsOfSentence(text, one));
    const rest = sentences.flat().reduce((left, one) => left.replace(one, ''), text);
    if (!/^(?:Trip|Camp|Food|End|Item|Note|[\s/])*$/.test(rest))
      faults.push(`stray: ${JSON.stringify(rest)}`);
    const ownLines = sentences.flatMap((own, person) => own.slice(leadOf(person) === '\n' ? 0 : 1));
    if (position === 'next line') ownLines.push(`Food ${sentences[0]?.[0] ?? ''}`);
    for (const line of ownLines) if (!text.split('\n').includes(line)) faults.push(`line: ${line}`);
    const written = page.lines.filter(line => !/^(?:Trip|Camp|End)$/.test(line.text));
    for (const [n, line] of written.entries())
      if (line.item !== block.item.replace('#', String(n + 1)))
        faults.push(`list: "${line.item}" ${line.text}`);
    return faults;
  }

  const keys = strokes.map(own => own.map(({ key, atMs }) => `${String(atMs)}${key}`).join(','));
  return {
    people,
    text: head + tail,
    description: `${position} ${JSON.stringify(keys)}`,
    run,
    checkStored,
    checkDrawn,
  };
}
