import { expect, test } from 'vitest';
import { recording } from '../../lab/page/recording.testing.ts';
import { Timeline } from './timeline.ts';

const timeline = new Timeline(recording);

test('at every moment the timeline gives the devices’ state, the reports and the partitions', () => {
  expect(timeline.knowledge(2, 9799)?.role).toBe('follower');
  expect(timeline.knowledge(2, 9800)?.role).toBe('leader');
  expect(timeline.leader(9799)).toBe(1);
  // Bo believes to lead still; the higher term counts.
  expect(timeline.leader(12_000)).toBe(2);
  expect(timeline.link(0, 2, 7999)).toBe('whole');
  expect(timeline.link(0, 2, 8000)).toBe('cut');
  expect(timeline.link(0, 1, 8000)).toBe('whole');
  expect(timeline.split(16_999)?.groups).toEqual([
    [0, 1],
    [2, 3, 4],
  ]);
  expect(timeline.split(17_000)).toBeUndefined();
  expect(timeline.bookings(2, 11_059).map(({ state }) => state)).toEqual(['wished']);
  expect(timeline.bookings(2, 11_060).map(({ state }) => state)).toEqual(['confirmed']);
  expect(timeline.verdict(11_060)?.words).toContain('Cleo');
});

test('a message is under way until it arrives, and a lost one no farther than half-way', () => {
  const votes = new Set(['vote'] as const);
  const at = (ms: number) =>
    timeline.underWay(ms, votes).map(({ message: { to }, share }) => [to, Math.round(share * 100)]);
  expect(at(9499)).toEqual([]);
  // Dov's is 40 ms under way; what the cut takes from Ana is seen as long, on half of the way.
  expect(at(9515)).toContainEqual([3, 38]);
  expect(at(9515)).toContainEqual([0, 19]);
  expect(at(9600)).toEqual([]);
});

test('stepping goes from event to event, and skips hidden ones', () => {
  const votes = new Set(['vote'] as const);
  const asked = timeline.next(9400, votes);
  expect(asked).toMatchObject({ type: 'knot', atMs: 9500 });
  expect(timeline.next(9500, votes)).toMatchObject({ type: 'message' });
  expect(timeline.next(9500, new Set())).toMatchObject({ type: 'knot', atMs: 9800 });
  expect(timeline.previous(9800, new Set())).toEqual(asked);
});

test('stepping stops at every event of one instant, in both directions', () => {
  const all = timeline.happenings(timeline.kinds);
  expect(new Set(all.map(({ atMs }) => atMs)).size).toBeLessThan(all.length);
  expect(all.map(one => timeline.next(one.atMs, timeline.kinds, one))).toEqual([...all.slice(1), undefined]);
  expect(all.map(one => timeline.previous(one.atMs, timeline.kinds, one))).toEqual([
    undefined,
    ...all.slice(0, -1),
  ]);
});
