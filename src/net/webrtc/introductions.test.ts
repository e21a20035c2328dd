/** Peers that meet through peers, on real connections. */
import { afterEach, expect, test, vi } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { LinkId } from '../transport.ts';
import { InPageServer } from './in-page-server.testing.ts';
import { Mesh } from './mesh.ts';
import { browserPlatform } from './platform.ts';
import { EncryptedSignals } from './encrypted-signals.ts';
import { newIdentity, newSpace, type Space } from './space.testing.ts';
import { NearbyLinks } from './nearby-links.ts';

class End {
  readonly mesh: Mesh;
  /** The replicas behind links that are up. */
  readonly linked = new Map<LinkId, ReplicaId | undefined>();
  readonly heard: number[] = [];

  constructor(mesh: Mesh) {
    this.mesh = mesh;
    mesh.subscribe(event => {
      if (event.type === 'link-up') this.linked.set(event.linkId, event.replicaId);
      if (event.type === 'link-down') this.linked.delete(event.linkId);
      if (event.type === 'message') this.heard.push(event.bytes[0] ?? 0);
    });
  }
}

const opened: End[] = [];
afterEach(() => {
  for (const { mesh } of opened.splice(0)) mesh.close();
  vi.unstubAllGlobals();
});

async function enter(space: Space): Promise<End> {
  const seed = opened.length + 1;
  const end = new End(
    new Mesh({
      platform: browserPlatform,
      signalingUrls: ['ws://in.page/signal'],
      topic: space.topic,
      signals: await EncryptedSignals.create(space.signaling, space.topic),
      identity: await newIdentity(space),
      random: new SeededRandom(seed),
      seed,
      withoutRelay: true,
      outbox: { adopt: () => undefined, recall: () => undefined },
    }),
  );
  opened.push(end);
  end.mesh.setOnline(true);
  return end;
}

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) {
    await new Promise(resolve => setTimeout(resolve, 10));
    for (const { mesh } of opened) mesh.tick();
  }
}

const nearby = ({ mesh }: { readonly mesh: Mesh }) => mesh.nearby(ports => new NearbyLinks(ports));
const textOf = (made: object): string => ('text' in made ? String(made.text) : JSON.stringify(made));

test('[NET124] a newcomer that reaches one peer meets the rest through it', { tags: 'rest' }, async () => {
  const server = new InPageServer();
  vi.stubGlobal('WebSocket', server.socket);
  // Everybody sees the first and nobody else.
  server.sees = (one, other) => one === 0 || other === 0;
  const space = newSpace();
  const first = await enter(space);
  await until(() => first.linked.size === 0);
  for (let n = 0; n < 3; n++) await enter(space);
  await until(() => opened.every(({ linked }) => linked.size === 3));
  // Their link is like any other: it is proven, and carries messages.
  expect(new Set(opened.flatMap(({ linked }) => [...linked.values()])).size).toBe(4);
  const [, second, third] = opened;
  const links = [...(second?.linked.keys() ?? [])];
  for (const link of links) second?.mesh.send(link, 'data', Uint8Array.of(7));
  await until(() => third?.heard.includes(7) === true);
});

test(
  '[NET124] with the server down a mesh grows together by peers that know each other',
  { tags: 'rest' },
  async () => {
    const server = new InPageServer();
    vi.stubGlobal('WebSocket', server.socket);
    // A chain: when each came, only the one before it was there.
    server.sees = (one, other) => Math.abs(one - other) === 1;
    const space = newSpace();
    const chain: End[] = [];
    for (let n = 0; n < 4; n++) chain.push(await enter(space));
    await until(() => chain.every(({ linked }) => linked.size >= 1));
    server.goDown();
    await until(() => chain.every(({ linked }) => linked.size === 3));
  },
);

test(
  '[NET131] an offer and an answer that people carry make a link with no server at all, and the rest follows',
  { tags: 'rest' },
  async () => {
    const server = new InPageServer();
    vi.stubGlobal('WebSocket', server.socket);
    const space = newSpace();
    const [ana, bo] = [await enter(space), await enter(space)];
    await until(() => ana.linked.size === 1 && bo.linked.size === 1);
    server.goDown();
    const cy = await enter(space);
    const answer = textOf(await nearby(cy).read(textOf(await nearby(ana).offer())));
    expect(await nearby(ana).read(answer)).toMatchObject({ type: 'accepted' });
    await until(() => cy.linked.size === 2 && ana.linked.size === 2 && bo.linked.size === 2);
    for (const link of cy.linked.keys()) cy.mesh.send(link, 'data', Uint8Array.of(9));
    await until(() => ana.heard.includes(9) && bo.heard.includes(9));
  },
);

test('[NET132] an offer or answer is used once, by its recipient, and in order', async () => {
  const server = new InPageServer();
  vi.stubGlobal('WebSocket', server.socket);
  server.goDown();
  const space = newSpace();
  const [ana, bo, cy] = [await enter(space), await enter(space), await enter(space)];
  const stranger = await enter(newSpace());
  const refused = (reason: string) => ({ type: 'refused', reason });
  const stale = textOf(await nearby(cy).read(textOf(await nearby(ana).offer())));
  const offered = await nearby(ana).offer();
  const offer = textOf(offered);
  expect(await nearby(ana).read(stale)).toEqual(refused('stale'));
  expect(await nearby(ana).read(offer)).toEqual(refused('ourselves'));
  expect(await nearby(stranger).read(offer)).toEqual(refused('other-space'));
  expect(await nearby(bo).read(`${offer.slice(0, 100)}AAAA${offer.slice(104)}`)).toEqual(
    refused('other-space'),
  );
  expect(await nearby(bo).read(offer.slice(0, 40))).toEqual(refused('malformed'));
  const answer = textOf(await nearby(bo).read(offer));
  expect(await nearby(bo).read(offer)).toEqual(refused('used'));
  expect(await nearby(cy).read(answer)).toEqual(refused('other-space'));
  expect(await nearby(ana).read(answer)).toMatchObject({ type: 'accepted' });
  expect('outcome' in offered && (await offered.outcome)).toBe('up');
  await until(() => ana.linked.size === 1 && bo.linked.size === 1);
  expect(await nearby(ana).read(answer)).toMatchObject({ type: 'linked' });
});

test('[NET131] an attempt that reaches nobody ends with that cause', async () => {
  const server = new InPageServer();
  vi.stubGlobal('WebSocket', server.socket);
  server.goDown();
  const space = newSpace();
  const [ana, bo] = [await enter(space), await enter(space)];
  const offered = await nearby(ana).offer();
  const answer = textOf(await nearby(bo).read(textOf(offered)));
  nearby(bo).cancel();
  await nearby(ana).read(answer);
  nearby(ana).tick(performance.now() + 20_000);
  expect('outcome' in offered && (await offered.outcome)).toBe('unreachable');
});
