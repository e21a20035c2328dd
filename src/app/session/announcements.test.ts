import { expect, test } from 'vitest';
import { announcement } from './announcements.ts';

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
