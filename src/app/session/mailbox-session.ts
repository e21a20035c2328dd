/** The UI's interface to a space's mailbox, which stores its encrypted changes on the server. */
import type { DeviceId } from '../../base/ids.ts';
import type { Holding } from '../../space/acknowledgements/own-changes.ts';
import type { SyncStatus } from '../../replica/status.ts';
import type { Mailbox, MailboxStatus } from '../../space/mailbox/mailbox.ts';
import type { Promises } from '../../space/mailbox/promises.ts';
import type { PillStrings, Tone } from '../../ui/pill-strings.ts';

/** Includes its UI strings, so that the initial bundle need not. */
export interface MailboxView extends MailboxStatus, Promises {
  /** A link is switched off in the network view, which also pauses the mailbox. */
  readonly isCutOff: boolean;
  readonly evidence: { readonly tone: Tone; readonly sentence: string };
  pill(base: PillStrings, status: SyncStatus): PillStrings;
}

/** Who has this device's changes, as far as acknowledgements and the mailbox have said. */
export interface HoldingsSession {
  /** A person has changed anything on this device. */
  readonly hasChanges: boolean;
  ofDevice(deviceId: DeviceId): Holding;
  /** As of the last time that it answered. */
  ofServer(): Holding;
  /** When that device signed its acknowledgement. */
  syncedMs(deviceId: DeviceId): number | undefined;
  /** The status with what absent devices have acknowledged. No warning may rely on it (ACK8). */
  complete(status: SyncStatus): SyncStatus;
  /** Signs and sends this device's acknowledgement now. */
  acknowledge(): Promise<void>;
}

export interface MailboxSession extends Mailbox {
  readonly holdings: HoldingsSession;
  readonly view: MailboxView;
  /** After `keptDays` without a visit the server's copy `expires`, or else may go if the server is full. */
  readonly host: { readonly keptDays: number; readonly expires: boolean };
  /** Like `sync`, but it waits only some seconds. */
  catchUp(): Promise<void>;
  /** The host offers a mailbox, the space is about to be shared for the first time, and nobody has chosen. */
  readonly isUndecided: boolean;
  /** The link was given out. The mailbox goes on if it `isUndecided`, now or once the server has answered. */
  takeDefault(): void;
  decline(): void;
  /** For a recovery: fetches what the mailbox holds although a rotation has replaced its key. */
  salvage(): Promise<void>;
  /** For the last device of a space. False if the server still has changes of it. */
  withdraw(): Promise<boolean>;
}
