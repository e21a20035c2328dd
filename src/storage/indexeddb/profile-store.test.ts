import { deleteDB } from 'idb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { SpaceId } from '../../base/ids.ts';
import { ProfileStore } from './profile-store.ts';

const spaceId = 'ab'.repeat(16) as SpaceId;
const space = { spaceId, secret: new Uint8Array(32).fill(7), openedMs: 5 };

let store: ProfileStore;
const reopened = async (): Promise<ProfileStore> => {
  store.close();
  await deleteDB('peerloom');
  return (store = await ProfileStore.open());
};

// Other tests open spaces at the same address.
beforeEach(async () => {
  localStorage.clear();
  await deleteDB('peerloom');
});
afterEach(async () => {
  localStorage.clear();
  await reopened();
});

test('spaces and their last viewed position survive reopening the database; the right to found a Raft group does not', async () => {
  store = await ProfileStore.open();
  await store.storeSpace({ ...space, founds: true });
  const place = { lastDocument: 'cd'.repeat(16) as never, name: 'Ours', documents: 1 };
  await store.storePosition(spaceId, place);
  expect(await store.spaces()).toEqual([{ ...space, place, founds: true }]);
  expect(await (await reopened()).spaces()).toEqual([{ ...space, place }]);
});

test('[SYNC132] saving the viewed position is postponed for an edit, and the newest position is stored afterwards', async () => {
  const profiles = await ProfileStore.open();
  store = profiles;
  await profiles.storeSpace(space);
  const storedName = async () => (await profiles.space(spaceId))?.place?.name;
  const interrupted = async (...names: string[]) => {
    const writes = names.map(name =>
      profiles.storePosition(spaceId, { lastDocument: 'cd'.repeat(16) as never, name, documents: 1 }),
    );
    profiles.postponePosition(spaceId);
    const meanwhile = await storedName();
    await Promise.all(writes);
    return [meanwhile, await storedName()];
  };
  expect(await interrupted('P')).toEqual(['P', 'P']);
  expect(await interrupted('Pl', 'Pla', 'Plan')).toEqual(['P', 'Plan']);
  expect((await (await reopened()).space(spaceId))?.place?.name).toBe('Plan');
});

test('unreadable entries in the localStorage copy of the list of spaces are ignored', async () => {
  store = await ProfileStore.open();
  await store.storeSpace(space);
  localStorage.setItem('peerloom/space/torn', '{"secret":"0');
  localStorage.setItem('peerloom/space/other', '{"secret":5}');
  localStorage.setItem('peerloom/space/none', 'null');
  expect(await (await reopened()).spaces()).toEqual([space]);
});

test('[DISK17] a name that the database refuses outlasts an earlier write that is still under way', async () => {
  store = await ProfileStore.open();
  const earlier = store.setProfile({ name: 'Ana', colour: 1 });
  const refusing = vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementationOnce(() => {
    throw new DOMException('', 'UnknownError');
  });
  await expect(store.setProfile({ name: 'Ana María', colour: 1 })).rejects.toThrow();
  refusing.mockRestore();
  await earlier;
  expect(await store.profile()).toMatchObject({ name: 'Ana María' });
});
