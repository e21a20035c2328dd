/** The search after a merge needs deleted letters back, wherever this device got them from. */
import { expect, test, vi } from 'vitest';
import { editsIn, weavesOf } from '../../workspace/merge/text/read-weaves.ts';
import { replacementsIn } from '../../workspace/merge/text/replacements.ts';
import { Repair } from '../../workspace/merge/text/weave.ts';
import { heldBatches } from '../../replica/log/concurrent-batches.ts';
import { VirtualDevice } from '../../sim/year/device.ts';
import { copyLog } from '../backup/copy-log.ts';
import { feedBatches } from '../backup/ingest-backup.ts';
import { reopen, Scene } from './scene.testing.ts';

const origins = ['an erasure', 'a checkpoint', 'a checkpoint without its history', 'a backup'] as const;

test.for(origins)('replacements of text from %s compete', { tags: 'rest' }, origin => {
  const scene = new Scene();
  const { ana, world } = scene;
  world.longLogBatches = 16;
  return world.run(async () => {
    await ana.open();
    ana.append('Nets 120\n');
    await scene.settle();
    if (origin === 'an erasure') {
      expect(await ana.runtime.locks.eraseHistory('Ana')).toEqual({ ok: true });
      await scene.settle();
    }
    await scene.type(ana, 150);
    await scene.settle();
    const hasHistory = origin !== 'a checkpoint without its history';
    if (!hasHistory)
      vi.spyOn(ana.store, 'readPacks').mockRejectedValue(new DOMException('EIO', 'UnknownError'));
    const bo = new VirtualDevice(world, 'Bo', ana.runtime.locks.shareLink());
    bo.startsFromCheckpoint = origin.includes('checkpoint');
    bo.isLinking = origin !== 'a backup';
    await bo.open();
    if (!bo.isLinking) {
      const { replica, driver } = bo.runtime;
      const { backup } = await copyLog(ana.runtime);
      await feedBatches({ replica, driver, run: effects => driver.run(effects) }, [...backup.batches]);
      bo.isLinking = true;
    }
    await scene.settle(30_000);
    if (hasHistory) await reopen(bo);
    await scene.settle();

    // The version "150" needs the deleted "0" only where that can be read.
    ana.page.write([hasHistory ? { from: 6, to: 7, insert: '5' } : { from: 5, to: 8, insert: '150' }]);
    bo.page.write([{ from: 5, to: 8, insert: '185' }]);
    await scene.settle();
    const { replica } = bo.runtime;
    const edits = editsIn(heldBatches(replica.delivered), replica).get(bo.page.documentId)!;
    const search = () => weavesOf(bo.page.crdt(), edits, () => edits, replica);
    search();
    await scene.settle();
    const found = search()?.flatMap(({ recent }) =>
      replacementsIn(
        recent,
        { marks: new Set(), typos: new Set(), restored: new Set() },
        false,
        new Repair(),
      ),
    );
    expect(found?.flatMap(({ versions }) => versions.map(({ text }) => text)).sort()).toEqual(['150', '185']);
  });
});
