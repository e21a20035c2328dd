import { expect, test } from 'vitest';
import { device } from '../testing/plain-status.ts';
import { proposalFor, quietMs, withChoice, type Listed, type Occasion, type Together } from './staying.ts';

const nowMs = 10 * quietMs;
const member: Listed = {
  deviceId: device(2),
  name: 'Cy',
  firstMs: 0,
  lastMs: nowMs,
  invitedBy: undefined,
  link: undefined,
  lastEdit: undefined,
  wasKept: false,
  isNamed: true,
  isMet: false,
  isOurs: false,
  isAlwaysOn: false,
  isLate: false,
};
const removing: Occasion = { type: 'remove', going: [device(1)], goingName: 'Eli', nowMs };
const renewing: Occasion = { type: 'renew', going: [], goingName: undefined, nowMs };
const copy = { isAlwaysOn: true, isMet: true };

test.each<[string, Partial<Listed>, onRemoval: boolean | undefined, onNewLink: boolean | undefined]>([
  ['a member who was never met', {}, true, undefined],
  ['a member who was met', { isMet: true }, true, undefined],
  ['a member who was kept the last time', { wasKept: true }, true, true],
  ['our other device', { isOurs: true, name: 'Eli', isLate: true }, true, true],
  ['a device with the name of the removed', { name: ' eli', wasKept: true }, false, true],
  ['a device that came by the link of the removed', { invitedBy: device(1) }, undefined, undefined],
  ['a device without name, edit or meeting', { isNamed: false }, undefined, false],
  ['a device without a name that was met', { isNamed: false, isMet: true }, undefined, undefined],
  ['a device that joins while the list is shown', { isLate: true }, undefined, undefined],
  [
    'a device not seen for over 90 days',
    { wasKept: true, lastMs: nowMs - quietMs - 1 },
    undefined,
    undefined,
  ],
  ['the only always-on copy', copy, true, true],
])('the proposal for %s', (_, facts, onRemoval, onNewLink) => {
  const one = { ...member, ...facts };
  expect([removing, renewing].map(occasion => proposalFor(one, [one], occasion).stays)).toEqual([
    onRemoval,
    onNewLink,
  ]);
  expect(proposalFor(one, [one], { ...renewing, type: 'reading' }).stays).toBe(true);
});

test('of two always-on copies, neither keeps access by default when the link is renewed', () => {
  const one = { ...member, ...copy };
  expect(proposalFor(one, [one, { ...one, deviceId: device(3) }], renewing).stays).toBeUndefined();
});

test('unticking a device removes all of its person’s devices; ticking one keeps only that device', () => {
  const elis = [device(1), device(2)];
  const together: Together = () => elis;
  const without = withChoice(new Map(), device(2), false, together);
  expect([...without.values()]).toEqual([false, false]);
  expect([...withChoice(without, device(1), true, together).values()]).toEqual([true, false]);
});
