/**
 * The store port: where a space's batches live on one device. All tabs of a device share one store
 * per space; each replica writes only its own head, and batches are immutable, so tabs never
 * overwrite each other.
 *
 * A commit is one atomic transaction. `strict` asks the disk to have it before the promise
 * resolves. It is used for everything that is sent or acknowledged as ours (persist before send).
 * `relaxed` survives a crash of the browser, but perhaps not a power cut. It is used for batches
 * that another device already holds.
 */
import type { BatchId, ReplicaId } from '../base/ids.ts';

/**
 * The position of a batch among all batches of a store: by replica, then by sequence, then (for a fork) by
 * id.
 */
export interface BatchKey {
  readonly replicaId: ReplicaId;
  /** 0 for the certificate, then one more for each batch. */
  readonly sequence: number;
  readonly batchId: BatchId;
}

export interface StoredBatch extends BatchKey {
  /** The signed batch as it travels. */
  readonly bytes: Uint8Array;
}

/** The end of a log that this device writes. */
export interface Head {
  readonly replicaId: ReplicaId;
  readonly sequence: number;
  readonly batchId: BatchId;
}

/** A batch of ours that no other device is known to hold. */
export interface OutboxRow {
  readonly replicaId: ReplicaId;
  readonly sequence: number;
}

/**
 * A snapshot: the documents after the batches that `clock` counts, so that opening need not replay these. A
 * snapshot never goes beyond the log beside it. It is written, strict, once all of those batches are there,
 * and a flush covers everything written before it.
 */
export interface Snapshot {
  /** For each log, how many of its batches are in the state. */
  readonly clock: ReadonlyMap<ReplicaId, number>;
  /** Only the writer understands it (src/replica/disk/snapshot.ts). */
  readonly state: Uint8Array;
}

/**
 * What a member of the space's Raft group has written (src/replica/raft-group/rows.ts). To a store, keys and
 * values are just bytes.
 */
export interface AgreementRow {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** A record that differs from what was written. Its content is not returned. */
export type DamagedRecord =
  | ({ readonly kind: 'batch' } & BatchKey)
  | { readonly kind: 'head'; readonly replicaId: ReplicaId }
  | ({ readonly kind: 'outbox' } & OutboxRow)
  | { readonly kind: 'snapshot' }
  | { readonly kind: 'agreement'; readonly key: Uint8Array }
  /** Not even its key can be read. */
  | { readonly kind: 'unknown' };

export interface StoredSpace {
  /**
   * By replica, then by sequence, ascending. If two batches have one sequence number (a fork), both
   * are here.
   */
  readonly batches: readonly StoredBatch[];
  readonly heads: readonly Head[];
  /**
   * Damaged rows are included: it does no harm if one batch too many counts as not yet elsewhere.
   */
  readonly outbox: readonly OutboxRow[];
  /** Undefined if there is none, if it is damaged, or if it was not asked for. */
  readonly snapshot: Snapshot | undefined;
  /** By key, ascending. */
  readonly agreement: readonly AgreementRow[];
  /** The keys of all packs, whose batches are not among `batches`. Undefined if there are none. */
  readonly packs?: readonly string[] | undefined;
  /** What is missing or incomplete above, because its record is damaged. */
  readonly damaged: readonly DamagedRecord[];
}

/** Some records, read again. */
export type ScrubStep =
  | {
      readonly ok: true;
      /** The batches that were found whole, in order. */
      readonly whole: readonly StoredBatch[];
      readonly damaged: readonly DamagedRecord[];
      /** Where to continue; undefined at the end. */
      readonly next: BatchKey | undefined;
    }
  | { readonly ok: false; readonly reason: 'closed' | 'failed' };

export interface StoreTransaction {
  readonly batches?: readonly StoredBatch[];
  readonly heads?: readonly Head[];
  readonly outbox?: readonly OutboxRow[];
  /** Outbox rows to remove: another device has these. */
  readonly settled?: readonly OutboxRow[];
  /** Replaces the last one; null removes it. */
  readonly snapshot?: Snapshot | null;
  readonly agreement?: readonly AgreementRow[];
  /** Keys of the Raft group's rows to remove. */
  readonly forgotten?: readonly Uint8Array[];
  /** Packs, and their inner signatures. To a store, a key is any hex string. */
  readonly packs?: readonly { readonly key: string; readonly bytes: Uint8Array }[];
  /** Batches to remove: one of `packs` holds them. */
  readonly packed?: readonly BatchKey[];
  readonly droppedPacks?: readonly string[];
  /** What has been removed must also leave the files, where the store controls them (ERASE21). */
  readonly purges?: boolean;
  /** In a store that tabs share, it fails as `closed` unless this is the store's token (AGREE36). */
  readonly fencingToken?: number | undefined;
  readonly durability: 'strict' | 'relaxed';
}

/**
 * `full`: the disk or the origin's quota is exhausted. What was stored stays readable, and a later commit may
 * succeed. `outdated`: a newer version in another tab has taken the store over. `closed`: it was closed for
 * good. `disconnected`: the browser has dropped the connection, and the next commit tries a new one.
 * `failed`: anything else. A transaction that did not commit changed nothing; after `disconnected` it may
 * have committed, and repeating it does no harm.
 */
export type StoreFailure = 'full' | 'outdated' | 'closed' | 'disconnected' | 'failed';
export type CommitResult =
  | { readonly ok: true }
  | { readonly ok: false; readonly reason: StoreFailure; readonly cause?: unknown };

export interface Store {
  /** Everything that was stored, except the snapshot. */
  load(): Promise<StoredSpace>;
  /**
   * The snapshot, only the batches beyond it, and at least the first outbox row of each log. If
   * there is no whole snapshot, every batch.
   */
  resume(): Promise<StoredSpace>;
  /**
   * Reads up to `recordsMax` batches again, those that follow `after`; from the beginning, and the heads and
   * the outbox first, when that is undefined. The Raft group's rows are not among them: its member has them
   * all in memory, and reads them when it starts. Never rejects.
   */
  scrub(after: BatchKey | undefined, recordsMax: number): Promise<ScrubStep>;
  /** Never rejects. Commits take effect in the order of the calls. */
  commit(transaction: StoreTransaction): Promise<CommitResult>;
  close(): void;
}

/** Apart from `Store`, since only a long log needs it. Both reject if the disk does not answer. */
export interface PackReader {
  packKeys(): Promise<readonly string[]>;
  /** Undefined for one that is missing or damaged. */
  readPacks(keys: readonly string[]): Promise<readonly (Uint8Array | undefined)[]>;
  /** Prompts the database to free the space of deleted records. */
  readonly reclaim?: (() => Promise<void>) | undefined;
}

export function isEmpty({ batches, heads, snapshot, damaged, packs }: StoredSpace): boolean {
  return batches.length + heads.length + damaged.length === 0 && (snapshot ?? packs) === undefined;
}
