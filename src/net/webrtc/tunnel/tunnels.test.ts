/** Tunnels in a browser: the real server, and WebRTC that finds no way. */
// @module-tag rest
import { afterEach, expect, test } from 'vitest';
import { singleFrame } from '../../frames.ts';
import { signalingPath } from '../../signaling.ts';
import type { TransportEvent } from '../../transport.ts';
import { transportSuite } from '../../transport-suite.ts';
import { openPair, type MeetingPlace, type MeshEnd } from '../mesh-end.testing.ts';
import { browserPlatform } from '../platform.ts';

/** While `isClosed()`, connections may use TURN only, and there is none. */
function index(isClosed: () => boolean): MeetingPlace {
  return {
    platform: {
      ...browserPlatform,
      makePeer: options =>
        browserPlatform.makePeer(
          isClosed() ? { ...options, config: { iceTransportPolicy: 'relay' } } : options,
        ),
    },
    signalingUrls: [`ws://${location.host}${signalingPath}`],
    mayRelay: true,
  };
}

transportSuite('Mesh, relayed', () => openPair(index(() => true)));

const ends: MeshEnd[] = [];
afterEach(() => {
  for (const { transport } of ends.splice(0)) transport.close();
});

async function relayed(at: MeetingPlace) {
  const { left, right, pass } = await openPair(at);
  ends.push(left, right);
  const until = async (holds: () => boolean): Promise<void> => {
    while (!holds()) await pass();
  };
  const routes = (): string =>
    [left.transport.routeOf(right.transport.self), right.transport.routeOf(left.transport.self)].join();
  for (const end of [left, right]) end.setOnline(true);
  await until(() => routes() === 'relayed,relayed');
  return { left, right, until, routes };
}

test(
  '[NET164] a direct link takes over from a tunnel, and its outbox lane works',
  { tags: 'rest' },
  async () => {
    let isClosed = true;
    const connections: { destroy(): void }[] = [];
    const at = index(() => isClosed);
    const makePeer: typeof at.platform.makePeer = options => {
      const peer = at.platform.makePeer(options);
      connections.push(peer);
      return peer;
    };
    const { left, right, until, routes } = await relayed({ ...at, platform: { ...at.platform, makePeer } });
    const heard: TransportEvent[] = [];
    right.transport.subscribe(event => heard.push(event));
    const onOutbox = async (number: number): Promise<void> => {
      const frame = singleFrame(Uint8Array.of(0, number)) ?? new Uint8Array();
      await until(() => left.outbox.send(right.transport.self, frame));
      await until(() => heard.some(event => event.type === 'message' && event.bytes[1] === number));
    };
    expect(left.transport.isClear(right.transport.self)).toBe(false);
    isClosed = false;
    // Instead of waiting until the attempt is given up.
    for (const connection of connections.splice(0)) connection.destroy();
    await until(() => routes() === 'direct,direct');
    await onOutbox(2);
    expect(heard.map(({ type }) => type)).toEqual(['rerouted', 'message']);
    expect(left.transport.isClear(right.transport.self)).toBe(true);
  },
);
