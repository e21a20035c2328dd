import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  introductionBytesMax,
  introductionBytesPerSecond,
  knownPeersMax,
  linksMax,
  signalBytesMax,
} from '../base/limits.ts';
import { SeededRandom } from '../base/random.ts';
import {
  decodeIntroductionMessage,
  encodeIntroductionMessage,
  isIntroductionMessage,
  type IntroductionMessage,
} from './introduction-messages.ts';
import { Introductions, listEveryMs, needlessListEveryMs, type IntroductionEffect } from './introductions.ts';
import type { LinkId } from './transport.ts';

const id = (digit: string): LinkId => digit.repeat(32);
const [ana, bo, cy, dan] = [id('a'), id('b'), id('c'), id('d')] as const;

const words: readonly IntroductionMessage[] = [
  { type: 'peers', peers: [] },
  { type: 'peers', peers: [ana, bo] },
  { type: 'relay', to: cy, body: 'AbC-_9' },
  { type: 'relayed', from: cy, body: 'x'.repeat(signalBytesMax) },
];

test('[NET120] every message survives encoding and decoding, and none can be taken for a message of replicas', () => {
  for (const message of words) {
    const bytes = encodeIntroductionMessage(message);
    expect(decodeIntroductionMessage(bytes)).toEqual({ ok: true, value: message });
    expect(isIntroductionMessage(bytes)).toBe(true);
  }
  for (let code = 0; code < 0xb0; code++) expect(isIntroductionMessage(Uint8Array.of(code))).toBe(false);
});

/** Peers and the links between them; what they send arrives at once. */
class Mesh {
  readonly peers = new Map<LinkId, Introductions>();
  readonly received: (IntroductionEffect & { readonly at: LinkId })[] = [];
  nowMs = 0;

  constructor(...ids: readonly LinkId[]) {
    for (const peer of ids) this.peers.set(peer, new Introductions(peer, new SeededRandom(1)));
  }
  at(peer: LinkId): Introductions {
    const found = this.peers.get(peer);
    if (found === undefined) throw new Error('nobody');
    return found;
  }
  link(one: LinkId, other: LinkId): void {
    this.at(one).linkUp(other, this.nowMs);
    this.at(other).linkUp(one, this.nowMs);
  }
  cut(one: LinkId, other: LinkId): void {
    this.take(one, this.at(one).linkDown(other));
    this.take(other, this.at(other).linkDown(one));
  }
  pass(ms = 0): void {
    this.nowMs += ms;
    for (const [peer, core] of this.peers) this.take(peer, core.tick(this.nowMs));
  }
  take(at: LinkId, effects: readonly IntroductionEffect[]): void {
    for (const effect of effects) {
      if (effect.type === 'send')
        this.take(effect.linkId, this.at(effect.linkId).received(at, effect.bytes, this.nowMs));
      else this.received.push({ ...effect, at });
    }
  }
  of(type: IntroductionEffect['type'], at: LinkId): IntroductionEffect[] {
    return this.received.filter(effect => effect.type === type && effect.at === at);
  }
}

describe('introductions', () => {
  test('[NET121] a newcomer hears of all whom its peer knows, they of it, and signals go both ways through that peer', () => {
    const mesh = new Mesh(ana, bo, cy);
    mesh.link(ana, bo);
    mesh.link(ana, cy);
    mesh.pass();
    expect(mesh.of('known', bo)).toMatchObject([{ peer: cy }]);
    expect(mesh.of('known', cy)).toMatchObject([{ peer: bo }]);
    expect(mesh.of('known', ana)).toEqual([]);
    mesh.take(cy, mesh.at(cy).signal(bo, 'offer'));
    mesh.take(bo, mesh.at(bo).signal(cy, 'answer'));
    expect(mesh.of('signal', bo)).toMatchObject([{ from: cy, body: 'offer' }]);
    expect(mesh.of('signal', cy)).toMatchObject([{ from: bo, body: 'answer' }]);
  });

  test('[NET121] a peer that nobody names any more is forgotten; one that somebody still names is not', () => {
    const mesh = new Mesh(ana, bo, cy, dan);
    for (const other of [ana, dan]) {
      mesh.link(other, bo);
      mesh.link(other, cy);
    }
    mesh.pass();
    mesh.cut(ana, cy);
    mesh.pass();
    expect([mesh.at(bo).knows(cy), mesh.of('forgotten', bo)]).toEqual([true, []]);
    mesh.cut(dan, cy);
    mesh.pass();
    expect([mesh.at(bo).knows(cy), mesh.of('forgotten', bo).length]).toEqual([false, 1]);
    expect(mesh.at(bo).signal(cy, 'x')).toEqual([]);
  });

  test('[NET121] a list that was lost comes again', () => {
    const [core] = [new Introductions(ana, new SeededRandom(1))];
    core.linkUp(bo, 0);
    core.linkUp(cy, 0);
    expect(core.tick(0).length).toBe(2);
    expect(core.tick(listEveryMs - 1)).toEqual([]);
    expect(core.tick(listEveryMs).length).toBe(2);
  });

  test('[NET121] a neighbour that has all those links gets the list less often, until it loses one', () => {
    const core = new Introductions(ana, new SeededRandom(1));
    const says = (from: typeof bo, peers: (typeof bo)[]) =>
      core.received(from, encodeIntroductionMessage({ type: 'peers', peers }), 0);
    core.linkUp(bo, 0);
    core.linkUp(cy, 0);
    core.tick(0);
    says(bo, [cy]);
    says(cy, [bo]);
    expect(core.tick(listEveryMs)).toEqual([]);
    expect(core.tick(needlessListEveryMs).length).toBe(2);
    says(bo, []);
    expect(core.tick(needlessListEveryMs + listEveryMs)).toMatchObject([{ linkId: bo }]);
  });

  test('[NET122] what was relayed is relayed no further, and only to whom one has a link', () => {
    const mesh = new Mesh(ana, bo);
    mesh.link(ana, bo);
    const relayed = encodeIntroductionMessage({ type: 'relayed', from: cy, body: 'x' });
    expect(mesh.at(ana).received(bo, relayed, 0)).toEqual([{ type: 'signal', from: cy, body: 'x' }]);
    const ask = encodeIntroductionMessage({ type: 'relay', to: dan, body: 'x' });
    expect(mesh.at(ana).received(bo, ask, 0)).toEqual([{ type: 'refuse', reason: 'not-linked' }]);
    const own = encodeIntroductionMessage({ type: 'relayed', from: ana, body: 'x' });
    expect(mesh.at(ana).received(bo, own, 0)).toEqual([{ type: 'refuse', reason: 'ourselves' }]);
    // Peers without a link are not heard.
    expect(mesh.at(ana).received(cy, ask, 0)).toEqual([]);
  });

  test('[NET123] both the signals that one peer can make us relay and the peers that it can introduce are bounded', () => {
    const mesh = new Mesh(ana, bo, cy);
    mesh.link(ana, bo);
    mesh.link(ana, cy);
    const message = encodeIntroductionMessage({ type: 'relay', to: cy, body: 'x'.repeat(signalBytesMax) });
    let carried = 0;
    const floodFor = (ms: number): void => {
      for (let sent = 0; sent < 100; sent++) {
        mesh.nowMs += ms / 100;
        for (const effect of mesh.at(ana).received(bo, message, mesh.nowMs))
          if (effect.type === 'send') carried += message.length;
      }
    };
    floodFor(0);
    expect(carried).toBeGreaterThan(introductionBytesMax / 2);
    expect(carried).toBeLessThanOrEqual(introductionBytesMax);
    carried = 0;
    floodFor(10_000);
    expect(carried).toBeLessThanOrEqual(11 * introductionBytesPerSecond);
    // Another peer's share is not affected.
    expect(
      mesh.at(ana).received(cy, encodeIntroductionMessage({ type: 'relay', to: bo, body: 'x' }), 0)[0]?.type,
    ).toBe('send');

    const crowd = (from: number): LinkId[] =>
      Array.from({ length: linksMax }, (_, n) => (from + n).toString(16).padStart(32, '0'));
    const core = new Introductions(ana, new SeededRandom(1));
    core.linkUp(bo, 0);
    for (let round = 0; round < 50; round++)
      core.received(
        bo,
        encodeIntroductionMessage({ type: 'peers', peers: crowd(100 * round) }),
        round * 1000,
      );
    expect([...core.known()].length).toBe(linksMax);
    for (const effect of core.linkDown(bo)) expect(effect.type).toBe('forgotten');
    expect([...core.known()]).toEqual([]);
    // Nor does it help one person to open many peers.
    let crowds = 0;
    for (let n = 0; n < 20; n++) {
      const neighbour = `f${n.toString(16).padStart(31, '0')}`;
      core.linkUp(neighbour, 0);
      const message = encodeIntroductionMessage({ type: 'peers', peers: crowd(100 * n) });
      for (const effect of core.received(neighbour, message, 0))
        if (effect.type === 'refuse' && effect.reason === 'crowd') crowds++;
    }
    expect([...core.known()].length).toBe(knownPeersMax);
    expect(crowds).toBeGreaterThan(0);
  });

  test('[NET123] whatever bytes come, nothing throws', { tags: 'rest' }, async () => {
    const core = new Introductions(ana, new SeededRandom(1));
    core.linkUp(bo, 0);
    await fc.assert(
      fc.property(
        fc.constantFrom(...words),
        fc.uint8Array({ maxLength: 60 }),
        fc.nat(60),
        (message, noise, at) => {
          const bytes = encodeIntroductionMessage(message).slice(0, 80);
          bytes.set(noise.subarray(0, Math.max(0, bytes.length - at)), Math.min(at, bytes.length));
          for (const effect of core.received(bo, bytes, 1e6 * noise.length))
            expect(effect.type).toBeDefined();
        },
      ),
      { numRuns: 2000 },
    );
  });
});
