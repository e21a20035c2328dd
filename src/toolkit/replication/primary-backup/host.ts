/** The public types of a replica, and what its parts share. */
import type { Effect, Outbox } from '../outbox.ts';
import type { Settings } from './config.ts';
import type { Lease } from './lease.ts';
import type { ReplicaMessage } from './messages.ts';
import type { MemoryReplicaStorage, ReplicaChange } from './storage.ts';
import type { Role, View } from './view.ts';

/** A client's request to a `PrimaryBackup` replica. */
export type ReplicaRequest =
  | { readonly type: 'read' | 'delete'; readonly key: string }
  | { readonly type: 'write'; readonly key: string; readonly value: Uint8Array };

/** The answer to a `ReplicaRequest`. */
export type ReplicaOutcome =
  /** `value` is what a read found; undefined for an absent key, and after a write. */
  | { readonly ok: true; readonly value: Uint8Array | undefined }
  /** A write that is `in-doubt` may have taken effect, or may yet. After the others, nothing was done. */
  | { readonly ok: false; readonly reason: 'in-doubt' | 'unavailable' | 'overloaded' };

/** What `PrimaryBackup` asks its host to do. */
export type ReplicaEffect = Effect<ReplicaChange, ReplicaOutcome>;

export interface Host {
  readonly settings: Settings;
  /** Ahead of the disk by the changes in the outbox. */
  readonly state: MemoryReplicaStorage;
  readonly outbox: Outbox<ReplicaChange, ReplicaMessage, ReplicaOutcome>;
  readonly lease: Lease;
  view: View;
  role: Role;
  /** Applies a change to `state`, and persists it. */
  change(change: ReplicaChange): void;
  /** Notes that all serving replicas have the entries up to `sequence`. */
  commit(sequence: number): void;
}

/** Whether the replica is certain that no write can commit without it. */
export const isServing = ({ role, lease }: Host): boolean => role.state === 'serving' && lease.isHeld;
