/** Under a real quota. */
import { deleteDB } from 'idb';
import { expect, onTestFinished, test } from 'vitest';
import { cdp } from 'vitest/browser';
import type { SpaceId } from '../../base/ids.ts';
import { IndexedDbFileStore } from './file-store.ts';
import { freeReserve } from './reserve.ts';

const mebibyte = 1024 * 1024;
const hasReserve = async () => (await indexedDB.databases()).some(({ name }) => name === 'peerloom-reserve');

function setQuota(quota: { quotaSize?: number }): Promise<void> {
  const session = cdp() as unknown as { send(method: string, parameters: object): Promise<void> };
  return session.send('Storage.overrideQuotaForOrigin', { origin, ...quota });
}

test('files fill the disk until a write fails, and then there is room for typing', async () => {
  await freeReserve();
  const { usage = 0 } = await navigator.storage.estimate();
  const quotaSize = usage + 24 * mebibyte;
  await setQuota({ quotaSize });
  const spaceId = crypto.randomUUID() as SpaceId;
  const store = await IndexedDbFileStore.open(spaceId);
  onTestFinished(async () => {
    await Promise.all([setQuota({}), store.close()]);
    await deleteDB(`peerloom-files-${spaceId}`);
  });
  expect(await store.freeBytes()).toBe(Infinity);
  await store.update('film', { type: 'begin', size: 64 * mebibyte, pieces: 64, isPinned: true });
  const add = (index: number) =>
    store.update('film', { type: 'piece', index, bytes: new Uint8Array(mebibyte) });
  expect([(await add(0)).type, await hasReserve()]).toEqual(['done', true]);
  let index = 1;
  let result = await add(index);
  while (result.type === 'done') result = await add(++index);
  expect([result.type, await hasReserve()]).toEqual(['full', false]);
  expect(index).toBeGreaterThan(4);
  await expect
    .poll(async () => quotaSize - ((await navigator.storage.estimate()).usage ?? 0))
    .toBeGreaterThan(12 * mebibyte);
  expect(await store.read('film', 0)).toHaveLength(mebibyte);
});
