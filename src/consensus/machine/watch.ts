/**
 * A watch tells every change in a range of keys from a revision on, in order, none twice and none
 * left out. The watcher pulls, so one that is slow or asleep holds nothing up and grows no queue.
 * If its history was compacted before it came, it is told so, and reads again.
 */
import type { KeyRange, Version } from './commands.ts';
import type { Revisions } from './revisions.ts';

/** A watch's next changes, unless compaction has dropped them. */
export type Watched =
  | { readonly ok: true; readonly changes: readonly Version[] }
  | { readonly ok: false; readonly reason: 'compacted'; readonly compactedRevision: number };

/** A cursor over the changes of a key range, in revision order. */
export class Watch {
  readonly #range: KeyRange;
  #upTo: number;

  /** The first change that it tells has the revision `from` or a later one. */
  constructor(range: KeyRange, from: number) {
    this.#range = range;
    this.#upTo = from - 1;
  }
  /** It has told everything up to this revision. */
  get toldUpTo(): number {
    return this.#upTo;
  }
  /** What has come since, in whole revisions, until there are `atLeast` changes. */
  take(revisions: Revisions, atLeast = 256): Watched {
    // A member that restored an older snapshot may not have come this far again yet.
    if (this.#upTo >= revisions.revision) return { ok: true, changes: [] };
    const told = revisions.changesAfter(this.#upTo, this.#range, atLeast);
    if (!told.ok) return { ok: false, reason: 'compacted', compactedRevision: revisions.compactedRevision };
    this.#upTo = told.upTo;
    return { ok: true, changes: told.changes };
  }
}
