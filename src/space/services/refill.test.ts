/** A disk that is emptied under a running replica, in virtual time. */
import { expect, test } from 'vitest';
import type { VirtualDevice } from '../../sim/year/device.ts';
import { reopen, Scene } from '../history/scene.testing.ts';
import type { ClearableDisk } from '../runtime/platform.ts';
import { MailboxService } from './mailbox.ts';
import { refillWhenCleared } from './refill.ts';

/** Empties the disk. Resolves with what the status said until it was filled again. */
async function clear({ world }: Scene, { disk, store, runtime }: VirtualDevice, meanwhile?: () => void) {
  const clearable: ClearableDisk = {
    get isCleared() {
      return disk.isFull;
    },
    refill: async (_profile, log, { agreement }) => {
      await world.sleep(500);
      await store.commit({ ...log, agreement });
      disk.isFull = false;
    },
  };
  Object.assign(runtime.platform.disk, { clearable });
  const changes: boolean[] = [];
  refillWhenCleared(runtime, isRefilled => changes.push(isRefilled));
  disk.isFull = true;
  for (const rows of Object.values(store.rows)) rows.clear();
  meanwhile?.();
  const shown = new Set<string>();
  for (let step = 0; step < 200 && changes.length < 2; step++) {
    if (changes.length === 1) shown.add(runtime.replica.status().pill.type);
    await world.sleep(50);
  }
  expect([changes, [...shown]]).toEqual([[false, true], ['not-kept']]);
}

function story(run: (scene: Scene) => Promise<void>, keys: number): Promise<void> {
  const scene = new Scene();
  scene.world.longLogBatches = 16;
  return scene.world.run(async () => {
    await scene.ana.open();
    await scene.type(scene.ana, keys);
    await scene.settle();
    await run(scene);
  });
}

test.each([5, 40, 400])(
  '[DISK20] %i keystrokes, and one that is typed meanwhile, survive a cleared disk and a reload',
  keys =>
    story(async scene => {
      const { ana } = scene;
      const { replicaId } = ana.runtime.replica;
      await clear(scene, ana, () => ana.append('b'));
      await reopen(ana);
      ana.append('c');
      await scene.settle();
      await reopen(ana);
      expect([ana.page.text(), ana.runtime.replica.replicaId]).toEqual([`${'a'.repeat(keys)}bc`, replicaId]);
    }, keys),
);

test.each(['a peer', 'the mailbox'])(
  '[DISK20] history that had left memory comes back from %s',
  { tags: 'rest' },
  source =>
    story(async scene => {
      const { ana } = scene;
      const mailbox = source === 'the mailbox' ? new MailboxService(ana.runtime) : undefined;
      mailbox?.setOn(true);
      const bo = mailbox ? undefined : await scene.join('Bo');
      await scene.settle(30_000);
      await clear(scene, ana);
      await mailbox?.sync();
      await scene.settle(30_000);
      expect(ana.runtime.replica.status().lost).toBe(0);
      await bo?.runtime.close();
      await ana.runtime.close();
      // Without a checkpoint, only the whole log gives the text.
      ana.store.rows.snapshot.clear();
      await ana.open();
      expect(ana.page.text()).toBe('a'.repeat(400));
    }, 400),
);
