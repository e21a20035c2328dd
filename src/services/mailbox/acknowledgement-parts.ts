/**
 * Uploads acknowledgements (ACK6 in src/space/acknowledgements/SPEC.md). They are in a part of their own, which
 * holds no batches and which each upload replaces.
 */
import { mailboxPartBytesMax, mailboxPartsMax } from '../../base/limits.ts';
import type { Acknowledgement } from '../../sync/acknowledgement.ts';
import type { Inventory } from './inventory.ts';
import type { Part } from './messages.ts';
import type { MailboxFailure, Steps } from './ports.ts';
import type { Uploader } from './uploader.ts';

/** Leaves room for the part's own header and encryption. */
const carriedBytesMax = mailboxPartBytesMax / 2;

/** `current`: all that this device knows, its own first. Only one that `isDue` is a reason to upload. */
export function* putAcknowledgements(
  inventory: Inventory,
  uploader: Uploader,
  current: readonly Acknowledgement[],
  isDue: (acknowledgement: Acknowledgement) => boolean,
): Steps<MailboxFailure | undefined> {
  const all = inventory.parts.filter(part => inventory.kindOf(part) === 'acknowledgements');
  const own = (yield* uploader.ownParts()).filter(part => all.includes(part));
  // The rest of the room is for edits.
  if (own.length === 0 && inventory.parts.length >= mailboxPartsMax / 2) return undefined;
  const numbersIn = (parts: readonly Part[]): Map<string, number> =>
    new Map(
      parts.flatMap(({ id }) => inventory.summaries.get(id)?.acknowledged ?? []).sort((a, b) => a[1] - b[1]),
    );
  const [ours, others] = [numbersIn(own), numbersIn(all.filter(part => !own.includes(part)))];
  const isIn = (numbers: Map<string, number>, { deviceId, number }: Acknowledgement): boolean =>
    (numbers.get(deviceId) ?? -1) >= number;
  let left = carriedBytesMax;
  const carried = current
    .filter(one => !isIn(others, one) && (isDue(one) || ours.has(one.deviceId)))
    .filter(({ bytes }) => (left -= bytes.length) >= 0);
  if (!carried.some(one => isDue(one) && !isIn(ours, one))) return undefined;
  const contents = carried.map(({ bytes }) => ({ bytes, runs: [] }));
  return yield* uploader.put(contents, own, 'acknowledgements', numbersOf(carried));
}

export const numbersOf = (acknowledgements: readonly Acknowledgement[]): [string, number][] =>
  acknowledgements.map(({ deviceId, number }) => [deviceId, number]);
