import { expect, test } from 'vitest';
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import { clockDriftMaxMs } from '../../base/limits.ts';
import { Scene } from '../../sim/sync/scene.ts';
import { clockNoteOf, sendClockEveryMs } from './clock-offsets.ts';

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;

/** What the owner of this device is told, given how far the peers' clocks are off from its own. */
const noteOf = (...offsets: readonly number[]) =>
  clockNoteOf(
    offsets.map((byMs, n) => ({
      peer: String(n) as ReplicaId,
      clockOffset: { byMs, atMs: 0, isReported: true },
    })),
    peer => peer as string as DeviceId,
    'own' as DeviceId,
    0,
  );

test('[SYNC94] the median of all clocks counts as right; with two medians neither clock is blamed', () => {
  expect(noteOf()).toBeUndefined();
  expect(noteOf(clockDriftMaxMs)).toBeUndefined();
  expect(noteOf(-2 * hourMs)).toEqual({ aheadMs: 2 * hourMs, isOurs: false });
  expect(noteOf(2 * hourMs, 2 * hourMs + 900)).toEqual({ aheadMs: -2 * hourMs, isOurs: true });
  expect(noteOf(-3 * dayMs, -3 * dayMs, -3 * dayMs)).toEqual({ aheadMs: 3 * dayMs, isOurs: true });
  expect(noteOf(0, -2 * hourMs)).toBeUndefined();
  expect(noteOf(0, 3 * dayMs, 400)).toBeUndefined();
  expect(noteOf(0, hourMs, hourMs)).toEqual({ aheadMs: -hourMs, isOurs: false });
});

/**
 * How far ahead each is told that its clock is, and whether that clock is known to be the wrong
 * one.
 */
const told = (scene: Scene, count: number) =>
  Array.from({ length: count }, (_, n) => {
    const note = scene.peer(n).replica.status().clockNote;
    return note && [Math.round(note.aheadMs / 60_000), note.isOurs ? 'ours' : 'differs'];
  });
const wallOf = (scene: Scene, index: number) => scene.peer(index).node.device.clock;

test.each([
  ['two hours slow', -2 * hourMs],
  ['days ahead', 5 * dayMs],
  ['in another century', 90 * 365 * dayMs],
])(
  '[SYNC94] of three devices, the one whose clock is %s is warned before anybody writes, until its clock is set',
  (_how, jumpMs) => {
    const scene = new Scene({ replicas: 3 });
    scene.run(2000);
    scene.world.wallTampered = true;
    wallOf(scene, 1).setWall({ jumpMs });
    scene.run(1000);
    expect(told(scene, 3)).toEqual([undefined, [jumpMs / 60_000, 'ours'], undefined]);
    // Stamps of what it writes stay ahead of clocks that were right all the time.
    scene.type(1, 'x');
    wallOf(scene, 1).correctWall();
    scene.run(1000);
    scene.type(1, 'y');
    scene.run(1000);
    expect(told(scene, 3)).toEqual([undefined, undefined, undefined]);
    scene.run(sendClockEveryMs);
    expect(told(scene, 3)).toEqual([undefined, undefined, undefined]);
  },
);

test('[SYNC94] two devices are both warned that their clocks differ, as soon as they connect', () => {
  const scene = new Scene({ replicas: 1 });
  scene.run(500);
  scene.add({ device: 1 });
  wallOf(scene, 1).setWall({ jumpMs: -2 * hourMs });
  scene.run(3000);
  expect(told(scene, 2)).toEqual([
    [120, 'differs'],
    [-120, 'differs'],
  ]);
  wallOf(scene, 1).correctWall();
  scene.run(1000);
  expect(told(scene, 2)).toEqual([undefined, undefined]);
});
