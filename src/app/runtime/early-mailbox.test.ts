import { afterEach, expect, test, vi } from 'vitest';
import { HostClient } from '../../services/mailbox/host-client.ts';
import type { Fetch, Request } from '../../services/mailbox/messages.ts';
import type { Reply } from '../../services/mailbox/ports.ts';
import { run } from '../../space/mailbox/run.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { EarlyMailbox } from './early-mailbox.ts';

const token = new Uint8Array(32);
const sizes = {
  old: 16_000,
  a: 16_000,
  b: 16_000,
  c: 16_000,
  checkpoint: 5000,
  large: 30_000,
  listing: 1024,
};
const parts = Object.entries(sizes).map(([id, size]) => ({ id, size, owner: 'ana', isLock: false }));
const list: Fetch = { type: 'fetch', token, isVisit: true, wantsBytes: false, known: [] };
const only = (wanted: string): Fetch => ({
  ...list,
  wantsBytes: true,
  known: Object.keys(sizes).filter(id => id !== wanted),
});
const sentIn = (reply: Reply | undefined) =>
  reply?.type === 'parts' ? reply.parts.filter(({ bytes }) => bytes).map(({ id }) => id) : undefined;

function host(_server: string, request: Request): Promise<Reply> {
  const { wantsBytes, known } = request as Fetch;
  const sent = parts.map(part =>
    wantsBytes && !known.includes(part.id) ? { ...part, bytes: new Uint8Array(1) } : part,
  );
  return Promise.resolve({ type: 'parts', parts: sent });
}

afterEach(() => vi.restoreAllMocks());

test('the mailbox’s part list, listing and checkpoint are prefetched in two requests', async () => {
  const send = vi.fn(host);
  const early = new EarlyMailbox('server', token, send);
  await expect.poll(() => send.mock.calls.length).toBe(2);
  const client = new HostClient(nobleCrypto);
  const ask = (request: Fetch) =>
    run(client.request(request, async sent => (await early.answer('server', sent)) ?? send('server', sent)));
  expect(sentIn(await ask(list))).toEqual([]);
  for (const id of ['listing', 'checkpoint']) expect(sentIn(await ask(only(id)))).toEqual([id]);
  expect(send).toHaveBeenCalledTimes(2);
});

test.each([
  ['a large part', only('large')],
  ['a part beyond the budget', only('old')],
  ['a second list', list],
  ['a poll for new parts', only('none')],
])('%s bypasses the prefetch and goes to the server, as do all later requests', async (_name, request) => {
  const early = new EarlyMailbox('server', token, host);
  await early.answer('server', list);
  expect(await early.answer('server', request)).toBeUndefined();
  expect(await early.answer('server', only('listing'))).toBeUndefined();
});

test('the prefetch answers for no other server or mailbox, not after a failure, and not when it is stale', async () => {
  const early = new EarlyMailbox('server', token, host);
  expect(await early.answer('other', list)).toBeUndefined();
  expect(await early.answer('server', { ...list, token: token.map(() => 1) })).toBeUndefined();
  const failed = new EarlyMailbox('server', token, () =>
    Promise.resolve({ type: 'refused', reason: 'rate' }),
  );
  expect(await failed.answer('server', list)).toBeUndefined();
  const laterMs = performance.now() + 60_000;
  vi.spyOn(performance, 'now').mockReturnValue(laterMs);
  expect(await early.answer('server', list)).toBeUndefined();
});
