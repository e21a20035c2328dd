import { expect, test, vi } from 'vitest';
import { bellsMax, Deliveries, type Result } from './deliveries.ts';

const bellOf = (name: string) => ({ endpoint: name, message: Buffer.from(name), expiresMs: Infinity });

/** Rings one bell at these seconds, during two hours. Returns the seconds of the calls. */
async function callsFor(rings: readonly number[], results: Result[], gaveUp = vi.fn()): Promise<number[]> {
  const calls: number[] = [];
  let second = 0;
  const send = (): Promise<Result> => {
    calls.push(second);
    return Promise.resolve(results.shift() ?? { type: 'done' });
  };
  const deliveries = new Deliveries({ send, gaveUp, nowMs: () => 1000 * second });
  for (; second < 7200; second++) {
    if (rings.includes(second)) deliveries.add(bellOf('a'));
    deliveries.sendDue();
    await Promise.resolve();
  }
  return calls;
}

test('[PUSH1] push notifications during the quiet period are coalesced into one at its end', async () => {
  expect(await callsFor([0, 5, 300, 2000], [])).toEqual([0, 600, 2000]);
});

test('[PUSH2] a retry waits as long as the service asks, and the quiet time starts with the delivery', async () => {
  expect(await callsFor([0, 5, 130], [{ type: 'retry', afterMs: 120_000 }])).toEqual([0, 120, 720]);
});

test('[PUSH2] retries back off, and their end is reported', async () => {
  const gaveUp = vi.fn();
  expect(await callsFor([0], Array<Result>(99).fill({ type: 'retry' }), gaveUp)).toEqual([
    0, 10, 30, 70, 150, 310, 630, 1270, 2170, 3070,
  ]);
  expect(gaveUp).toHaveBeenCalledOnce();
});

test('[PUSH3] queued push notifications and requests to push services are bounded', () => {
  const send = vi.fn(() => new Promise<Result>(() => undefined));
  const deliveries = new Deliveries({ send, gaveUp: vi.fn(), nowMs: () => 0 });
  for (let count = 0; count < bellsMax; count++) deliveries.add(bellOf(String(count)));
  expect([deliveries.add(bellOf('more')), deliveries.add(bellOf('0')), send.mock.calls.length]).toEqual([
    'full',
    'postponed',
    64,
  ]);
});
