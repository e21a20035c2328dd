import { expect, test } from 'vitest';
import { mailboxPartBytesMax } from '../../src/base/limits.ts';
import { Staging } from './staging.ts';

const piece = new Uint8Array(100_000);

test('[MAIL33] unfinished uploads are bounded by address, in all, in length and in time', () => {
  let nowMs = 0;
  const staging = new Staging(1_000_000, () => nowMs);
  const held = (keys: string[]) => keys.filter(key => staging.get(key).length > 0);
  staging.add('ana', 0, piece, 'ana');
  const flood = ['a', 'b', 'c', 'd'];
  for (const key of flood) staging.add(key, 0, piece, 'eve');
  expect(held(['ana', ...flood])).toEqual(['ana', 'c', 'd']);
  const crowd = Array.from({ length: 12 }, (_, at) => String(at));
  for (const key of crowd) staging.add(key, 0, piece, key);
  expect(held(['ana', ...flood, ...crowd])).toEqual(crowd.slice(2));

  expect(staging.add('11', 100_001, piece, '11')).toBe(100_000);
  expect(staging.add('11', 100_000, new Uint8Array(mailboxPartBytesMax), '11')).toBe(100_000);
  nowMs = 11 * 60_000;
  staging.expire();
  expect(held(crowd)).toEqual([]);
});
