import { expect, test } from 'vitest';
import { mailboxScenario } from './scenario.ts';

test(
  '[MAIL6] a mailbox that loses and corrupts parts forges nothing, and a seed repeats exactly',
  { tags: 'rest' },
  async () => {
    const first = await mailboxScenario.run('9', 3);
    const again = await mailboxScenario.run('9', 3);
    expect(first.violation).toBeUndefined();
    for (const name of ['drops', 'corruptions', 'forgeries'])
      expect(first.counts).not.toHaveProperty(name, 0);
    expect(again).toEqual(first);
  },
);
