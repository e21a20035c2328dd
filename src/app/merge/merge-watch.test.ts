import { expect, test, vi } from 'vitest';
import { Line } from '../../replica/line.testing.ts';
import type { PeerStatus } from '../../replica/status.ts';
import { peer } from '../testing/plain-status.ts';
import { MergeWatch } from './merge-watch.ts';

test('a partition that begins right after a first connection is noticed', () => {
  const line = new Line(5);
  const [ana, bo] = line.ends;
  const watch = new MergeWatch(ana.replica, crypto.randomUUID());
  const alone = (atMs: number) =>
    watch.note({ pill: { type: 'offline', changes: 0 }, peers: [] }, atMs, atMs);
  const pill = { type: 'together', holding: 2, known: 2, keeping: false, signaling: 'connected' } as const;
  const together = (atMs: number) =>
    watch.note({ pill, peers: [{ ...peer(1), ahead: 0, behind: 0 }] }, atMs, atMs);
  const meet = (length: number): void => {
    line.connect();
    line.roundTripsUntil(() => line.ends.every(end => end.text().length === length));
    line.disconnect();
  };
  alone(0);
  ana.type('a');
  meet(1);
  together(10_000);
  alone(10_500);
  ana.type('b');
  bo.type('c');
  meet(3);
  expect([together(20_000), together(22_000)]).toEqual([false, true]);
  expect(watch.merge).toMatchObject({
    partitionedMs: 10_500,
    lanes: { mine: { length: 1 }, theirs: { length: 1 } },
  });
});

test('a tab that wrote nothing while it was alone reads no history when it meets somebody', () => {
  const [{ replica }] = new Line(5).ends;
  const [watch, past] = [new MergeWatch(replica, crypto.randomUUID()), vi.spyOn(replica, 'readFurther')];
  const pill = { type: 'together', holding: 2, known: 2, keeping: false, signaling: 'connected' } as const;
  watch.note({ pill: { type: 'offline', changes: 0 }, peers: [] }, 0, 0);
  for (const atMs of [10_000, 12_000]) watch.note({ pill, peers: [] }, atMs, atMs);
  expect(watch.isSettling).toBe(false);
  expect(past).not.toHaveBeenCalled();
});

test.each(['through', 'connected'] as const)(
  'a merge is reported although a peer that is "%s" takes seconds to answer',
  state => {
    const line = new Line(5);
    const [ana, bo] = line.ends;
    const watch = new MergeWatch(ana.replica, crypto.randomUUID());
    const pill = { type: 'together', holding: 1, known: 2, keeping: false, signaling: 'connected' } as const;
    const note = (atMs: number, status: Pick<PeerStatus, 'state' | 'behind'>) =>
      watch.note({ pill, peers: [{ ...peer(1), ahead: 0, ...status }] }, atMs, atMs);
    watch.note({ pill: { type: 'offline', changes: 0 }, peers: [] }, 0, 0);
    ana.type('a');
    bo.type('b');
    line.roundTripsUntil(() => line.ends.every(({ replica }) => replica.status().keeping.type === 'kept'));
    for (const atMs of [10_000, 12_000, 14_000]) note(atMs, { state, behind: 1 });
    line.connect();
    line.roundTripsUntil(() => line.ends.every(end => end.text().length === 2));
    const reports = [15_000, 17_000].map(atMs => note(atMs, { state: 'connected', behind: 0 }));
    expect(reports).toEqual([false, true]);
  },
);

/** Each begins with Ana and Bo linked, and ends with Ana offline and Bo’s first letter on both. */
const beginnings: Record<
  string,
  (note: (type: 'offline' | 'together') => void, boTypes: () => void) => void
> = {
  'a batch was still being verified at the switch': (note, boTypes) => {
    note('offline');
    boTypes();
  },
  'the peer had joined just before, and was not level yet': (note, boTypes) => {
    note('offline');
    note('together');
    boTypes();
    note('offline');
  },
};
test.each(Object.entries(beginnings))('a merge is reported although %s', (_name, begin) => {
  const line = new Line(5);
  const [ana, bo] = line.ends;
  const watch = new MergeWatch(ana.replica, crypto.randomUUID());
  const pill = { type: 'together', holding: 2, known: 2, keeping: false, signaling: 'connected' } as const;
  const together = (atMs: number, behind: number) =>
    watch.note({ pill, peers: [{ ...peer(1), ahead: 0, behind }] }, atMs, atMs);
  const meet = (length: number): void => {
    line.connect();
    line.roundTripsUntil(() => line.ends.every(end => end.text().length === length));
    line.disconnect();
  };
  begin(
    type =>
      type === 'together' ? together(0, 1) : watch.note({ pill: { type, changes: 0 }, peers: [] }, 0, 0),
    () => {
      bo.type('a');
      meet(1);
    },
  );
  ana.type('b');
  bo.type('c');
  meet(3);
  expect([together(20_000, 0), together(22_000, 0)]).toEqual([false, true]);
  expect(watch.merge?.lanes).toMatchObject({ mine: { length: 1 }, theirs: { length: 1 } });
});
