import { afterEach, expect, test } from 'vitest';
import type { SpaceId } from '../../base/ids.ts';
import { forgetSpace } from './forget-space.ts';
import { forgetMailboxNotes, mailboxNotesOf } from './mailbox-notes.ts';
import { ProfileStore } from './profile-store.ts';

const [gone, kept] = ['1f', '2f'].map(digits => digits.repeat(16)) as [SpaceId, SpaceId];

afterEach(async () => {
  await forgetMailboxNotes(kept);
  localStorage.clear();
});

test('a removed space loses its record and its mailbox notes, and another space keeps its notes', async () => {
  const profiles = await ProfileStore.open();
  await profiles.keepSpace({ spaceId: gone, secret: new Uint8Array(32), openedMs: 1 });
  for (const spaceId of [gone, kept]) await mailboxNotesOf(spaceId).update(() => 'read up to 7');
  await forgetSpace(gone, []);
  const left = [
    await profiles.space(gone),
    await mailboxNotesOf(gone).read(),
    await mailboxNotesOf(kept).read(),
  ];
  profiles.close();
  expect(left).toEqual([undefined, undefined, 'read up to 7']);
});
