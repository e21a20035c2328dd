import { expect, test } from 'vitest';
import type { ReplicaId } from '../base/ids.ts';
import { urgentGapMs } from './config.ts';
import type { Rumour } from './messages.ts';
import { Outbox } from './outbox.ts';

const replica = (n: number) => n.toString(16).padStart(32, '0') as ReplicaId;
const suspect = (n: number): Rumour => ({
  type: 'suspect',
  replicaId: replica(n),
  incarnation: 1,
  accuser: replica(0),
});

test('[MEM25] a suspicion is sent at once; those that follow immediately share the next message', () => {
  const outbox = new Outbox();
  const peer = replica(1000);
  outbox.open(peer);
  const messages: number[] = [];
  for (let ms = 0; ms < 100; ms++) {
    outbox.spread(suspect(ms), { urgent: true });
    for (const to of outbox.hasten(ms)) messages.push(outbox.drain(to).length);
  }
  expect(messages[0]).toBe(1);
  expect(messages).toHaveLength(100 / urgentGapMs);
  outbox.spread(suspect(100), { urgent: true });
  expect(outbox.isUrgent(peer)).toBe(true);
  expect(outbox.hasten(100 + urgentGapMs)).toEqual([peer]);
});
