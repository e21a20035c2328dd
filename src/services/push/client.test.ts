import { afterEach, expect, test, vi } from 'vitest';
import { ringUntilAccepted } from './client.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test('[PUSH3] a guest’s push request is retried until the server accepts it', async () => {
  vi.useFakeTimers();
  const sent = vi.spyOn(globalThis, 'fetch').mockResolvedValue(new Response(null, { status: 202 }));
  sent
    .mockRejectedValueOnce(new TypeError('offline'))
    .mockResolvedValueOnce(new Response(null, { status: 429 }));
  await Promise.all([ringUntilAccepted('ws://localhost/signal', 'bell'), vi.runAllTimersAsync()]);
  expect(sent).toHaveBeenCalledTimes(3);
});
