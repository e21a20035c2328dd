/**
 * What an exchange with a mailbox needs from the world. The exchange is written as generators that
 * yield whatever a port returns. A tab awaits that value; the simulator's ports answer at once, and
 * it may abandon a generator at any yield, which is a crash.
 */
import type { BatchId, DeviceId, ReplicaId, SpaceId } from '../base/ids.ts';
import type { Crypto } from '../base/ports.ts';
import type { ReadonlyVectorClock } from '../clocks/vector-clock.ts';
import type { Backup } from '../sync/backup.ts';
import type { Deliveries } from '../sync/delivery-order.ts';
import type { Answer, Refusal, Request } from './messages.ts';
import type { Batch } from '../sync/batch.ts';
import type { Item, TakenPack } from '../sync/packs/items.ts';

export type Later<T> = T | PromiseLike<T>;
export type Steps<T> = Generator<unknown, T, unknown>;

/** `yield* wait(x)` is this folder's `await x`. */
export function* wait<T>(value: Later<T>): Steps<T> {
  return (yield value) as T;
}

/** `not-offered`: the server keeps no mailboxes. `locked`: a lock has replaced the key of this one. */
export type MailboxFailure = Refusal | 'unreachable' | 'not-offered' | 'locked';

/** `fileBytesMax`: the host's limit for one attached file, if it names one. `keptDays`: as `keptDaysHeader`. */
export type Reply =
  | (Answer & { readonly fileBytesMax?: number; readonly keptDays?: number })
  | { readonly type: 'refused'; readonly reason: MailboxFailure };

/** What an exchange reads of a `Replica`. */
export interface Log {
  readonly delivered: Deliveries;
  readonly forkedDevices: ReadonlySet<DeviceId>;
  readonly gate:
    | {
        mayWrite(deviceKey: Uint8Array): boolean;
        isRoot?(batch: Batch): boolean;
        isAside?(id: BatchId): boolean;
      }
    | undefined;
  readonly durableClock: ReadonlyVectorClock;
  has(id: BatchId, batch?: Batch): boolean;
  lacks(clock: ReadonlyVectorClock): number;
  keyOf(replicaId: ReplicaId): Uint8Array | undefined;
  storedBeyond(clock: ReadonlyVectorClock): Iterable<Batch>;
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
  /** The same for a mailbox's name each time, in all tabs of the device. */
  uploadKey(name: string): Later<UploadKey>;
  seal(key: Uint8Array, backup: Backup): Later<Uint8Array>;
  /** Undefined unless the whole file opens. */
  open(key: Uint8Array, file: Uint8Array): Later<Backup | undefined>;
  request(request: Request): Later<Reply>;
  /** Hands batches to the replica, and waits until it has checked them all. */
  take(batches: readonly Uint8Array[]): Later<unknown>;
  /** The same for one pack. Undefined if the replica refuses it. */
  takePack?(bytes: Uint8Array): Later<TakenPack | undefined>;
  /** Undefined until the space is compacted: so long, versions without packs can read the mailbox. */
  packer?(): { itemsOf(batches: readonly Batch[]): Item[] } | undefined;
  /** Brings more of the log's end into memory. False if there is no more to be had that way. */
  readFurther?(): Later<boolean>;
  /** Brings the whole log into memory, as far as the disk gives it back. */
  readLog(): Later<unknown>;
  /** Untrusted bytes that claim to be locks. */
  hearLocks(locks: readonly Uint8Array[]): Later<unknown>;
  /** False once any tab of the device has a lock that replaces this key, or that leaves it out. */
  isKeyCurrent(): Later<boolean>;
}
