/**
 * What an exchange with a mailbox needs from the world. The exchange is written as generators that
 * yield whatever a port returns. A tab awaits that value; the simulator's ports answer at once, and
 * it may abandon a generator at any yield, which is a crash.
 */
import type { BatchId, ReplicaId, SpaceId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Backup } from '../../sync/backup.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Numbered } from '../../sync/branches.ts';
import type { Deliveries } from '../../sync/delivery-order.ts';
import type { MailboxKeys } from './keys.ts';
import type { Answer, Refusal, Request } from './messages.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Item, IngestedPack } from '../../sync/packs/items.ts';
import type { Acknowledgement } from '../../sync/acknowledgement.ts';

export type Later<T> = T | PromiseLike<T>;
export type Steps<T> = Generator<unknown, T, unknown>;

/** `yield* wait(x)` is this folder's `await x`. */
export function* wait<T>(value: Later<T>): Steps<T> {
  return (yield value) as T;
}

/**
 * `not-offered`: the server hosts no mailboxes. `locked`: a key rotation has replaced this mailbox's key.
 * `must-update`, `server-outdated`: the server's protocol version is higher, or lower.
 */
export type MailboxFailure =
  | Refusal
  | 'unreachable'
  | 'not-offered'
  | 'locked'
  | 'must-update'
  | 'server-outdated';

/** An answer comes with the host's headers: `limitHeader`, `fileLimitHeader`, `keptDaysHeader` and `expiryHeader`. */
export type Reply =
  | (Answer & {
      readonly bytesMax?: number;
      readonly fileBytesMax?: number;
      readonly keptDays?: number;
      readonly expires?: boolean;
    })
  | { readonly type: 'refused'; readonly reason: MailboxFailure }
  /** The connection has broken, or `wasSilent` for too long. `arrived`: the beginning of the answer. */
  | {
      readonly type: 'refused';
      readonly reason: 'unreachable';
      readonly arrived: Uint8Array;
      readonly wasSilent: boolean;
    };

/** What an exchange reads of a `Replica`. */
export interface Log {
  readonly delivered: Deliveries;

  readonly gate:
    | {
        mayWrite(deviceKey: Uint8Array): boolean;
        readonly isAboveFloor?: boolean;
        readonly hidesPast?: boolean;
        isRoot?(batch: Batch): boolean;
        isAside?(id: BatchId): boolean;
      }
    | undefined;
  readonly durableClock: ReadonlyVectorClock;
  has(id: BatchId, batch?: Numbered): boolean;
  lacks(clock: ReadonlyVectorClock): number;
  keyOf(replicaId: ReplicaId): Uint8Array | undefined;
  readonly batchLog: BatchLog;
}

/** What it reads of the replica's `History`. */
interface LongLog {
  /** Batches that the disk has lost. */
  readonly lostCount: number;
  hasLost(from: number, to: number): boolean;
  lookUp(batches: readonly Numbered[]): Later<void>;
  search(ids: readonly BatchId[]): Later<void>;
  readonly unit: number;
  readonly unverified: object | undefined;
  share(accepts: (clock: ReadonlyVectorClock) => boolean): Later<Uint8Array[]>;
  itemsOf(batches: readonly Batch[], packs?: boolean): Item[];
}

/** An Ed25519 key of this device for one mailbox alone. */
export interface UploadKey {
  /** The public half, in hex. */
  readonly owner: string;
  sign(message: Uint8Array): Later<Uint8Array>;
}

export interface MailboxPorts {
  readonly crypto: Crypto;
  readonly spaceId: SpaceId;
  readonly deviceKey: Uint8Array;
  signAsDevice(message: Uint8Array): Later<Uint8Array>;
  verify(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): Later<boolean>;
  /** Returns the same key for a mailbox's name each time, in all tabs of the device. */
  uploadKey(name: string): Later<UploadKey>;
  /** The key to which the mailbox is bound, or would be (MAIL30). Undefined if this device lacks it. */
  keeperOf(keys: MailboxKeys): Later<UploadKey | undefined>;
  encrypt(key: Uint8Array, backup: Backup): Later<Uint8Array>;
  /** Undefined unless the whole file decrypts. */
  open(key: Uint8Array, file: Uint8Array): Later<Backup | undefined>;
  request(request: Request): Later<Reply>;
  /** Hands batches to the replica, and waits until it has checked them all. */
  ingest(batches: readonly Uint8Array[]): Later<unknown>;
  /** Hands one pack to the replica. Undefined if the replica refuses it. */
  ingestPack?(bytes: Uint8Array): Later<IngestedPack | undefined>;
  /** Undefined while the log is short. */
  history?(): LongLog | undefined;
  /** The replica is a joiner, and would start from a checkpoint. */
  wantsCheckpoint?(): boolean;
  /** Packs are about to come, so their code can load meanwhile. */
  expectPacks?(): void;
  /** A linked peer is sending the unverified history. */
  isServedByPeer?(): boolean;
  /** Waits until what has arrived of an unverified history is verified. */
  verifyStored?(): Later<unknown>;
  /** As `History.readSome`. */
  readSome(logIndexes: readonly number[]): Later<(Batch | undefined)[]>;
  /** Untrusted bytes that claim to be access lists. */
  receiveAccessRecords(records: readonly Uint8Array[]): Later<unknown>;
  /** Untrusted bytes that claim to be acknowledgements. Returns those that are current. */
  receiveAcknowledgements?(items: readonly Uint8Array[]): Later<readonly Acknowledgement[]>;
  /** False once any tab of the device has an access list that replaces this key, or that omits the device. */
  isKeyCurrent(): Later<boolean>;
}
