import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { alignLogs } from './log-columns.ts';

const log = fc
  .tuple(fc.integer({ min: 1, max: 20 }), fc.nat(8))
  .map(([first, length]) =>
    Array.from({ length }, (_, at) => ({ index: first + at, term: 1, isCommitted: true })),
  );

test('an index is in one column of all logs, and the longest log shows its end', async () => {
  await fc.assert(
    fc.property(fc.array(log, { minLength: 1, maxLength: 8 }), logs => {
      const aligned = alignLogs(logs);
      const shown = aligned.flatMap(({ skipped, cells }) =>
        cells.map(({ index }, at) => ({ index, column: skipped + at })),
      );
      expect(new Set(shown.map(({ index, column }) => index - column)).size).toBeLessThanOrEqual(1);
      expect(shown.filter(({ column }) => column < 0 || column >= 8)).toEqual([]);
      expect(Math.max(0, ...shown.map(({ index }) => index))).toBe(
        Math.max(0, ...logs.flat().map(({ index }) => index)),
      );
    }),
  );
});
