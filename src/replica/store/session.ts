/**
 * One client's session with the store: the state that it may read, and the calls that wait.
 *
 * A call is a step function. It runs whenever something may have changed, and checks its own
 * conditions again. So a new leader, a snapshot or a takeover needs no handler in each call.
 */
import { Listeners } from '../../base/listeners.ts';
import type { Clock } from '../../base/ports.ts';
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import type { StoreBackend, StoreState } from './backend.ts';
import { headPrefix } from './keys.ts';
import { failed, succeeded, type Cancel, type Done, type StoreOutcome } from './outcome.ts';

/** The last commit that a session has seen: the store's part of a session token. */
export interface StorePosition {
  /** The id of the epoch in which it committed. */
  readonly epochId: string;
  readonly revision: number;
  /** The rank of the epoch in which it was seen. */
  readonly rank: string;
}

export type ReadConsistency = 'linearizable' | 'sequential' | { readonly after: StorePosition | undefined };
/** Whether a state is fresh enough to be read. */
export type Freshness = (state: StoreState) => boolean | 'taken-over';

export class StoreSession {
  readonly backend: StoreBackend;
  readonly clock: Clock;
  readonly #steps = new Listeners();
  #isPolling = false;
  #isDue = false;
  #seen: { readonly state: StoreState; readonly index: number } | undefined;
  /** Linearizable reads are numbered. One ReadIndex serves all that began before it. */
  #reads = 0;
  #confirmed = { epochId: '', read: 0 };
  #isCatchingUp = false;

  constructor(backend: StoreBackend, clock: Clock) {
    this.backend = backend;
    this.clock = clock;
  }

  /**
   * Undefined while there is none, or it is behind what was read here: a tab may take over another tab's
   * member.
   */
  get state(): StoreState | undefined {
    const state = this.backend.state();
    if (state === undefined) return undefined;
    const { index } = state.machine;
    if (state.epochId === this.#seen?.state.epochId && index < this.#seen.index) return undefined;
    this.#seen = { state, index };
    return state;
  }
  /** Undefined if no commit has been seen. */
  get position(): StorePosition | undefined {
    const state = this.state ?? this.#seen?.state;
    const heads = state?.machine.range(prefixRange(headPrefix));
    const last =
      heads?.ok === true ? heads.items.toSorted((a, b) => a.revision - b.revision).at(-1) : undefined;
    if (state === undefined || last === undefined) return undefined;
    return { epochId: last.key.slice(headPrefix.length), revision: last.revision, rank: state.rank };
  }

  /** Call it when the Raft group has changed, and a few times a second. */
  poll(): void {
    this.#isDue = true;
    if (this.#isPolling) return;
    this.#isPolling = true;
    try {
      while (this.#isDue) {
        this.#isDue = false;
        this.#steps.notify();
      }
    } finally {
      this.#isPolling = false;
    }
  }
  /** Runs `step` at each poll, from the next on. Returns a function that stops this. */
  onPoll(step: () => void): () => void {
    return this.#steps.subscribe(step);
  }
  /** Runs `step` now and at each poll, until it returns an outcome. */
  waitFor<T>(step: () => StoreOutcome<T> | undefined, done: Done<T>): Cancel {
    let isWaiting = true;
    const end = (outcome: StoreOutcome<T> | undefined): void => {
      if (outcome === undefined || !isWaiting) return;
      isWaiting = false;
      unsubscribe();
      done(outcome);
    };
    const unsubscribe = this.#steps.subscribe(() => end(step()));
    end(step());
    return () => end(failed('unavailable'));
  }

  read<T>(consistency: ReadConsistency, read: (state: StoreState) => T, done: Done<T>): Cancel {
    const isFresh = this.freshness(consistency);
    return this.waitFor(() => {
      const { state } = this;
      if (state === undefined) return undefined;
      const fresh = isFresh(state);
      if (fresh === 'taken-over') return failed(fresh);
      return fresh ? succeeded(read(state)) : undefined;
    }, done);
  }

  /** For a read that begins now. */
  freshness(consistency: ReadConsistency): Freshness {
    if (consistency === 'sequential') return () => true;
    if (consistency !== 'linearizable') return state => hasReached(state, consistency.after);
    const read = ++this.#reads;
    const isConfirmed = ({ epochId }: StoreState): boolean =>
      this.#confirmed.epochId === epochId && this.#confirmed.read >= read;
    return state => {
      if (!isConfirmed(state)) this.#catchUp(state);
      return isConfirmed(state);
    };
  }
  #catchUp({ epochId, machine }: StoreState): void {
    if (this.#isCatchingUp) return;
    this.#isCatchingUp = true;
    const read = this.#reads;
    this.backend.catchUp(answer => {
      this.#isCatchingUp = false;
      if (!answer.ok) return;
      // Another machine may belong to another member, for which nothing was confirmed.
      if (this.state?.machine === machine) this.#confirmed = { epochId, read };
      this.poll();
    });
  }
}

function hasReached(
  { machine, rank }: StoreState,
  position: StorePosition | undefined,
): boolean | 'taken-over' {
  if (position === undefined) return true;
  if ((machine.get(headPrefix + position.epochId)?.revision ?? 0) >= position.revision) return true;
  // A later epoch has all that it will ever have of an earlier one.
  return rank > position.rank && 'taken-over';
}
