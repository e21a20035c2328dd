import { describe, expect, test } from 'vitest';
import type { ReplicaId } from '../base/ids.ts';
import { bundlesOf } from './bundles.ts';

const replicaId = 'a'.repeat(32) as ReplicaId;
const lineOf = (counter: number) => ({ id: { replicaId, counter }, key: `a.${String(counter)}` });
type Lines = readonly ReturnType<typeof lineOf>[];

/** Each list with all its lines. */
const listed = (lines: Lines): string[] =>
  bundlesOf(lines).map(bundle => `${bundle.key}: ${bundle.lines.map(({ key }) => key).join(' ')}`);

describe('splitting a long list into short ones', () => {
  test.each([1, 2, 3, 4, 7])(
    'keeps all lines in order, some dozens per list, for lines created %i operations apart',
    step => {
      const lines = Array.from({ length: 5000 }, (_, n) => lineOf(1 + n * step));
      const bundles = bundlesOf(lines);
      expect(bundles.flatMap(bundle => bundle.lines)).toEqual(lines);
      expect(bundles.length).toBeGreaterThan(100);
      expect(Math.max(...bundles.map(bundle => bundle.lines.length))).toBeLessThan(100);
    },
  );

  test('adding or removing a line changes its own list, and at most joins two or splits one', () => {
    const lines = Array.from({ length: 1000 }, (_, n) => lineOf(1 + 2 * n));
    const before = new Set(listed(lines));
    for (let at = 0; at < 1000; at += 37) {
      const come = listed(lines.toSpliced(at, 0, lineOf(10_000 + at)));
      const gone = listed(lines.toSpliced(at, 1));
      for (const now of [come, gone]) expect(now.filter(one => !before.has(one)).length).toBeLessThan(3);
    }
  });

  test('a short list stays one list', () => {
    expect(bundlesOf(Array.from({ length: 50 }, (_, n) => lineOf(n + 1)))).toHaveLength(1);
    expect(bundlesOf([])).toHaveLength(1);
  });
});
