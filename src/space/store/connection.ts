/** Connects a space to its Raft group, and bridges the store's callbacks to promises and signals. */
import { Listeners } from '../../base/listeners.ts';
import { groupBackend } from '../../replica/store/backend.ts';
import { failed, type Cancel, type Done, type StoreOutcome } from '../../replica/store/outcome.ts';
import { StoreSession } from '../../replica/store/session.ts';
import type { StoreTransaction } from '../../replica/store/transaction.ts';
import { Transactor } from '../../replica/store/transactor.ts';
import { SpaceClosed } from '../edits.ts';
import { ReadOnly } from '../read-only.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { RaftGroupService } from '../services/raft-group.ts';
import { within } from '../until.ts';
import { StoreFailure } from './failure.ts';
import { lackedForDecision, waiting } from '../waits.ts';

/** The options of a call that waits. */
export interface WaitOptions {
  /**
   * Ends the wait. Without one, a call waits for the decider (the Raft leader) as long as the space is open.
   */
  readonly signal?: AbortSignal;
}

/** Begins a call of the core. `reject` ends it with a program's own error. */
type Start<T> = (done: Done<T>, reject: (error: unknown) => void) => Cancel;

/** How long closing waits for the decider's answers. */
const settleMs = 1000;

/** @internal */
export class StoreConnection implements Service {
  readonly runtime: SpaceRuntime;
  readonly group: RaftGroupService;
  readonly session: StoreSession;
  readonly transactor: Transactor;
  /** When the current replica's member began to listen. */
  joinedAtMs = 0;
  /** Each gives up a call that waits. */
  readonly #waiting = new Listeners();
  readonly #onEnd = new Listeners();
  #unanswered = 0;
  #ending: 'closed' | 'must-reopen' | undefined;

  constructor(runtime: SpaceRuntime) {
    const { locks, platform } = runtime;
    this.runtime = runtime;
    this.group = new RaftGroupService(runtime);
    const backend = groupBackend(this.group.client, () => runtime.replica.group);
    // A command that is sent just before a key change would be in doubt.
    const canDecide = (): boolean =>
      !locks.isRemoved && !locks.state.isMoving && runtime.state === 'running' && backend.canDecide();
    const ask: typeof backend.ask = (command, done) => {
      this.#unanswered++;
      backend.ask(command, answer => {
        this.#unanswered--;
        done(answer);
      });
    };
    this.session = new StoreSession({ ...backend, ask, canDecide }, platform.clock);
    this.transactor = new Transactor(this.session, platform.random);
    this.group.subscribe(() => this.session.poll());
    runtime.use(this).attach();
  }

  get hasEnded(): boolean {
    return this.#ending !== undefined;
  }
  /** Throws the reason why this space has no store. */
  check(): void {
    if (this.#ending === 'closed') throw new SpaceClosed();
    if (this.runtime.replica.isReader) throw new ReadOnly();
  }

  attach(): void {
    this.joinedAtMs = this.session.clock.monotonicMs();
  }
  tick(): void {
    this.session.poll();
    // Only calls that need nobody else, such as sequential reads, can succeed now.
    if (this.runtime.locks.isRemoved) this.#waiting.notify();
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
    const stopWaiting = this.#waiting.subscribe(abort);
    try {
      const { driver } = this.runtime;
      const ended = await waiting(driver, () => `the store waits for ${lackedForDecision(driver)}`, outcome);
      return !ended.ok && ended.reason === 'unavailable' && this.runtime.locks.isRemoved
        ? failed('removed')
        : ended;
    } finally {
      stopWaiting();
      forget();
    }
  }
  /** Like `outcomeOf`, but a failure rejects. */
  async valueOf<T>(signal: AbortSignal | undefined, start: Start<T>): Promise<T> {
    return unwrap(await this.outcomeOf(signal, start), signal);
  }
  /** A serializable transaction of the library's own. */
  transact<T>(run: (tx: StoreTransaction) => T, signal: AbortSignal | undefined): Promise<T> {
    return this.valueOf(signal, (done, threw) => this.transactor.transact(run, { threw }, done));
  }
  /** Runs what `start` starts until the store ends, `signal` aborts, or the returned function is called. */
  subscribe(start: () => () => void, signal?: AbortSignal): () => void {
    this.check();
    const stop = start();
    const forget = this.onEnd(stop, signal);
    queueMicrotask(() => this.session.poll());
    return () => {
      stop();
      forget();
    };
  }
  /** Calls `ended` when the store ends or `signal` aborts. Returns a function that stops this. */
  onEnd(ended: () => void, signal?: AbortSignal): () => void {
    if (this.hasEnded || signal?.aborted === true) {
      ended();
      return () => undefined;
    }
    const unsubscribe = this.#onEnd.subscribe(ended);
    signal?.addEventListener('abort', ended);
    return () => {
      unsubscribe();
      signal?.removeEventListener('abort', ended);
    };
  }

  /** Gives up what waits, and releases what is held. */
  end(ending: 'closed' | 'must-reopen'): void {
    if (this.#ending !== 'closed') this.#ending = ending;
    this.#onEnd.notify();
    this.#onEnd.clear();
  }
  /** Lets the releases of locks commit. If they do not, their leases expire. */
  finish(): Promise<boolean> {
    const isSettled = (): boolean => this.#unanswered === 0 || !this.session.backend.canDecide();
    // An answer reaches us after the step that brought it, so the condition holds a step later.
    return within(this.runtime.platform, settleMs, this.runtime.driver, isSettled);
  }
}

export function unwrap<T>(outcome: StoreOutcome<T>, signal: AbortSignal | undefined): T {
  if (outcome.ok) return outcome.value;
  throw new StoreFailure(outcome.reason, signal?.aborted === true ? signal.reason : undefined);
}
