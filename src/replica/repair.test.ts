import { expect, test } from 'vitest';
import { toHex } from '../base/bytes.ts';
import { SeededRandom } from '../base/random.ts';
import { Scene } from '../sim/sync/scene.ts';
import { damage } from '../storage/damage.testing.ts';
import { recordKinds } from '../storage/records.ts';
import { scrubEveryMs } from './disk/scrubber.ts';

const perRound = 500;

test(
  '[SYNC44] 10,000 flips and cuts of stored values: all are found, all are repaired from a peer, none is silently wrong',
  { tags: 'slow' },
  () => {
    const scene = new Scene({ replicas: 2 });
    scene.run(3000);
    const random = new SeededRandom(3);
    for (let edit = 0; edit < perRound + 20; edit++) {
      scene.type(edit % 50 === 0 ? 0 : 1, `${String(edit)} `, random.below(scene.textOf(1).length + 1));
      scene.run(50);
    }
    expect(scene.converge()).toBeDefined();
    const { node, disk } = scene.peer(0);
    const text = scene.textOf(0);
    const root = toHex(scene.peer(1).replica.durableRoot);
    let damaged = 0;
    for (let round = 0; damaged < 10_000; round++) {
      scene.crash(0);
      node.device.damaged = true;
      disk.sync();
      const rows = disk.synced('batch');
      const spared = new Set(Array.from({ length: rows.length - perRound }, () => random.below(rows.length)));
      let here = 0;
      for (const [n, { key, record }] of rows.entries()) {
        if (spared.has(n)) continue;
        disk.overwrite('batch', key, damage(record, random));
        here++;
      }
      for (const kind of recordKinds)
        for (const { key, record } of kind === 'batch' || random.below(2) === 0 ? [] : disk.synced(kind))
          if (record.length > 0) disk.overwrite(kind, key, damage(record, random));
      scene.open(0);
      // None of them is accepted, and nothing that builds on one is shown before it is back.
      const { refusals } = scene.peer(0).replica;
      expect(refusals.get('stored batch damaged')).toBe(here);
      expect(scene.peer(0).replica.status().lost).toBe(here);
      damaged += here;
      expect(scene.converge(60_000)).toBeDefined();
      scene.run(1000);
      expect(scene.textOf(0)).toBe(text);
      expect(scene.peer(0).replica.status().lost).toBe(0);
      expect(toHex(scene.peer(0).replica.durableRoot)).toBe(toHex(scene.peer(1).replica.durableRoot));
      disk.sync();
      const whole = disk.load();
      expect(whole.damaged.filter(({ kind }) => kind === 'batch')).toEqual([]);
    }
    expect(damaged).toBeGreaterThanOrEqual(10_000);
    // It may have gone on under another name each time. The certificates of these names are all that
    // has been added.
    expect(toHex(scene.peer(1).replica.durableRoot)).not.toBe(root);
  },
);

test('[SYNC44] a record that is corrupted while the replica runs is found by the background scrub and written again', () => {
  const scene = new Scene({ replicas: 1 });
  scene.run(1000);
  for (let edit = 0; edit < 40; edit++) {
    scene.type(0, 'a');
    scene.run(50);
  }
  scene.run(1000);
  const { disk } = scene.peer(0);
  disk.sync();
  const random = new SeededRandom(5);
  const before = disk.synced('batch');
  for (const { key, record } of before.slice(1)) disk.overwrite('batch', key, damage(record, random));
  scene.run(2 * scrubEveryMs + 2000);
  disk.sync();
  expect(disk.load().damaged).toEqual([]);
  expect(disk.synced('batch').map(({ record }) => toHex(record))).toEqual(
    before.map(({ record }) => toHex(record)),
  );
});
