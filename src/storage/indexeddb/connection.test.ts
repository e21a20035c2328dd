import { deleteDB, openDB } from 'idb';
import { afterEach, expect, test, vi } from 'vitest';
import type { BatchId, DeviceId, ReplicaId, SpaceId } from '../../base/ids.ts';
import { IndexedDbFileStore } from './file-store.ts';
import { databaseNameOf, IndexedDbStore, schemaVersion } from './indexeddb-store.ts';
import { SeenStore } from './seen-store.ts';
import { ProfileStore } from './profile-store.ts';

const freshSpace = () => crypto.randomUUID().replaceAll('-', '') as SpaceId;
const replicaId = 'a'.repeat(32) as ReplicaId;
const headAt = (sequence: number, digit = String(sequence)) =>
  ({ heads: [{ replicaId, sequence, batchId: digit.repeat(64) as BatchId }], durability: 'strict' }) as const;

afterEach(() => vi.restoreAllMocks());

/** Runs `open`, and then closes the connections that it has made, as a browser would. */
async function disconnected<Store>(open: () => Promise<Store>): Promise<Store> {
  const spy = vi.spyOn(indexedDB, 'open');
  const store = await open();
  for (const { value } of spy.mock.results) (value as IDBOpenDBRequest).result.close();
  spy.mockRestore();
  return store;
}

const withLog = (spaceId: SpaceId) =>
  disconnected(async () => {
    const store = await IndexedDbStore.open(spaceId);
    await store.commit(headAt(1));
    return store;
  });

test('[DISK17] the stores of profile, meetings and files reconnect', async () => {
  const spaceId = freshSpace();
  const [profiles, met, files] = await disconnected(() =>
    Promise.all([ProfileStore.open(), SeenStore.open(spaceId), IndexedDbFileStore.open(spaceId)]),
  );
  await profiles.storeSpace({ spaceId, openedMs: 1 });
  expect(await profiles.space(spaceId)).toEqual({ spaceId, openedMs: 1 });
  const device = { deviceId: 'b'.repeat(32) as DeviceId, name: 'Bo', colour: 1, metMs: 1 };
  await met.store([device]);
  expect(await met.all()).toEqual([device]);
  expect(await files.load()).toEqual([]);
  for (const store of [profiles, met]) store.close();
  await files.close();
});

test.each([1, 2])('[DISK17] a log that ends at 1 takes batch %i after reconnecting', async sequence => {
  const store = await withLog(freshSpace());
  expect(await store.commit(headAt(sequence))).toEqual({ ok: true });
  expect((await store.load()).heads).toEqual(headAt(sequence).heads);
  store.close();
});

test('[DISK17] a log that another tab has continued meanwhile is not overwritten', async () => {
  const spaceId = freshSpace();
  const [store, other] = [await withLog(spaceId), await IndexedDbStore.open(spaceId)];
  await other.commit(headAt(2, 'f'));
  expect(await store.commit(headAt(2))).toMatchObject({ ok: false, reason: 'closed' });
  expect((await other.load()).heads).toEqual(headAt(2, 'f').heads);
  other.close();
});

test('[DISK17] a database that is gone is not made again, and a newer one is left alone', async () => {
  const [gone, newer] = [freshSpace(), freshSpace()];
  const stores = [await withLog(gone), await withLog(newer)];
  await deleteDB(databaseNameOf(gone));
  (await openDB(databaseNameOf(newer), schemaVersion + 1)).close();
  expect(await Promise.all(stores.map(store => store.commit(headAt(2))))).toMatchObject([
    { reason: 'closed' },
    { reason: 'outdated' },
  ]);
  expect((await indexedDB.databases()).map(({ name }) => name)).not.toContain(databaseNameOf(gone));
});

test('[DISK17] while no connection can be made commits say so, and the next one tries again', async () => {
  const store = await withLog(freshSpace());
  vi.spyOn(indexedDB, 'open').mockImplementationOnce(() => {
    throw new DOMException('Connection to Indexed Database server lost.', 'UnknownError');
  });
  expect(await store.commit(headAt(2))).toMatchObject({ ok: false, reason: 'disconnected' });
  expect(await store.commit(headAt(2))).toEqual({ ok: true });
  store.close();
});

test('[DISK17] several commits whose shared answer was lost can be tried again one by one', async () => {
  const spaceId = freshSpace();
  const opened = vi.spyOn(indexedDB, 'open');
  const store = await IndexedDbStore.open(spaceId);
  await store.commit(headAt(1));
  const commit = vi.spyOn(IDBTransaction.prototype, 'commit');
  commit.mockImplementationOnce(function (this: IDBTransaction) {
    this.commit();
    throw new DOMException('Connection to Indexed Database server lost.', 'UnknownError');
  });
  expect(await store.commit(headAt(2), headAt(3))).toMatchObject({ ok: false, reason: 'disconnected' });
  expect((await store.load()).heads).toEqual(headAt(3).heads);
  expect(opened).toHaveBeenCalledTimes(2);
  for (const sequence of [2, 3]) expect(await store.commit(headAt(sequence))).toEqual({ ok: true });
  expect((await store.load()).heads).toEqual(headAt(3).heads);
  store.close();
});

test('a read that the browser aborts fails for its caller, and for nobody else', async () => {
  const store = await IndexedDbStore.open(freshSpace());
  const begun = vi.spyOn(IDBDatabase.prototype, 'transaction');
  const unhandled = vi.fn();
  addEventListener('unhandledrejection', unhandled);
  const loading = store.load();
  (begun.mock.results[0]!.value as IDBTransaction).abort();
  await expect(loading).rejects.toMatchObject({ name: 'AbortError' });
  await store.load();
  removeEventListener('unhandledrejection', unhandled);
  expect(unhandled).not.toHaveBeenCalled();
  store.close();
});
