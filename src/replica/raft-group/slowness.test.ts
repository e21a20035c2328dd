import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { Scene } from '../../sim/sync/scene.ts';
import { raftGroupTuningDefault } from './config.ts';
import { RaftGroup } from './raft-group.ts';

function threeVoters(seed: number) {
  const scene = new Scene({ replicas: 3, seed });
  const tuning = { ...raftGroupTuningDefault, bounds: { ...raftGroupTuningDefault.bounds, stableMs: 3000 } };
  const traits = {
    isAlwaysOn: false,
    isVisible: true,
    isPersisted: true,
    isInstalled: true,
    isMobile: false,
  };
  scene.run(2000);
  for (const { index, process, replicaId } of scene.running()) {
    const [random, stored] = [new SeededRandom(replicaId), { agreement: [], damaged: [] }];
    process.join(
      host => new RaftGroup(host, { stored, tabIndex: 0, isFounder: index === 0, traits, random, tuning }),
    );
  }
  const view = (index: number) => scene.peer(index).replica.group!.view();
  expect(scene.runUntil(() => view(1).voters.length === 3 && !view(1).isChanging, 60_000)).toBeDefined();
  const stallLeader = (ms: number): void => {
    const { node } = scene.peer(0);
    node.freezes++;
    scene.run(ms);
    node.freezes--;
    node.resume();
  };
  return { scene, view, stallLeader };
}

test.each([1, 2, 3])('[AGREE44] a leader that becomes ever slower keeps its term (seed %i)', seed => {
  const { scene, view, stallLeader } = threeVoters(seed);
  const { term } = view(1);
  const random = new SeededRandom(seed);
  for (const stallMs of [650, 650, 650, 1200, 2500, 4000])
    for (let time = 0; time < 8; time++) {
      stallLeader(stallMs);
      scene.run(100 + random.below(900));
    }
  expect([0, 1, 2].map(index => view(index).term)).toEqual([term, term, term]);
  expect(view(0).role).toBe('leader');
});

test.each([1, 2, 3])('[AGREE44] one stall does not delay the election after a crash (seed %i)', seed => {
  const { scene, view, stallLeader } = threeVoters(seed);
  stallLeader(950);
  scene.run(3000);
  scene.cutPower(0);
  expect(scene.runUntil(() => [1, 2].some(index => view(index).role !== 'follower'), 2600)).toBeDefined();
});
