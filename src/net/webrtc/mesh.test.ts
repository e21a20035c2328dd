/**
 * The transport's contract on real RTCPeerConnections, which meet through the real signaling
 * server.
 */
import { assert } from '../../base/assert.ts';
import { expect, test } from 'vitest';
import { singleFrame } from '../frames.ts';
import { signalingPath } from '../signaling.ts';
import type { LinkId, TransportEvent } from '../transport.ts';
import { transportSuite } from '../transport-suite.ts';
import { openEnd, openPair } from './mesh-end.testing.ts';
import { browserPlatform, type MakePeer } from './platform.ts';
import type { LinkIdentity } from './proven-link.ts';
import { newIdentity, newSpace } from './space.testing.ts';

const index = {
  platform: browserPlatform,
  signalingUrls: [`${location.origin.replace(/^http/, 'ws')}${signalingPath}`],
};

transportSuite('Mesh', () => openPair(index));

async function linkedPair({ borrowsLate = false } = {}) {
  const { left, right, pass } = await openPair(index);
  left.borrowsLate = borrowsLate;
  const heard: TransportEvent[] = [];
  const links: LinkId[] = [];
  right.transport.subscribe(event => heard.push(event));
  left.transport.subscribe(event => {
    if (event.type === 'link-up') links.push(event.linkId);
  });
  left.setOnline(true);
  right.setOnline(true);
  const until = async (holds: () => boolean): Promise<void> => {
    while (!holds()) await pass();
  };
  await until(() => links.length === 1 && heard.some(event => event.type === 'link-up'));
  return { left, right, link: links[0] ?? '', heard, until };
}

test('[NET72] what is sent on the outbox channel arrives as data, and every network switch cancels what is still queued', async () => {
  const { left, right, link, heard, until } = await linkedPair();
  const frame = singleFrame(Uint8Array.of(1, 2, 3));
  assert(frame !== undefined, 'three bytes fit in a frame');
  await until(() => left.outbox.send(link, frame));
  await until(() => heard.some(event => event.type === 'message'));
  const message = heard.find(event => event.type === 'message');
  expect([message?.lane, [...(message?.bytes ?? [])]]).toEqual(['data', [1, 2, 3]]);
  expect(left.transport.isClear(link)).toBe(true);
  left.setLink(link, false);
  expect([left.transport.isClear(link), left.recalled]).toEqual([false, [link]]);
  left.setLink(link, true);
  left.setOnline(false);
  expect([left.transport.isClear(link), left.recalled]).toEqual([false, [link, link]]);
  left.transport.close();
  right.transport.close();
});

test('[NET72] the outbox channel of a link that is already up can be lent out, and that of a closed link cannot', async () => {
  const { left, right, link, heard, until } = await linkedPair({ borrowsLate: true });
  const frame = singleFrame(Uint8Array.of(4, 5));
  assert(frame !== undefined, 'two bytes fit in a frame');
  expect(left.outbox.send(link, frame)).toBe(false);
  expect(left.borrow(link)).toBe(true);
  await until(() => left.outbox.send(link, frame));
  await until(() => heard.some(event => event.type === 'message'));
  const message = heard.find(event => event.type === 'message');
  expect([message?.lane, [...(message?.bytes ?? [])]]).toEqual(['data', [4, 5]]);
  left.transport.close();
  expect(left.borrow(link)).toBe(false);
  right.transport.close();
});

test(
  '[NET110] a replica that comes back under a new session: the newer link wins, and the old session is not met again',
  { tags: 'rest' },
  async () => {
    const space = newSpace();
    const identity = await newIdentity(space);
    const [ana, first, second] = await Promise.all([
      openEnd(index, space, 1),
      openEnd(index, space, 2, identity),
      openEnd(index, space, 3, identity),
    ]);
    const ends = [ana, first, second];
    const heard: TransportEvent[] = [];
    ana.transport.subscribe(event => heard.push(event));
    const told = [[], []] as [TransportEvent[], TransportEvent[]];
    first.transport.subscribe(event => told[0].push(event));
    second.transport.subscribe(event => told[1].push(event));
    const ups = () => heard.filter(event => event.type === 'link-up');
    const until = async (holds: () => boolean): Promise<void> => {
      while (!holds()) {
        await new Promise(resolve => setTimeout(resolve, 5));
        for (const { transport } of ends) transport.tick();
      }
    };
    ana.setOnline(true);
    first.setOnline(true);
    await until(() => ups().length === 1);
    // The first one is still there, like a page that froze.
    second.setOnline(true);
    await until(() => ups().length === 2);
    const [old, newer] = ups();
    expect(newer?.replicaId).toBe(old?.replicaId);
    expect(heard.filter(event => event.type === 'link-down')).toEqual([
      { type: 'link-down', linkId: old?.linkId, reason: 'replaced' },
    ]);
    expect(heard.findIndex(({ type }) => type === 'link-down')).toBeLessThan(
      heard.indexOf(newer ?? { type: 'signaling', state: 'off' }),
    );
    // It wants to come back, by an offer or by asking for one, but is not let in.
    await until(() => ana.transport.refusals.get('signal: old-session') > 0);
    await until(() => told.every(events => events.some(({ type }) => type === 'copy')));
    expect(ups().length).toBe(2);
    // These two have met as well, and know that they are the same replica. They also know it when the
    // other has gone.
    const copies = told.map(events =>
      events.flatMap(event => (event.type === 'copy' ? [event.isThere] : [])),
    );
    expect(copies).toEqual([[true], [true]]);
    second.transport.close();
    await until(() => told[0].some(event => event.type === 'copy' && !event.isThere));
    for (const { transport } of ends) transport.close();
  },
);

test('[NET104] ends of two versions learn each other’s, stop dialling, and forget one that leaves', async () => {
  const space = newSpace();
  const ends = [
    await openEnd(index, space, 1),
    await openEnd(index, space, 2, newIdentity(space, { version: 4 })),
  ];
  const heard = ends.map(({ transport }) => {
    const versions: (number | undefined)[] = [];
    transport.subscribe(event => event.type === 'other-version' && versions.push(event.peer?.version));
    transport.setOnline(true);
    return versions;
  });
  const until = async (holds: () => boolean): Promise<void> => {
    while (!holds()) {
      await new Promise(resolve => setTimeout(resolve, 5));
      for (const { transport } of ends) transport.tick();
    }
  };
  await until(() => heard.every(({ length }) => length > 0));
  // Longer than the refused link lingers and a redial waits.
  const untilMs = performance.now() + 3000;
  await until(() => performance.now() > untilMs);
  expect(heard).toEqual([[4], [3]]);
  expect(ends.map(({ transport }) => transport.refusals.get('handshake: other-version'))).toEqual([1, 1]);
  ends[1]!.transport.close();
  await until(() => heard[0]!.length === 2);
  expect(heard[0]).toEqual([4, undefined]);
  ends[0]!.transport.close();
});

test('[NET101] a link carries frames, also on its outbox channel, only once the other end is authenticated', async () => {
  const space = newSpace();
  const thief = await newIdentity(space, { authentication: new Uint8Array(32) });
  const [ana, eve] = [await openEnd(index, space, 1), await openEnd(index, space, 2, thief)];
  const heard: TransportEvent[] = [];
  for (const { transport } of [ana, eve]) transport.subscribe(event => heard.push(event));
  ana.setOnline(true);
  eve.setOnline(true);
  const refused = () =>
    ana.transport.refusals.get('handshake: wrong-mac') + eve.transport.refusals.get('handshake: wrong-mac');
  while (refused() === 0) {
    await new Promise(resolve => setTimeout(resolve, 5));
    for (const { transport } of [ana, eve]) transport.tick();
  }
  expect(heard.filter(({ type }) => type === 'link-up')).toEqual([]);
  for (const link of ana.channels()) {
    expect(ana.transport.isClear(link)).toBe(false);
    expect(ana.transport.send(link, 'data', Uint8Array.of(1))).toEqual({ ok: false, reason: 'closed' });
  }
  for (const { transport } of [ana, eve]) transport.close();
});

test(
  '[NET114] an end that does not know yet who it is connects, and its link is up once it has said so',
  { tags: 'rest' },
  async () => {
    const space = newSpace();
    let connected = 0;
    const makePeer: MakePeer = options => {
      const peer = browserPlatform.makePeer(options);
      peer.on('connect', () => connected++);
      return peer;
    };
    const counted = { ...index, platform: { ...browserPlatform, makePeer } };
    let introduce: (identity: LinkIdentity) => void = () => undefined;
    const identity = new Promise<LinkIdentity>(resolve => (introduce = resolve));
    const ends = [await openEnd(counted, space, 1), await openEnd(counted, space, 2, identity)];
    let ups = 0;
    for (const { transport } of ends) transport.subscribe(({ type }) => (ups += type === 'link-up' ? 1 : 0));
    for (const end of ends) end.setOnline(true);
    const pass = async (): Promise<void> => {
      await new Promise(resolve => setTimeout(resolve, 5));
      for (const { transport } of ends) transport.tick();
    };
    while (connected < 2) await pass();
    for (let i = 0; i < 20; i++) await pass();
    expect(ups).toBe(0);
    introduce(await newIdentity(space));
    while (ups < 2) await pass();
    for (const { transport } of ends) transport.close();
  },
);
