/** Groups that Multi-Paxos orders; `npm run sim -- --scenario multi-paxos` runs more of them. */
import { expect, test } from 'vitest';
import { simulatedEngines } from './engines.ts';
import { pickGroupPlan } from './plan.ts';
import { runGroup } from './run.ts';

test(
  '[MPX18] one that was removed, restarted and forgotten by all hears in the end what was decided',
  { tags: 'rest' },
  () => {
    const multiPaxos = simulatedEngines.find(({ name }) => name === 'multi-paxos');
    const { violation } = runGroup(pickGroupPlan('500890', 10), undefined, multiPaxos);
    expect(violation?.message).toBeUndefined();
  },
);
