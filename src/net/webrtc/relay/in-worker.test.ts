/** Relayed links in a browser: their Worker, the real server, and WebRTC that finds no way. */
// @module-tag rest
import { afterEach, expect, test } from 'vitest';
import { singleFrame } from '../../frames.ts';
import { signalingPath } from '../../signaling.ts';
import type { TransportEvent } from '../../transport.ts';
import { transportSuite } from '../../transport-suite.ts';
import { openPair, type MeetingPlace, type MeshEnd } from '../mesh-end.testing.ts';
import { browserPlatform } from '../platform.ts';
import { relayInWorker } from './in-worker.ts';

const startWorker = (): Worker => new Worker(new URL('relay.worker.ts', import.meta.url), { type: 'module' });

/** While `isClosed()`, connections may use TURN only, and there is none. */
function index(isClosed: () => boolean, start = startWorker): MeetingPlace {
  return {
    platform: {
      ...browserPlatform,
      makePeer: options =>
        browserPlatform.makePeer(
          isClosed() ? { ...options, config: { iceTransportPolicy: 'relay' } } : options,
        ),
    },
    signalingUrls: [`ws://${location.host}${signalingPath}`],
    relay: { load: () => Promise.resolve(relayInWorker(start)), patienceMs: 0 },
  };
}

transportSuite('Mesh, relayed through a Worker', () => openPair(index(() => true)));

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
  '[NET164] a direct link replaces a relayed one without a goodbye, and the outbox channel moves with it',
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
    await onOutbox(1);
    isClosed = false;
    // Instead of waiting until the attempt is given up.
    for (const connection of connections.splice(0)) connection.destroy();
    await until(() => routes() === 'direct,direct');
    await onOutbox(2);
    expect(heard.map(event => (event.type === 'link-down' ? event.reason : event.type))).toEqual([
      'message',
      'direct',
      'link-up',
      'message',
    ]);
    expect(left.recalled).toEqual([right.transport.self]);
  },
);

test(
  '[NET165] a Worker that does not start is started again for the next attempt',
  { tags: 'slow' },
  async () => {
    let started = 0;
    // The second is the dialler's, who then need not wait for its attempt to run out.
    const start = (): Worker => (++started === 2 ? new Worker('data:text/javascript,(') : startWorker());
    const { routes } = await relayed(
      index(
        () => true,
        () => {
          const worker = start();
          // Or the page would report the error, and the test runner with it.
          worker.addEventListener('error', event => event.preventDefault());
          return worker;
        },
      ),
    );
    expect(routes()).toBe('relayed,relayed');
    expect(started).toBe(3);
  },
);
