/**
 * What the replicated state machine is asked, and what it answers. Put, delete and compare-and-set
 * are transactions of one operation. So there is one way to change the store, and one proof that it
 * is right.
 *
 * Everything that a member applies comes as an `Entry`. Time comes as an entry too: if a machine
 * looked at a clock, members would differ.
 */
import { checkBytes, checkType } from '../../base/arguments.ts';
import { assert } from '../../base/assert.ts';
import type { MemberId } from '../member.ts';

/** From `from` up to but not including `to`, by UTF-16 units. Without `to`, to the end. */
export interface KeyRange {
  readonly from: string;
  readonly to?: string;
}

/** One key as one revision left it. */
export interface Version {
  readonly key: string;
  /** Undefined if it was deleted. */
  readonly value: Uint8Array | undefined;
  /** The revision of the transaction that wrote it. Revisions count from 1. */
  readonly revision: number;
  /** The revision of the transaction that created the key. */
  readonly createdRevision: number;
}

/** A condition of a transaction. */
export type Comparison =
  /** The key was last written by this revision; 0 if it does not exist. */
  | { readonly type: 'revision'; readonly key: string; readonly revision: number }
  | { readonly type: 'value'; readonly key: string; readonly value: Uint8Array }
  /** The lock is held under this very token. It refuses writes of a holder that was paused. */
  | { readonly type: 'holds'; readonly lock: string; readonly token: number };

/**
 * Operations run in order, so a `get` sees what stands before it. A transaction writes a key at
 * most once.
 */
export type Operation =
  | { readonly type: 'put'; readonly key: string; readonly value: Uint8Array }
  | { readonly type: 'delete'; readonly key: string }
  | { readonly type: 'get'; readonly key: string };

/**
 * A command with a fence is refused as `not-holder` unless `key` was last written by `revision`. So a client that
 * writes the key stops the commands that others still have under way.
 */
export interface Fence {
  readonly key: string;
  readonly revision: number;
}

/** A client's request to the state machine. */
export type Command =
  /** Changes nothing, and keeps the session alive. */
  | { readonly type: 'nothing' }
  | {
      readonly type: 'transaction';
      readonly comparisons: readonly Comparison[];
      readonly operations: readonly Operation[];
      readonly otherwise: readonly Operation[];
    }
  /** Revisions below this one can no longer be read, or watched from. */
  | { readonly type: 'compact'; readonly revision: number }
  | { readonly type: 'grant'; readonly ttlMs: number }
  | { readonly type: 'renew' | 'revoke'; readonly lease: number }
  | { readonly type: 'acquire'; readonly lock: string; readonly lease: number }
  | { readonly type: 'release'; readonly lock: string; readonly token: number }
  /** The resource has this many places, numbered from 1. There may be more later, never fewer. */
  | { readonly type: 'offer'; readonly resource: string; readonly places: number; readonly fence?: Fence }
  /** `wish`: the booking request's id. `place` 0: the lowest free one. */
  | {
      readonly type: 'book';
      readonly wish: string;
      readonly resource: string;
      readonly place: number;
      readonly fence?: Fence;
    }
  | {
      readonly type: 'reserve';
      readonly wish: string;
      readonly resource: string;
      readonly place: number;
      readonly ttlMs: number;
      readonly fence?: Fence;
    }
  | { readonly type: 'confirm' | 'cancel'; readonly wish: string }
  /** Decides a booking request against its author, by a rule that the machine does not know. One that is decided stays so. */
  | {
      readonly type: 'refuse';
      readonly wish: string;
      readonly resource: string;
      readonly reason: 'taken' | 'limit' | 'places';
      readonly fence?: Fence;
    };

/** An entry of the replicated log, as the state machine applies it. */
export type LogEntry =
  /**
   * This much of the leader's monotonic time has passed since it began to lead, or since its last
   * entry like this.
   */
  | { readonly type: 'advance'; readonly byMs: number }
  /** The client recognizes its answer by `(member, nonce)`. Asked twice, it is the same session. */
  | { readonly type: 'open-session'; readonly member: MemberId; readonly nonce: number }
  | {
      readonly type: 'request';
      readonly session: number;
      /** Counts from 1, in the order in which the client asks. */
      readonly sequence: number;
      /** The client has the answers to everything before this sequence. */
      readonly unansweredFrom: number;
      readonly command: Command;
    };

/** The outcome of a booking request. */
export type WishState =
  | { readonly type: 'reserved' | 'confirmed'; readonly place: number }
  /**
   * Somebody else has the place, or all places are taken. This is final: to try again, make another request.
   */
  | { readonly type: 'taken' }
  /** Final too. `limit`: its author has as many bookings as one person may. `places`: that place no longer exists. */
  | { readonly type: 'refused'; readonly reason: 'limit' | 'places' }
  | { readonly type: 'cancelled' | 'expired' };

export type Refusal =
  /** The store is full, or there are as many of these as allowed. */
  | 'full'
  | 'compacted'
  | 'no-such-revision'
  | 'no-such-lease'
  | 'no-such-resource'
  | 'no-such-place'
  | 'no-such-wish'
  /** This request was for another place or resource. */
  | 'other-wish'
  /** It is not the holder, or no longer is. */
  | 'not-holder'
  | 'too-large'
  /** A field is outside its limits, such as a key that is too long. It never reached the log. */
  | 'malformed';

/** The state machine's answer to a `Command`. */
export type Result =
  | { readonly type: 'done' }
  | {
      readonly type: 'transacted';
      /** Whether the comparisons held. */
      readonly succeeded: boolean;
      /** The revision of the store afterwards. */
      readonly revision: number;
      /** The result of each `get`, in order. */
      readonly read: readonly (Version | undefined)[];
    }
  | { readonly type: 'granted'; readonly lease: number; readonly ttlMs: number }
  | { readonly type: 'acquired'; readonly token: number }
  /** Another lease holds it. */
  | { readonly type: 'held'; readonly token: number }
  | { readonly type: 'wish'; readonly state: WishState }
  | { readonly type: 'refused'; readonly reason: Refusal };

export const done: Result = { type: 'done' };
export const refused = (reason: Refusal): Result => ({ type: 'refused', reason });

/** A command with conditions, and operations for either outcome. */
export type Transaction = Extract<Command, { type: 'transaction' }>;

/** A command that runs `operations` if all comparisons hold, and `otherwise` if not. */
export function transaction(
  comparisons: readonly Comparison[],
  operations: readonly Operation[],
  otherwise: readonly Operation[] = [],
): Transaction {
  for (const item of [...comparisons, ...operations, ...otherwise]) {
    if ('key' in item) checkType('a key', item.key, 'string');
    if ('value' in item) checkBytes('a value', item.value);
  }
  for (const side of [operations, otherwise]) {
    const written = side.filter(({ type }) => type !== 'get').map(({ key }) => key);
    assert(new Set(written).size === written.length, 'a transaction writes a key once');
  }
  return { type: 'transaction', comparisons, operations, otherwise };
}
/** A command that writes a key unconditionally. */
export const put = (key: string, value: Uint8Array): Transaction =>
  transaction([], [{ type: 'put', key, value }]);
/** A command that deletes a key unconditionally. */
export const remove = (key: string): Transaction => transaction([], [{ type: 'delete', key }]);
/** Writes if the key was last written by `revision`; otherwise the answer says what the key has. */
export const compareAndSet = (key: string, revision: number, value: Uint8Array): Transaction =>
  transaction([{ type: 'revision', key, revision }], [{ type: 'put', key, value }], [{ type: 'get', key }]);
