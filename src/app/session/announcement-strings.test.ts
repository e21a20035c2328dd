import { expect, test } from 'vitest';
import { onlyHere, peer, status } from '../testing/plain-status.ts';
import { announcement, presenceOf } from './announcement-strings.ts';

test('arrivals, going offline and coming back are announced, nothing else', () => {
  const here = (online: boolean, ...names: string[]) => ({
    online,
    here: new Map(names.map(name => [name, name])),
  });
  expect(announcement(here(true), here(true, 'Ana', 'Bo'))).toBe('Ana and Bo are here.');
  expect(announcement(here(true, 'Ana'), here(true))).toBeUndefined();
  expect(announcement(here(true, 'Ana'), here(false))).toBe(
    'You’re offline. Keep writing: your changes are sent when you’re back.',
  );
  expect(announcement(here(false), here(true, 'Ana'))).toBe('Back online. Ana is here.');
});

test('a tab is announced only once it is known to be of another device', () => {
  const peers = [peer(1, { deviceId: undefined }), peer(2, { sameDevice: true }), peer(3)];
  const people = peers.map(({ replicaId }, at) => ({
    replicaId,
    profile: { name: `Tab ${String(at + 1)}`, colour: 1 },
    self: false,
  }));
  expect([...presenceOf(status(onlyHere, { peers }), people).here.values()]).toEqual(['Tab 3']);
});
