/**
 * More replicas than links: membership chooses who is linked, and batches cross the overlay along a
 * tree. Runs in virtual time.
 */
import { expect, test } from 'vitest';
import { SeededRandom } from '../base/random.ts';
import { activeMax } from '../membership/config.ts';
import { decodeSyncMessage } from '../sync/messages.ts';
import { raftGroupTuningDefault } from './raft-group/config.ts';
import { RaftGroup } from './raft-group/raft-group.ts';
import { Scene } from '../sim/sync/scene.ts';

function gathered(replicas: number): Scene {
  const scene = new Scene({ replicas, seed: 'crowd' });
  scene.run(20_000);
  return scene;
}
const others = (scene: Scene, index: number) => scene.peer(index).replica.status().peers;

test(
  '[SYNC76] fourteen replicas know each other, and none has more than eight links',
  { tags: 'slow' },
  () => {
    const scene = gathered(14);
    for (const { index } of scene.running()) {
      const peers = others(scene, index);
      expect(peers.length).toBe(13);
      expect(peers.filter(({ state }) => state === 'connected').length).toBeLessThanOrEqual(activeMax);
      expect(new Set(peers.map(({ state }) => state))).toEqual(new Set(['connected', 'through']));
      expect(peers.every(({ member }) => member === 'alive')).toBe(true);
    }
  },
);

test(
  '[SYNC70] what one of fourteen replicas types reaches all within a heartbeat interval, and hardly ever twice',
  { tags: 'slow' },
  () => {
    const scene = gathered(14);
    const held = () => scene.running().filter(({ index }) => scene.textOf(index).includes('new'));
    scene.type(3, 'one ');
    scene.run(5000);
    let pushes = 0;
    scene.onSend = ({ bytes }) => {
      const message = decodeSyncMessage(bytes);
      if (message.ok && message.value.type === 'push') pushes++;
    };
    scene.type(3, 'new ');
    expect(scene.runUntil(() => held().length === 14, 900)).toBeDefined();
    scene.run(3000);
    expect(pushes).toBeLessThanOrEqual(20);
  },
);

test(
  '[SYNC71] four of fourteen killed at once: the rest have every later word, and take the four for dead',
  { tags: 'slow' },
  () => {
    const scene = gathered(14);
    scene.type(0, 'before ');
    scene.run(3000);
    for (const index of [2, 5, 8, 11]) scene.crash(index);
    for (let n = 0; n < 5; n++) {
      scene.type(n % 2, `word ${String(n)} `);
      scene.run(1500);
    }
    expect(scene.converge()).toBeDefined();
    scene.run(15_000);
    for (const { index } of scene.running()) {
      expect(scene.textOf(index)).toBe(scene.textOf(0));
      const here = others(scene, index).filter(({ state }) => state === 'connected' || state === 'through');
      expect(here.length).toBe(9);
    }
  },
);

test(
  '[AGREE14][AGREE16] twelve replicas without a full mesh form one Raft group: all learn, three vote, and all see the farthest one’s booking',
  { tags: 'slow' },
  () => {
    const scene = gathered(12);
    const bounds = { ...raftGroupTuningDefault.bounds, stableMs: 3000 };
    const tuning = { ...raftGroupTuningDefault, bounds };
    const traits = {
      isAlwaysOn: false,
      isVisible: true,
      isPersisted: false,
      isInstalled: false,
      isMobile: false,
    };
    for (const { index, process, replicaId } of scene.running())
      process.join(host => {
        const random = new SeededRandom(replicaId);
        const stored = { agreement: [], damaged: [] };
        return new RaftGroup(host, { stored, tabIndex: 0, isFounder: index === 5, traits, random, tuning });
      });
    const groupOf = (index: number): RaftGroup => scene.peer(index).replica.group!;
    const grown = (): boolean =>
      scene.running().every(({ index }) => {
        const { state, decides, voters, learners } = groupOf(index).view();
        return state === 'member' && decides && voters.length === 3 && learners === 9;
      });
    expect(scene.runUntil(grown, 60_000)).toBeDefined();
    const linksOf = (index: number): readonly string[] =>
      others(scene, index).flatMap(({ state, replicaId }) => (state === 'connected' ? [replicaId] : []));
    expect(scene.running().every(({ index }) => linksOf(index).length < 11)).toBe(true);
    const leader = scene.running().find(({ index }) => groupOf(index).view().role === 'leader')!;
    const far = scene.running().find(({ index, replicaId }) => {
      return index !== leader.index && !linksOf(leader.index).includes(replicaId);
    })!;
    const everywhere = (isSo: (group: RaftGroup) => boolean) => () =>
      scene.running().every(({ index }) => isSo(groupOf(index)));
    far.process.withRaftGroup(group => group.request({ type: 'offer', resource: 'boat', places: 1 }, 1));
    expect(
      scene.runUntil(
        everywhere(group => group.machine?.places('boat') === 1),
        5000,
      ),
    ).toBeDefined();
    far.process.withRaftGroup(group =>
      group.request({ type: 'book', wish: 'w', resource: 'boat', place: 1 }, 2),
    );
    expect(
      scene.runUntil(
        everywhere(group => group.machine?.wish('w')?.type === 'confirmed'),
        5000,
      ),
    ).toBeDefined();

    // The two voters that do not lead may have no link; they still decide once the leader is gone.
    scene.crash(leader.index);
    const decide = everywhere(group => group.view().decides);
    expect(scene.runUntil(() => !decide(), 5000)).toBeDefined();
    expect(scene.runUntil(decide, 20_000)).toBeDefined();
  },
);

test('[SYNC76] a reload is one member, under its one name', { tags: 'rest' }, () => {
  const scene = gathered(12);
  scene.close(4);
  scene.run(300);
  scene.open(4);
  scene.run(15_000);
  const id = scene.peer(4).replica.replicaId;
  for (const { index } of scene.running()) {
    if (index === 4) continue;
    expect(others(scene, index).filter(({ replicaId }) => replicaId === id).length).toBe(1);
    expect(others(scene, index).every(({ member }) => member === 'alive')).toBe(true);
  }
});

test('[SYNC76] a link that is switched off stays so, also while there is none', () => {
  const scene = new Scene({ replicas: 3, seed: 'off' });
  scene.run(4000);
  const [ana, bo] = [scene.peer(0), scene.peer(1)];
  const { replicaId } = bo.replica;
  const earlier = bo.process;
  const linkOn = () => ana.replica.status().peers.find(peer => peer.replicaId === replicaId)?.linkOn;
  scene.close(1);
  scene.run(500);
  ana.process.switchLink(earlier, false);
  scene.open(1);
  scene.run(6000);
  expect(linkOn()).toBe(false);
});
