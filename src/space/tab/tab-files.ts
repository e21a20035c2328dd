/** What stores and moves a space's files in a page. */
import type { SpaceId } from '../../base/ids.ts';
import { FileNode } from '../../blobs/file-node.ts';
import { IndexedDbFileStore } from '../../storage/indexeddb/file-store.ts';
import type { FileEngine } from '../files/file-driver.ts';
import { sha256 } from '../files/hashing.ts';

export function tabFileEngine(spaceId: SpaceId): FileEngine {
  return { FileNode, sha256, openStore: () => IndexedDbFileStore.open(spaceId) };
}
