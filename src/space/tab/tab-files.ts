/** What stores and moves a space's files in a page. */
import type { SpaceId } from '../../base/ids.ts';
import { IndexedDbFileStore, type Election } from '../../storage/indexeddb/file-store.ts';
import type { FileEngine } from '../files/file-driver.ts';
import { Running } from '../files/running.ts';
import { aborted, acquire } from '../runtime/frozen-tabs.ts';
import { Jobs } from '../runtime/jobs.ts';
import { thisTab } from './this-tab.ts';

const election: Election = (name, elected, signal) =>
  void new Jobs(thisTab, signal).retry('electing the tab that places files', async () => {
    for (;;) {
      const { stolen } = await acquire(thisTab, name, signal);
      elected(true);
      await aborted(stolen);
      elected(false);
    }
  });

export function tabFileEngine(spaceId: SpaceId): FileEngine {
  return { Running, openStore: () => IndexedDbFileStore.open(spaceId, election) };
}
