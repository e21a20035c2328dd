import { expect, test } from 'vitest';
import { device, peer } from '../testing/plain-status.ts';
import { MetBook } from './met-book.ts';

const profile = { name: 'Bo', colour: 2 };
const store = { store: () => Promise.resolve(), close: () => undefined };

test('a device reached through other peers is recorded as seen now, and keeps that time when they lose it', () => {
  const book = new MetBook(store, [], () => profile);
  const far = peer(1, { state: 'through', silentMs: Infinity });
  book.note({ peers: [far] }, 5000);
  book.note({ peers: [{ ...far, state: 'silent' }] }, 9000);
  expect([...book.met.values()]).toEqual([{ profile, metMs: 5000 }]);
});

test('a stored last-seen record without a time is ignored', () => {
  const book = new MetBook(store, [{ deviceId: device(1), ...profile, metMs: -Infinity }], () => profile);
  expect(book.met.size).toBe(0);
});
