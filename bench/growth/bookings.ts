/** What bookings cost as they get many: two programs in virtual time, of which the other one decides. */
import process from 'node:process';
import { assert } from '../../src/base/assert.ts';
import { withPrograms } from '../../src/sim/year/programs.ts';
import { rowOf, targetOf, type Row, type Target } from '../report.ts';

const roundTripMs = 50;
const places = 400;
const runs = 5;
/** The cost of the nth booking is the mean of this many around it. */
const sampled = 40;

const measures = {
  burst: 'book() at once, processor',
  latency: 'book() at once, virtual time',
  inRow: 'book() in a row, processor',
};

interface Cost {
  readonly cpuMs: number;
  readonly virtualMs: number;
}

/** `use` gets a function that books `count` places at once. */
function withSheet<Result>(
  use: (book: (count: number) => Promise<Cost>) => Promise<Result>,
): Promise<Result> {
  return withPrograms(roundTripMs, async (open, world) => {
    const created = (await open('Ana')).workspace.create('bookings', 'Concerts');
    const slots = ['2031-06-01', '2031-06-02', '2031-06-03'].map(day =>
      created.addSlot('Hall', {
        places,
        time: { start: `${day}T18:00Z`, end: `${day}T20:00Z`, timeZone: 'UTC' },
      }),
    );
    const { workspace } = await open('Bo');
    await world.sleep(20_000);
    const sheet = workspace.open('bookings', 'Concerts');
    let booked = 0;
    // No slot sells out.
    const bookOne = () => sheet.book(slots[Math.floor(booked++ / (0.9 * places))] ?? '');
    return use(async count => {
      const fromMs = world.nowMs;
      const before = process.cpuUsage();
      const outcomes = await Promise.all(Array.from({ length: count }, bookOne));
      const { user, system } = process.cpuUsage(before);
      assert(
        outcomes.every(({ status }) => status === 'confirmed'),
        'every booking is confirmed',
      );
      return { cpuMs: (user + system) / 1000, virtualMs: world.nowMs - fromMs };
    });
  });
}

const costsInRow = (count: number): Promise<number[]> =>
  withSheet(async book => {
    const costs = [];
    while (costs.length < count + sampled / 2) costs.push((await book(1)).cpuMs);
    return costs;
  });

function meanAround(costs: readonly number[], nth: number): number {
  const near = costs.slice(Math.max(0, nth - sampled / 2), nth + sampled / 2);
  return near.reduce((sum, cost) => sum + cost) / near.length;
}

/** The sizes take turns, after a round that warms up. */
export async function bookings(bursts: readonly number[], inRow: readonly number[]): Promise<Row[]> {
  const series = new Map<string, { subject: string; measure: string; values: number[] }>();
  const record = (size: number, measure: string, value: number): void => {
    const subject = `${size} bookings`;
    const { values = [] } = series.get(subject + measure) ?? {};
    series.set(subject + measure, { subject, measure, values: [...values, value] });
  };
  for (let run = 0; run <= runs; run++) {
    for (const count of bursts) {
      const { cpuMs, virtualMs } = await withSheet(book => book(count));
      record(count, measures.burst, cpuMs);
      record(count, measures.latency, virtualMs);
    }
    const costs = await costsInRow(Math.max(...inRow));
    for (const nth of inRow) record(nth, measures.inRow, meanAround(costs, nth));
  }
  return Array.from(series.values(), ({ subject, measure, values }) =>
    rowOf({ subject, measure, library: 'peerloom', unit: 'ms' }, values.slice(1), undefined),
  );
}

export function bookingsTarget(name: string, row: Row, smaller: Row | undefined): Target | undefined {
  if (row.measure === measures.burst) return targetOf(`${name} ÷ a size smaller`, row, smaller, 12);
  if (row.measure === measures.inRow) return targetOf(`${name} ÷ a size smaller`, row, smaller, 2);
  if (row.measure !== measures.latency || 'failed' in row) return undefined;
  return { name: `${name}, ms`, value: row.median, limit: 1000, holds: row.median <= 1000 };
}
