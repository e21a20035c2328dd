/** A space's place in its group, and the bridge from the store's callbacks to promises and signals. */
import type { GroupClient } from '../../replica/group/client.ts';
import type { GroupTold } from '../../replica/group/config.ts';
import { groupBackend } from '../../replica/store/backend.ts';
import { failed, type Cancel, type Done, type StoreOutcome } from '../../replica/store/outcome.ts';
import { StoreSession } from '../../replica/store/session.ts';
import { Transactor } from '../../replica/store/transactor.ts';
import { SpaceClosed } from '../edits.ts';
import { joinGroup, systemClock } from '../group/join.ts';
import { ReadOnly } from '../read-only.ts';
import type { Member } from '../space.ts';
import { until } from '../until.ts';
import { StoreFailure } from './failure.ts';

/** Begins a call of the core. `reject` ends it with a program's own error. */
type Start<T> = (done: Done<T>, reject: (error: unknown) => void) => Cancel;

/** How long closing waits for the decider's answers. */
const settleMs = 1000;

export class StoreConnection {
  readonly member: Member;
  readonly session: StoreSession;
  readonly transactor: Transactor;
  readonly joinedAtMs = performance.now();
  readonly #client: GroupClient;
  readonly #seat = new AbortController();
  readonly #onEnd = new Set<() => void>();
  #unanswered = 0;
  #isFounded = false;
  #ending: 'closed' | 'must-reopen' | undefined;

  constructor(member: Member) {
    const { driver, group } = member;
    this.member = member;
    this.#client = joinGroup(driver, group.place, { traits: group.traits, signal: this.#seat.signal });
    const backend = groupBackend(this.#client, () => driver.replica.group);
    const ask: typeof backend.ask = (command, done) => {
      this.#unanswered++;
      backend.ask(command, answer => {
        this.#unanswered--;
        done(answer);
      });
    };
    this.session = new StoreSession({ ...backend, ask }, systemClock);
    this.transactor = new Transactor(this.session);
  }

  get hasEnded(): boolean {
    return this.#ending !== undefined;
  }
  /** Throws the reason why this space has no store. */
  check(): void {
    if (this.#ending === 'closed') throw new SpaceClosed();
    if (this.member.driver.replica.isReader) throw new ReadOnly();
  }

  /** Effect `group`. Callbacks may ask for more, which must wait until the replica's step is over. */
  told(told: GroupTold): void {
    queueMicrotask(() => {
      this.#client.told(told);
      this.session.poll();
      if (this.#isFounded || this.member.driver.replica.group?.machine === undefined) return;
      this.#isFounded = true;
      this.member.group.founded();
    });
  }

  /** Resolves with the outcome; rejects only for a mistake of the caller. */
  async outcomeOf<T>(signal: AbortSignal | undefined, start: Start<T>): Promise<StoreOutcome<T>> {
    this.check();
    if (signal !== undefined && !(signal instanceof AbortSignal))
      throw new TypeError('signal must be an AbortSignal');
    // The caller may be inside a transaction of a document.
    await Promise.resolve();
    if (signal?.aborted === true || this.hasEnded) return failed('unavailable');
    let cancel: Cancel | undefined;
    const outcome = new Promise<StoreOutcome<T>>((resolve, reject) => {
      cancel = start(resolve, reject);
    });
    const abort = (): void => cancel?.();
    const forget = this.onEnd(abort, signal);
    try {
      return await outcome;
    } finally {
      forget();
    }
  }
  /** Like `outcomeOf`, but a failure rejects. */
  async valueOf<T>(signal: AbortSignal | undefined, start: Start<T>): Promise<T> {
    return unwrap(await this.outcomeOf(signal, start), signal);
  }
  /** Calls `ended` when the store ends or `signal` aborts. Returns a function that stops this. */
  onEnd(ended: () => void, signal?: AbortSignal): () => void {
    if (this.hasEnded || signal?.aborted === true) ended();
    else {
      this.#onEnd.add(ended);
      signal?.addEventListener('abort', ended);
    }
    return () => {
      this.#onEnd.delete(ended);
      signal?.removeEventListener('abort', ended);
    };
  }

  /** Gives up what waits, and releases what is held. */
  end(ending: 'closed' | 'must-reopen'): void {
    if (this.#ending !== 'closed') this.#ending = ending;
    for (const ended of [...this.#onEnd]) ended();
    this.#onEnd.clear();
  }
  /** Before the member stops: lets the releases of its locks commit, and hands over if it leads. */
  async settle(): Promise<void> {
    const { driver } = this.member;
    const isSettled = (): boolean => this.#unanswered === 0 || !this.session.backend.canDecide();
    // An answer reaches us after the step that brought it, so the condition holds a step later.
    await until(driver, isSettled, AbortSignal.timeout(settleMs));
    if (!driver.isClosed) driver.withGroup(group => group.freezing());
  }
  /** Call it once the member has stopped: another tab may take its seat. */
  leaveSeat(): void {
    this.#seat.abort();
  }
}

export function unwrap<T>(outcome: StoreOutcome<T>, signal: AbortSignal | undefined): T {
  if (outcome.ok) return outcome.value;
  throw new StoreFailure(outcome.reason, signal?.aborted === true ? signal.reason : undefined);
}
