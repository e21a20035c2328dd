import { expect, test } from 'vitest';
import { device } from '../testing/plain-status.ts';
import { proposed, quietMs, ticked, type Listed, type Together } from './staying.ts';

const nowMs = 10 * quietMs;
const one = (n: number, name: string | undefined, agoMs = 0): Listed => ({
  deviceId: device(n),
  name,
  firstMs: 0,
  lastMs: nowMs - agoMs,
  invitedBy: undefined,
});
const listed = [
  one(1, 'Eli'),
  one(2, 'Eli'),
  one(3, undefined),
  one(4, 'Dee', quietMs + 1),
  one(5, 'Bo', quietMs),
];
const elis = [device(1), device(2)];
const together: Together = deviceId => (elis.includes(deviceId) ? elis : [deviceId]);

test('with the removed go their other devices, strangers, and those not seen for over 90 days', () => {
  expect([...proposed(listed, [device(1)], together, nowMs)]).toEqual([device(5)]);
});

test('if nobody is removed, everybody stays', () => {
  expect(proposed(listed, [], together, nowMs).size).toBe(5);
});

test('a person is unticked as a whole, and ticked again device by device', () => {
  const without = ticked(new Set([...elis, device(5)]), device(2), false, together);
  expect([...without]).toEqual([device(5)]);
  expect([...ticked(without, device(1), true, together)]).toEqual([device(5), device(1)]);
});
