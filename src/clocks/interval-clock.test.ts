import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { IntervalClock, type IntervalClockConfig } from './interval-clock.ts';

function device(config: Partial<IntervalClockConfig> = {}, rate = 1) {
  const time = { trueMs: 1e6, awakeMs: 0 };
  const clock = { monotonicMs: () => time.awakeMs * rate, wallMs: () => Math.floor(time.trueMs * rate) };
  const trueTime = new IntervalClock({ clock, sources: 3, driftPpm: 1000, ...config });
  const pass = (ms: number): void => {
    time.trueMs += ms;
    time.awakeMs += ms;
  };
  const ask = (source: number, errorMs = 0, thereMs = 5, backMs = 5): void => {
    const answer = trueTime.request(source);
    pass(thereMs);
    const readMs = time.trueMs + errorMs;
    pass(backMs);
    answer([readMs, readMs]);
  };
  const width = (): number => trueTime.now()[1] - trueTime.now()[0];
  return { time, trueTime, pass, ask, width };
}

test('[CLK9] [CLK10] true time stays inside, and earliest rises, while one of three sources is wrong', async () => {
  const step = fc.record({
    source: fc.nat(2),
    errorMs: fc.integer({ min: -500, max: 500 }),
    there: fc.nat(50),
    back: fc.nat(50),
    idle: fc.nat(60_000),
    sleep: fc.constantFrom(0, 0, 0, 15, 5000),
  });
  await fc.assert(
    fc.property(
      fc.nat(2),
      fc.constantFrom(0.999, 1, 1.001),
      fc.array(step, { maxLength: 30, size: 'max' }),
      (wrong, rate, steps) => {
        const { time, trueTime, pass, ask } = device({}, rate);
        let before = -Infinity;
        for (const { source, errorMs, there, back, idle, sleep } of steps) {
          ask(source, source === wrong ? errorMs : 0, there, back);
          pass(idle);
          time.trueMs += sleep;
          const [earliest, latest] = trueTime.now();
          expect(
            [before, earliest, time.trueMs, latest].every((ms, at, all) => ms >= (all[at - 1] ?? ms)),
          ).toBe(true);
          before = earliest;
        }
      },
    ),
  );
});

test('[CLK11] the interval needs a majority, widens with drift, and has no upper bound after a sleep', () => {
  const { time, trueTime, pass, ask, width } = device();
  ask(0);
  expect(trueTime.now()).toEqual([-Infinity, Infinity]);
  ask(1);
  ask(2, 3_600_000);
  expect(width()).toBeLessThan(16);
  pass(100_000);
  expect(width()).toBeGreaterThan(200);
  const beforeSleep = [trueTime.request(0), trueTime.request(1)];
  const readMs = time.trueMs;
  time.trueMs += 60_000;
  for (const answer of beforeSleep) answer([readMs, readMs]);
  expect(trueTime.now()).toEqual([readMs, Infinity]);
  for (const source of [0, 1, 2]) ask(source);
  expect(width()).toBeLessThan(16);
});

test('[CLK10] a stored earliest holds after a restart, and bad answers and arguments are refused', () => {
  const { trueTime, pass } = device({ notBeforeMs: 77 });
  expect(trueTime.now()).toEqual([77, Infinity]);
  const older = trueTime.request(0);
  pass(1);
  expect(trueTime.request(0)([100, 101])).toBe(true);
  expect([older([90, 91]), trueTime.request(1)([2, 1]), trueTime.request(1)([NaN, 1])]).toEqual([
    false,
    false,
    false,
  ]);
  expect(() => trueTime.request(3)).toThrow('Sources are numbered 0 to 2');
  expect(() => device({ sources: 0 })).toThrow('sources must be');
});
