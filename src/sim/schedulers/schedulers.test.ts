import { expect, test } from 'vitest';
import { checkTransactions, violations } from '../../toolkit/consistency/transactions/check.ts';
import type { Scheduler } from '../../toolkit/consistency/schedulers/scheduler.ts';
import { Session } from './session.ts';
import { SnapshotIsolation } from '../../toolkit/consistency/schedulers/snapshot-isolation.ts';
import { TwoPhaseLocking } from '../../toolkit/consistency/schedulers/two-phase-locking.ts';

/** A script such as "1rx 2wx 1c": transaction, read, write or commit, and key. Returns what did not go through. */
function run(scheduler: Scheduler, script: string) {
  const session = new Session(scheduler);
  const held = script.split(' ').flatMap((step, at) => {
    const [id = '', type, key = ''] = step;
    const result = session.step(
      id,
      type === 'c' ? undefined : type === 'r' ? ['r', key] : ['append', key, at],
    );
    return result.type === 'done' ? [] : [`${step} ${result.type === 'wait' ? 'waits' : result.reason}`];
  });
  const anomalies = violations(checkTransactions(session.history), 'serializable').map(({ type }) => type);
  return [...held, ...anomalies];
}
const si = () => new SnapshotIsolation({ serializable: false });
const ssi = () => new SnapshotIsolation({ serializable: true });
const readAll = '9rx 9ry 9c';

test('[SCHED1] readers share a lock, and a writer waits until they commit', () => {
  expect(run(new TwoPhaseLocking(), '1rx 2rx 3wx 1c 3wx 2c 3wx 3rx 4rx 3c 4rx')).toEqual([
    '3wx waits',
    '3wx waits',
    '4rx waits',
  ]);
});

test('[SCHED2] the request that closes a cycle of three aborts, and the others finish', () => {
  expect(run(new TwoPhaseLocking(), '1wx 2wy 3wz 1wy 2wz 3wx 2wz 2c 1wy 1c')).toEqual([
    '1wy waits',
    '2wz waits',
    '3wx deadlock',
  ]);
});

test('[SCHED3] [SCHED4] snapshot isolation allows write skew, and SSI aborts the second commit', () => {
  const skew = `1rx 1ry 2rx 2ry 1wx 2wy 1c 2c ${readAll}`;
  expect([run(si(), skew), run(ssi(), skew)]).toEqual([['G2-item'], ['2c dangerous-structure']]);
  expect(run(si(), '1wx 2wx 2c 1c')).toEqual(['1c write-conflict']);
});

test('[SCHED4] SSI lets one dependency pass, and stops a reader that would make a committed transaction a pivot', () => {
  expect(run(ssi(), `1rx 2wx 2c 1wy 1c ${readAll}`)).toEqual([]);
  const readOnlyAnomaly = `1rx 2wx 2c 3rx 3ry 1wy 1c 3c ${readAll}`;
  expect([run(si(), readOnlyAnomaly), run(ssi(), readOnlyAnomaly)]).toEqual([
    ['G2-item'],
    ['3c dangerous-structure'],
  ]);
});
