import { expect, test } from 'vitest';
import type { DeviceId, SpaceId } from '../../base/ids.ts';
import { forgetSpace } from './forget-space.ts';
import { mailboxNotesOf } from './mailbox-notes.ts';
import { SeenStore } from './seen-store.ts';

async function storeSpace() {
  const id = crypto.randomUUID().replaceAll('-', '') as SpaceId;
  const met = await SeenStore.open(id);
  await met.store([{ deviceId: 'd' as DeviceId, name: 'Ana', colour: 1, metMs: 1 }]);
  await mailboxNotesOf(id).update(() => 'notes');
  sessionStorage.setItem(`peerloom/undo/${id}/tab`, 'undo');
  const read = async () => [
    (await met.all().finally(() => met.close()))[0]?.name,
    await mailboxNotesOf(id).read(),
    sessionStorage.getItem(`peerloom/undo/${id}/tab`),
  ];
  return { id, read };
}

test('a removed space leaves nothing in the stores that it shares with others', async () => {
  const removed = await storeSpace();
  const kept = await storeSpace();
  await forgetSpace(removed.id, []);
  expect(await removed.read()).toEqual([undefined, undefined, null]);
  expect(await kept.read()).toEqual(['Ana', 'notes', 'undo']);
});
