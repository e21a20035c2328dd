/** Computes what was merged after a disconnection, for the UI. */
import type { DocumentId } from '../../base/ids.ts';
import type { Divergence } from '../../replica/log/divergence.ts';
import type { Merge, MergedPage } from '../session/merge-session.ts';
import type { LocalDocuments } from './local-documents.ts';
import type { AuthorOf } from '../history/local-history.ts';
import { changesIn } from '../history/written.ts';
import type { WatchedMerge } from '../merge/merge-watch.ts';

export function mergeOf({ lanes, partitionedMs, joinedMs }: WatchedMerge, writerOf: AuthorOf): Merge {
  const all = [...lanes.mine, ...lanes.theirs];
  const others = changesIn(all.filter(({ texts }) => texts.length === 0));
  const beads = all.map(({ replicaId, wallMs }) => ({ ...writerOf(replicaId), wallMs }));
  return {
    mine: changesIn(lanes.mine),
    theirs: changesIn(lanes.theirs),
    others,
    partitionedMs,
    joinedMs,
    beads,
  };
}

export function mergedPages(lanes: Divergence, documents: LocalDocuments): Promise<readonly MergedPage[]> {
  const ids = new Set<DocumentId>([...lanes.mine, ...lanes.theirs].flatMap(({ texts }) => texts));
  return Promise.all(
    [...ids].map(async documentId => ({ documentId, text: await documents.merged(documentId, lanes) })),
  );
}
