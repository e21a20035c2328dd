/** What the sync protocol needs from its replica. */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import type { TraceEvent } from '../../base/trace.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Lane } from '../../net/transport.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import type { MerkleTree } from '../../sync/merkle-tree.ts';
import type { SyncMessage } from '../../sync/messages.ts';
import type { Effect, Token } from '../effects.ts';
import type { LinkTableContext } from './link-table.ts';
import type { Link } from './peers.ts';
import type { Past } from './past.ts';
import type { Presence } from './presence.ts';
import type { History } from '../history/history.ts';

export interface ExchangeContext {
  readonly replicaId: ReplicaId;
  /** Our name on the signaling server and in our membership record. */
  readonly session: string;
  readonly crypto: Crypto;
  readonly log: BatchLog;
  readonly durable: ReadonlyVectorClock;
  /** The ids of what `durable` covers. */
  readonly merkleTree: MerkleTree;
  /** The stored batches that no other builds on. */
  readonly heads: ReadonlySet<BatchId>;
  /** Replaces `merkleTree` once the log is long. */
  readonly history?: () => History | undefined;
  /** Packs (compressed runs of batches) from this peer are still being checked. */
  readonly isUnpacking?: (peer: ReplicaId | undefined) => boolean;
  readonly presence: Presence;
  readonly past: Past;
  nowMs(): number;
  wallMs(): number;
  newToken(): Token;
  emit(effect: Effect): void;
  trace(event: TraceEvent): void;
  refuse(reason: string, from: ReplicaId | undefined): void;
  /** Submits the batches of one message. Returns them decoded but unverified; undefined if malformed. */
  received(batches: readonly Uint8Array[], from: ReplicaId): readonly (Batch | undefined)[];
  /** In a restricted space: our valid access records, and those that a peer sends ahead of their logs. */
  records(): readonly { readonly batch: Batch }[];
  /** An admin has erased the space's history, and our log still has it. None of it may be sent (ERASE3). */
  isBehind?(): boolean;
  recordsCame(batches: readonly Uint8Array[]): void;
  acknowledged(peer: ReplicaId, clock: ReadonlyVectorClock): void;
  /** Hands a message to the Raft group. False if it is not a Raft group message. */
  agreed(peer: ReplicaId, bytes: Uint8Array): boolean;
  verifyingBytes(): number;
  /** Our calls to membership about links, and its answers. */
  readonly members: LinkTableContext['members'] & {
    message(peer: ReplicaId, bytes: Uint8Array): void;
    roundTripMsTo(peer: ReplicaId): number | undefined;
    /** Ourselves included. */
    readonly presentCount: number;
    /** Known for a member that is there. */
    memberOf(peer: ReplicaId): { readonly session: string; readonly deviceKey: Uint8Array } | undefined;
    /** The members that we keep links with. */
    readonly active: ReadonlySet<ReplicaId>;
  };
}

/** Encodes and sends a message. `routine` lets it wait for the next heartbeat (`bundler.ts`). */
export type Send = (link: Link, lane: Lane, message: SyncMessage, routine?: string) => void;
