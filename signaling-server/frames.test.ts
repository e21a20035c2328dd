/** Frames of relayed links, on the real server. */
import { afterEach, expect, test } from 'vitest';
import { signalBytesMax } from '../src/base/limits.ts';
import { TokenBucket } from '../src/base/token-buckets.ts';
import { joinOf } from '../src/net/join.ts';
import { encodeClientMessage, type ServerMessage } from '../src/net/signaling.ts';
import { FrameBuckets } from './limits/frame-buckets.ts';
import { alice, bob, carol, Harness, topic, type Client } from './harness.ts';
import { defaultLimits } from './limits/limits.mjs';

const harness = new Harness({ withoutStun: true });
afterEach(() => harness.stop());

const otherTopic = '22'.repeat(32);
const frame = (to: string, body: string): string => encodeClientMessage({ type: 'frame', to, body });
const kinds = (messages: readonly ServerMessage[]): string[] =>
  messages.map(message => (message.type === 'refused' ? message.reason : message.type));
/** Sends frames that cost 1,000 bytes each, and returns what the server answers. */
async function sent(client: Client, to: string, count: number): Promise<string[]> {
  await client.drain();
  for (let n = 0; n < count; n++) client.socket.send(frame(to, 'x'.repeat(1000 - frame(to, '').length)));
  return kinds(await client.drain());
}

test('a frame reaches one peer of the same room, and nobody before `join`', async () => {
  const server = await harness.started();
  const [from, to] = [await harness.joined(server, alice), await harness.joined(server, bob)];
  const elsewhere = await harness.joined(server, carol, otherTopic);
  from.socket.send(frame(carol, 'lost'));
  from.socket.send(frame(bob, 'sealed'));
  expect(await to.next()).toEqual({ type: 'frame', from: alice, body: 'sealed' });
  expect(await elsewhere.drain()).toEqual([]);
  expect(await sent(await harness.connected(server), bob, 1)).toEqual(['not-joined']);
  expect(server.metrics.toJSON()).toMatchObject({ frames: 1, 'framesDropped: nobody there': 1 });
});

test('with the relay switched off the server says so at once, refuses every frame, and passes signals', async () => {
  const server = await harness.started({ withoutRelay: true });
  const [from, to] = [await harness.connected(server), await harness.connected(server)];
  from.socket.send(joinOf(topic, alice));
  expect(kinds(await from.drain())).toEqual(['relay-off', 'welcome']);
  to.socket.send(joinOf(topic, bob));
  await to.drain();
  expect(await sent(from, bob, 20)).toEqual(Array(20).fill('relay-off'));
  from.socket.send(encodeClientMessage({ type: 'signal', to: bob, body: 'offer' }));
  expect(await to.next()).toEqual({ type: 'signal', from: alice, body: 'offer' });
});

test('a room has one bandwidth limit: a pause comes before a drop, and signals and other rooms go on', async () => {
  const limits = { frameBytesPerRoomBurst: 8100, frameBytesPerRoomPerSecond: 1 };
  const server = await harness.started({ limits });
  const [one, other] = [await harness.joined(server, alice), await harness.joined(server, bob)];
  expect(await sent(one, bob, 6)).toEqual([]);
  expect(await sent(other, alice, 3)).toEqual(['pause', 'pause', 'relay-full']);
  other.socket.send(encodeClientMessage({ type: 'signal', to: alice, body: 'offer' }));
  await other.drain();
  expect(kinds(await one.drain())).toEqual(['frame', 'frame', 'signal']);
  expect(await sent(await harness.joined(server, carol, otherTopic), bob, 6)).toEqual([]);
  expect(await sent(await harness.joined(server, carol), bob, 1)).toEqual(['relay-full']);
});

test.each([
  ['socket', 'frameBytesBurst'],
  ['room', 'frameBytesPerRoomBurst'],
  ['address', 'frameBytesPerAddressBurst'],
  ['server', 'frameBytesInAllBurst'],
])('the bucket of the %s says how long to pause, and then has room', (bucket, limit) => {
  const buckets = new FrameBuckets({ ...defaultLimits, [limit]: 4000 });
  const sender = { own: new TokenBucket(), topic, address: 'here' };
  expect(buckets.take(sender, 2900, 0)).toEqual({ type: 'pass' });
  const paused = buckets.take(sender, 1000, 0);
  expect(paused).toMatchObject({ type: 'pause', bucket });
  expect(buckets.take(sender, 1, 0)).toMatchObject({ type: 'drop', bucket });
  expect(buckets.take(sender, 1, paused.type === 'pause' ? 2 * paused.waitMs : 0)).toEqual({ type: 'pass' });
});

test(
  'of 50 MB less than 20 pass, the sender is told why, and its signals go on',
  { tags: 'rest' },
  async () => {
    // No refill, so that the figure does not depend on how fast this machine is.
    const server = await harness.started({ limits: { frameBytesPerSecond: 1 } });
    const [from, to] = [await harness.joined(server, alice), await harness.joined(server, bob)];
    const text = frame(bob, 'x'.repeat(signalBytesMax));
    for (let bytes = 0; bytes < 1e9 / 20; bytes += text.length)
      await new Promise(resolve => {
        from.socket.send(text, () => setImmediate(resolve));
      });
    from.socket.send(encodeClientMessage({ type: 'signal', to: bob, body: 'offer' }));
    const heard = await from.drain();
    expect([...new Set(kinds(heard))]).toEqual(['joined', 'pause', 'relay-full']);
    expect(server.metrics.get('frameBytes')).toBeLessThan(1e9 / 50);
    expect(kinds(await to.drain()).at(-1)).toBe('signal');
  },
);
