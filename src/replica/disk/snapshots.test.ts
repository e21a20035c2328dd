import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { Scene } from '../../sim/sync/scene.ts';
import { batchKeyBytes, openRecord, checksumRecord, snapshotKeyBytes } from '../../storage/records.ts';

/** Two replicas that have each written enough for a snapshot, and have paused. */
function written(edits = 80): Scene {
  const scene = new Scene({ replicas: 2 });
  scene.run(3000);
  const random = new SeededRandom(1);
  for (let edit = 0; edit < edits; edit++) {
    const who = random.below(2);
    scene.type(who, `${String(edit)} `, random.below(scene.textOf(who).length + 1));
    scene.run(50 + random.below(100));
  }
  expect(scene.converge()).toBeDefined();
  scene.run(4000);
  return scene;
}
const verification = (scene: Scene, index = 0) => scene.peer(index).replica.verification.type;
const snapshotOf = (scene: Scene, index = 0) => scene.peer(index).disk.resume().snapshot;
const crashed = (scene: Scene, index = 0): void => {
  scene.crash(index);
  scene.open(index);
};

test(
  '[SYNC60] a stored snapshot is shown at once, unverified; then the log is replayed and confirms it',
  { tags: 'rest' },
  () => {
    const scene = written();
    const text = scene.textOf(0);
    expect(snapshotOf(scene)).toBeDefined();
    // And some more, which no snapshot has.
    scene.type(0, 'and since');
    scene.run(1000);
    crashed(scene);
    expect(scene.textOf(0)).toBe(`${text}and since`);
    expect(scene.world.counts.resumes).toBe(1);
    expect(scene.peer(0).replica.status().verification).toMatchObject({ type: 'reading', done: 0 });
    expect(scene.peer(0).replica.delivered.length).toBe(0);
    expect(scene.runUntil(() => verification(scene) === 'replaying', 5000)).toBeDefined();
    expect(scene.runUntil(() => verification(scene) === 'verified', 20_000)).toBeDefined();
    expect(scene.peer(0).replica.delivered.length).toBe(scene.peer(1).replica.delivered.length);
    expect(scene.converge()).toBeDefined();
    expect([...scene.peer(0).replica.fingerprint()]).toEqual([...scene.peer(1).replica.fingerprint()]);
  },
);

test('[SYNC60] a reader makes its snapshot once the writer has paused', { tags: 'rest' }, () => {
  const scene = new Scene({ replicas: 2 });
  scene.run(3000);
  for (let edit = 0; edit < 60; edit++) {
    scene.type(0, 'a');
    scene.run(600);
  }
  expect(snapshotOf(scene, 1)).toBeUndefined();
  scene.run(4000);
  expect(snapshotOf(scene, 1)).toBeDefined();
});

test(
  '[SYNC61] what is written before the log is read is kept, survives another crash, and reaches the others',
  { tags: 'rest' },
  () => {
    const scene = written();
    crashed(scene);
    for (const word of ['one ', 'two ', 'three ']) {
      scene.type(0, word);
      scene.run(5);
    }
    expect(verification(scene)).toBe('reading');
    expect(scene.runUntil(() => scene.peer(0).replica.status().keeping.type === 'kept', 1000)).toBeDefined();
    crashed(scene);
    expect(scene.textOf(0).endsWith('one two three ')).toBe(true);
    scene.type(0, 'four');
    expect(verification(scene)).toBe('reading');
    expect(scene.runUntil(() => verification(scene) === 'verified', 20_000)).toBeDefined();
    expect(scene.converge()).toBeDefined();
    expect(scene.textOf(1).endsWith('one two three four')).toBe(true);
  },
);

test(
  '[SYNC62] a replica sends nothing before its log is read, and then syncs with the peers that connected meanwhile',
  { tags: 'rest' },
  () => {
    const scene = written();
    let sent = 0;
    scene.onSend = ({ from }) => {
      if (from === 0) sent++;
    };
    crashed(scene);
    scene.type(0, 'early');
    expect(scene.runUntil(() => verification(scene) !== 'reading', 5000)).toBeDefined();
    expect(sent).toBe(0);
    expect(scene.converge()).toBeDefined();
    expect(sent).toBeGreaterThan(0);
  },
);

test(
  '[SYNC63] a damaged log overrides its snapshot: the replica reopens, and is whole again once a peer has sent what is missing',
  { tags: 'rest' },
  () => {
    const scene = written();
    const { node, disk } = scene.peer(0);
    scene.crash(0);
    const row = disk.record(20);
    disk.corrupt(row!, 40, 1);
    node.device.damaged = true;
    scene.open(0);
    expect(scene.world.counts.resumes).toBe(1);
    scene.type(0, 'typed before anybody knew');
    const said = new Set<string>();
    const isReopened = (): boolean => {
      if (node.session < 3) said.add(verification(scene));
      return node.session >= 3;
    };
    expect(scene.runUntil(isReopened, 5000)).toBeDefined();
    // What the log does not bear out was never called verified, not even while the disk dropped it.
    expect(said).toEqual(new Set(['reading', 'refuted']));
    scene.run(100);
    expect(snapshotOf(scene)).toBeUndefined();
    expect(scene.converge()).toBeDefined();
    expect(scene.textOf(0)).toContain('typed before anybody knew');
    expect(scene.textOf(1)).toBe(scene.textOf(0));
    expect(scene.peer(0).replica.status()).toMatchObject({ lost: 0, verification: { type: 'verified' } });
  },
);

test(
  '[SYNC63] a log overrides a snapshot that has valid checksums but different contents',
  { tags: 'rest' },
  () => {
    const scene = written();
    const { node, disk } = scene.peer(0);
    scene.crash(0);
    const [row] = disk.synced('snapshot');
    const opened = openRecord('snapshot', snapshotKeyBytes, row!.record);
    const value = (opened.ok ? opened.value : new Uint8Array()).slice();
    // One letter of the text, which stands in it as it is.
    const at = value.findLastIndex((byte, n) => byte === 0x20 && value[n + 1] === 0x31);
    value[at + 1] = 0x39;
    disk.overwrite('snapshot', snapshotKeyBytes, checksumRecord('snapshot', snapshotKeyBytes, value));
    node.device.damaged = true;
    // A check of the text at every event would fail at the first one.
    scene.world.forked = true;
    const right = scene.textOf(1);
    scene.open(0);
    expect(scene.textOf(0)).not.toBe(right);
    expect(scene.runUntil(() => node.session >= 3, 20_000)).toBeDefined();
    scene.run(100);
    expect(scene.textOf(0)).toBe(right);
    expect(verification(scene)).toBe('verified');
  },
);

test(
  '[SYNC64] a snapshot that is damaged, or does not match the batches after it, is not used',
  { tags: 'rest' },
  () => {
    const scene = written();
    const { disk } = scene.peer(0);
    const text = scene.textOf(0);
    scene.crash(0);
    const [row] = disk.synced('snapshot');
    const flipped = row!.record.slice();
    flipped[50] = flipped[50]! ^ 4;
    disk.overwrite('snapshot', snapshotKeyBytes, flipped);
    scene.open(0);
    expect([scene.world.counts.resumes, scene.textOf(0)]).toEqual([0, text]);
    const { replicaId } = scene.peer(0);
    scene.type(0, 'a');
    scene.run(300);
    scene.type(0, 'b');
    scene.run(1000);
    scene.crash(0);
    disk.overwrite('snapshot', snapshotKeyBytes, row!.record);
    // The first record that came since then cannot be read.
    const beyond = disk.resume().batches.find(batch => batch.replicaId === replicaId);
    disk.overwrite('batch', batchKeyBytes(beyond!), new Uint8Array());
    scene.peer(0).node.device.damaged = true;
    scene.open(0);
    expect(scene.world.counts.resumes).toBe(0);
    expect(scene.converge()).toBeDefined();
    expect(scene.textOf(0)).toBe(`${text}ab`);
  },
);

test('[SYNC64] a space with a forked log opens from the log, not from a snapshot', { tags: 'rest' }, () => {
  const scene = written();
  const { disk } = scene.peer(0);
  scene.crash(0);
  // A copy of the profile: from here on, two replicas write one log.
  const copy = scene.add({ device: 2 });
  scene.crash(copy.index);
  disk.copyTo(copy.disk);
  copy.node.device.keys = scene.peer(0).node.device.keys;
  scene.world.forked = true;
  scene.open(copy.index);
  scene.partition([0, 1], [copy.index]);
  scene.open(0);
  scene.run(3000);
  scene.type(0, 'the one');
  scene.type(copy.index, 'the other');
  scene.run(2000);
  scene.crash(0);
  scene.heal();
  expect(scene.runUntil(() => scene.textOf(1).includes('the other'), 60_000)).toBeDefined();
  scene.run(2000);
  scene.close(copy.index);
  scene.open(0);
  expect(scene.runUntil(() => scene.textOf(0).includes('the other'), 60_000)).toBeDefined();
  scene.run(5000);
  expect(snapshotOf(scene)).toBeUndefined();
  expect(snapshotOf(scene, 1)).toBeUndefined();
  expect(scene.textOf(1)).toBe(scene.textOf(0));
});

test('[SYNC22] a disk that refuses a snapshot still stores later batches', () => {
  const scene = new Scene({ replicas: 2 });
  scene.run(3000);
  for (let edit = 0; edit < 40; edit++) {
    // A replica makes no snapshot while its person types.
    scene.type(edit % 5 === 0 ? 0 : 1, `${String(edit)} `);
    scene.run(100);
  }
  const { disk, replica } = scene.peer(0);
  scene.run(800);
  expect(replica.status().keeping.type).toBe('kept');
  expect(snapshotOf(scene)).toBeUndefined();
  disk.failure = 'full';
  scene.run(4000);
  disk.failure = undefined;
  expect(snapshotOf(scene)).toBeUndefined();
  scene.type(1, 'and on');
  scene.run(3000);
  expect(replica.durableClock).toEqual(scene.peer(1).replica.durableClock);
});

test(
  '[SYNC65] a replica whose log was replaced while its end was unreadable continues the new log, whatever an older snapshot says',
  { tags: 'rest' },
  () => {
    const scene = written();
    for (let edit = 0; edit < 3; edit++) {
      scene.type(0, `since ${String(edit)} `);
      scene.run(1000);
    }
    const { disk, node, replicaId } = scene.peer(0);
    scene.crash(0);
    const [older] = disk.synced('snapshot');
    disk.corrupt(disk.lastOf(replicaId)!, 40, 1);
    node.device.damaged = true;
    scene.open(0);
    expect(scene.peer(0).replica.incarnation).toBe(1);
    // Its end comes back, and the disk is whole again.
    expect(scene.converge()).toBeDefined();
    scene.run(3000);
    const { resumes } = scene.world.counts;
    scene.crash(0);
    // As if it had stopped before it made a new one.
    disk.overwrite('snapshot', snapshotKeyBytes, older!.record);
    scene.open(0);
    expect(scene.world.counts.resumes).toBe(resumes + 1);
    expect(scene.peer(0).replica.incarnation).toBe(1);
    scene.type(0, 'on the new one');
    expect(scene.converge()).toBeDefined();
    expect(scene.textOf(1)).toBe(scene.textOf(0));
  },
);
