/** What stores and moves a space's files in a page. */
import type { SpaceId } from '../../base/ids.ts';
import { IndexedDbFileStore } from '../../storage/indexeddb/file-store.ts';
import type { FileEngine } from '../files/file-driver.ts';
import { Running } from '../files/running.ts';

export function tabFileEngine(spaceId: SpaceId): FileEngine {
  return { Running, openStore: () => IndexedDbFileStore.open(spaceId) };
}
