/**
 * A space's mailbox, as screens and programs see it. The manual is docs/library.md. It stores encrypted
 * changes on the server. Each key rotation begins a new mailbox.
 */
import type { MailboxFailure } from '../../services/mailbox/ports.ts';

export type { MailboxFailure };

/** An attached file that the mailbox lacks, and why. */
export interface FileLeftOut {
  readonly id: string;
  readonly name: string;
  /** `not-here`: only a device that has the file can upload it. */
  readonly reason: 'sending' | 'too-large' | 'no-room' | 'not-here';
}

/** Whether the mailbox is on, and how far this device has synced with it. */
export interface MailboxStatus {
  /** The space uses a mailbox. Any writer can switch that, for all members. */
  readonly isOn: boolean;
  /** It is on, or was once: the server may hold changes of this space. */
  readonly wasEverOn: boolean;
  /** One of the space's servers hosts mailboxes; undefined until one has answered. */
  readonly isOffered: boolean | undefined;
  /** The mailbox has acknowledged all changes that are here, and no file is being sent. */
  readonly isCurrent: boolean;
  /** While it is on: the attached files that it lacks. */
  readonly filesLeftOut: readonly FileLeftOut[];
  /** The first fetch from the mailbox has ended, successfully or not. */
  readonly isFirstFetchDone: boolean;
  /** The last fetch has brought everything that the mailbox held. */
  readonly isFetched: boolean;
  /**
   * Changes of another device are known to be missing: the mailbox had no room, or an access list builds on
   * them.
   */
  readonly isIncomplete: boolean;
  /** Why the last exchange did not finish. It is tried again. */
  readonly failure: MailboxFailure | undefined;
  /** While `failure` is `mailbox-full`: the host's limit for one mailbox. */
  readonly bytesMax?: number;
  /** Set if the cause is on this device and not at the host: the error's message. `failure` is then `unreachable`. */
  readonly localError?: string;
  /** The mailbox of an earlier key has refused the access list that replaced it. */
  readonly isLockRefused: boolean;
  /** The mailboxes of earlier keys are not known to have the latest access list. */
  readonly isLockPending: boolean;
  /** The mailbox of an earlier key holds changes that this device could not store, or may not delete. */
  readonly hasLeftovers: boolean;
  /**
   * An earlier mailbox still holds changes or files, which earlier links can open, until the
   * new mailbox has them.
   */
  readonly keepsEarlier: boolean;
}

/** `space.mailbox`: exchanges encrypted changes through the server, with members who are offline. */
export interface Mailbox {
  /** The same object until something in it changes. */
  readonly status: MailboxStatus;
  subscribe(notify: () => void): () => void;
  /** Does nothing on a device that joined by a reading link. */
  setOn(isOn: boolean): void;
  /** Fetches and uploads now. Resolves with the status after that, and never rejects. */
  sync(): Promise<MailboxStatus>;
  /** Ends `keepsEarlier` without waiting, for a host that has no room for both. Resolves like `sync`. */
  withdrawEarlier(): Promise<MailboxStatus>;
}
