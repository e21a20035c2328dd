/** The server as a relay of signals. */
import { connect } from 'node:net';
import { afterEach, describe, expect, test } from 'vitest';
import type { ClientOptions } from 'ws';
import { signalBytesMax } from '../src/base/limits.ts';
import { SeededRandom } from '../src/base/random.ts';
import { encodeClientMessage, type ServerMessage } from '../src/net/signaling.ts';
import { alice, ask, bob, carol, Harness, topic, until } from './harness.ts';
import { faultsMax } from './relay.ts';
import { createSignalingServer } from './server.ts';

const harness = new Harness({ withoutStun: true });
const started = harness.started.bind(harness);
const connected = harness.connected.bind(harness);
const joined = harness.joined.bind(harness);
afterEach(() => harness.stop());

describe('relay', () => {
  test('peers of a room are notified of each other and exchange signals', async () => {
    const server = await started();
    const a = await joined(server, alice);
    const b = await connected(server);
    b.socket.send(encodeClientMessage({ type: 'join', v: 1, topic, peer: bob }));
    expect(await b.next()).toEqual({ type: 'welcome', peers: [alice] });
    expect(await a.next()).toEqual({ type: 'joined', peer: bob });
    const body = 'x'.repeat(signalBytesMax);
    b.socket.send(encodeClientMessage({ type: 'signal', to: alice, body }));
    expect(await a.next()).toEqual({ type: 'signal', from: bob, body });
    b.socket.close();
    expect(await a.next()).toEqual({ type: 'left', peer: bob });
  });

  test('signals stay inside the room, and a signal to nobody is only counted', async () => {
    const server = await started();
    const a = await joined(server, alice);
    const b = await joined(server, bob, '22'.repeat(32));
    a.socket.send(encodeClientMessage({ type: 'signal', to: bob, body: 'x' }));
    expect(await a.drain()).toEqual([]);
    expect(await b.drain()).toEqual([]);
    expect(server.metrics.get('nobodyThere')).toBe(1);
  });

  test('a peer that joins again replaces its older socket', async () => {
    const server = await started();
    const older = await joined(server, alice);
    const b = await joined(server, bob);
    await older.next();
    const newer = await joined(server, alice);
    expect(await older.next()).toEqual({ type: 'refused', reason: 'replaced' });
    expect(await older.closed).toBe(1008);
    expect(await b.next()).toEqual({ type: 'left', peer: alice });
    expect(await b.next()).toEqual({ type: 'joined', peer: alice });
    b.socket.send(encodeClientMessage({ type: 'signal', to: alice, body: 'x' }));
    expect(await newer.next()).toEqual({ type: 'signal', from: bob, body: 'x' });
  });

  test('a socket that does not join in time, joins twice or signals first is refused', async () => {
    const mute = await connected(await started({ limits: { joinMs: 50 } }));
    expect(await mute.next()).toEqual({ type: 'refused', reason: 'join-timeout' });
    await mute.closed;
    const server = await started();
    const twice = await joined(server, alice);
    twice.socket.send(encodeClientMessage({ type: 'join', v: 1, topic, peer: carol }));
    expect(await twice.next()).toEqual({ type: 'refused', reason: 'already-joined' });
    await twice.closed;
    const early = await connected(server);
    early.socket.send(encodeClientMessage({ type: 'signal', to: alice, body: 'x' }));
    expect(await early.next()).toEqual({ type: 'refused', reason: 'not-joined' });
  });

  test('malformed frames are answered, counted, and end the socket only when they go on', async () => {
    const server = await started();
    const client = await joined(server, alice);
    const deep = '['.repeat(30_000) + ']'.repeat(30_000);
    const frames = ['x', Buffer.of(1, 2, 3), deep, '{"type":["join"],"v":{}}', '{"type":"ping","more":1}'];
    expect(frames).toHaveLength(faultsMax);
    for (const frame of frames) {
      client.socket.send(frame);
      expect(await client.next()).toEqual({ type: 'refused', reason: 'malformed' });
    }
    expect(await client.closed).toBe(1008);
    expect(server.metrics.get('malformed', 'not JSON')).toBe(1);
    expect(server.metrics.get('malformed', 'binary')).toBe(1);
    const huge = await connected(server);
    huge.socket.send('x'.repeat(100_000));
    expect(await huge.closed).toBe(1009);
    await joined(server, alice);
  });

  test('1,000 malformed frames and raw rubbish do not stop honest peers', { tags: 'rest' }, async () => {
    const server = await started();
    const a = await joined(server, alice);
    const b = await joined(server, bob);
    await a.next();
    const random = new SeededRandom('rubbish');
    const valid = encodeClientMessage({ type: 'join', v: 1, topic: '33'.repeat(32), peer: carol });
    for (let sent = 0; sent < 1000;) {
      const hostile = await connected(server);
      for (let i = 0; i < 25; i++, sent++) {
        const at = random.below(valid.length);
        const kinds = [
          valid.slice(0, at),
          valid.slice(0, at) + String.fromCharCode(random.below(0xd800)) + valid.slice(at + 1),
          Buffer.from(Array.from({ length: random.below(200) }, () => random.below(256))),
        ];
        hostile.socket.send(kinds[random.below(kinds.length)] ?? '');
      }
      if (random.below(2) === 0) hostile.socket.terminate();
      if (sent % 100 === 0) {
        // Not even WebSocket frames after the upgrade.
        const raw = connect(server.port, '127.0.0.1');
        raw.on('error', () => undefined);
        raw.write(
          'GET /signal HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n' +
            'Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n',
        );
        raw.write(Buffer.from(Array.from({ length: 64 }, () => random.below(256))));
        b.socket.send(encodeClientMessage({ type: 'signal', to: alice, body: String(sent) }));
        expect(await a.next()).toEqual({ type: 'signal', from: bob, body: String(sent) });
        raw.destroy();
      }
    }
    expect(await b.drain()).toEqual([]);
  });

  test('a peer that does not read is dropped instead of filling our memory', { tags: 'rest' }, async () => {
    // Its neighbour may send as much as it likes: this test is about what waits, not about what
    // arrives.
    const burst = 2 ** 30;
    const server = await started({
      limits: { messageBytesBurst: burst, messageBytesPerAddressBurst: burst },
    });
    const slow = await joined(server, alice);
    const b = await joined(server, bob);
    slow.socket.pause();
    const message = encodeClientMessage({ type: 'signal', to: alice, body: 'x'.repeat(signalBytesMax) });
    const heard: ServerMessage[] = [];
    for (let sent = 0; server.metrics.get('dropped', 'slow receiver') === 0 && sent < 1000; sent++) {
      b.socket.send(message);
      if (sent % 20 === 0) heard.push(...(await b.drain()));
    }
    heard.push(...(await b.drain()));
    expect(server.metrics.get('dropped', 'slow receiver')).toBe(1);
    expect(heard).toEqual([{ type: 'left', peer: alice }]);
  });

  test('a server that was frozen for several pings drops nobody for it', async () => {
    const server = await started({ limits: { pingEveryMs: 300 } });
    const { socket, closed } = await joined(server, alice);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000);
    await Promise.race([closed, new Promise(resolve => socket.once('ping', resolve))]);
    expect(server.metrics.get('dropped', 'silent')).toBe(0);
  });

  test('a peer that answers no pings is dropped; one that does stays', async () => {
    const server = await started({ limits: { pingEveryMs: 300 } });
    const silent = await connected(server);
    silent.socket.pause();
    silent.socket.send(encodeClientMessage({ type: 'join', v: 1, topic, peer: alice }));
    await until(() => server.metrics.get('joined') === 1);
    const b = await joined(server, bob);
    expect(await b.next()).toEqual({ type: 'left', peer: alice });
    expect(server.metrics.get('dropped', 'silent')).toBe(1);
    expect(await b.drain()).toEqual([]);
  });

  test('only pages of this host, and programs without an origin, may open the socket', async () => {
    const server = await started();
    const url = `ws://127.0.0.1:${String(server.port)}/signal`;
    const statusOf = (target: string, options: ClientOptions): Promise<number> =>
      new Promise(resolve => {
        const { socket } = harness.client(target, options);
        socket.on('open', () => resolve(101));
        socket.on('unexpected-response', (_request, response) => resolve(response.statusCode ?? 0));
      });
    expect(await statusOf(url, {})).toBe(101);
    expect(await statusOf(url, { origin: `http://127.0.0.1:${String(server.port)}` })).toBe(101);
    expect(
      await statusOf(url, { origin: 'https://loom.example', headers: { host: 'loom.example:443' } }),
    ).toBe(101);
    for (const origin of ['https://evil.example', 'http://127.0.0.1:1', 'null', '//', 'file://'])
      expect(await statusOf(url, { origin })).toBe(403);
    const { port } = await started({ withoutYWebrtc: true });
    expect(await statusOf(`ws://127.0.0.1:${String(port)}/other`, {})).toBe(404);
  });

  test('closing says goodbye and frees the port', async () => {
    const server = await started();
    const a = await joined(server, alice);
    const closing = server.close();
    expect(await a.next()).toMatchObject({ type: 'refused', reason: 'shutting-down' });
    expect(await a.closed).toBe(1000);
    await closing;
    await started({ port: server.port });
  });

  test('a port that is taken rejects with its code', async () => {
    const { port } = await started();
    await expect(
      createSignalingServer({ distDir: '/nowhere', host: '127.0.0.1', port }),
    ).rejects.toMatchObject({
      code: 'EADDRINUSE',
    });
  });

  test('health shows counts and no names', async () => {
    const server = await started();
    await joined(server, alice);
    const text = (await ask(server, '/healthz')).body.toString();
    expect(JSON.parse(text)).toEqual({
      ok: true,
      rooms: 1,
      topics: 0,
      sockets: 1,
      connections: 1,
      draining: false,
      counters: { joined: 1 },
    });
    expect(text).not.toContain(topic);
    expect(text).not.toContain(alice);
  });
});
