import { cp } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { useSpaces } from '../spaces.testing.ts';

const { open, folderOf } = useSpaces();

// One run in between leaves a log that continues the backup's, and so nothing is missing.
test.each([
  [1, ['a', 'b', 'later']],
  [2, ['a', 'later']],
  [3, ['a', 'later']],
])(
  'a backup that is copied over its folder after %i runs keeps its store',
  { tags: 'rest' },
  async (runs, expected) => {
    const name = `runs-${runs}`;
    const first = await open(name, { store: true, signaling: [] });
    const { link } = first;
    const reopen = () => open(name, { link, store: true, signaling: [] });
    await first.store.transact(tx => tx.put('a', 'x'.repeat(30_000)));
    await first.close();
    await cp(folderOf(name), folderOf(`${name}-backup`), { recursive: true });
    for (const key of ['b', 'c', 'd'].slice(0, runs)) {
      const space = await reopen();
      await space.store.transact(tx => tx.put(key, 'y'.repeat(30_000)));
      await space.close();
    }
    await cp(folderOf(`${name}-backup`), folderOf(name), { recursive: true });
    const { store } = await reopen();
    await expect.poll(() => store.takeOver()).toEqual({ ok: true });
    await store.transact(tx => tx.put('later', 1));
    expect([...(await store.list('')).keys()]).toEqual(expected);
  },
);
