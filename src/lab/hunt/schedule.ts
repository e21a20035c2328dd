/**
 * Generates a random schedule for a hunt: what happens to three devices that write on one page and book one
 * boat. It ends with a few quiet seconds, in which partitioned devices catch up.
 *
 * Each schedule has some kinds of moves and lacks others. A bug often needs several of one kind in a row,
 * which a mixture of all seldom has (swarm testing: Groce and others 2012).
 */
import { SeededRandom } from '../../base/random.ts';
import type { Action, DeviceIndex, Experiment, Step } from '../../recording/experiment.ts';
import { ground, place } from './ground.ts';

const beginsMs = 4000;
const movesLeast = 4;
const movesMost = 10;
/** From one move to the next: now and then enough for an election. */
const gapMs = [20, 2500] as const;
const quietMs = 4000;
/** The steps of one burst happen within this time, before any device has learned of the others. */
const spurtMs = 25;
const words = ['bread ', 'butter ', 'cheese ', 'apples ', 'tea ', 'honey '];

type Timed = readonly [afterMs: number, action: Action];
type Move = (random: SeededRandom) => readonly Timed[];

const devices = ground.devices.map((_, device) => device);
const anyOf = <Thing>(random: SeededRandom, things: readonly Thing[]): Thing =>
  things[random.below(things.length)] as Thing;
/** Picks `count` different devices. */
function someOf(random: SeededRandom, count: number): readonly DeviceIndex[] {
  const left = [...devices];
  return Array.from({ length: count }, () => left.splice(random.below(left.length), 1)[0] as DeviceIndex);
}

/** User actions. Edits are at one position of the page, so that their order matters. */
const book: Move = random =>
  someOf(random, 1 + random.below(2)).map(device => [random.below(400), { type: 'book', device, place }]);
const write: Move = random => {
  const at = random.below(ground.text.length);
  return someOf(random, 1 + random.below(devices.length)).map(device => {
    const isErased = random.below(3) === 0;
    const change = isErased
      ? { remove: 2 + random.below(6), insert: '' }
      : { remove: 0, insert: anyOf(random, words) };
    return [random.below(spurtMs), { type: 'write', device, at: at + random.below(3), ...change }];
  });
};

/** Faults of devices. */
const away = (random: SeededRandom, action: 'kill' | 'freeze'): readonly Timed[] => {
  const forMs = 100 + random.below(2500);
  return someOf(random, 1 + random.below(2)).flatMap((device): Timed[] => [
    [random.below(spurtMs), { type: action, device }],
    [forMs + random.below(300), { type: action === 'kill' ? 'start' : 'thaw', device }],
  ]);
};
const part: Move = random => {
  const [alone = 0] = someOf(random, 1);
  return [[0, { type: 'part', groups: [[alone], devices.filter(device => device !== alone)] }]];
};
const faults: readonly Move[] = [
  part,
  // Most bugs show during partitions.
  part,
  () => [[0, { type: 'heal' }]],
  random => away(random, 'kill'),
  random => away(random, 'freeze'),
  random => {
    const [from = 0, to = 1] = someOf(random, 2);
    const state = anyOf(random, ['cut', 'lossy', 'slow'] as const);
    return [[0, { type: 'link', from, to, state, bothWays: random.below(2) === 0 }]];
  },
];

export function scheduleOf(seed: string): Experiment {
  const random = new SeededRandom(seed);
  const people = anyOf(random, [book, write]);
  const chosen = [anyOf(random, faults), anyOf(random, faults)];
  const steps: Step[] = [];
  let atMs = beginsMs;
  for (let left = movesLeast + random.below(movesMost - movesLeast + 1); left > 0; left--) {
    const move = random.below(2) === 0 ? people : anyOf(random, chosen);
    for (const [afterMs, action] of move(random)) steps.push({ atMs: atMs + afterMs, ...action });
    const [least, most] = gapMs;
    atMs += Math.round(least * (most / least) ** random.fraction());
  }
  steps.sort((a, b) => a.atMs - b.atMs);
  const healMs = Math.max(atMs, steps.at(-1)?.atMs ?? 0) + 100;
  return { ...ground, seed, steps: [...steps, { atMs: healMs, type: 'heal' }], forMs: healMs + quietMs };
}
