/**
 * Decides when a coordinator has enough replies, and what it then answers the client. The rules are Riak's.
 */

export interface Tally {
  readonly n: number;
  /** Answers wanted: R for a read, W for a write. */
  readonly wanted: number;
  /**
   * How many of them must come from the key's homes (the N members that store it), and not from stand-ins.
   */
  readonly fromHome: number;
  /** The number of failures at which the request gives up. */
  readonly failuresMax: number;
  /** Replicas that sent a value, a tombstone or an acknowledgement. */
  readonly answers: number;
  readonly answersFromHome: number;
  /** Answers that are tombstones. */
  readonly deleted: number;
  /** Replicas that have nothing, and are not among `answers`. */
  readonly notFound: number;
  readonly failures: number;
}

export type Verdict =
  | { readonly type: 'met' }
  | { readonly type: 'not-found' }
  | { readonly type: 'too-few-replies' | 'too-few-homes'; readonly wanted: number; readonly had: number };

const isMet = (tally: Tally): boolean =>
  tally.answers >= tally.wanted && tally.answersFromHome >= tally.fromHome;

/** Whether the request ends now, well or badly. */
export function isEnough(tally: Tally): boolean {
  const failures = tally.failures + tally.notFound;
  return isMet(tally) || failures >= tally.failuresMax || tally.answers + failures >= tally.n;
}

export function verdictOf(tally: Tally): Verdict {
  const { wanted, fromHome, answers, answersFromHome } = tally;
  if (isMet(tally)) return { type: 'met' };
  if (tally.failures === 0 && answers === tally.deleted) return { type: 'not-found' };
  if (fromHome >= wanted || answers >= wanted)
    return { type: 'too-few-homes', wanted: fromHome, had: answersFromHome };
  return { type: 'too-few-replies', wanted, had: answers };
}
