/** Computes what was merged after a disconnection, for the UI. */
import type { Merge } from '../session/merge-session.ts';
import type { AuthorOf } from '../history/moments.ts';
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
