/** Small cases of `bench -- mailbox`. All times are virtual. */
import { expect, test } from 'vitest';
import { idleHour, linkedMembers, openingAfterRotations, pastWriters, waitingMs } from './costs.ts';

test('[MAIL24] an idle tab does not pay for past writers', { tags: 'slow' }, async () => {
  expect((await idleHour(20)).bytes).toBeLessThan(30_000);
});

test('[MAIL7] a writer of ten notes leaves one upload in the mailbox, and one acknowledgement', async () => {
  expect(await pastWriters(3)).toEqual({ stored: 3, parts: 1 + 2 * 3 });
});

test(
  '[MAIL10] opening again checks a sample of the old access lists, and sends none',
  { tags: 'rest' },
  async () => {
    const { requests, bytes } = await openingAfterRotations(8);
    expect(requests).toBeLessThanOrEqual(6);
    expect(bytes).toBeLessThan(2000);
  },
);

test('[MAIL26] linked members do not download each other’s edits', { tags: 'rest' }, async () => {
  const { partBytes, acknowledgementBytes } = await linkedMembers(4);
  expect(partBytes).toBe(0);
  expect(acknowledgementBytes).toBeLessThan(25_000);
});

test(
  '[MAIL25] a new upload is announced, and without a socket it is polled for',
  { tags: 'rest' },
  async () => {
    expect(await waitingMs(true)).toBeLessThan(1000);
    expect(await waitingMs(false)).toBeLessThan(16_000);
  },
);
