import { expect, test } from 'vitest';
import { redialBackoff, dialDeadline } from '../net/dialer.ts';
import { Scene } from '../sim/sync/scene.ts';
import { freshMs } from './full-copies.ts';

const pill = (scene: Scene, index = 0) => scene.peer(index).replica.status().pill;

test(
  '[SYNC26] the status is only-here until another device has been seen; then alone, with the changes that nobody else has',
  { tags: 'rest' },
  () => {
    const scene = new Scene({ replicas: 1 });
    scene.run(500);
    expect(pill(scene)).toEqual({ type: 'only-here', keeping: false, signaling: 'connected' });
    scene.type(0, 'first');
    expect(pill(scene)).toMatchObject({ type: 'only-here', keeping: true });
    scene.run(100);
    expect(pill(scene)).toMatchObject({ type: 'only-here', keeping: false });
    scene.add({ device: 1 });
    scene.run(3000);
    expect(pill(scene)).toMatchObject({ type: 'together', holding: 2, known: 2, keeping: false });
    scene.close(1);
    scene.run(100);
    expect(pill(scene)).toMatchObject({ type: 'alone', changes: 0 });
    for (const word of ['one', 'two', 'three']) {
      scene.type(0, word);
      scene.run(100);
    }
    expect(pill(scene)).toMatchObject({ type: 'alone', changes: 3 });
    // It is remembered over a restart.
    scene.close(0);
    scene.open(0);
    scene.run(100);
    expect(pill(scene)).toMatchObject({ type: 'alone', changes: 3 });
    scene.open(1);
    scene.run(3000);
    expect(pill(scene)).toMatchObject({ type: 'together', holding: 2, known: 2 });
  },
);

test('[SYNC26] the offline status counts the waiting changes, each once, and forgets them when they arrive', () => {
  const scene = new Scene({ replicas: 2 });
  scene.run(3000);
  scene.partition();
  scene.setOnline(0, false);
  expect(pill(scene)).toEqual({ type: 'offline', changes: 0 });
  for (let i = 1; i <= 3; i++) {
    scene.type(0, String(i));
    scene.run(100);
    expect(pill(scene)).toEqual({ type: 'offline', changes: i });
  }
  expect(scene.peer(0).replica.status().peers[0]).toMatchObject({ state: 'gone' });
  scene.heal();
  scene.setOnline(0, true);
  scene.run(1500);
  expect(scene.textOf(1)).toBe('123');
  expect(pill(scene)).toMatchObject({ type: 'together', holding: 2, known: 2 });
});

test(
  '[SYNC26] the together status counts the devices that hold everything that is here, no matter who wrote it',
  { tags: 'rest' },
  () => {
    const scene = new Scene({ replicas: 4 });
    scene.run(3000);
    scene.partition([0, 1, 2], [3]);
    scene.type(0, 'x');
    scene.run(freshMs + 1500);
    for (const reader of [0, 1, 2])
      expect(pill(scene, reader)).toMatchObject({ type: 'together', holding: 3, known: 4, keeping: false });
    scene.partition([0, 1], [2], [3]);
    scene.type(1, 'y');
    scene.run(freshMs + 1500);
    expect(pill(scene)).toMatchObject({ type: 'together', holding: 2, known: 4, keeping: false });
    expect(scene.peer(0).replica.status().copies).toEqual({ holding: 2, known: 4, coming: 0 });
    scene.heal();
    scene.run(dialDeadline.minMs + 2 * redialBackoff.maxMs);
    expect(pill(scene)).toMatchObject({ type: 'together', holding: 4, known: 4, keeping: false });
  },
);

test(
  '[SYNC26] while two write on, no device lags: the last changes are on their way',
  { tags: 'rest' },
  () => {
    const scene = new Scene({ replicas: 3 });
    scene.run(3000);
    const said = new Set<string>();
    for (let letter = 0; letter < 40; letter++) {
      scene.type(letter % 2, 'x');
      scene.run(200);
      for (const reader of [0, 1, 2]) {
        const { copies } = scene.peer(reader).replica.status();
        expect(copies.holding + copies.coming, `letter ${letter}, read by ${reader}`).toBe(3);
        said.add(copies.coming > 0 ? 'on their way' : 'there');
      }
    }
    expect(said).toContain('on their way');
    // A replica that is gone gets nothing, and what is not on its way is not called so.
    scene.close(2);
    scene.type(0, 'y');
    scene.run(200);
    expect(
      scene
        .peer(0)
        .replica.status()
        .devices.map(({ isCatchingUp }) => isCatchingUp)
        .sort(),
    ).toEqual([false, true]);
  },
);

test('[SYNC18] a peer is marked silent when its heartbeats are improbably late, and its link is dropped when it is dead', () => {
  const scene = new Scene({ replicas: 2 });
  scene.run(3000);
  const state = () => scene.peer(0).replica.status().peers[0]?.state;
  expect(state()).toBe('connected');
  scene.partition();
  scene.run(1500);
  expect(state()).toBe('connected');
  scene.run(2500);
  expect(state()).toBe('silent');
  scene.run(2000);
  expect(scene.peer(0).linksEnded).toEqual([]);
  scene.run(4000);
  expect(scene.peer(0).linksEnded).toEqual(['gone']);
  expect(scene.peer(0).replica.status().peers[0]).toMatchObject({ state: 'gone', member: 'dead' });
  scene.heal();
  // An attempt to dial that began during the cut is given up after 12 s, and the next waits a
  // little.
  scene.run(dialDeadline.minMs + 2 * redialBackoff.maxMs);
  expect(state()).toBe('connected');
});

test('[SYNC18] a peer that said goodbye is not shown as missing', () => {
  const scene = new Scene({ replicas: 2 });
  scene.run(2000);
  scene.close(1);
  scene.run(100);
  expect(scene.peer(0).replica.status().peers).toEqual([]);
});

test(
  '[SYNC18] a peer that timed us out while we were offline has not left: it is still listed when we go offline again',
  { tags: 'rest' },
  () => {
    for (let offMs = 2500; offMs <= 5000; offMs += 250) {
      const scene = new Scene({ replicas: 3 });
      scene.run(3000);
      scene.setOnline(0, false);
      scene.run(offMs);
      scene.setOnline(0, true);
      scene.run(200);
      scene.setOnline(0, false);
      scene.run(15_000);
      expect(scene.peer(0).replica.status().peers, `off for ${offMs} ms`).toHaveLength(2);
    }
  },
);

test('[SYNC91] each other device of the space is listed with what it lacks, or as unknown', () => {
  const scene = new Scene({ replicas: 1 });
  scene.run(500);
  scene.add({ device: 1 });
  scene.add({ device: 1 });
  scene.run(3000);
  const of = () => scene.peer(0).replica.status();
  expect(of().devices).toMatchObject([{ lacks: 0 }]);
  expect(of().devices[0]?.replicaIds).toHaveLength(2);
  expect(of().whole).toBe(true);
  scene.partition([0], [1, 2]);
  scene.type(0, 'x');
  expect(of().whole).toBe(false);
  scene.run(500);
  expect(of()).toMatchObject({ whole: true, devices: [{ lacks: 1 }] });
  // After its restart, a replica knows of the other one, but not what it has.
  scene.close(0);
  scene.open(0);
  scene.run(100);
  expect(of()).toMatchObject({ whole: true, devices: [{ lacks: undefined }] });
});
