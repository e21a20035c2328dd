import { expect, test } from 'vitest';
import { device, peer } from '../testing/plain-status.ts';
import { MetBook } from './met-book.ts';

const profile = { name: 'Bo', colour: 2 };
const store = { store: () => Promise.resolve(), close: () => undefined };

test('a device that is there through others is met now, and stays so when they lose it', () => {
  const book = new MetBook(store, [], () => profile);
  const far = peer(1, { state: 'through', silentMs: Infinity });
  book.note({ peers: [far] }, 5000);
  book.note({ peers: [{ ...far, state: 'silent' }] }, 9000);
  expect([...book.met.values()]).toEqual([{ profile, metMs: 5000 }]);
});

test('a stored meeting without a time is none', () => {
  const book = new MetBook(store, [{ deviceId: device(1), ...profile, metMs: -Infinity }], () => profile);
  expect(book.met.size).toBe(0);
});
