/** After a stop that may have cost the end of our own log. */
import { expect, test } from 'vitest';
import type { ReplicaId } from '../../base/ids.ts';
import { Disk } from '../../sim/disk.ts';
import { Scene } from '../../sim/sync/scene.ts';
import { decodeSyncMessage } from '../../sync/messages.ts';
import { askWithinMs } from './recovery.ts';

/**
 * Replicas that know each other. The disk of the first holds a word; `before` is that disk as it is
 * then.
 */
function acquainted(replicas: number): { scene: Scene; before: Disk } {
  const scene = new Scene({ replicas });
  scene.run(3000);
  scene.type(0, 'kept ');
  scene.run(1000);
  const before = new Disk();
  scene.peer(0).disk.copyTo(before);
  return { scene, before };
}

/** The power of the first one goes, and its disk has forgotten all that came after `before`. */
function forget(scene: Scene, before: Disk): void {
  const { disk, node } = scene.peer(0);
  scene.cutPower(0);
  disk.wipe();
  before.copyTo(disk);
  node.device.damaged = true;
  scene.world.forked = true;
}

/**
 * Two who know each other; the first one's disk has forgotten the last of what it wrote, and the
 * other has it.
 */
function forgetful(): Scene {
  const { scene, before } = acquainted(2);
  scene.type(0, 'forgotten ');
  scene.run(300);
  scene.type(0, 'too ');
  scene.run(2000);
  forget(scene, before);
  return scene;
}

test('[SYNC58] after an unclean shutdown a replica first asks its peers, fetches the lost end of its log, and starts a new log', () => {
  const scene = forgetful();
  scene.open(0);
  expect(scene.peer(0).replica.isRecovering).toBe(true);
  expect(scene.textOf(0)).toBe('kept ');
  scene.run(5000);
  const { replica } = scene.peer(0);
  expect(replica.isRecovering).toBe(false);
  expect(scene.textOf(0)).toBe('kept forgotten too ');
  expect(replica.incarnation).toBe(1);
  expect(replica.status().takenBack).toBe(2);
  scene.type(0, 'and on');
  scene.run(3000);
  expect(scene.textOf(1)).toBe('kept forgotten too and on');
  for (const peer of scene.running()) expect(peer.replica.forkedDevices.size).toBe(0);
  // Told once: the next opening continues the new log.
  scene.crash(0);
  scene.open(0);
  scene.run(3000);
  expect(scene.peer(0).replica.incarnation).toBe(1);
  expect(scene.peer(0).replica.status().takenBack).toBe(0);
});

test('[SYNC58] text typed while a replica asks peers for the end of its log becomes no batch yet', () => {
  const scene = forgetful();
  scene.open(0);
  const { replica } = scene.peer(0);
  const count = replica.clock.get(replica.replicaId);
  scene.type(0, 'hasty ');
  expect(replica.isBatching).toBe(true);
  scene.run(100);
  expect(replica.clock.get(replica.replicaId)).toBe(count);
});

test('[SYNC58] a recovering replica without peers waits briefly and writes; both branches of its forked log are kept', () => {
  const scene = forgetful();
  scene.partition([0], [1]);
  scene.open(0);
  scene.type(0, 'alone ');
  scene.run(askWithinMs + 500);
  expect(scene.peer(0).replica.isBatching).toBe(false);
  scene.heal();
  scene.run(20_000);
  for (const index of [0, 1])
    for (const word of ['kept', 'forgotten', 'too', 'alone']) expect(scene.textOf(index)).toContain(word);
  expect(scene.textOf(0)).toBe(scene.textOf(1));
});

test('[SYNC58] a replica that shut down cleanly, or that no peer knows, does not ask for the end of its log', () => {
  const scene = new Scene({ replicas: 2 });
  scene.run(3000);
  scene.type(0, 'words');
  scene.run(1000);
  scene.close(0);
  scene.open(0);
  expect(scene.peer(0).replica.isRecovering).toBe(false);
  const lone = new Scene({ replicas: 1 });
  lone.type(0, 'words');
  lone.run(1000);
  lone.crash(0);
  lone.open(0);
  expect(lone.peer(0).replica.isRecovering).toBe(false);
});

/** The logs that the whole clocks sent from now on name. */
function namedIn(scene: Scene): Set<ReplicaId> {
  const names = new Set<ReplicaId>();
  scene.onSend = ({ bytes }) => {
    const message = decodeSyncMessage(bytes.slice());
    if (message.ok && message.value.type === 'clock' && !message.value.partial)
      for (const name of message.value.clock.keys()) names.add(name);
  };
  return names;
}

test(
  '[SYNC65] [SYNC66] the new log closes the old one, and version vectors omit it for peers that know that',
  { tags: 'rest' },
  () => {
    const scene = forgetful();
    const old = scene.peer(1).replica.clock;
    scene.open(0);
    scene.run(8000);
    const { replica } = scene.peer(0);
    const [sealed] = [...old.keys()].filter(name => name !== scene.peer(1).replicaId);
    expect(sealed).not.toBe(replica.replicaId);
    expect(replica.clock.get(sealed as ReplicaId)).toBe(4);
    const named = namedIn(scene);
    // Lost messages make them say whole clocks.
    scene.shapeAll({ loss: 0.9 });
    for (const index of [0, 1]) scene.type(index, `lost by ${String(index)}`);
    scene.run(3000);
    scene.heal();
    expect(scene.converge()).toBeDefined();
    expect(named).toEqual(new Set([replica.replicaId, scene.peer(1).replicaId]));
    // A joiner knows of no closed log, so it is sent all logs.
    const newcomer = namedIn(scene);
    scene.add({ device: 7 });
    expect(scene.converge()).toBeDefined();
    expect(newcomer.has(sealed as ReplicaId)).toBe(true);
    expect(scene.textOf(2)).toBe(scene.textOf(0));
  },
);

test('[SYNC65] a replaced log stays closed even after its lost end has been recovered', () => {
  const { scene } = acquainted(2);
  const { disk, node, replicaId } = scene.peer(0);
  scene.crash(0);
  disk.corrupt(disk.lastOf(replicaId)!, 40, 1);
  node.device.damaged = true;
  scene.open(0);
  expect(scene.peer(0).replica.incarnation).toBe(1);
  scene.run(8000);
  scene.crash(0);
  scene.open(0);
  scene.run(3000);
  expect(scene.peer(0).replica.incarnation).toBe(1);
  scene.type(0, 'and on');
  scene.run(3000);
  expect(scene.textOf(1)).toBe('kept and on');
  for (const peer of scene.running()) expect(peer.replica.forkedDevices.size).toBe(0);
});

test(
  '[SYNC65] a batch that turns up beyond a closed log’s end is accepted like any other, and nothing is lost',
  { tags: 'rest' },
  () => {
    const { scene, before } = acquainted(3);
    scene.type(0, 'forgotten ');
    scene.run(1000);
    // The last words reach the absent one when it asks for them.
    scene.cut(0, 1);
    scene.type(0, 'late ');
    scene.run(300);
    scene.partition([0, 1], [2]);
    forget(scene, before);
    scene.run(500);
    scene.open(0);
    scene.run(8000);
    expect(scene.textOf(0)).toBe('kept forgotten ');
    expect(scene.peer(0).replica.incarnation).toBe(1);
    scene.type(0, 'on ');
    scene.run(1000);
    scene.heal();
    expect(scene.converge()).toBeDefined();
    for (const index of [0, 1, 2])
      for (const word of ['kept', 'forgotten', 'late', 'on']) expect(scene.textOf(index)).toContain(word);
    for (const peer of scene.running()) expect(peer.replica.forkedDevices.size).toBe(0);
  },
);
