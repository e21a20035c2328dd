/** Groups that Multi-Paxos orders; `npm run sim -- --scenario multi-paxos` runs more of them. */
import { expect, test } from 'vitest';
import { playedEngines } from './engines.ts';
import { drawGroup } from './plan.ts';
import { playGroup } from './play.ts';

test(
  '[MPX18] one that was removed, restarted and forgotten by all hears in the end what was decided',
  { tags: 'rest' },
  () => {
    const multiPaxos = playedEngines.find(({ name }) => name === 'multi-paxos');
    const { violation } = playGroup(drawGroup('500890', 10), undefined, multiPaxos);
    expect(violation?.message).toBeUndefined();
  },
);
