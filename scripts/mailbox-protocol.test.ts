/** The mailbox's protocol on real servers. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import { encodeAnnouncement, encodeWatch, watchingText } from '../src/services/mailbox/announcements.ts';
import { HostClient } from '../src/services/mailbox/host-client.ts';
import { mailboxNameOf } from '../src/services/mailbox/keys.ts';
import { anchorsOf, applyDelta, deltaOf } from '../src/services/mailbox/list-delta.ts';
import type { Part } from '../src/services/mailbox/messages.ts';
import { run } from '../src/space/mailbox/run.ts';
import { soon, useSpaces } from '../src/space/spaces.testing.ts';
import { requestOf } from '../src/space/web/mailbox-http.ts';
import { nobleCrypto } from '../src/base/crypto.ts';
import { createSignalingServer, type SignalingServerOptions } from '../signaling-server/server.ts';
import { Mailboxes } from '../signaling-server/mailboxes/mailboxes.ts';
import { Uploader } from '../signaling-server/mailboxes/uploader.testing.ts';
import { whyMissing } from './programs.mjs';
import { natsCluster } from '../signaling-server/nats/cluster.ts';
import { NatsServer } from '../signaling-server/nats/nats-server.testing.ts';

const { folderOf } = useSpaces();

async function start(more: Partial<SignalingServerOptions> = {}) {
  const server = await createSignalingServer({
    distDir: '/nowhere',
    host: '127.0.0.1',
    port: 0,
    ...more,
    openMailboxes: parts => Mailboxes.open(folderOf('host'), parts),
  });
  onTestFinished(() => server.close());
  return { ...server, url: `ws://127.0.0.1:${server.port}/signal` };
}

async function watch(url: string, uploader: Uploader) {
  const socket = new WebSocket(url);
  const heard: string[] = [];
  socket.on('message', (data: Buffer) => heard.push(String(data)));
  await once(socket, 'open');
  socket.send(encodeWatch(mailboxNameOf(nobleCrypto, uploader.token)));
  await once(socket, 'message');
  return heard;
}

test('[MAIL24] a delta leads from any earlier list to the present one', async () => {
  const puts = fc.array(fc.tuple(fc.nat(5), fc.nat(255)), { size: 'medium' });
  await fc.assert(
    fc.property(puts, fc.nat(), (all, seen) => {
      const lists: Part[][] = [[]];
      for (const [id, [owner, dropped]] of all.entries()) {
        const kept = lists
          .at(-1)!
          .filter((part, at) => part.owner !== `${owner}` || ((dropped >> (at % 8)) & 1) === 0);
        lists.push([...kept, { id: `${id}`, owner: `${owner}`, isLock: false, size: 1 }]);
      }
      const before = lists[seen % lists.length]!;
      expect(applyDelta(before, deltaOf(lists.at(-1)!, anchorsOf(before), []))).toEqual(lists.at(-1));
    }),
  );
});

test('[MAIL24] a client gets only what has changed, and notices a loss', { tags: 'rest' }, async () => {
  const server = await start();
  const token = randomBytes(32);
  const client = new HostClient(nobleCrypto);
  const add = () => new Uploader(server.port, token).put(randomBytes(10));
  /** How many parts each answer has listed, and then how many the caller got. */
  const list = async () => {
    const listed: unknown[] = [];
    const reply = await run(
      client.request(
        { type: 'fetch', token, isVisit: false, wantsBytes: false, known: [] },
        async request => {
          const answer = await requestOf(server.url, request, new AbortController().signal);
          listed.push(answer.type === 'parts' ? answer.parts.length : answer.type);
          return answer;
        },
      ),
    );
    return [...listed, reply.type === 'parts' && reply.parts.length];
  };
  for (let part = 0; part < 5; part++) await add();
  expect(await list()).toEqual([5, 5]);
  expect(await list()).toEqual([0, 5]);
  await add();
  expect(await list()).toEqual([1, 6]);
  await rm(folderOf('host'), { recursive: true });
  expect(await list()).toEqual([0, 0, 0]);
});

test('[MAIL25] a socket is notified of uploads to its mailbox, and of no others', async () => {
  const { port, url } = await start();
  const uploader = new Uploader(port);
  const heard = await watch(url, uploader);
  const bytes = randomBytes(10);
  const label = randomBytes(20);
  await new Uploader(port).put(bytes);
  expect(await uploader.put(bytes, { signature: randomBytes(64) })).toBe('signature');
  expect(await uploader.put(bytes, { label: randomBytes(5000) })).toBe('malformed');
  await uploader.put(bytes, { label });
  await expect
    .poll(() => heard, soon)
    .toEqual([watchingText, encodeAnnouncement({ id: uploader.idOf(bytes), label })]);
});

test.each(['', '?protocol=2', '?protocol=4'])(
  '[MAIL29] a request to /mailbox%s is refused with the host’s version',
  async query => {
    const { port } = await start();
    const { status, headers } = await fetch(`http://127.0.0.1:${port}/mailbox${query}`, {
      method: 'POST',
      body: 'x',
    });
    expect([status, headers.get('peerloom-protocol')]).toEqual([503, '3']);
  },
);

test.each([
  ['4', 'must-update'],
  ['1', 'server-outdated'],
])('[MAIL29] a client whom a host of version %s refuses says %s', async (version, reason) => {
  const refuse = () =>
    Promise.resolve(new Response(null, { status: 503, headers: { 'peerloom-protocol': version } }));
  const request = {
    type: 'fetch',
    token: randomBytes(32),
    isVisit: false,
    wantsBytes: false,
    known: [],
  } as const;
  expect(await requestOf('ws://localhost/signal', request, new AbortController().signal, refuse)).toEqual({
    type: 'refused',
    reason,
  });
});

test('[MAIL25] an announcement reaches another process through NATS', { tags: 'rest' }, async ({ skip }) => {
  const missing = whyMissing('nats-server');
  if (missing !== undefined) skip(missing);
  const nats = await NatsServer.start();
  onTestFinished(() => nats.kill());
  const startProcess = () =>
    start({ createCluster: parts => natsCluster([nats.url], parts, () => undefined) });
  const uploader = new Uploader((await startProcess()).port);
  const heard = await watch((await startProcess()).url, uploader);
  const bytes = randomBytes(10);
  // The processes connect to NATS in the background.
  await expect
    .poll(() => uploader.put(bytes).then(() => heard), soon)
    .toContain(`part ${uploader.idOf(bytes)}`);
});
