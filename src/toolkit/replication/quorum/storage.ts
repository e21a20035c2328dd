/**
 * What a member of a quorum store has on disk. A key's homes are the N members that store it. A hint is a
 * copy that is held for an unreachable home.
 */
import type { MemberId } from '../../../consensus/member.ts';
import type { Version } from './versions.ts';

/** One write to a quorum member's storage. Pinned: stored by field name. */
export type QuorumChange =
  | { readonly type: 'incarnation'; readonly incarnation: number }
  /** Replaces the key's siblings. */
  | { readonly type: 'record'; readonly key: string; readonly versions: readonly Version[] }
  /** Replaces the hint; no versions delete it. */
  | {
      readonly type: 'hint';
      readonly home: MemberId;
      readonly key: string;
      readonly versions: readonly Version[];
    };

/** What a quorum member reads from its storage when it starts. Pinned: stored by field name. */
export interface StoredQuorum {
  /** Counts starts. */
  readonly incarnation: number;
  /** Keys whose home this member is, and its own writes to other keys. */
  readonly records: ReadonlyMap<string, readonly Version[]>;
  /** By home, then by key. No inner map is empty. */
  readonly hints: ReadonlyMap<MemberId, ReadonlyMap<string, readonly Version[]>>;
}

/** The stored state in memory. Applying every persisted change in order rebuilds it. */
export class MemoryQuorumStorage implements StoredQuorum {
  incarnation: number;
  readonly records: Map<string, readonly Version[]>;
  readonly hints = new Map<MemberId, Map<string, readonly Version[]>>();

  constructor(from?: StoredQuorum) {
    this.incarnation = from?.incarnation ?? 0;
    this.records = new Map(from?.records);
    for (const [home, hints] of from?.hints ?? []) this.hints.set(home, new Map(hints));
  }

  change(change: QuorumChange): void {
    if (change.type === 'incarnation') this.incarnation = change.incarnation;
    else if (change.type === 'record') this.records.set(change.key, change.versions);
    else {
      const hints = this.hints.get(change.home) ?? new Map<string, readonly Version[]>();
      if (change.versions.length > 0) hints.set(change.key, change.versions);
      else hints.delete(change.key);
      if (hints.size > 0) this.hints.set(change.home, hints);
      else this.hints.delete(change.home);
    }
  }
}
