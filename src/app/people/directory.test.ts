import { expect, test, vi } from 'vitest';
import { PlainSession } from '../testing/plain-session.ts';
import { onlyHere, peer, status } from '../testing/plain-status.ts';
import { directoryOf } from './directory.ts';

test('listing the people derives the status no more often in a large space than in a small one', () => {
  const [few, many] = [2, 30].map(count => {
    const session = new PlainSession('');
    session.show(status(onlyHere, { peers: Array.from({ length: count }, (_, n) => peer(n + 1)) }));
    const derived = vi.spyOn(session, 'status');
    directoryOf(session);
    return derived.mock.calls.length;
  });
  expect(many).toBe(few);
});
