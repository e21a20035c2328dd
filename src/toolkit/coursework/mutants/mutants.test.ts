import { describe, expect, test } from 'vitest';
import { useChecker } from '../check.testing.ts';
import { runSeeds, sourceOf } from './measure.testing.ts';
import { subjects } from './mutants.testing.ts';

const { runner } = useChecker();
const slow = { tags: 'slow', timeout: 900_000 };

describe.each(subjects)('$solution under $workload', subject => {
  const mutants = Object.entries(subject.mutants);

  test('its mutants still apply', () => {
    for (const [, edits] of mutants) expect(sourceOf(subject, edits)).not.toBe(sourceOf(subject, []));
  });

  test('passes the default run', slow, async () => {
    for await (const { seed, failure } of runSeeds(runner, subject, []))
      expect(failure, `seed ${seed}`).toBeNull();
  });

  test.for(mutants)('fails the default run if it %s', slow, async ([, edits]) => {
    let last;
    for await (last of runSeeds(runner, subject, edits)) if (last.failure !== null) break;
    expect(last?.failure?.kind).toMatch(/^(?:wrong-|duplicate-id|lost|not-linearizable|anomaly|unavailable)/);
    expect(last?.tookEffect).toBe(true);
  });
});

test(
  'a Raft that overwrites committed writes fails in three of four seeds that lose one',
  { tags: 'slow', timeout: 900_000 },
  async () => {
    const raft = subjects[0]!;
    const kinds = [];
    for await (const { hasLostWrite, failure } of runSeeds(
      runner,
      raft,
      raft.mutants['votes without comparing logs']!,
      20,
    ))
      if (hasLostWrite) kinds.push(failure?.kind);
    expect(kinds.length).toBeGreaterThan(8);
    expect(kinds.filter(kind => kind === 'not-linearizable').length).toBeGreaterThanOrEqual(
      0.75 * kinds.length,
    );
  },
);
