/** The UI's interface to a space's mailbox, which stores its encrypted changes on the server. */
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

export interface MailboxSession extends Mailbox {
  readonly view: MailboxView;
  /** After `keptDays` without a visit the server's copy `expires`, or else may go if the server is full. */
  readonly host: { readonly keptDays: number; readonly expires: boolean };
  /** Like `sync`, but it waits only some seconds. */
  catchUp(): Promise<void>;
  /** The host offers a mailbox, the space is about to be shared for the first time, and nobody has chosen. */
  readonly isUndecided: boolean;
  decline(): void;
  /** For a recovery: fetches what the mailbox holds although a rotation has replaced its key. */
  salvage(): Promise<void>;
  /** For the last device of a space. False if the server still has changes of it. */
  withdraw(): Promise<boolean>;
}
