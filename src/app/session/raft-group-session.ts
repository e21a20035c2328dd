/** The UI's interface to the space's Raft group: bookings, recovery, and who owns which device. */
import type { DeviceId } from '../../base/ids.ts';
import type { Decisions } from '../../services/bookings/booking-sheet.ts';
import type { RaftGroupView, RecoveryRefusal } from '../../replica/raft-group/view.ts';
import type { ConfirmerService } from '../../space/services/confirmers.ts';
import type { TabInTheWay } from '../../space/services/primary-tab.ts';

/** Which devices belong to the same person. A change shows once the Raft group has committed it. */
export interface PersonSession {
  /** This device, and all others of the same person's. */
  readonly ours: readonly DeviceId[];
  /** All devices of this device's owner. Each of them gives the same array. */
  readonly of: (device: DeviceId) => readonly DeviceId[];
  /** A device that asks whether we are the same person's. */
  readonly asker: DeviceId | undefined;
  answer(isSame: boolean): Promise<void>;
  /** Asks another device to confirm that it belongs to the same person. */
  ask(device: DeviceId): Promise<void>;
  /** Whether this device may remove another one from its person. */
  canTakeOut(device: DeviceId): boolean;
  takeOut(device: DeviceId): Promise<void>;
  /** Cancels another person's booking. Returns a signed record to store in the sheet. */
  release(requestId: string, who: string): Promise<Uint8Array>;
  /** One sentence for each of these booking requests that another device cancelled. */
  tracesOf(
    requests: readonly { readonly name: string; readonly who: string }[],
    nameOfSigner: (deviceId: DeviceId) => string,
  ): readonly string[];
}

/**
 * The Raft group, which decides what must be decided once: bookings, locks, a small replicated store. Its
 * view is undefined while its code is loading. A request waits until a majority is reachable, however long
 * that takes.
 */
export interface RaftGroupSession extends Decisions {
  /** Another tab of this browser has the device's vote, and cannot be made to give it up. */
  readonly tabInTheWay?: TabInTheWay | undefined;
  /** Who confirms bookings. Undefined until the Raft group's code is loaded. */
  readonly confirmers?: Pick<ConfirmerService, 'status' | 'choose' | 'isLeftBehind'> | undefined;
  view(): RaftGroupView | undefined;
  /** Called when the view or a decision changed. */
  subscribe(notify: () => void): () => void;
  /**
   * Whether the Raft group can decide requests for this resource at all: a space tracks the bookings of at
   * most 1,024 resources.
   */
  hasRoom(resource: string): boolean;
  /**
   * If this device holds a ticket (a place that it has booked ahead), calls `done` with the id of a request
   * that already has its place. Undefined: ask the Raft group.
   */
  takeTicket(resource: string, done: (requestId: string | undefined) => void): void;
  /** Until when, in wall time, a place is held for a request; undefined: no place is held. */
  heldUntilMs(requestId: string): number | undefined;
  /** How many voters are known to have the decision on a request. */
  agreed(requestId: string): number;
  /** Undefined until somebody has declared who owns a device, or `loadPersons` is called. */
  readonly persons: PersonSession | undefined;
  /** Waits until this tab has loaded the Raft group's code. Undefined for a reader. */
  loadPersons(): Promise<PersonSession | undefined>;
  /** This device, then others of the same person's. The same array until there is another. */
  readonly ours: readonly DeviceId[];
  /** Whether this device may release what another person's device has booked. */
  canRelease(device: DeviceId | undefined): boolean;
  /** One sentence for each of these booking requests that another device cancelled. */
  tracesOf(requests: readonly { readonly name: string; readonly who: string }[]): readonly string[];
  /** This device got the space from a backup or a vault, and has not been in its Raft group since. */
  readonly isRestored: boolean;
  /** Why the Raft group could not be restarted here now; undefined: one could. */
  recoverable(): RecoveryRefusal | undefined;
  /**
   * An admin declares that most voters are gone for good, or that there never was a Raft group: from now on
   * this device decides. `lost`: as in `Takeover.takeOver`.
   */
  takeOver(lost?: readonly DeviceId[]): Promise<RecoveryRefusal | undefined>;
}
