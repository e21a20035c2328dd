/** Some seconds of what `npm run sim -- --scenario raft` runs for longer. */
import { expect, test } from 'vitest';
import { days, runDay } from './day.ts';
import { simulatedEngines } from './engines.ts';
import { habits } from './habits.ts';
import { pickGroupPlan, type GroupPlan } from './plan.ts';
import { runGroup } from './run.ts';
import { shrinkGroupPlan } from './shrink.ts';
import { runVisits } from './visits.ts';
import { waitsOf } from './waits.ts';

test('five groups agree, whatever happens to them', { tags: 'slow' }, () => {
  for (let seed = 0; seed < 5; seed++) {
    const { violation, counts } = runGroup(pickGroupPlan(String(seed), 1));
    expect(violation?.message, `seed ${seed}`).toBeUndefined();
    expect(counts.commits).toBeGreaterThan(0);
  }
});

test('groups that Multi-Paxos orders agree, too', { tags: 'slow' }, () => {
  const engine = simulatedEngines.find(({ name }) => name === 'multi-paxos');
  for (let seed = 0; seed < 5; seed++) {
    const { violation, counts } = runGroup(pickGroupPlan(String(seed), 1), undefined, engine);
    expect(violation?.message, `seed ${seed}`).toBeUndefined();
    expect(counts.commits).toBeGreaterThan(0);
  }
});

test(
  "members that are run from a copy of another one's disk, while that one goes on, promise nothing in its name",
  { tags: 'rest' },
  () => {
    let copied = 0;
    for (let seed = 0; seed < 5; seed++) {
      const plan = pickGroupPlan(`copies ${String(seed)}`, 1);
      const copies = [5000, 12_000, 19_000, 26_000].map((atMs, n) => {
        const [device, of] = [(seed + n) % plan.devices, (seed + n + 1) % plan.devices];
        return { atMs, type: 'copy-store', device, of } as const;
      });
      const faults = [...plan.faults, ...copies].sort((a, b) => a.atMs - b.atMs);
      const { violation } = runGroup(
        { ...plan, faults },
        line => (copied += Number(line.includes('has a copy of'))),
      );
      expect(violation?.message, `seed ${seed}`).toBeUndefined();
    }
    expect(copied).toBeGreaterThan(5);
  },
);

test('the same seed gives the same run', { tags: 'rest' }, () => {
  const hash = (seed: string) => runGroup(pickGroupPlan(seed, 0.6)).hash;
  expect(hash('7')).toBe(hash('7'));
  expect(hash('7')).not.toBe(hash('8'));
});

test(
  'a snapshot that takes the place of another log is not mistaken for what it replaced',
  { tags: 'rest' },
  () => {
    // Seed 163 of an earlier weather: a checker that kept the replaced entries said that another
    // entry was committed.
    const earlier = { tickMs: 150, thinkMs: 600 };
    const { violation } = runGroup({ ...pickGroupPlan('163', 2), ...earlier });
    expect(violation?.message).toBeUndefined();
  },
);

test('shrinking a failing plan keeps only the fault that makes it fail', () => {
  const plan = pickGroupPlan('3', 5);
  const wanted = plan.faults[7];
  const breaks = (candidate: GroupPlan) => wanted !== undefined && candidate.faults.includes(wanted);
  expect(shrinkGroupPlan(plan, breaks).plan.faults).toEqual([wanted]);
});

test(
  'in some minutes of tabs that come and go three come to vote, and locks can be had',
  { tags: 'rest' },
  () => {
    const [day] = days;
    if (day === undefined) throw new Error('there are days');
    const { violation, counts } = runDay('1', day, 6);
    expect(violation?.message).toBeUndefined();
    expect(counts.changes).toBeGreaterThan(3);
    expect(counts.locksHad).toBeGreaterThan(0.95 * (counts.locksAsked ?? 0));
  },
);

const habitOf = (name: string) => habits.find(habit => habit.name === name)!;

test(
  'with brief visits, a known share of bookings is confirmed at once, more with tickets booked ahead, and all with an always-on replica',
  { tags: 'slow' },
  () => {
    const soon = (waits: readonly number[]) => waits.filter(ms => ms <= 10_000).length / waits.length;
    const shares = ['visits-couple', 'visits-three', 'visits-club', 'visits-often'].map(name => {
      const { own, inHand } = waitsOf('1', habitOf(name), 14);
      expect(soon(inHand)).toBeGreaterThan(soon(own));
      return soon(own);
    });
    const least = [0.44, 0.3, 0.26, 0.46];
    expect(shares.map((share, at) => share >= least[at]!)).toEqual(least.map(() => true));
    expect(soon(waitsOf('1', habitOf('visits-server'), 2).own)).toBeGreaterThan(0.98);
  },
);

test(
  'three people who look in for half a day, with the whole protocol: nothing that is checked breaks, and it goes on when all meet',
  { tags: 'slow' },
  () => {
    const { violation, counts } = runVisits('3', habitOf('visits-three'), 720);
    expect(violation?.message).toBeUndefined();
    expect(counts.visits).toBeGreaterThan(3);
    expect(counts.answered).toBe(counts.wishes);
  },
);
