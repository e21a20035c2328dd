/** Several servers in this process, and a real nats-server between them. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from '@nats-io/transport-node';
import { afterEach, beforeEach, describe, expect, test, vi, type TestContext } from 'vitest';
import { roomPeersMax } from '../../src/base/limits.ts';
import { encodeClientMessage, type ServerMessage } from '../../src/net/signaling.ts';
import { alice, ask, bob, carol, Harness, topic, type Client } from '../harness.ts';
import type { ServerLimits } from '../limits/limits.mjs';
import { Mailboxes } from '../mailboxes/mailboxes.ts';
import { readOptions } from '../options.mjs';
import type { SignalingServer } from '../server.ts';
import { TopicSocket } from '../y-webrtc/harness.ts';
import { natsCluster } from './cluster.ts';
import { encodeRoomMessage } from './messages.ts';
import { NatsServer } from './nats-server.testing.ts';
import { whyMissing } from '../../scripts/programs.mjs';

const harness = new Harness({ withoutStun: true });
const natsServers: NatsServer[] = [];
const log: string[] = [];
afterEach(async () => {
  await Promise.all(natsServers.splice(0).map(nats => nats.kill()));
  await harness.stop();
  log.length = 0;
});

function needsNats({ skip }: TestContext): void {
  const reason = whyMissing('nats-server');
  skip(reason !== undefined, reason);
}

const eventually = (check: () => void | Promise<void>) =>
  vi.waitFor(check, { timeout: 120_000, interval: 10 });
const health = async (server: SignalingServer): Promise<unknown> =>
  JSON.parse((await ask(server, '/healthz')).body.toString());
const natsIs = (nats: boolean, ...servers: SignalingServer[]) =>
  eventually(async () => {
    for (const server of servers) expect(await health(server)).toMatchObject({ nats });
  });

async function startNats(...args: string[]): Promise<NatsServer> {
  const nats = await NatsServer.start(args);
  natsServers.push(nats);
  return nats;
}

/** Nothing expires unless a test says so, however busy the machine is. */
function startServer(urls: string[], limits: Partial<ServerLimits> = {}): Promise<SignalingServer> {
  return harness.started({
    limits: { rosterEveryMs: 600_000, busSilenceMs: 600_000, ...limits },
    createCluster: parts => natsCluster(urls, parts, line => log.push(line)),
  });
}

async function cluster(limits: Partial<ServerLimits> = {}) {
  const nats = await startNats();
  const [one, two] = [await startServer([nats.url], limits), await startServer([nats.url], limits)];
  await natsIs(true, one, two);
  return { nats, one, two };
}

/** Alice on one server and Bob on the other, who have learned of each other. */
async function pair(one: SignalingServer, two: SignalingServer, room = topic): Promise<[Client, Client]> {
  const a = await harness.joined(one, alice, room);
  const b = await harness.joined(two, bob, room);
  expect(await a.next()).toEqual({ type: 'joined', peer: bob });
  expect(await b.next()).toEqual({ type: 'joined', peer: alice });
  return [a, b];
}

function send(from: Client, to: string, body: string, type: 'signal' | 'frame' = 'signal'): void {
  from.socket.send(encodeClientMessage({ type, to, body }));
}

async function next(client: Client, type: ServerMessage['type']): Promise<ServerMessage> {
  for (;;) {
    const message = await client.next();
    if (message.type === type) return message;
  }
}

const subject = `peerloom.v1.room.${topic}`;
const longBody = 'x'.repeat(60_000);

describe('rooms across processes', () => {
  beforeEach(needsNats);

  test('peers meet, exchange signals and frames in order, and leave', async () => {
    const { one, two } = await cluster();
    const [a, b] = await pair(one, two);
    const elsewhere = await harness.joined(two, bob, '22'.repeat(32));
    send(a, bob, 'first');
    send(a, bob, longBody, 'frame');
    expect(await b.next()).toEqual({ type: 'signal', from: alice, body: 'first' });
    expect(await b.next()).toEqual({ type: 'frame', from: alice, body: longBody });
    const c = await harness.connected(two);
    c.socket.send(encodeClientMessage({ type: 'join', v: 1, topic, peer: carol }));
    expect(await c.next()).toEqual({ type: 'welcome', peers: [bob, alice] });
    await one.close();
    expect(await c.next()).toEqual({ type: 'left', peer: alice });
    expect(await elsewhere.drain()).toEqual([]);
  });

  test('a process receives a room’s messages only while it has a peer there, and local signals stay local', async () => {
    const { one, two } = await cluster();
    const [a, b] = await pair(one, two);
    const [otherA, otherB] = await pair(one, two, '22'.repeat(32));
    b.socket.close();
    expect(await a.next()).toEqual({ type: 'left', peer: bob });
    const [sent, received] = [one.metrics.get('natsSent'), two.metrics.get('natsReceived')];
    const c = await harness.joined(one, carol);
    send(a, carol, 'near');
    await c.next();
    send(otherA, bob, 'far');
    await otherB.next();
    // The roster with Carol and `far`; of these only `far`.
    expect([one.metrics.get('natsSent'), two.metrics.get('natsReceived')]).toEqual([sent + 2, received + 1]);
  });

  test('a peer that moves to another process is reached there, and stays when its old socket ends', async () => {
    const { one, two } = await cluster();
    const [a, old] = await pair(one, two);
    const moved = await harness.joined(one, bob);
    expect(await a.drain()).toEqual([
      { type: 'left', peer: bob },
      { type: 'joined', peer: bob },
    ]);
    send(a, bob, 'hello');
    for (const socket of [moved, old]) expect(await socket.next()).toMatchObject({ body: 'hello' });
    await harness.joined(two, carol);
    expect(await a.next()).toEqual({ type: 'joined', peer: carol });
    old.socket.terminate();
    await two.close();
    expect(await a.next()).toEqual({ type: 'left', peer: carol });
    expect(await a.drain()).toEqual([]);
  });

  test('the peers of other processes count when a room is full', async () => {
    const { nats, one, two } = await cluster();
    const [a] = await pair(one, two);
    const peers = Array.from({ length: roomPeersMax - 2 }, (_, n) => n.toString(16).padStart(32, '0'));
    const other = await connect({ servers: nats.url });
    other.publish(subject, encodeRoomMessage({ type: 'roster', process: carol, peers }));
    await other.drain();
    for (const peer of peers) expect(await a.next()).toEqual({ type: 'joined', peer });
    await expect(harness.joined(one, carol)).rejects.toThrow('refused');
    expect(one.metrics.get('refused', 'room-full')).toBe(1);
    // One who is in the room may still move.
    await harness.joined(one, bob);
  });

  test('frames between processes count against the room’s bandwidth limit on both', async () => {
    const { one, two } = await cluster({ frameBytesPerRoomBurst: 100_000, frameBytesPerRoomPerSecond: 1e-3 });
    const [a, b] = await pair(one, two);
    send(a, bob, longBody, 'frame');
    await b.next();
    send(b, alice, longBody, 'frame');
    expect(await b.next()).toMatchObject({ type: 'refused', reason: 'relay-full' });
    expect(two.metrics.get('framesDropped', 'room')).toBe(1);
  });

  test('a receiver that does not read holds up no other room', { tags: 'rest' }, async () => {
    const { one, two } = await cluster({ frameBytesBurst: 2 ** 29 });
    const [[slowA, slowB], [a, b]] = [await pair(one, two), await pair(one, two, '22'.repeat(32))];
    slowB.socket.pause();
    do {
      for (let n = 0; n < 16; n++) send(slowA, bob, longBody, 'frame');
      await slowA.drain();
      send(a, bob, 'quick');
      expect(await b.next()).toMatchObject({ body: 'quick' });
    } while (two.metrics.get('framesDropped', 'slow receiver') === 0);
  });

  test('the peers of a process that falls silent leave; what is no message is counted', async () => {
    const nats = await startNats();
    const server = await startServer([nats.url], { rosterEveryMs: 20 });
    await natsIs(true, server);
    const other = await connect({ servers: nats.url, noEcho: true });
    const rosters = other.subscribe(subject)[Symbol.asyncIterator]();
    const a = await harness.joined(server, alice);
    await rosters.next();
    const roster = JSON.stringify({ type: 'welcome', peers: [bob] });
    const malformed = ['', 'x', `${carol} * {`, `${carol} ${alice} ${roster}`, `${carol} * {"type":"pong"}`];
    for (const text of [...malformed, `${carol} * ${roster}`]) other.publish(subject, text);
    await other.drain();
    expect([await a.next(), await a.next()]).toEqual([
      { type: 'joined', peer: bob },
      { type: 'left', peer: bob },
    ]);
    expect(server.metrics.get('natsDropped', 'malformed')).toBe(malformed.length);
  });

  test('y-webrtc’s topics cross too, whatever they are called', async () => {
    const { one, two } = await cluster();
    const names = ['a b', '>', 'a.*', '', 'é\r\nPUB'];
    const reader = await TopicSocket.subscribed(one, names);
    // When these have discovered each other, NATS has the subscriptions of `one`.
    await pair(one, two);
    const writer = await TopicSocket.subscribed(two, []);
    for (const name of ['a.b', ...names]) await writer.say({ type: 'publish', topic: name, data: 'é' });
    const heard: unknown[] = [];
    await eventually(async () => {
      heard.push(...(await reader.drain()));
      expect(heard).toEqual(names.map(name => ({ type: 'publish', topic: name, data: 'é', clients: 1 })));
    });
  });
});

describe('when NATS is away', () => {
  beforeEach(needsNats);

  test('rooms of one process go on, and what was missed is made up for', { tags: 'rest' }, async () => {
    const { nats, one, two } = await cluster();
    const [a, b] = await pair(one, two);
    const yWebrtc = await TopicSocket.subscribed(one, ['a']);
    await nats.kill();
    await natsIs(false, one, two);
    const c = await harness.joined(one, carol);
    send(c, alice, 'near');
    expect(await next(a, 'signal')).toEqual({ type: 'signal', from: carol, body: 'near' });
    expect((await ask(one, '/readyz')).status).toBe(200);
    const late = await startServer([nats.url]);
    const dan = 'd0'.repeat(16);
    await harness.joined(late, dan);
    await nats.start();
    await natsIs(true, one, two, late);
    const heard = [await b.next(), await b.next()];
    expect(heard).toEqual(expect.arrayContaining([carol, dan].map(peer => ({ type: 'joined', peer }))));
    send(b, carol, 'far');
    expect(await next(c, 'signal')).toEqual({ type: 'signal', from: bob, body: 'far' });
    // So that it announces itself again.
    expect(await yWebrtc.closed).toBe(1006);
  });

  test('what waits for a NATS that is frozen has a bound', async () => {
    const { nats, one, two } = await cluster({ busBufferedBytes: 300_000 });
    const [a, b] = await pair(one, two);
    nats.signal('SIGSTOP');
    for (let n = 0; n < 8; n++) send(a, bob, longBody, 'frame');
    await a.drain();
    expect(one.metrics.get('natsDropped', 'too slow')).toBe(3);
    nats.signal('SIGCONT');
    await eventually(async () => {
      send(a, bob, 'again');
      expect(await b.drain()).toContainEqual({ type: 'signal', from: alice, body: 'again' });
    });
  });

  test('a NATS that is frozen is given up for the next one', async () => {
    const [first, second] = [await startNats(), await startNats()];
    const server = await startServer([first.url, second.url], { busSilenceMs: 200 });
    await natsIs(true, server);
    first.signal('SIGSTOP');
    await eventually(() => {
      expect(log.at(-1)).toBe(`Connected to NATS at ${new URL(second.url).host}.`);
    });
  });

  test('a wrong password is named in the log, but not shown', async () => {
    const { url } = await startNats('--user', 'loom', '--pass', 'a@b');
    await natsIs(true, await startServer([url.replace('//', '//loom:a%40b@')]));
    await startServer([url.replace('//', '//loom:secret@')]);
    await eventually(() => {
      expect(log.at(-1)).toContain('Authorization Violation');
    });
    expect(log.join()).not.toContain('secret');
  });
});

test('without the flag nothing names NATS', async () => {
  const server = await harness.started();
  for (const path of ['/healthz', '/metrics'])
    expect((await ask(server, path)).body.toString()).not.toMatch(/nats/i);
});

test('--nats takes addresses of NATS only, and repeats no password', () => {
  const urls = ['nats://127.0.0.1', 'tls://a:b@[::1]:4222'];
  expect(readOptions([], { PEERLOOM_NATS: urls.join(' ') })).toMatchObject({ value: { nats: urls } });
  for (const url of [
    '',
    'localhost:4222',
    'http://a:secret@localhost',
    'nats://',
    'nats://secret%@localhost',
  ])
    expect(readOptions(['--nats', url], {})).toEqual({
      ok: false,
      reason: expect.not.stringContaining('secret') as string,
    });
});

test.for(['a copy of the folder', 'no folder'])(
  'a process with %s is named in the log and /healthz, and all stay ready',
  { tags: 'rest' },
  async (other, context) => {
    needsNats(context);
    const nats = await startNats();
    const root = mkdtempSync(join(tmpdir(), 'peerloom-folders-'));
    context.onTestFinished(() => rmSync(root, { recursive: true, maxRetries: 5 }));
    const warn = vi.fn();
    const start = (name?: string) =>
      harness.started({
        warn,
        limits: { rosterEveryMs: 500 },
        createCluster: parts => natsCluster([nats.url], parts, () => undefined),
        ...(name !== undefined && { openMailboxes: parts => Mailboxes.open(join(root, name), parts) }),
      });
    const one = await start('shared');
    await start('shared');
    await eventually(() => expect(one.metrics.get('natsReceived')).toBeGreaterThan(4));
    expect(warn).not.toHaveBeenCalled();

    cpSync(join(root, 'shared'), join(root, 'copy'), { recursive: true });
    const stray = await start(other === 'no folder' ? undefined : 'copy');
    const problem: unknown = expect.stringContaining('do not share one mailbox folder');
    await eventually(async () => expect(await health(one)).toMatchObject({ ok: false, problem }));
    expect(warn).toHaveBeenCalledWith(problem);
    for (const server of [one, stray]) expect((await ask(server, '/readyz')).status).toBe(200);
    await stray.close();
    await eventually(async () => expect(await health(one)).toMatchObject({ ok: true }));
  },
);
