/**
 * The catalogue entry that switches a space's mailbox on or off. The mailbox stores encrypted changes on the
 * server, for members who are not online together.
 */
import type { Document } from '../../crdt/document/document.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Replica } from '../../replica/replica.ts';

/** In the root of the catalogue: the server's address while the mailbox is on, false once it was switched off. */
const mailboxKey = 'mailbox';
/** Beside it: the clock up to the change that switched it off. */
const offAtKey = 'mailboxOffAt';

export const mailboxEntryOf = (catalogue: Document): unknown => catalogue.root.get(mailboxKey);

export function writeMailboxEntry(
  { root }: Document,
  entry: string | false,
  { clock, isBatching, replicaId }: Replica,
): void {
  root.set(mailboxKey, entry);
  if (entry === false)
    root.set(offAtKey, [
      ...new Map(clock).set(replicaId, (clock.get(replicaId) ?? 0) + (isBatching ? 2 : 1)),
    ]);
}

/** What a mailbox must hold so that its users learn that it is off; undefined unless it is. */
export function switchedOffAt(
  catalogue: Document,
  { durableClock }: Replica,
): ReadonlyVectorClock | undefined {
  const value = catalogue.root.get(offAtKey);
  if (mailboxEntryOf(catalogue) !== false || !Array.isArray(value) || !value.every(Array.isArray))
    return undefined;
  const counts = new Map(value as [ReplicaId, unknown][]);
  return new Map(
    [...durableClock].map(([log, count]) => [log, Math.min(count, Number(counts.get(log)) || 0)]),
  );
}
