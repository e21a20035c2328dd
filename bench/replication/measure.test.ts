import { expect, test } from 'vitest';
import { measure } from './measure.ts';
import { subjects } from './subjects.ts';

test(
  'of three replicas, the busiest answers a third of the reads in CRAQ, and all in a chain or Raft',
  { tags: 'rest' },
  () => {
    const shares = subjects
      .filter(({ name, replicas }) => replicas === 3 && ['chain', 'craq', 'Raft'].includes(name))
      .map(subject => Math.round(measure(subject, '0', 30)['busiest replica, % of reads']));
    expect(shares).toEqual([100, 33, 100]);
  },
);
