import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { Scene } from '../../sim/sync/scene.ts';
import { bundleBytesMax, decodeBundle, encodeBundle, isBundle, unbundled } from '../../sync/bundle.ts';
import type { Effect } from '../effects.ts';
import { raftGroupTuningDefault } from '../raft-group/config.ts';
import { RaftGroup } from '../raft-group/raft-group.ts';
import { Bundler } from './bundler.ts';

const send = (linkId: string, bytes: Uint8Array, routine?: string): Effect => ({
  type: 'send',
  linkId,
  lane: 'control',
  bytes,
  routine,
});
const sentBy = (effects: readonly Effect[]) =>
  effects.flatMap(effect => (effect.type === 'send' ? [effect.bytes] : []));
const [a, b, c] = [Uint8Array.of(1), Uint8Array.of(2), Uint8Array.of(3)];

test('[SYNC130] a routine message waits for the next one on its link, or for a second, and the latest of its kind counts', () => {
  let nowMs = 0;
  const bundler = new Bundler(() => nowMs);
  expect(sentBy(bundler.pack([send('x', a, 'kind'), send('y', a, 'kind')]))).toEqual([]);
  expect(bundler.pack([send('x', b, 'kind')])).toEqual([]);
  expect(sentBy(bundler.pack([send('x', c)]))).toEqual([encodeBundle([b, c])]);
  nowMs = 1100;
  expect(bundler.pack([])).toMatchObject([{ linkId: 'y', bytes: a }]);
  expect(bundler.pack([])).toEqual([]);
});

test('[SYNC130] bundles hold every message in order, and fit into a packet', async () => {
  const messages = fc.array(
    fc.integer({ min: 1, max: 1200 }).map(length => new Uint8Array(length).fill(length % 100)),
  );
  await fc.assert(
    fc.property(messages, all => {
      const sent = sentBy(new Bundler(() => 0).pack(all.map(bytes => send('x', bytes))));
      expect(sent.flatMap(unbundled)).toEqual(all);
      for (const bundle of sent.filter(isBundle)) expect(bundle.length).toBeLessThanOrEqual(bundleBytesMax);
    }),
  );
});

test('a bundle has these bytes, and one that is cut off, nested or too long is refused', () => {
  const bundle = encodeBundle([Uint8Array.of(7, 8), a]);
  expect(bundle).toEqual(Uint8Array.of(0xa0, 2, 7, 8, 1, 1));
  const bad = [
    bundle.subarray(0, 5),
    encodeBundle([bundle]),
    Uint8Array.of(0xa0, 0),
    encodeBundle(Array.from({ length: 600 }, () => a)),
  ];
  expect(bad.map(bytes => decodeBundle(bytes).ok)).toEqual([false, false, false, false]);
});

/** Eight members with three voters. */
function idleGroup(): { scene: Scene; groupOf: (index: number) => RaftGroup } {
  const scene = new Scene({ replicas: 8, seed: 'idle' });
  scene.run(10_000);
  const tuning = { ...raftGroupTuningDefault, bounds: { ...raftGroupTuningDefault.bounds, stableMs: 3000 } };
  const traits = {
    isAlwaysOn: false,
    isVisible: true,
    isPersisted: false,
    isInstalled: false,
    isMobile: false,
  };
  for (const { index, process, replicaId } of scene.running()) {
    const config = {
      stored: { agreement: [], damaged: [] },
      tabIndex: 0,
      isFounder: index === 0,
      traits,
      tuning,
    };
    process.join(host => new RaftGroup(host, { ...config, random: new SeededRandom(replicaId) }));
  }
  // Until the voters are chosen, and the log stands still.
  scene.run(40_000);
  const groupOf = (index: number) => scene.peer(index).replica.group!;
  expect(groupOf(0).view()).toMatchObject({ role: 'leader', learners: 5 });
  return { scene, groupOf };
}

test(
  '[SYNC130] an idle link carries one message a second, except between Raft voters',
  { tags: 'rest' },
  () => {
    const { scene, groupOf } = idleGroup();
    const counts = new Map<string, number>();
    for (const { index, process } of scene.running()) {
      const { session } = process;
      const sendOn = session.send.bind(session);
      session.send = (linkId, lane, bytes) => {
        const to = scene.world.network.find(linkId)!.node;
        if (!groupOf(index).votesWithOthers || !groupOf(to).votesWithOthers)
          counts.set(`${index} ${to}`, (counts.get(`${index} ${to}`) ?? 0) + 1);
        return sendOn(linkId, lane, bytes);
      };
    }
    const { index: applied } = groupOf(0).machine!;
    scene.run(20_000);
    expect(groupOf(0).machine!.index).toBe(applied);
    expect(counts.size).toBe(50);
    expect(Math.max(...counts.values())).toBeLessThanOrEqual(21);
  },
);

test('[SYNC130] a decision reaches idle learners without waiting for a heartbeat', { tags: 'slow' }, () => {
  const { scene, groupOf } = idleGroup();
  const before = groupOf(0).machine!.index;
  const learner = scene.running().find(({ index }) => !groupOf(index).votesWithOthers)!;
  learner.process.withRaftGroup(group => group.request({ type: 'offer', resource: 'boat', places: 1 }, 1));
  const isEverywhere = () => scene.running().every(({ index }) => groupOf(index).machine!.index > before);
  expect(scene.runUntil(isEverywhere, 300)).toBeDefined();
});

test('[SYNC131] while somebody types, others store once a second, and acknowledge soon after the last key', () => {
  const scene = new Scene({ replicas: 2, seed: 'typing' });
  scene.run(5000);
  const [ana, bo] = [scene.peer(0), scene.peer(1)];
  const stored = new Set<number>();
  for (let key = 0; key < 50; key++) {
    scene.type(0, 'x');
    scene.run(100);
    stored.add(bo.replica.durableClock.get(ana.replicaId)!);
  }
  expect([5, 6]).toContain(stored.size);
  expect(scene.runUntil(() => ana.replica.status().copies.holding === 2, 400)).toBeDefined();
});
