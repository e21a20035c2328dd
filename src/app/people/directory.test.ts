import { expect, test, vi } from 'vitest';
import { openSession } from '../testing/session.ts';
import { onlyHere, peer, status } from '../testing/plain-status.ts';
import { directoryOf } from './directory.ts';

test('listing the people derives the status no more often in a large space than in a small one', async () => {
  const derivations = async (count: number) => {
    const session = await openSession();
    session.show(status(onlyHere, { peers: Array.from({ length: count }, (_, n) => peer(n + 1)) }));
    const derived = vi.spyOn(session, 'status');
    directoryOf(session);
    return derived.mock.calls.length;
  };
  expect(await derivations(30)).toBe(await derivations(2));
});
