/** Phi, suspicion and local health, against published figures. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ReplicaId } from '../base/ids.ts';
import { LocalHealth } from './local-health.ts';
import { PhiAccrual, phiOf } from './phi-accrual.ts';
import { Suspicion, suspicionTimeoutMs } from './suspicion.ts';
import { Lateness } from './lateness.ts';

const config = { windowMax: 100, deviationMinMs: 100, pauseMs: 800, firstIntervalMs: 1000, sampleBelow: 3 };

test('[MEM1] phi has the values of Pekko’s specification test: mean 1 s, deviation 100 ms', () => {
  const published = [
    [500, 0.1],
    [1000, 0.3],
    [1200, 1.6],
    [1400, 4.7],
    [1600, 10.8],
    [1700, 15.3],
  ] as const;
  for (const [elapsedMs, phi] of published)
    expect(Math.abs(phiOf(elapsedMs, 1000, 100) - phi)).toBeLessThanOrEqual(0.1);
});

test('[MEM1] phi is finite, at least 0, and never falls while nothing is heard', async () => {
  const ms = fc.integer({ min: 0, max: 10_000_000 });
  await fc.assert(
    fc.property(
      ms,
      ms,
      fc.integer({ min: 1, max: 60_000 }),
      fc.integer({ min: 1, max: 5000 }),
      (a, b, mean, deviation) => {
        const [sooner, later] = [
          phiOf(Math.min(a, b), mean, deviation),
          phiOf(Math.max(a, b), mean, deviation),
        ];
        expect(Number.isFinite(later)).toBe(true);
        expect(sooner).toBeGreaterThanOrEqual(0);
        expect(later).toBeGreaterThanOrEqual(sooner);
      },
    ),
  );
});

test('[MEM2] mean and deviation are those of the last intervals, as an obvious model has them', async () => {
  const meanOf = (list: readonly number[]) => list.reduce((sum, each) => sum + each, 0) / list.length;
  const deviationOf = (list: readonly number[]) =>
    Math.max(100, Math.sqrt(meanOf(list.map(each => (each - meanOf(list)) ** 2))));
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 2500 }), { maxLength: 30 }), intervals => {
      const phi = new PhiAccrual({ ...config, windowMax: 12, sampleBelow: Infinity }, 0);
      let nowMs = 0;
      phi.heartbeat(nowMs);
      let window: number[] = Array.from({ length: 16 }, (_, at) => (at % 2 === 0 ? 750 : 1250)).slice(-12);
      for (const interval of intervals) {
        phi.heartbeat((nowMs += interval));
        const most = Math.round(meanOf(window) + config.pauseMs + 3 * deviationOf(window));
        window = [...window, Math.min(interval, most)].slice(-12);
      }
      expect(phi.meanMs).toBeCloseTo(meanOf(window), 6);
      expect(phi.deviationMs).toBeCloseTo(deviationOf(window), 3);
    }),
  );
});

test('[MEM2] a regular link is not condemned for its first late timer: the deviation has a floor', () => {
  const phi = new PhiAccrual(config, 0);
  for (let at = 0; at <= 120_000; at += 1000) phi.heartbeat(at);
  expect(phi.deviationMs).toBe(100);
  expect(phi.phi(121_700)).toBeLessThan(1);
  expect(phi.phi(122_400)).toBeGreaterThan(8);
});

test('[MEM2] an outage is not sampled as a heartbeat interval, and does not delay detecting the next one', () => {
  const phi = new PhiAccrual(config, 0);
  for (let at = 0; at <= 50_000; at += 1000) phi.heartbeat(at);
  phi.heartbeat(80_000);
  expect(phi.phi(82_500)).toBeGreaterThan(8);
});

test.each([
  [2500, config.pauseMs],
  [4000, config.pauseMs],
  [2500, 0],
])(
  '[MEM2] a lasting slowdown from 1 s to %d ms is learned in three beats, with a pause of %d ms',
  (intervalMs, pauseMs) => {
    const phi = new PhiAccrual({ ...config, pauseMs }, 0);
    for (let at = 0; at <= 120_000; at += 1000) phi.heartbeat(at);
    const alarms: number[] = [];
    for (let beat = 1; beat <= 200; beat++) {
      if (phi.phi(120_000 + beat * intervalMs) > 8) alarms.push(beat);
      phi.heartbeat(120_000 + beat * intervalMs);
    }
    expect(alarms).toEqual([1, 2, 3]);
    expect(phi.meanMs).toBe(intervalMs);
  },
);

test('[MEM2] a long interval interrupted by a non-heartbeat message is not sampled', () => {
  const phi = new PhiAccrual(config, 0);
  for (let at = 0; at <= 50_000; at += 1000) phi.heartbeat(at);
  phi.alive(52_500);
  phi.heartbeat(55_000);
  expect(phi.phi(57_800)).toBeGreaterThan(8);
});

test('[MEM2] on a young link that was off for a moment, the next silence is doubted within five seconds', () => {
  for (const offMs of [500, 1000, 1500, 2000, 3000]) {
    const phi = new PhiAccrual(config, 0);
    for (const at of [300, 1300]) phi.heartbeat(at);
    const backMs = 1300 + 1000 + offMs;
    phi.heartbeat(backMs);
    expect(phi.phi(backMs + 5000)).toBeGreaterThan(8);
  }
});

test('[MEM2] on a link that began with a burst of heartbeats, the next silence is suspected within five seconds', () => {
  const phi = new PhiAccrual(config, 0);
  let nowMs = 0;
  for (const intervalMs of [1000, 2500, 2500, 1000, 900]) {
    phi.alive(nowMs + intervalMs - 100);
    phi.heartbeat((nowMs += intervalMs));
  }
  expect(phi.phi(nowMs + 4750)).toBeGreaterThan(8);
});

test('[MEM3] waking up starts the window afresh, and takes the moment as a sign of life', () => {
  const phi = new PhiAccrual(config, 0);
  for (let at = 0; at <= 50_000; at += 1000) phi.heartbeat(at);
  expect(phi.phi(3_650_000)).toBeGreaterThan(8);
  phi.reset(3_650_000);
  expect(phi.phi(3_650_250)).toBe(0);
  expect(phi.meanMs).toBe(1000);
  // The heartbeat that follows ends no interval that began earlier.
  phi.heartbeat(3_650_300);
  expect(phi.meanMs).toBe(1000);
});

test('[MEM20] a suspicion shrinks with confirmations as memberlist’s does: 2 s to 30 s, k = 3', () => {
  const remaining = (confirmations: number, elapsedMs: number) =>
    suspicionTimeoutMs(confirmations, { minMs: 2000, maxMs: 30_000, confirmationsWanted: 3 }) - elapsedMs;
  expect(remaining(0, 0)).toBe(30_000);
  expect(remaining(1, 2000)).toBe(14_000);
  expect(remaining(2, 3000)).toBeCloseTo(4810, -1);
  expect(remaining(3, 4000)).toBe(-2000);
});

test('[MEM21] nobody confirms twice, and the accuser does not confirm itself', () => {
  const [a, b, c, d, e] = ['a', 'b', 'c', 'd', 'e'] as unknown as ReplicaId[];
  const suspicion = new Suspicion(a as ReplicaId, { minMs: 2000, maxMs: 30_000, confirmationsWanted: 3 }, 0);
  const said = [a, b, b, a, c, d, e].map(who => suspicion.confirm(who as ReplicaId));
  expect(said).toEqual([false, true, false, false, true, true, false]);
  expect(suspicion.confirmations).toBe(3);
  expect(suspicion.remainingMs(500)).toBe(1500);
  expect(suspicion.remainingMs(500, 3)).toBe(5500);
});

test('[MEM20] where nobody can confirm, the time is fixed', () => {
  expect(suspicionTimeoutMs(0, { minMs: 5000, maxMs: 5000, confirmationsWanted: 0 })).toBe(5000);
});

test('[MEM10] a slow member gives others more time, and less again once it is healthy', () => {
  const health = new LocalHealth();
  for (let n = 0; n < 50; n++) health.ticked(1000);
  expect(health.multiplier).toBe(3);
  for (let n = 0; n < 20; n++) health.worse();
  expect(health.multiplier).toBe(9);
  for (let n = 0; n < 4 * 8; n++) health.ticked(250);
  expect(health.multiplier).toBe(1);
});

test('[MEM6] heartbeats that keep coming late are slowness, but lost ones and a single stall are not', () => {
  const slownessAfter = (beats: (readonly [sequences: number, gapMs: number])[]): number => {
    const lateness = new Lateness();
    let [sequence, nowMs] = [0, 0];
    for (const [sequences, gapMs] of beats) lateness.heartbeat((sequence += sequences), (nowMs += gapMs));
    return lateness.slowness;
  };
  const repeated = (...beats: (readonly [number, number])[]) =>
    Array.from({ length: 10 }, () => beats).flat();
  expect(slownessAfter(repeated([1, 880], [1, 1120]))).toBe(1);
  expect(slownessAfter(repeated([1, 1000], [3, 3000]))).toBe(1);
  expect(slownessAfter([...repeated([1, 1000]), [1, 30_000]])).toBe(1);
  expect(slownessAfter(repeated([1, 2500]))).toBeGreaterThan(3);
  expect(slownessAfter(repeated([1, 1000], [1, 1000], [1, 3000], [1, 500]))).toBeGreaterThan(3);
  const calm = Array.from({ length: 6 }, () => repeated([1, 1000])).flat();
  expect(slownessAfter([...repeated([1, 2500]), ...calm])).toBe(1);
});
