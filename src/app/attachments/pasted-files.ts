/** Text that is copied from another space links to that space's files. This browser has them, so they come along. */
import type { SpaceId } from '../../base/ids.ts';
import { fileLinks } from '../../space/files/address.ts';
import { IndexedDbFileStore } from '../../storage/indexeddb/file-store.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import { additionsOf } from './additions.ts';
import { showAdditions } from './attach.ts';
import { sessionAround } from './open-files.ts';
import { strings } from './strings.ts';

/** `from`: any element of the screen. `report` names the files that no space here has. */
export async function bringFiles(
  from: Element,
  text: string,
  report: (message: string) => void,
): Promise<void> {
  const session = sessionAround(from);
  if (session === undefined) return;
  const files = await session.files();
  const wanted = new Map(
    [...text.matchAll(fileLinks)].flatMap(([, label = '', id = '']) =>
      files.get(id) === undefined ? [[id, label.replace(/\\(.)/g, '$1')] as const] : [],
    ),
  );
  const bringFrom = async (spaceId: SpaceId): Promise<void> => {
    const store = await IndexedDbFileStore.open(spaceId);
    try {
      for (const { id } of (await store.load()).filter(isWhole)) {
        const name = wanted.get(id);
        if (name === undefined) continue;
        showAdditions(session);
        const added = await additionsOf(session).add(new File([await store.blob(id)], name));
        // A damaged copy has another id.
        if (added === undefined || added.id === id) wanted.delete(id);
        else added.delete();
      }
    } finally {
      await store.close();
    }
  };
  for (const spaceId of wanted.size === 0 ? [] : await IndexedDbFileStore.spaces())
    if (spaceId !== session.spaceId && wanted.size > 0) await bringFrom(spaceId);
  if (wanted.size > 0) report(strings.notBrought([...wanted.values()]));
}
