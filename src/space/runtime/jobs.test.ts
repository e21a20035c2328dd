import { expect, test, vi } from 'vitest';
import { AssertionError } from '../../base/assert.ts';
import { VirtualWorld } from '../../sim/year/world.ts';
import { UnreadableLog } from '../reading/log-reader.ts';
import { isExpected, TransientFailure } from './failures.ts';
import { Jobs, RecurringJob } from './jobs.ts';

const starts = {
  retry: (jobs: Jobs, work: () => Promise<unknown>) => void jobs.retry('testing', work),
  recurring: (jobs: Jobs, work: () => Promise<unknown>) => void new RecurringJob(jobs, 'testing', work).run(),
  poll: (jobs: Jobs, work: () => Promise<unknown>): void => {
    jobs.poll('testing', work);
    jobs.after(250, () => starts.poll(jobs, work));
  },
};
const bug = new AssertionError('planted');

test.each(Object.entries(starts))(
  '%s: backs off, reports only bugs, and ends with its owner',
  async (_, start) => {
    for (const error of [new TransientFailure('the disk is full'), bug]) {
      const world = new VirtualWorld(1);
      const owner = new AbortController();
      const causes: unknown[] = [];
      const seconds: number[] = [];
      await world.run(async () => {
        start(
          new Jobs({ ...world.system, reportError: ({ cause }) => causes.push(cause) }, owner.signal),
          () => {
            seconds.push(world.nowMs / 1000);
            return Promise.reject(error);
          },
        );
        await world.sleep(200_000);
        owner.abort();
        await world.sleep(200_000);
      });
      expect(seconds).toEqual([0, 2, 6, 14, 30, 62, 122, 182]);
      expect(causes).toEqual(error === bug ? [bug] : []);
    }
  },
);

test('a bug in a job fails the simulation', async () => {
  const world = new VirtualWorld(1);
  const story = () => new Jobs(world.system).attempt('testing', () => Promise.reject(bug));
  await expect(world.run(story)).rejects.toMatchObject({ name: 'JobFailure', cause: bug });
});

test('requests during a run share the next one', async () => {
  const world = new VirtualWorld(1);
  const work = vi.fn(() => world.sleep(100));
  const job = new RecurringJob(new Jobs(world.system), 'testing', work);
  await world.run(() =>
    Promise.all([job.run(), world.sleep(10).then(() => Promise.all([job.run(), job.run()]))]),
  );
  expect([work.mock.calls.length, world.nowMs]).toEqual([2, 200]);
});

test.each([
  [new DOMException('full', 'QuotaExceededError'), true],
  [Object.assign(new Error('full'), { code: 'ENOSPC' }), true],
  [new TypeError('Failed to fetch dynamically imported module: a.js'), true],
  [new UnreadableLog('read', { cause: new TransientFailure() }), true],
  [new UnreadableLog('read', { cause: bug }), false],
  [new DOMException('a function', 'DataCloneError'), false],
  [Object.assign(new TypeError('path'), { code: 'ERR_INVALID_ARG_TYPE' }), false],
  [new TypeError('x is not a function'), false],
])('%s is expected: %s', (error, expected) => {
  expect(isExpected(error)).toBe(expected);
});
