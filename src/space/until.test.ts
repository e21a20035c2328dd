import { expect, test, vi } from 'vitest';
import { ReplicaDriver, type ReplicaPorts } from '../replica/replica-driver.ts';
import type { Replica } from '../replica/replica.ts';
import { until } from './until.ts';

const idle = { step: () => [], nextDueMs: () => undefined } as unknown as Replica;

test('a condition is checked after each step, and no more once it has held', async () => {
  const driver = new ReplicaDriver(idle, {} as ReplicaPorts);
  const condition = vi.fn<() => boolean>().mockReturnValueOnce(false).mockReturnValue(true);
  const waiting = until(driver, condition);
  driver.step({ type: 'tick' });
  driver.step({ type: 'tick' });
  expect(await waiting).toBe(true);
  expect(condition).toHaveBeenCalledTimes(2);
});

test('the wait ends with false when its signal aborts or the driver closes', async () => {
  const driver = new ReplicaDriver(idle, {} as ReplicaPorts);
  const controller = new AbortController();
  const [aborted, closed] = [until(driver, () => false, controller.signal), until(driver, () => false)];
  controller.abort();
  expect(await aborted).toBe(false);
  driver.close();
  expect(await closed).toBe(false);
});
