import { expect, test } from 'vitest';
import { peer, replica } from '../../testing/plain-status.ts';
import { leaderOf } from './leads.ts';

const leads = (term: number) => ({ role: 'leader', term }) as const;

test('one tab is shown as leader: not one that is gone, nor one that has not heard of a later term', () => {
  const statuses = new Map([
    [replica(1), leads(4)],
    [replica(2), leads(6)],
    [replica(3), leads(5)],
  ]);
  expect(leaderOf(statuses, [peer(1), peer(2), peer(3)])).toBe(replica(2));
  expect(leaderOf(statuses, [peer(1), peer(2, { state: 'gone' }), peer(3)])).toBe(replica(3));
  expect(leaderOf(new Map([[replica(1), leads(4)]]), [peer(1, { state: 'gone' })])).toBeUndefined();
});
