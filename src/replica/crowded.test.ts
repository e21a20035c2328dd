/**
 * A space with as many logs as are allowed. The limits are small here, so that a test reaches them.
 */
import { expect, test, vi } from 'vitest';
import { clockEntriesMax, logsWrittenMax } from '../base/limits.ts';
import { Scene } from '../sim/sync/scene.ts';
import { Author } from './lone.testing.ts';

// vitest.config.ts gives this file a process of its own.
vi.mock(import('../base/limits.ts'), async original => ({
  ...(await original()),
  clockEntriesMax: 60 as 65_536,
  logsWrittenMax: 50 as 60_000,
}));

const visitors = (count: number, from = 0) =>
  Array.from({ length: count }, (_, n) => new Author(100 + from + n).certificate());

test('[SYNC113] a newcomer to a space at its limit of logs reads everything, writes nothing, and is notified', () => {
  const scene = new Scene({ replicas: 2 });
  scene.type(0, 'Ana was here first.');
  scene.converge();
  for (const { index } of scene.peers) scene.stock(index, visitors(logsWrittenMax - 2));
  expect(scene.converge()).toBeDefined();
  const guest = scene.add({ device: 2 });
  expect(scene.converge()).toBeDefined();
  expect(scene.textOf(guest.index)).toBe('Ana was here first.');
  scene.type(guest.index, ' And I?');
  scene.type(0, ' And goes on.');
  scene.run(5000);
  expect(guest.replica.status().pill).toEqual({ type: 'not-kept', reason: 'crowded', changes: 1 });
  expect(scene.textOf(1)).toBe('Ana was here first. And goes on.');
  expect(scene.peer(0).replica.status().pill).toMatchObject({ type: 'together' });
});

test('[SYNC113] a log beyond the limit is refused, and the existing logs continue', { tags: 'rest' }, () => {
  const scene = new Scene({ replicas: 2 });
  scene.type(0, 'one');
  scene.type(1, 'two');
  scene.converge();
  for (const { index } of scene.peers) scene.stock(index, visitors(clockEntriesMax - 2));
  expect(scene.converge()).toBeDefined();
  const late = scene.add({ device: 2 });
  scene.run(5000);
  expect(scene.peer(0).replica.clock.size).toBe(clockEntriesMax);
  expect(late.replica.clock.size).toBe(clockEntriesMax);
  scene.type(0, ' more');
  scene.run(3000);
  expect(scene.textOf(1)).toContain(' more');
});
