/** What both sides wrote during a partition, for the screen that shows the merge. */
import type { DocumentId } from '../../base/ids.ts';
import type { ApartRange } from '../../replica/documents/text-timeline.ts';
import type { Profile } from '../../replica/peers/profile.ts';

/** A change made on either side of a partition. */
export interface Bead {
  readonly self: boolean;
  readonly profile: Profile;
  readonly wallMs: number;
}

/** `merges.ts` reads it. */
export interface MergedPage {
  readonly documentId: DocumentId;
  readonly text: readonly ApartRange[];
}

/** What this tab wrote while it reached nobody, and what the others wrote meanwhile. */
export interface Merge {
  readonly mine: number;
  readonly theirs: number;
  /** How many changes of both sides are in something other than the text of a page. */
  readonly others: number;
  /** Milliseconds since 1970. */
  readonly partitionedMs: number;
  readonly joinedMs: number;
  readonly beads: readonly Bead[];
}
