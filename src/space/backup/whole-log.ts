/**
 * Prepares a log for copying to a file: memory has dropped most of it, and the disk gives it back.
 */
import { until, type Watched } from '../until.ts';

/** The disk does not give it back. */
export class UnreadableLog extends Error {
  override readonly name = 'UnreadableLog';
}

/**
 * Resolves once memory has every batch that is readable. Damaged ones are left out, so a backup must
 * use `copyLog`, which reports them.
 */
export async function readWholeLog(
  driver: Watched,
  replica: { past(): 'here' | 'reading' | 'damaged' | 'failed' },
): Promise<void> {
  const isRead = await until(driver, () => replica.past() !== 'reading');
  if (!isRead || replica.past() === 'failed')
    throw new UnreadableLog(
      'the history could not be read: the disk has failed, or the space was closed or got a new link',
    );
}

/** A file that is written before the move would hold erased history, and its link would refuse it (ERASE3). */
export function requireMoved({
  gate,
}: {
  readonly gate?: { readonly isBehind?: boolean } | undefined;
}): void {
  if (gate?.isBehind === true)
    throw new UnreadableLog('history is being erased, and this device has yet to get the new copy');
}
