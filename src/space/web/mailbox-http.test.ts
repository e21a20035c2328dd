import { afterEach, expect, test, vi } from 'vitest';
import { encodeAnswer } from '../../services/mailbox/messages.ts';
import { requestOf } from './mailbox-http.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each([
  [50_000, { type: 'parts', parts: [] }],
  [70_000, { type: 'refused', reason: 'unreachable', arrived: new Uint8Array(), wasSilent: true }],
])('a request ends only if nothing arrives for a minute: a byte every %i ms', async (gapMs, expected) => {
  vi.useFakeTimers();
  const bytes = [...encodeAnswer({ type: 'parts', parts: [] })];
  vi.stubGlobal('fetch', (_url: URL, { signal }: { signal: AbortSignal }) => {
    const body = new ReadableStream({
      start: stream => signal.addEventListener('abort', () => stream.error(signal.reason)),
      pull: async stream => {
        await new Promise(resolve => setTimeout(resolve, gapMs));
        if (bytes.length === 0) stream.close();
        else stream.enqueue(Uint8Array.from(bytes.splice(0, 1)));
      },
    });
    return Promise.resolve(new Response(body));
  });
  const request = {
    type: 'fetch',
    token: new Uint8Array(32),
    isVisit: true,
    wantsBytes: true,
    known: [],
  } as const;
  const reply = requestOf('ws://localhost/signal', request, new AbortController().signal);
  await vi.advanceTimersByTimeAsync(10 * gapMs);
  expect(await reply).toEqual(expected);
});
