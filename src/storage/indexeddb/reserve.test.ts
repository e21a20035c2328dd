import { deleteDB } from 'idb';
import { expect, onTestFinished, test, vi } from 'vitest';
import { cdp } from 'vitest/browser';
import type { SpaceId } from '../../base/ids.ts';
import { IndexedDbFileStore } from './file-store.ts';
import { freeReserve } from './reserve.ts';

const mebibyte = 1024 * 1024;
const pieceBytes = 64 * 1024;
const hasReserve = async () => (await indexedDB.databases()).some(({ name }) => name === 'peerloom-reserve');

function setQuota(quota: { quotaSize?: number }): Promise<void> {
  const session = cdp() as unknown as { send(method: string, parameters: object): Promise<void> };
  return session.send('Storage.overrideQuotaForOrigin', { origin, ...quota });
}

/** A store with the first piece of a film, and so with the reserve. */
async function withFirstPiece() {
  await freeReserve();
  const spaceId = crypto.randomUUID() as SpaceId;
  const store = await IndexedDbFileStore.open(spaceId);
  onTestFinished(async () => {
    await store.close();
    await deleteDB(`peerloom-files-${spaceId}`);
  });
  await store.update('film', { type: 'begin', size: 1000 * pieceBytes, pieces: 1000, isPinned: true });
  let index = 0;
  const addPiece = async () =>
    (await store.update('film', { type: 'piece', index: index++, bytes: new Uint8Array(pieceBytes) })).type;
  expect([await addPiece(), await hasReserve()]).toEqual(['done', true]);
  return { store, addPiece };
}

test('only a failed write shows a full disk. It frees the reserve, and the next piece writes that again', async () => {
  const { store, addPiece } = await withFirstPiece();
  expect(await store.freeBytes()).toBe(Infinity);
  const put = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('', 'QuotaExceededError');
  });
  onTestFinished(() => put.mockRestore());
  expect([await addPiece(), await hasReserve()]).toEqual(['full', false]);
  put.mockRestore();
  expect([await addPiece(), await hasReserve()]).toEqual(['done', true]);
});

test('when files have used up a real quota, there is room for typing', { tags: 'rest' }, async () => {
  const { store, addPiece } = await withFirstPiece();
  const usage = async () => (await navigator.storage.estimate()).usage ?? 0;
  const quotaSize = (await usage()) + mebibyte;
  await setQuota({ quotaSize });
  onTestFinished(() => setQuota({}));
  // Chromium goes on with the room that it has promised, for up to half a minute.
  let outcome = await addPiece();
  for (; outcome === 'done'; outcome = await addPiece())
    await new Promise(resolve => setTimeout(resolve, 500));
  expect([outcome, await hasReserve()]).toEqual(['full', false]);
  await expect.poll(async () => quotaSize - (await usage())).toBeGreaterThan(8 * mebibyte);
  expect(await store.read('film', 0)).toHaveLength(pieceBytes);
});
