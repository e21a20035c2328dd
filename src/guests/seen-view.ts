/**
 * The latest view that a guest's browser has been given. A host that is restored from a backup offers an older
 * one, in which a cancelled booking is still confirmed (GUEST27). It is stored as it came, so only the link
 * decrypts it.
 */
import { fromBase64Url, toBase64Url, toHex } from '../base/bytes.ts';
import type { LinkKeys } from '../services/guest-links/keys.ts';
import type { GuestStorage } from './person.ts';

/** Stored as `SEQUENCE BYTES`, with the bytes in base64url. A link that has ended has `ended` instead. */
export interface SeenView {
  readonly sequence: number;
  /** Signed and encrypted. */
  readonly bytes: Uint8Array;
}

/** A sequence starts at its publisher's time. After a restore, later views may never reach one from a clock this far ahead. */
const aheadMsMax = 24 * 3_600_000;

export const seenViewKeyOf = ({ publisher }: LinkKeys): string => `peerloom/guest/view/${toHex(publisher)}`;

export function readSeenView(
  storage: GuestStorage,
  link: LinkKeys,
  nowMs = Infinity,
): SeenView | 'ended' | undefined {
  const stored = storage.get(seenViewKeyOf(link));
  if (stored === 'ended') return stored;
  const [, digits, encoded = ''] = /^(\d+) ([\w-]+)$/.exec(stored ?? '') ?? [];
  const sequence = Number(digits);
  const bytes = fromBase64Url(encoded);
  return bytes !== undefined && sequence < nowMs + aheadMsMax ? { sequence, bytes } : undefined;
}

export function storeSeenView(storage: GuestStorage, link: LinkKeys, seen: SeenView | 'ended'): void {
  storage.set(
    seenViewKeyOf(link),
    seen === 'ended' ? seen : `${String(seen.sequence)} ${toBase64Url(seen.bytes)}`,
  );
}
