/**
 * Runs a client's transactions, one at a time and in the order of the calls. Run side by side,
 * fifty increments of one key would conflict with each other until they gave up, and their history
 * could fill the store before anybody compacted it.
 */
import { storeBytesMax } from '../../base/limits.ts';
import type { Random } from '../../base/ports.ts';
import { ClientTransaction, type Isolation } from '../../consensus/machine/client-transaction.ts';
import type { Command, Result } from '../../consensus/machine/commands.ts';
import type { StoreState } from './backend.ts';
import { headPrefix } from './keys.ts';
import type { LockLease } from './lock.ts';
import { failed, succeeded, type Cancel, type Done, type StoreOutcome } from './outcome.ts';
import type { Freshness, StorePosition, StoreSession } from './session.ts';
import { StoreTransaction, type StepCaller, type UndoAttempt } from './transaction.ts';
import { Turns } from './turns.ts';

export interface TransactConfig {
  readonly isolation?: Isolation | undefined;
  /** How often the function may run. */
  readonly attempts?: number | undefined;
  readonly after?: StorePosition | undefined;
  /** It commits only while this lock is held. */
  readonly lock?: LockLease | undefined;
  /** Receives what the function throws, in place of an outcome. By default it is thrown on. */
  readonly threw?: (error: unknown) => void;
  /** The undo that is under way for the step from whose key `id` is made. */
  readonly undoOf?: (id: string) => UndoAttempt | undefined;
  readonly callers?: readonly StepCaller[] | undefined;
}

const attemptsDefault = 10;
/** A full store would also refuse the keys on which the choice of voters rests. */
const liveBytesMax = storeBytesMax / 2;
/** With one commit under way in each of 64 tabs, this stays within the other half. */
const historyBytesMax = storeBytesMax / 8;
/**
 * Commits of one attempt that fail only because the head has moved, before it counts as a conflict.
 * It takes a writer that ignores turns to get there.
 */
const submissionsMax = 20;

interface Attempt {
  readonly transaction: ClientTransaction;
  readonly value: unknown;
  readonly epochId: string;
  submissions: number;
}
interface Job extends TransactConfig {
  readonly run: (tx: StoreTransaction) => unknown;
  readonly done: Done<unknown>;
  readonly freshness: readonly Freshness[];
  attemptsLeft: number;
  attempt?: Attempt | undefined;
  /** The revision at which it first wanted to commit. Later claims do not hold it back. */
  readyAt?: number;
}

export class Transactor {
  readonly session: StoreSession;
  readonly #random: Random;
  readonly #turns: Turns;
  readonly #jobs = new Set<Job>();
  /** The command that is under way, and whose commit it is. It outlives a job that is cancelled. */
  #asked: { readonly job: Job | undefined } | undefined;

  constructor(session: StoreSession, random: Random) {
    this.#random = random;
    this.session = session;
    this.#turns = new Turns(session.clock, random);
    session.onPoll(() => {
      for (const job of this.#jobs) {
        while (this.#jobs.has(job) && this.#step(job));
        if (this.#jobs.has(job)) return;
      }
      this.#withdrawClaim();
    });
  }

  transact<T>(run: (tx: StoreTransaction) => T, config: TransactConfig, done: Done<T>): Cancel {
    const { isolation = 'serializable', attempts = attemptsDefault, after } = config;
    const freshness = [this.session.freshness({ after })];
    if (isolation === 'serializable') freshness.push(this.session.freshness('linearizable'));
    const job: Job = { ...config, run, done: done as Done<unknown>, freshness, attemptsLeft: attempts };
    this.#jobs.add(job);
    this.session.poll();
    return () => this.#end(job, failed(this.#asked?.job === job ? 'in-doubt' : 'unavailable'));
  }

  /** False if the job has to wait, or has ended. */
  #step(job: Job): boolean {
    const { state } = this.session;
    if (state === undefined || this.#asked?.job === job) return false;
    if (job.lock?.isHeld === false) return this.#end(job, failed('lock-lost'));
    for (const isFresh of job.freshness) {
      const fresh = isFresh(state);
      if (fresh !== true) return fresh !== false && this.#end(job, failed(fresh));
    }
    // A commit that was given up may still be answered. What follows it must not overtake it.
    if (this.#asked !== undefined || (job.readyAt === undefined && this.#withdrawClaim())) return false;
    if (job.attempt?.epochId === state.epochId) return this.#commit(job, job.attempt, state);
    const { machine } = state;
    if (machine.bytes.history > historyBytesMax && this.session.backend.canDecide())
      return this.#ask({ type: 'compact', revision: machine.revision }, undefined, () => undefined);
    return this.#run(job, state);
  }

  #run(job: Job, { machine, epochId }: StoreState): boolean {
    if (job.attemptsLeft-- <= 0) return this.#end(job, failed('conflict'));
    const transaction = new ClientTransaction(machine, job.isolation ?? 'serializable');
    let value: unknown;
    try {
      value = StoreTransaction.run(transaction, job.run, {
        epochId,
        random: this.#random,
        undoOf: job.undoOf,
        callers: job.callers,
      });
    } catch (error) {
      this.#jobs.delete(job);
      if (job.threw === undefined) throw error;
      job.threw(error);
      return false;
    }
    if (transaction.isReadOnly) return this.#end(job, succeeded(value));
    job.attempt = { transaction, value, epochId, submissions: 0 };
    return true;
  }

  #commit(job: Job, attempt: Attempt, { machine, epochId }: StoreState): boolean {
    if (!this.session.backend.canDecide()) return false;
    const turn = this.#turns.next(machine, (job.readyAt ??= machine.revision));
    if (turn !== 'commit') return turn !== 'wait' && this.#ask(turn, undefined, () => undefined);
    const { transaction } = attempt;
    const head = headPrefix + epochId;
    const command = transaction.commit(machine, head, job.lock?.comparison);
    if (command === undefined || attempt.submissions >= submissionsMax) {
      job.attempt = undefined;
      return true;
    }
    const growth = transaction.growth(machine);
    if (growth > 0 && machine.bytes.live + growth > liveBytesMax) return this.#end(job, failed('full'));
    const comparesHead = command.comparisons.some(one => one.type === 'revision' && one.key === head);
    return this.#ask(comparesHead ? this.#turns.claiming(command) : command, job, result => {
      attempt.submissions++;
      // Never retried: a second commit would apply it twice.
      if (result === 'in-doubt') this.#end(job, failed('in-doubt'));
      else if (result.type !== 'transacted') this.#end(job, failed('full'));
      else if (result.succeeded) this.#end(job, succeeded(attempt.value));
    });
  }

  /** Deletes a claim that an ended job has left. False if there is nothing to do now. */
  #withdrawClaim(): boolean {
    const { state, backend } = this.session;
    const command = state && this.#turns.withdrawal(state.machine);
    if (command === undefined || this.#asked !== undefined || !backend.canDecide()) return false;
    this.#ask(command, undefined, () => undefined);
    return true;
  }

  #ask(command: Command, job: Job | undefined, answered: (result: Result | 'in-doubt') => void): false {
    this.#asked = { job };
    this.session.backend.ask(command, answer => {
      this.#asked = undefined;
      // The Raft group did not accept it. The next poll tries again.
      if (!answer.ok && answer.reason === 'unavailable') return;
      answered(answer.ok ? answer.value : 'in-doubt');
      this.session.poll();
    });
    return false;
  }

  #end(job: Job, outcome: StoreOutcome<unknown>): false {
    if (this.#jobs.delete(job)) job.done(outcome);
    return false;
  }
}
