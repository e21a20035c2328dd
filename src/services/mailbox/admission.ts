/**
 * What a host does with a request, as a function of a mailbox's list of parts (MAIL2 to MAIL5 in SPEC.md). A
 * **part** is one encrypted upload. An **access part** carries access lists, and each uploader has room
 * reserved for one.
 */
import {
  mailboxAccessBytesMax,
  mailboxPageBytesMax,
  mailboxPartBytesMax,
  mailboxPartsMax,
} from '../../base/limits.ts';
import type { AccessFetch, Fetch, Part, Put, Refusal } from './messages.ts';

/** A file takes a block of the disk, however short it is. */
export const blockBytes = 4096;

/** The part by which a mailbox is bound to its keeper (MAIL30). */
export const isBinding = ({ isLock, size }: Pick<Part, 'isLock' | 'size'>): boolean => !isLock && size === 0;

/**
 * What each part counts towards the limits. An owner's first part also pays for the room of its access part,
 * which is then free: so nobody can crowd out the access list of a device that has uploaded before.
 */
export function* chargesOf<P extends Part>(parts: readonly P[]): Iterable<readonly [P, number]> {
  const owners = new Set<string>();
  for (const part of parts) {
    const reserved = owners.has(part.owner) || isBinding(part) ? 0 : mailboxAccessBytesMax;
    if (!isBinding(part)) owners.add(part.owner);
    yield [part, reserved + (part.isLock ? 0 : Math.max(blockBytes, part.size))];
  }
}

function chargeOf(parts: readonly Part[]): number {
  let sum = 0;
  for (const [, charge] of chargesOf(parts)) sum += charge;
  return sum;
}

/** Bytes that may still be added under each limit. */
export interface Room {
  /** The limit itself: what the mailbox holds is taken from its list. */
  readonly mailboxBytesMax: number;
  readonly address: number;
  readonly host: number;
}

export type Admitted<P> =
  | { readonly ok: true; readonly drops: readonly P[] }
  /** `growth`: what the put would add, if a limit on bytes has refused it. */
  | { readonly ok: false; readonly reason: Refusal; readonly growth?: number };

/** `put`: its signature is valid, and `id` is its part's. */
export function admit<P extends Part>(parts: readonly P[], put: Put, id: string, room: Room): Admitted<P> {
  const { owner, isLock } = put;
  if (put.bytes.length > (isLock ? mailboxAccessBytesMax : mailboxPartBytesMax))
    return { ok: false, reason: 'too-large' };
  const [replaced, seen] = [new Set(put.replaces), new Set(put.seenLocks)];
  const isByKeeper = isBinding({ isLock, size: put.bytes.length });
  const isOthers = (part: Part): boolean =>
    part.owner !== owner && (isByKeeper ? isBinding(part) : replaced.has(part.id));
  if (parts.some(isOthers)) return { ok: false, reason: 'not-owner' };
  if (!isLock && !isByKeeper && parts.some(part => part.isLock && !seen.has(part.id)))
    return { ok: false, reason: 'unseen-lock' };
  const isReplaced = (part: Part): boolean =>
    isByKeeper
      ? replaced.has(part.id) && !part.isLock
      : part.owner === owner && (replaced.has(part.id) || (isLock && part.isLock));
  const goes = (part: Part): boolean => part.id !== id && !isBinding(part) && isReplaced(part);
  const after: Part[] = parts.filter(part => !goes(part));
  if (!parts.some(part => part.id === id)) after.push({ id, owner, isLock, size: put.bytes.length });
  const charge = chargeOf(after);
  const growth = charge - chargeOf(parts);
  const isReserved = isLock && parts.some(part => part.owner === owner && !isBinding(part));
  if (!isReserved && after.length > Math.max(parts.length, mailboxPartsMax))
    return { ok: false, reason: 'mailbox-full' };
  if (growth > 0) {
    if (charge > room.mailboxBytesMax) return { ok: false, reason: 'mailbox-full', growth };
    if (growth > room.address) return { ok: false, reason: 'address-full', growth };
    if (growth > room.host) return { ok: false, reason: 'host-full', growth };
  }
  return { ok: true, drops: parts.filter(goes) };
}

/** The parts whose bytes go into the answer: access parts first, then the oldest, while there is room. One always fits. */
export function pageOf<P extends Part>(parts: readonly P[], { known, wantsBytes, delta, page }: Fetch): P[] {
  const has = new Set(known);
  const named = new Set(delta?.wanted);
  const wanted = parts.filter(({ id }) => named.has(id) || (wantsBytes && !has.has(id)));
  let left = page?.bytesMax ?? mailboxPageBytesMax;
  return wanted
    .sort((a, b) => Number(b.isLock) - Number(a.isLock))
    .filter(({ size }, at) => (left -= size) >= 0 || at === 0);
}

/** What a part takes in an answer's list at most. */
const listedBytes = 64;

/** Those that `fetch` asks for, and the first of them that fit into its answer. */
export function accessPageOf<P extends Part>(
  parts: readonly P[],
  fetch: AccessFetch,
): { wanted: P[]; page: P[] } {
  const has = new Set(fetch.known);
  const wanted = parts.filter(({ id, isLock }) => isLock && !has.has(id));
  let left = mailboxAccessBytesMax + listedBytes;
  return { wanted, page: wanted.filter(({ size }) => (left -= size + listedBytes) >= 0) };
}
