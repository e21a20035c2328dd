/** Empties the mailboxes of a space that has switched them off (MAIL12). */
import type { Exchange } from '../../services/mailbox/exchange.ts';
import type { MailboxFailure } from '../../services/mailbox/ports.ts';
import { within } from '../until.ts';
import type { MailboxContext } from './context.ts';
import type { MailboxFiles } from './mailbox-files.ts';
import { run } from './run.ts';
import type { ReadersMailbox } from './readers-mailbox.ts';

const storedWithinMs = 2000;

/** Call it after a complete fetch. What this device has not stored stays, for a later round or another writer. */
export async function emptySwitchedOff(
  { jobs, replica, runtime }: MailboxContext,
  opened: {
    readonly exchange: Exchange;
    readonly readers: ReadersMailbox | undefined;
    readonly files: MailboxFiles;
  },
): Promise<MailboxFailure | undefined> {
  const { exchange, readers, files } = opened;
  if (exchange.storedParts.length === 0) return undefined;
  const isStored = (): boolean => replica.status().whole && !replica.isBatching;
  if (!(await within(runtime.platform, storedWithinMs, runtime.driver, isStored))) return undefined;
  // The writers' parts go last, since they show a later round that something is left.
  const failure =
    (readers && (await run(readers.switchOff(), jobs.signal))) ??
    (await files.empty(
      exchange.storedParts.length === exchange.parts.filter(({ isLock }) => !isLock).length,
    ));
  return failure ?? run(exchange.switchOff(), jobs.signal);
}
