import { expect, test } from 'vitest';
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import { clockDriftMaxMs } from '../../base/limits.ts';
import { epochMs } from '../../sim/device-clock.ts';
import { Scene } from '../../sim/sync/scene.testing.ts';
import { clockNoteOf, validForMs, sendClockEveryMs } from './clock-offsets.ts';
import { Author, Lone } from '../lone.testing.ts';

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

/**
 * A replica that is linked with `count` authors on other devices. They are peers of earlier
 * versions, which do not say their time.
 */
function among(count: number): { lone: Lone; authors: Author[] } {
  const lone = new Lone();
  const authors = Array.from({ length: count }, (_, n) => new Author(n + 1));
  for (const [n, author] of authors.entries()) {
    lone.attachNetwork(`link ${String(n)}`, author.replicaId);
    lone.batches(`link ${String(n)}`, author.certificate());
  }
  lone.sent.length = 0;
  return { lone, authors };
}

test('[SYNC94] a peer that sends no time, and whose timestamps are far ahead, is warned periodically of its offset, and nobody else is', () => {
  const { lone, authors } = among(2);
  const [wrong] = authors;
  const writes = (how: 'push' | 'batches') => {
    if (wrong === undefined) return;
    wrong.stampMs = epochMs + lone.nowMs + hourMs;
    const { bytes } = wrong.write('x');
    lone.receive(
      'link 0',
      how === 'push' ? { type: 'push', batch: bytes } : { type: 'batches', batches: [bytes] },
    );
  };
  // What was asked for may be old, and its author's clock may be right by now.
  writes('batches');
  expect(lone.sentOf('ahead')).toEqual([]);
  for (let n = 0; n < 3; n++) writes('push');
  expect(lone.sent.filter(({ message }) => message.type === 'ahead').map(({ linkId }) => linkId)).toEqual([
    'link 0',
  ]);
  expect(lone.sentOf('ahead')[0]?.byMs).toBe(hourMs);
  expect(lone.replica.status().clockNote).toEqual({ aheadMs: -hourMs, isOurs: false });
});

test('[SYNC94] what peers that send no time report about our timestamps counts for as long as they keep reporting it', () => {
  const { lone } = among(3);
  lone.edit([{ from: 0, to: 0, insert: 'x' }]);
  const ahead = () => {
    const note = lone.replica.status().clockNote;
    return note && Math.round(note.aheadMs / hourMs);
  };
  for (const link of ['link 0', 'link 1', 'link 2']) lone.receive(link, { type: 'ahead', byMs: 2 * hourMs });
  expect(ahead()).toBe(2);
  // Nobody falls silent, and nobody says it again.
  for (const untilMs = lone.nowMs + validForMs; lone.nowMs < untilMs;) {
    for (let n = 0; n < 3; n++) lone.step({ type: 'alive', linkId: `link ${String(n)}` });
    lone.pass(1000);
  }
  expect(ahead()).toBeUndefined();
});

test('[SYNC93] a batch counts as on each device that acknowledged it, and on ours once it is stored', () => {
  const { lone, authors } = among(2);
  lone.edit([{ from: 0, to: 0, insert: 'mine' }]);
  lone.pass(100);
  const own = lone.replica.delivered.at(-1);
  const copies = () => own && lone.replica.copiesOf(own.id);
  expect(copies()).toEqual({ holding: 1, known: 3 });
  const clock = new Map([[lone.replica.replicaId, 2]]);
  lone.clockOf('link 0', clock);
  expect(copies()).toEqual({ holding: 2, known: 3 });
  lone.clockOf('link 1', new Map([[lone.replica.replicaId, 1]]));
  expect(copies()).toEqual({ holding: 2, known: 3 });
  lone.clockOf('link 1', clock);
  expect(copies()).toEqual({ holding: 3, known: 3 });
  const [author] = authors;
  lone.disk = { ok: false, reason: 'full' };
  const theirs = author?.write('theirs');
  if (theirs !== undefined) lone.batches('link 0', theirs);
  expect(theirs && lone.replica.copiesOf(theirs.id)).toEqual({ holding: 0, known: 3 });
});
