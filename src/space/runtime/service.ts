/** The interface through which services follow the lifecycle of a `SpaceRuntime`. */
import type { Shown } from '../../replica/replica-driver.ts';
import type { Replica } from '../../replica/replica.ts';
import type { HostEvent } from './platform.ts';

/** Why a replica cannot continue. Its successor is opened from the same disk. */
export type ReopenReason =
  | 'key-changed'
  /** Peers had more of our log than the disk, or a copy of this device writes it too. */
  | 'own-log-elsewhere'
  | 'snapshot-refuted'
  /** The disk moves to a new generation first (src/space/erasure). */
  | 'history-erased'
  /** Peers linked to a copy of this device instead, and dial only a new session. */
  | 'copy-gone'
  /** The page was in the back/forward cache, and another may have continued its log meanwhile. */
  | 'page-restored';

/** A part of an open space that follows its lifecycle. Services are called in the order of `use`. */
export interface Service {
  /** Called inside a step of the replica, so it must not act on the replica before a microtask. */
  onEffect?(effect: Shown): void;
  onHostEvent?(event: HostEvent): void;
  /** About four times a second. */
  tick?(): void;
  /** The replica is about to be replaced. */
  detach?(): void;
  /** `runtime.replica` has replaced `previous`. */
  attach?(previous: Replica, reason: ReopenReason): void;
  /** The runtime cannot continue. `cause`: why reopening in place has failed, if it was tried. */
  mustReopen?(cause: unknown): void;
  /** An orderly close begins: the last chance to write. */
  flush?(): void;
  /** Own edits are stored, and links are still up. Must end in bounded time. */
  finish?(): Promise<unknown>;
  /** The links end in this turn. */
  leave?(): void;
  /** The only call if the page goes away. */
  close?(): Promise<void> | void;
}
