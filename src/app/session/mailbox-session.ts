/** A space's mailbox, as the screens see it. */
import type { SyncStatus } from '../../replica/status.ts';
import type { Mailbox, MailboxStatus } from '../../space/mailbox/mailbox.ts';
import type { Promises } from '../../space/mailbox/promises.ts';
import type { PillWords, Tone } from '../../ui/pill-words.ts';

/** With its words, so that the first page need not carry them. */
export interface MailboxView extends MailboxStatus, Promises {
  readonly evidence: { readonly tone: Tone; readonly sentence: string };
  pill(said: PillWords, status: SyncStatus): PillWords;
}

export interface MailboxSession extends Mailbox {
  readonly view: MailboxView;
  /** Like `sync`, but it waits only some seconds. */
  catchUp(): Promise<void>;
  /** The names of the attached files, which a mailbox does not carry. */
  readonly filesLeftOut: readonly string[];
  /** For the last device of a space. False if the server still has changes of it. */
  withdraw(): Promise<boolean>;
}
