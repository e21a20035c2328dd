import { expect, test } from 'vitest';
import { conditionsOf, type NetworkFault } from './network-faults.ts';

/** Who can send to whom. The mailbox is `m`. */
function passing(...faults: NetworkFault[]): string {
  const peers = [0, 1, 2];
  for (const a of peers)
    for (const b of peers) expect(conditionsOf(faults, a, b).out.cut).toBe(conditionsOf(faults, b, a).in.cut);
  const reached = (from: number) =>
    [...peers, undefined].filter(to => to !== from && conditionsOf(faults, from, to).out.cut !== true);
  return peers
    .map(
      from =>
        `${String(from)}>${reached(from)
          .map(to => to ?? 'm')
          .join('')}`,
    )
    .join(' ');
}

test('each fault cuts what it says, at both ends, and faults add up', () => {
  expect(passing()).toBe('0>12m 1>02m 2>01m');
  expect(passing({ kind: 'partition', groups: [[0]] })).toBe('0> 1>2m 2>1m');
  const bridged = [
    [0, 1],
    [1, 2],
  ];
  expect(passing({ kind: 'partition', groups: bridged })).toBe('0>1 1>02 2>1');
  expect(passing({ kind: 'one-way', peers: [1] })).toBe('0>12m 1> 2>01m');
  expect(passing({ kind: 'one-way', peers: [1] }, { kind: 'offline', peers: [2] })).toBe('0>1m 1> 2>');
});
