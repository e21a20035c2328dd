/** Groups that Multi-Paxos orders; `npm run sim -- --scenario multi-paxos` runs more of them. */
import { expect, test } from 'vitest';
import { simulatedEngines } from './engines.ts';
import { pickGroupPlan } from './plan.ts';
import { runGroup } from './run.ts';

test(
  '[MPX18] a member that was removed, restarted and forgotten by all eventually learns what was decided',
  { tags: 'rest' },
  () => {
    const multiPaxos = simulatedEngines.find(({ name }) => name === 'multi-paxos');
    const { violation } = runGroup(pickGroupPlan('500890', 10), undefined, multiPaxos);
    expect(violation?.message).toBeUndefined();
  },
);
