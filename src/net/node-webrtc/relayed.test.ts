/** Relayed links in Node, between ends that have no WebRTC at all, through the real server. */
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { Harness } from '../../../signaling-server/harness.ts';
import type { SignalingServer } from '../../../signaling-server/server.ts';
import { fromBase64Url, toHex, utf8 } from '../../base/bytes.ts';
import type { TransportEvent } from '../transport.ts';
import { transportSuite } from '../transport-suite.ts';
import { openEnd, openPair, type MeetingPlace, type MeshEnd } from '../webrtc/mesh-end.testing.ts';
import type { Platform } from '../webrtc/platform.ts';
import { probeRelay } from '../webrtc/relay-probe.ts';
import { KeyExchange } from '../webrtc/tunnel/keys.ts';
import { decodeTunnelMessage } from '../webrtc/tunnel/messages.ts';
import { firstAllowance } from '../webrtc/tunnel/tunnel.ts';
import { newIdentity, newSpace } from '../webrtc/space.testing.ts';
import { endNodeWebRtc, nodePlatform } from './node-platform.ts';

const harness = new Harness({ withoutStun: true });
const urlOf = ({ port }: SignalingServer): string => `ws://127.0.0.1:${String(port)}/signal`;
let server: SignalingServer;
beforeAll(async () => {
  server = await harness.started();
});
afterAll(endNodeWebRtc);
afterAll(() => harness.stop());

/** `onTheWay`: what the server gets instead of each text that goes to the relay. */
function index(servers: readonly SignalingServer[], onTheWay = (text: string) => [text]): MeetingPlace {
  const openSocket: Platform['openSocket'] = (url, first) => {
    const socket = nodePlatform.openSocket(url, first);
    const send = socket.send.bind(socket);
    socket.send = text => {
      for (const changed of onTheWay(text as string)) send(changed);
    };
    return socket;
  };
  const makePeer = (): never => {
    throw new Error('no WebRTC');
  };
  return {
    platform: { openSocket, makePeer },
    signalingUrls: servers.map(urlOf),
    mayRelay: true,
  };
}

transportSuite('Mesh in Node, relayed', () => openPair(index([server])));

const ends: MeshEnd[] = [];
afterEach(() => {
  for (const { transport } of ends.splice(0)) transport.close();
});

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) {
    await new Promise(resolve => setTimeout(resolve, 5));
    for (const { transport } of ends) transport.tick();
  }
}
const counted = (reason: string): number =>
  ends.reduce((sum, { transport }) => sum + transport.refusals.get(reason), 0);

function watched(left: MeshEnd, right: MeshEnd) {
  if (!ends.includes(left)) ends.push(left, right);
  const heard: TransportEvent[] = [];
  right.transport.subscribe(event => heard.push(event));
  for (const end of [left, right]) end.setOnline(true);
  const route = () => left.transport.routeOf(right.transport.self);
  return {
    route,
    isUp: () => route() !== undefined && right.transport.routeOf(left.transport.self) !== undefined,
    send: (bytes: Uint8Array) => left.transport.send(right.transport.self, 'data', bytes),
    messages: () => heard.filter(event => event.type === 'message').map(({ bytes }) => bytes),
    downs: () => heard.filter(event => event.type === 'link-down').map(({ reason }) => reason),
  };
}
async function pair(at: MeetingPlace) {
  const { left, right } = await openPair(at);
  return watched(left, right);
}

test('[NET160] the server sees neither what is said nor who says it', async () => {
  const seen: string[] = [];
  const at = index([server], text => {
    const { body = '' } = JSON.parse(text) as { body?: string };
    seen.push(text, toHex(fromBase64Url(body) ?? new Uint8Array()));
    return [text];
  });
  const space = newSpace();
  const identity = await newIdentity(space);
  const { isUp, send, messages } = watched(
    await openEnd(at, space, 1, identity),
    await openEnd(at, space, 2),
  );
  await until(isUp);
  const words = utf8('\0Nothing for the server.');
  send(words);
  await until(() => messages().length === 1);
  expect(seen.filter(text => text.includes('"frame"')).length).toBeGreaterThanOrEqual(5);
  for (const secret of [words, identity.deviceKey]) expect(seen.join()).not.toContain(toHex(secret));
});

const flipped = (text: string): string =>
  text.replace(/(.)(.{9})$/, (_, a, b) => `${a === 'A' ? 'B' : 'A'}${String(b)}`);
test.each([
  ['drops', () => [], [1, 4]],
  ['repeats', (text: string) => [text, text], [1, 2, 4]],
  ['changes', (text: string) => [flipped(text)], [1, 4]],
])(
  '[NET161] a server that %s a record ends the link, and the next one works',
  { tags: 'rest' },
  async (_, fault, expected) => {
    let isDue = false;
    const { isUp, send, messages, downs } = await pair(
      index([server], text => {
        // The one long message.
        if (!isDue || text.length < 1000) return [text];
        isDue = false;
        return fault(text);
      }),
    );
    await until(isUp);
    isDue = true;
    for (const number of [1, 2, 3]) {
      send(new Uint8Array(number === 2 ? 1000 : 2).fill(number, 1));
      // What is sent in one turn leaves together.
      await Promise.resolve();
    }
    await until(() => downs().length > 0 && isUp());
    send(Uint8Array.of(0, 4));
    await until(() => messages().at(-1)?.[1] === 4);
    expect(downs()).toEqual(['broken-record']);
    expect(messages().map(bytes => bytes[1])).toEqual(expected);
  },
);

test('[NET162] the proofs cover both public keys, and a key of small order gives no keys', async () => {
  const [ana, bo, between] = [
    await KeyExchange.begin(),
    await KeyExchange.begin(),
    await KeyExchange.begin(),
  ];
  const secret = Promise.resolve(newSpace().authentication);
  const atAna = await ana.finish(bo.publicKey, true, secret);
  const atBo = await bo.finish(ana.publicKey, false, secret);
  expect([atAna.local, atAna.remote]).toEqual([atBo.remote, atBo.local]);
  expect((await ana.finish(between.publicKey, true, secret)).remote).not.toEqual(atBo.local);
  await expect(ana.finish(new Uint8Array(32), true, secret)).rejects.toThrow();
});

test('[NET162] an end with the key for signals, but without the secret, gets no link', async () => {
  const space = newSpace();
  const stranger = await newIdentity(space, { authentication: newSpace().authentication });
  const at = index([server]);
  const { route } = watched(await openEnd(at, space, 1), await openEnd(at, space, 2, stranger));
  await until(() => counted('tunnel: offer') > 0);
  expect(route()).toBeUndefined();
});

test(
  '[NET163] at a room’s bandwidth limit a relayed link is throttled and reports it, and nothing is lost',
  { tags: 'rest' },
  async () => {
    const limits = { frameBytesPerRoomBurst: 1_000_000, frameBytesPerRoomPerSecond: 50_000 };
    const narrow = await harness.started({ limits });
    const { isUp, route, send, messages, downs } = await pair(index([narrow]));
    await until(isUp);
    let sent = 0;
    await until(() => {
      if (route() === 'slowed') return true;
      if (sent === messages().length) send(new Uint8Array(100_000).fill(++sent, 1));
      return false;
    });
    send(Uint8Array.of(0, ++sent));
    await until(() => messages().length === sent);
    expect(messages().map(bytes => bytes[1])).toEqual(Array.from({ length: sent }, (_, at) => at + 1));
    expect(downs()).toEqual([]);
    expect(narrow.metrics.get('framesDropped', 'room')).toBe(0);
  },
);

test(
  '[NET165] a server that relays nothing gets no frame, and another one is used',
  { tags: 'rest' },
  async () => {
    const off = await harness.started({ withoutRelay: true });
    const { route } = await pair(index([off]));
    await until(() => counted('dial: no WebRTC') > 0);
    await until((await pair(index([off, server]))).isUp);
    expect([route(), off.metrics.get('refused', 'relay-off')]).toEqual([undefined, 0]);
    const { signal } = new AbortController();
    const probed = (url: string) => probeRelay({ url, openSocket: nodePlatform.openSocket, signal });
    expect([await probed(urlOf(off)), await probed(urlOf(server))]).toEqual(['off', 'on']);
    await off.close();
    expect(await probed(urlOf(off))).toBe('unreachable');
  },
);

test('[NET165] when the server of a link goes, the link comes back through the other one', async () => {
  const both = [await harness.started(), await harness.started()];
  const { isUp, send, messages, downs } = await pair(index(both));
  await until(isUp);
  await both.find(({ metrics }) => metrics.get('frames') > 0)?.close();
  await until(() => downs().length > 0 && isUp());
  send(Uint8Array.of(0, 1));
  await until(() => messages().length > 0);
  expect(both.map(({ metrics }) => metrics.get('frames') > 0)).toEqual([true, true]);
});

test.each([
  ['carries everything', false],
  ['stops carrying at that moment', true],
])(
  '[NET164] a direct link takes over, and no message is lost, repeated or late, with a server that %s',
  async (_, stops) => {
    let isCarried = true;
    let frames = 0;
    const at = index([server], text => {
      if (!text.includes('"frame"')) return [text];
      frames++;
      return isCarried ? [text] : [];
    });
    let held: (() => void)[] | undefined = [];
    const makePeer: Platform['makePeer'] = options => {
      const peer = nodePlatform.makePeer(options);
      const signal = peer.signal.bind(peer);
      peer.signal = data => {
        if (held === undefined) signal(data);
        else held.push(() => signal(data));
      };
      return peer;
    };
    const { left, right } = await openPair({ ...at, platform: { ...at.platform, makePeer } });
    const sides = [watched(left, right), watched(right, left)];
    await until(sides[0]!.isUp);
    let sent = 0;
    const sendOne = (): void => {
      const message = new Uint8Array(sent % 7 === 0 ? 40_000 : 10);
      new DataView(message.buffer).setUint32(0, sent++);
      for (const { send } of sides) expect(send(message).ok).toBe(true);
    };
    await until(() => (sendOne(), sent >= 20 && held!.length > 0));
    isCarried = !stops;
    const signals = held;
    held = undefined;
    for (const signal of signals) signal();
    await until(() => (sent < 300 && sendOne(), sides.every(({ route }) => route() === 'direct')));
    const framesBefore = frames;
    sendOne();
    await until(() => sides.every(({ messages }) => messages().length >= sent));
    for (const { messages, downs } of sides) {
      const numbers = messages().map(bytes => new DataView(bytes.buffer, bytes.byteOffset).getUint32(0));
      expect([numbers, downs()]).toEqual([[...Array(sent).keys()], []]);
    }
    expect(frames).toBe(framesBefore);
  },
);

test(
  '[NET174] at first the server carries a bounded amount, and then the rest',
  { tags: 'rest' },
  async () => {
    const { isUp, send, messages } = await pair(index([server]));
    const beganMs = performance.now();
    await until(isUp);
    const { bytes, bytesPerMs, forMs } = firstAllowance;
    for (let count = 0; count < 100; count++) send(new Uint8Array(10_000));
    await until(() => {
      if (performance.now() - beganMs < forMs)
        expect(10_000 * messages().length).toBeLessThanOrEqual(bytes + bytesPerMs * forMs);
      return messages().length === 100;
    });
  },
);

test('[NET175] a device that returns opens one tunnel, and the others once that one is up', async () => {
  const space = newSpace();
  const others = await Promise.all([1, 2, 3, 4].map(seed => openEnd(index([server]), space, seed)));
  const steps: string[] = [];
  const at = index([server], text => {
    const message = decodeTunnelMessage((JSON.parse(text) as { body?: string }).body ?? '');
    if (text.includes('"frame"') && message.ok && message.value.type === 'answer') steps.push('answer');
    return [text];
  });
  const returning = await openEnd(at, space, 5);
  returning.transport.subscribe(({ type }) => type === 'link-up' && steps.push('up'));
  ends.push(...others, returning);
  for (const end of others) end.setOnline(true);
  const isLinked = (end: MeshEnd) =>
    others.every(other => other === end || end.transport.routeOf(other.transport.self));
  await until(() => others.every(isLinked));
  // The clock stands, so that a busy machine does not end the wait for the first link.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  onTestFinished(() => clock.mockRestore());
  returning.setOnline(true);
  await until(() => isLinked(returning));
  expect(steps.slice(0, 3)).toEqual(['answer', 'up', 'answer']);
});

test('TURN over TCP or TLS is never contacted: one warning says so, and the relay carries the link', async () => {
  const contacted = vi.fn();
  const turn = createServer(contacted).listen(0, '127.0.0.1');
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => {
    turn.close();
    warn.mockRestore();
  });
  await once(turn, 'listening');
  const address = `127.0.0.1:${(turn.address() as AddressInfo).port}`;
  const iceServers = [
    { urls: [`turn:${address}?transport=tcp`, `turns:${address}`], username: 'a', credential: 'b' },
  ];
  const makePeer: Platform['makePeer'] = options =>
    nodePlatform.makePeer({ ...options, config: { iceServers, iceTransportPolicy: 'relay' } });
  const { isUp, route } = await pair({ ...index([server]), platform: { ...nodePlatform, makePeer } });
  await until(() => isUp() && warn.mock.calls.length > 0);
  expect(route()).toBe('relayed');
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(address), { code: 'PEERLOOM_TURN' });
  expect(contacted).not.toHaveBeenCalled();
});

test(
  '[NET45] after a change of network, a link that stays silent is made again',
  { tags: 'rest' },
  async () => {
    const { isUp, downs, send, messages } = await pair(index([server]));
    await until(isUp);
    ends.at(-1)?.transport.checkLinks();
    await until(() => downs().length > 0 && isUp());
    expect(downs()[0]).toBe('silent');
    send(Uint8Array.of(0, 1));
    await until(() => messages().length === 1);
  },
);
