/**
 * What a person has read and written so far. They carry it from one copy to another: across a
 * reload, or to another peer.
 *
 * A single copy never goes back. But a person who changes copies may: if they go from one that has
 * a change to one that lacks it, what they saw or wrote is gone again. So a session is two vector
 * clocks, what was read and what was written (Terry, Demers, Petersen, Spreitzer, Theimer, Welch
 * 1994, *Session guarantees for weakly consistent replicated data*). A copy whose clock covers both
 * keeps all four guarantees. Readers there have read your writes and monotonic reads. Writers there
 * have writes follow reads and monotonic writes, because a batch names everything that its copy has
 * as its past, and is delivered after that everywhere.
 *
 * Clocks are compared by `lacks`; for logs without forks, that compares entry by entry.
 */
import { decode, Writer, type Decoded } from '../base/codec.ts';
import type { ReplicaId } from '../base/ids.ts';
import {
  countAhead,
  mergeInto,
  readClock,
  writeClock,
  type ReadonlyVectorClock,
} from '../clocks/vector-clock.ts';

export interface SessionToken {
  readonly reads: ReadonlyVectorClock;
  readonly writes: ReadonlyVectorClock;
}

export type SessionGuarantee =
  | 'read your writes'
  | 'monotonic reads'
  | 'monotonic writes'
  | 'writes follow reads';

export const newSession: SessionToken = { reads: new Map(), writes: new Map() };

function raised(clock: ReadonlyVectorClock, by: ReadonlyVectorClock): ReadonlyVectorClock {
  const both = new Map(clock);
  mergeInto(both, by);
  return both;
}

/** Everything that a copy with `clock` shows has been read. */
export function afterRead({ reads, writes }: SessionToken, clock: ReadonlyVectorClock): SessionToken {
  return { reads: raised(reads, clock), writes };
}

/**
 * The log `replicaId` has been written up to `count`, and its writer was notified that this is stored. Only
 * what is stored can be found again.
 */
export function afterWrite(
  { reads, writes }: SessionToken,
  replicaId: ReplicaId,
  count: number,
): SessionToken {
  return { reads, writes: raised(writes, new Map([[replicaId, count]])) };
}

/**
 * How many batches a copy lacks of what was read or written. At 0 it keeps all four guarantees.
 * `lacks` answers for one clock.
 */
export function missingFrom(
  { reads, writes }: SessionToken,
  lacks: (clock: ReadonlyVectorClock) => number,
): number {
  return lacks(raised(reads, writes));
}

/** The guarantees that a copy with `clock` would break, for reading and for writing. */
export function brokenBy({ reads, writes }: SessionToken, clock: ReadonlyVectorClock): SessionGuarantee[] {
  const broken: SessionGuarantee[] = [];
  if (countAhead(writes, clock) > 0) broken.push('read your writes', 'monotonic writes');
  if (countAhead(reads, clock) > 0) broken.push('monotonic reads', 'writes follow reads');
  return broken;
}

const version = 1;

export function encodeSessionToken({ reads, writes }: SessionToken): Uint8Array<ArrayBuffer> {
  const writer = new Writer().byte(version);
  writeClock(writer, reads);
  writeClock(writer, writes);
  return writer.finish();
}

export function decodeSessionToken(bytes: Uint8Array): Decoded<SessionToken> {
  return decode(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version');
    return { reads: readClock(reader), writes: readClock(reader) };
  });
}
