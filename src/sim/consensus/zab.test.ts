/** Some seconds of what `npm run sim -- --scenario zab` runs for longer. */
import { expect, test } from 'vitest';
import { simulatedEngines } from './engines.ts';
import { pickGroupPlan } from './plan.ts';
import { runGroup } from './run.ts';

test('five groups that Zab orders agree, whatever happens to them', { tags: 'slow' }, () => {
  const zab = simulatedEngines.find(({ name }) => name === 'zab');
  for (let seed = 0; seed < 5; seed++) {
    const { violation, counts } = runGroup(pickGroupPlan(String(seed), 1), undefined, zab);
    expect(violation?.message, `seed ${seed}`).toBeUndefined();
    expect(counts.commits).toBeGreaterThan(0);
  }
});

test(
  'a process run from a copy of another member’s disk promises nothing in that member’s name',
  { tags: 'rest' },
  () => {
    const zab = simulatedEngines.find(({ name }) => name === 'zab');
    let copied = 0;
    for (let seed = 0; seed < 5; seed++) {
      const plan = pickGroupPlan(`copies ${String(seed)}`, 1);
      const copies = [5000, 12_000, 19_000, 26_000].map((atMs, n) => {
        const [device, of] = [(seed + n) % plan.devices, (seed + n + 1) % plan.devices];
        return { atMs, type: 'copy-store', device, of } as const;
      });
      const faults = [...plan.faults, ...copies].sort((a, b) => a.atMs - b.atMs);
      const trace = (line: string) => (copied += Number(line.includes('has a copy of')));
      const { violation } = runGroup({ ...plan, faults }, trace, zab);
      expect(violation?.message, `seed ${seed}`).toBeUndefined();
    }
    expect(copied).toBeGreaterThan(5);
  },
);

test(
  'a leader that was killed before its disk had what it sent leaves its followers ahead of it',
  { tags: 'slow' },
  () => {
    const zab = simulatedEngines.find(({ name }) => name === 'zab');
    const { violation } = runGroup(pickGroupPlan('500377', 10), undefined, zab);
    expect(violation?.message).toBeUndefined();
  },
);
