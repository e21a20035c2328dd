import { once } from 'node:events';
import { afterEach, describe, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { signalingTextBytesMax } from '../../src/net/signaling.ts';
import { alice, ask, Harness, topic, until } from '../harness.ts';
import { readOptions } from '../options.mjs';
import { faultsMax } from '../relay.ts';
import type { SignalingServer } from '../server.ts';
import { TopicSocket } from './harness.ts';
import { topicLengthMax } from './messages.ts';

const harness = new Harness({ withoutStun: true });
afterEach(() => harness.stop());

const topicCount = async (server: SignalingServer): Promise<number> =>
  (JSON.parse((await ask(server, '/healthz')).body.toString()) as { topics: number }).topics;
const refused = (reason: string) => ({ type: 'refused', reason });

describe('y-webrtc’s protocol', () => {
  test('all subscribers get what is published, the publisher too, on whichever path', async () => {
    const server = await harness.started();
    const sockets = await Promise.all(
      ['/', '/any/path?token=1', '/signal'].map(path => TopicSocket.subscribed(server, ['a'], path)),
    );
    const message = { type: 'publish', topic: 'a', data: { from: 'é }' }, own: 1, clients: 9 };
    await sockets[0]?.say(` ${JSON.stringify(message)}\n`);
    for (const socket of sockets) expect(await socket.drain()).toEqual([{ ...message, clients: 3 }]);
  });

  test('a socket has several topics, leaves them one by one, and may publish to others', async () => {
    const server = await harness.started();
    const reader = await TopicSocket.subscribed(server, ['a', 'b', '__proto__', 'a']);
    const writer = await TopicSocket.subscribed(server, []);
    await reader.say({ type: 'unsubscribe', topics: ['b', 'never'] });
    for (const topic of ['a', 'b', '__proto__', 'c']) await writer.say({ type: 'publish', topic });
    expect(await reader.drain()).toMatchObject([{ topic: 'a' }, { topic: '__proto__' }]);
    expect(await writer.drain()).toEqual([]);
    expect(await topicCount(server)).toBe(2);
    reader.socket.terminate();
    await until(async () => (await topicCount(server)) === 0);
  });

  test('JSON in a binary frame is understood, and so is JSON of any depth', async () => {
    const socket = await TopicSocket.subscribed(await harness.started(), ['a']);
    socket.socket.send(Buffer.from('{"type":"publish","topic":"a"}'));
    await socket.say(`{"type":"publish","topic":"a","data":${'['.repeat(30_000)}${']'.repeat(30_000)}}`);
    expect((await socket.drain()).map(({ type }) => type)).toEqual(['publish', 'publish']);
  });

  test('topics and rooms do not meet', async () => {
    const server = await harness.started({ limits: { rooms: 1 } });
    const socket = await TopicSocket.subscribed(server, [topic]);
    const member = await harness.joined(server, alice);
    await socket.say({ type: 'publish', topic });
    await socket.say({ type: 'join', v: 1, topic, peer: alice });
    expect(await socket.drain()).toEqual([{ type: 'publish', topic, clients: 1 }, refused('malformed')]);
    member.socket.send(JSON.stringify({ type: 'subscribe', topics: [topic] }));
    expect(await member.drain()).toEqual([refused('malformed')]);
  });

  test('pages of any origin are let in, but not into rooms, unless origins are named', async () => {
    const origin = 'https://app.example';
    const socket = await TopicSocket.open(await harness.started(), '/', { origin });
    await socket.say({ type: 'join', v: 1, topic, peer: alice });
    expect(await socket.drain()).toEqual([refused('malformed')]);
    const closed = await harness.started({ origins: [origin] });
    await TopicSocket.open(closed, '/', { origin });
    await expect(TopicSocket.open(closed, '/', { origin: 'https://other.example' })).rejects.toThrow('403');
  });

  test('the operator can switch it off', async () => {
    expect(readOptions([], { PEERLOOM_NO_Y_WEBRTC: '1' })).toMatchObject({ value: { withoutYWebrtc: true } });
    const server = await harness.started({ withoutYWebrtc: true });
    await expect(TopicSocket.open(server, '/')).rejects.toThrow('404');
    const socket = await TopicSocket.subscribed(server, ['a'], '/signal');
    expect(await socket.drain()).toEqual([refused('malformed')]);
  });
});

describe('the limits hold for y-webrtc', () => {
  test.each([
    'x',
    'null',
    '[]',
    '{"type":"subscribe","topics":"a"}',
    '{"type":"unsubscribe","topics":[1]}',
    '{"type":"publish"}',
    `{"type":"publish","topic":"${'a'.repeat(topicLengthMax + 1)}"}`,
  ])('malformed frames close their own socket only: %#', async text => {
    const server = await harness.started();
    const [bad, good] = [
      await TopicSocket.subscribed(server, ['a']),
      await TopicSocket.subscribed(server, ['a']),
    ];
    for (let n = 0; n < faultsMax; n++) bad.socket.send(text);
    expect(await bad.closed).toBe(1008);
    await good.say({ type: 'publish', topic: 'a' });
    expect(await good.drain()).toMatchObject([{ clients: 1 }]);
  });

  test('a subscription beyond a limit is refused, and the socket keeps its other topics', async () => {
    const server = await harness.started({ limits: { subscribersPerTopic: 1, rooms: 2 } });
    await TopicSocket.subscribed(server, ['a']);
    const socket = await TopicSocket.subscribed(server, ['a', 'b', 'c', 'd']);
    await socket.say({ type: 'publish', topic: 'b' });
    expect(await socket.drain()).toMatchObject([
      refused('room-full'),
      refused('server-full'),
      { topic: 'b' },
    ]);
  });

  test('an address has so many subscriptions, and gets back those that end', async () => {
    const server = await harness.started({ limits: { subscriptionsPerAddress: 2 } });
    const first = await TopicSocket.subscribed(server, ['a', 'b']);
    const second = await TopicSocket.subscribed(server, ['a']);
    expect(await second.drain()).toEqual([refused('server-full')]);
    first.socket.close();
    await until(async () => (await topicCount(server)) === 0);
    await second.say({ type: 'subscribe', topics: ['a', 'b'] });
    expect(await second.drain()).toEqual([]);
  });

  test('an address pays for every copy of what it publishes', async () => {
    const limits = { publishedBytesPerAddressBurst: 2500, publishedBytesPerAddressPerSecond: 1e-3 };
    const server = await harness.started({ limits });
    const [first, second] = [
      await TopicSocket.subscribed(server, ['a']),
      await TopicSocket.subscribed(server, ['a']),
    ];
    for (const socket of [first, second])
      await socket.say({ type: 'publish', topic: 'a', data: 'x'.repeat(1000) });
    expect(await first.drain()).toMatchObject([{ type: 'publish' }]);
    expect(await second.drain()).toMatchObject([{ type: 'publish' }, refused('too-fast')]);
  });

  test('too many sockets, too many messages, a long frame and silence are refused', async () => {
    const limits = { socketsPerAddress: 2, messageBytesBurst: 4096, messageBytesPerSecond: 1e-3 };
    const server = await harness.started({ limits });
    const [fast, long] = [await TopicSocket.subscribed(server, []), await TopicSocket.subscribed(server, [])];
    await expect(TopicSocket.open(server, '/')).rejects.toThrow('503');
    for (let n = 0; n < 10; n++) fast.socket.send('{"type":"publish","topic":"a"}');
    long.socket.send('x'.repeat(signalingTextBytesMax + 1));
    expect([await fast.closed, await long.closed]).toEqual([1008, 1009]);
    expect(server.metrics.get('published')).toBe(2);
    const { port } = await harness.started({ limits: { joinMs: 1 } });
    const [, reason] = (await once(new WebSocket(`ws://127.0.0.1:${port}/`), 'close')) as [number, Buffer];
    expect(reason.toString()).toBe('join-timeout');
  });
});
