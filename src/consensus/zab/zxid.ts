/**
 * The zxid, an entry's position in Zab's order: the epoch in which it was proposed, and its counter in that
 * epoch. It also identifies all entries before it, since an epoch has one leader, who begins with one log.
 */
export interface Zxid {
  readonly epoch: number;
  readonly counter: number;
}

/** Before all entries. */
export const noZxid: Zxid = { epoch: 0, counter: 0 };

export const isBefore = (one: Zxid, other: Zxid): boolean =>
  one.epoch < other.epoch || (one.epoch === other.epoch && one.counter < other.counter);
export const isSame = (one: Zxid, other: Zxid): boolean =>
  one.epoch === other.epoch && one.counter === other.counter;
/**
 * Whether an entry with this zxid can directly follow `before`. Epochs may be skipped, but counters may not.
 */
export const isNext = (before: Zxid, { epoch, counter }: Zxid): boolean =>
  before.epoch === epoch ? counter === before.counter + 1 : before.epoch < epoch && counter === 1;

/** How up to date a server's log is. A server that is ahead of a majority has all that may be committed. */
export interface Standing {
  /** The epoch of the last leader whose log it has taken over. */
  readonly currentEpoch: number;
  readonly last: Zxid;
}
export const isBehind = (one: Standing, other: Standing): boolean =>
  one.currentEpoch < other.currentEpoch ||
  (one.currentEpoch === other.currentEpoch && isBefore(one.last, other.last));
