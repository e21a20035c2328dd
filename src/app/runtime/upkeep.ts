/** The lazy chunk that starts the background services of a space with several authors, whatever is on the screen. */
import type { BatchId, ReplicaId, SpaceId } from '../../base/ids.ts';
import { PersonsService } from '../../space/services/persons.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import type { SearchedStore } from '../../workspace/merge/merge-search.ts';
import { MergeService } from '../../workspace/merge/merge-service.ts';
import { mergeSessionOf } from '../../workspace/merge/session.ts';
import { Visitors } from '../people/visitors.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import type { LocalRaftGroup } from './local-raft-group.ts';

/** It outlives a reload, so that no merge is missed. */
export function searchedStoreOf(spaceId: SpaceId): SearchedStore {
  const key = `peerloom/searched/${spaceId}`;
  return {
    read: () => {
      const [clock, frontier] = JSON.parse(storedPreference(key) ?? '[[], []]') as [
        [ReplicaId, number][],
        BatchId[],
      ];
      return { clock: new Map(clock), frontier };
    },
    write: ({ clock, frontier }) => keepChoice(key, JSON.stringify([[...clock], frontier])),
  };
}

export interface Upkeep {
  readonly persons: PersonsService['copies'];
  readonly visitors: Visitors;
}

/** `changed`: called when either may answer differently. */
export function startUpkeep(
  session: SpaceSession & { readonly group: LocalRaftGroup },
  runtime: SpaceRuntime,
  changed: () => void,
): Upkeep {
  const { catalogue, group, spaceId } = session;
  const persons = new PersonsService(runtime, { catalogue, client: () => group.client, changed });
  // The app's own pages restore their undo history before the first edit.
  const pages = mergeSessionOf(runtime, documentId => session.pageOf(documentId));
  new MergeService(runtime, pages, searchedStoreOf(spaceId));
  return { persons: persons.copies, visitors: new Visitors(session, runtime, changed) };
}
