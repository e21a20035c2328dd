/**
 * Models when people visit: for some minutes, now and then, each on a device of their own. Tabs that stay
 * open all day would hide what these worlds test, since the device that leads the Raft group would never be
 * away.
 */
import { SeededRandom } from '../../base/random.ts';

export interface Habit {
  readonly name: string;
  readonly plays: string;
  /** For each device; the first one founded the Raft group. */
  readonly visitsADay: readonly number[];
  readonly meanMinutes: number;
  /** One more device, which never closes. */
  readonly hasServer: boolean;
  /** Speeds up time by this factor, to find bugs in handing over as pages close. */
  readonly speed: number;
}
const common = { meanMinutes: 20, hasServer: false, speed: 1 };
const equal = (devices: number, visits: number): readonly number[] =>
  Array.from({ length: devices }, () => visits);

export const habits: readonly Habit[] = [
  {
    ...common,
    name: 'visits-couple',
    plays: 'two people who look in four times a day',
    visitsADay: equal(2, 4),
  },
  { ...common, name: 'visits-three', plays: 'the same with a third device', visitsADay: equal(3, 4) },
  {
    ...common,
    name: 'visits-club',
    plays: 'a club of twelve, of whom two are there',
    visitsADay: equal(12, 8),
  },
  {
    ...common,
    name: 'visits-often',
    plays: 'a club of twelve, of whom some come often, and others hardly ever',
    visitsADay: [4, 30, 20, 12, 8, 6, 5, 4, 3, 2, 1, 1],
  },
  {
    ...common,
    name: 'visits-team',
    plays: 'five at work, three hours at a time',
    visitsADay: equal(5, 2),
    meanMinutes: 180,
  },
  {
    ...common,
    name: 'visits-server',
    plays: 'the club with a replica that is always on',
    visitsADay: equal(12, 8),
    hasServer: true,
  },
  {
    ...common,
    name: 'visits-hurry',
    plays: 'six who look in for a minute or two, all the time',
    visitsADay: equal(6, 16),
    meanMinutes: 40,
    speed: 20,
  },
];

export interface Visit {
  readonly device: number;
  readonly fromMs: number;
  /** When its page is hidden; the time of closing, if that comes without warning. */
  readonly hiddenMs: number;
  readonly untilMs: number;
  /** When the visitor books something. */
  readonly requestMs: number;
}

const minuteMs = 60_000;
const dayMs = 24 * 60 * minuteMs;
/** The waking hours, with which a day begins. */
export const wakingMs = 16 * 60 * minuteMs;
/** At first all are present for this long: somebody shows the space to the others. */
const togetherMs = 10 * minuteMs;
/** Half of all pages are hidden for some seconds before they close. */
const hiddenMsMax = 10_000;

/** An exponential wait from exact arithmetic: the first of many short steps at which the event happens. */
export function waitOf(random: SeededRandom, meanMs: number): number {
  const turnMs = meanMs / 128;
  let ms = random.fraction() * turnMs;
  while (random.below(128) !== 0) ms += turnMs;
  return ms;
}

/** The visits up to some time, ordered by their start. Those of one device do not overlap. */
export function visitsOf(
  seed: string,
  { visitsADay, meanMinutes, speed }: Habit,
  untilMs: number,
): readonly Visit[] {
  const random = new SeededRandom(`visits ${seed}`);
  const all: Visit[] = [];
  for (const [device, visits] of visitsADay.entries()) {
    const own = random.split(`device ${device}`);
    const spans: [fromMs: number, untilMs: number][] = [[0, togetherMs]];
    for (let day = 0; day * dayMs < untilMs * speed; day++)
      for (let n = 0; n < visits; n++) {
        const fromMs = day * dayMs + own.fraction() * wakingMs;
        spans.push([fromMs, fromMs + minuteMs + waitOf(own, (meanMinutes - 1) * minuteMs)]);
      }
    spans.sort(([a], [b]) => a - b);
    // A visit that begins during another extends it.
    const visited: [fromMs: number, untilMs: number][] = [];
    for (const [fromMs, endsMs] of spans) {
      const last = visited.at(-1);
      if (last === undefined || fromMs > last[1] + 1000) visited.push([fromMs, endsMs]);
      else last[1] = Math.max(last[1], endsMs);
    }
    for (const [beginsMs, stopsMs] of visited) {
      const [fromMs, endsMs] = [beginsMs / speed, stopsMs / speed];
      const hiddenMs = own.below(2) === 0 ? endsMs : Math.max(fromMs, endsMs - own.fraction() * hiddenMsMax);
      const requestMs = fromMs + own.fraction() * (hiddenMs - fromMs);
      all.push({ device, fromMs, hiddenMs, untilMs: endsMs, requestMs });
    }
  }
  return all
    .filter(({ fromMs }) => fromMs < untilMs)
    .sort((a, b) => a.fromMs - b.fromMs || a.device - b.device);
}
