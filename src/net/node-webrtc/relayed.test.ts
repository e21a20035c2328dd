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
import { relayInThread } from '../webrtc/relay/in-thread.ts';
import { KeyExchange } from '../webrtc/relay/key-exchange.ts';
import { probeRelay } from '../webrtc/relay/probe.ts';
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
    platform: { ...nodePlatform, makePeer },
    signalingUrls: servers.map(urlOf),
    relay: { load: () => Promise.resolve(relayInThread({ openSocket })), patienceMs: 0 },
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
  ends.push(left, right);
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
    seen.push(text, toHex(fromBase64Url(body.slice(16)) ?? new Uint8Array()));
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
  expect(seen.filter(text => text.includes('"frame"')).length).toBeGreaterThanOrEqual(7);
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
    for (const number of [1, 2, 3]) send(new Uint8Array(number === 2 ? 1000 : 2).fill(number, 1));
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
  const [atAna, atBo] = [await ana.finish(bo.share, true), await bo.finish(ana.share, false)];
  expect([atAna.local, atAna.remote]).toEqual([atBo.remote, atBo.local]);
  expect((await ana.finish(between.share, true)).remote).not.toEqual(atBo.local);
  await expect(ana.finish('00'.repeat(32), true)).rejects.toThrow();
});

test('[NET162] an end with the key for signals, but without the secret, gets no link', async () => {
  const space = newSpace();
  const stranger = await newIdentity(space, { authentication: newSpace().authentication });
  const at = index([server]);
  const { route } = watched(await openEnd(at, space, 1), await openEnd(at, space, 2, stranger));
  await until(() => counted('handshake: wrong-mac') > 0);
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
  '[NET165] a server that relays nothing is named as the reason, and another one is used',
  { tags: 'rest' },
  async () => {
    const off = await harness.started({ withoutRelay: true });
    const { route } = await pair(index([off]));
    await until(() => counted('relay: relay-off') > 0);
    expect(route()).toBeUndefined();
    await until((await pair(index([off, server]))).isUp);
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

test('[NET166] the code of the relay is asked for again if it did not load', { tags: 'rest' }, async () => {
  let asked = 0;
  const at = index([server]);
  const load = () =>
    asked++ === 0 ? Promise.reject(new Error('offline')) : Promise.resolve(relayInThread(nodePlatform));
  await until((await pair({ ...at, relay: { load, patienceMs: 0 } })).isUp);
  expect([counted('relay did not load'), asked]).toEqual([1, 3]);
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
  await until(isUp);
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
