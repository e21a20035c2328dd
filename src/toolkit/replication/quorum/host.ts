/** The public types of a quorum store, and what its parts share. */
import type { ReadonlyVectorClock } from '../../../clocks/vector-clock.ts';
import type { Effect, Outbox } from '../outbox.ts';
import type { Settings } from './config.ts';
import type { QuorumMessage } from './messages.ts';
import type { Placement } from './placement.ts';
import type { QuorumChange, StoredQuorum } from './storage.ts';

/** What a client has seen of a key. A write with it replaces exactly that. */
export interface CausalContext {
  readonly key: string;
  readonly clock: ReadonlyVectorClock;
}

/** Without a context, a write replaces nothing and becomes a sibling. */
export type QuorumRequest =
  | { readonly type: 'read'; readonly key: string }
  | {
      readonly type: 'write';
      readonly key: string;
      readonly value: Uint8Array;
      readonly context?: CausalContext | undefined;
    }
  | { readonly type: 'delete'; readonly key: string; readonly context: CausalContext };

/** The values and causal context that a quorum returned, or why there was none. */
export type QuorumOutcome =
  /** The siblings; none if the key is absent or deleted. After a write, those at the coordinator. */
  | { readonly ok: true; readonly values: readonly Uint8Array[]; readonly context: CausalContext }
  /** A write that fails like this is not rolled back, and may still spread. */
  | {
      readonly ok: false;
      readonly reason: 'too-few-replies' | 'too-few-homes';
      readonly wanted: number;
      readonly had: number;
    }
  /** Nothing was done. For too many siblings: read the key, and write with that context. */
  | { readonly ok: false; readonly reason: 'too-many-siblings' | 'overloaded' };

/** What a quorum member asks its host to do. */
export type QuorumEffect = Effect<QuorumChange, QuorumOutcome>;

export interface Host {
  readonly settings: Settings;
  readonly placement: Placement;
  /** Ahead of the disk by the changes in the outbox. */
  readonly state: StoredQuorum;
  readonly outbox: Outbox<QuorumChange, QuorumMessage, QuorumOutcome>;
  /** Applies a change to `state`, and persists it. */
  change(change: QuorumChange): void;
}
