import { expect, test } from 'vitest';
import { Pool } from './pool.ts';

test('[TEND17] a member’s next read takes the place of its last, and a decided one frees it', () => {
  const pool = new Pool(bytes => bytes.join());
  const waiting = () => pool.take(1000).map(item => item.join());
  const [old, next, command] = [Uint8Array.of(1), Uint8Array.of(2), Uint8Array.of(3)];
  pool.add(1, old, 1, true);
  pool.add(1, command, 1);
  pool.add(1, next, 1, true);
  pool.add(2, Uint8Array.of(4), 1);
  expect(waiting()).toEqual(['2', '3', '4']);
  // The one that was replaced is decided after all: the next still waits.
  pool.decided(old, 1, 1);
  expect(waiting()).toEqual(['2', '3', '4']);
  pool.decided(next, 2, 1);
  expect(waiting()).toEqual(['3', '4']);
});
