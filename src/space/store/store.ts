/**
 * `space.store`: a key-value store on the space's Raft group, with transactions, locks and watches
 * (docs/store.md). This file checks a program's arguments; the logic is in src/replica/store.
 */
import { checkKnown, signalOf } from '../../base/arguments.ts';
import { isolationLevels, type Isolation } from '../../consensus/machine/client-transaction.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import type { Value } from '../../crdt/value.ts';
import {
  appEntries,
  appKey,
  appPrefix,
  appRange,
  checkedId,
  checkedName,
  decodeStored,
} from '../../replica/store/keys.ts';
import { acquireLock, type LockLease } from '../../replica/store/lock.ts';
import { relay, type Deliver, type OutboxMessage } from '../../replica/store/outbox.ts';
import type { Resource } from '../../replica/store/participant.ts';
import type { StoreOutcome } from '../../replica/store/outcome.ts';
import type { ReadConsistency, StorePosition } from '../../replica/store/session.ts';
import type { StoreTransaction } from '../../replica/store/transaction.ts';
import {
  storedIn,
  watchChanges,
  watchRange,
  type StoreUpdate,
  type StoreWatcher,
} from '../../replica/store/watch.ts';
import { newSession } from '../../sync/session-token.ts';
import { checkFunction, isolated } from '../edits.ts';
import { checkOneOf, checkWhole, leaseMsOf } from './checks.ts';
import { unwrap, type StoreConnection, type WaitOptions } from './connection.ts';
import { conflictsIn, countConflicts, dismiss, type StoreConflict } from './conflicts.ts';
import { withDeadline } from './deadline.ts';
import { StoreLock } from './lock.ts';
import { participantOf, type Participant } from './participant.ts';
import { Saga, sagaStepsOf, tccStepsOf, type SagaOptions, type SagaStep } from './saga.ts';
import { storeStatusOf, type StoreStatus } from './status.ts';
import { takeOver, type TakeOverResult } from './take-over.ts';
import { decodeToken, encodeToken } from './token.ts';
import { callersOf, undoOf } from './step-calls.ts';
import { logDamage } from './failure.ts';

const sagaOptions = ['attempts', 'timeoutMs', 'ttlMs', 'signal'];

/** How fresh a read from the store must be. */
export interface ReadOptions extends WaitOptions {
  /**
   * `linearizable` asks the decider, and is the default without `after`. `sequential` reads this
   * copy: it may be stale, and never goes back.
   */
  readonly consistency?: 'linearizable' | 'sequential';
  /** A session token. The read waits until this copy has what that session had seen. */
  readonly after?: string;
}
/** The options of a store transaction. */
export interface TransactOptions extends WaitOptions {
  /** By default `serializable`, which is strict. */
  readonly isolation?: Isolation;
  /** How often the function may run before the outcome is `conflict`. By default 10. */
  readonly attempts?: number;
  /** A session token. The transaction begins once this copy has what that session had seen. */
  readonly after?: string;
  /** The transaction commits only while this lock is held. */
  readonly lock?: StoreLock;
}
/** The options for acquiring a lock in the store. */
export interface LockOptions extends WaitOptions {
  /** How long the lock outlives a holder that vanishes. By default 10,000; at least 2,000. */
  readonly ttlMs?: number;
}

/** The options for delivering an outbox's messages. */
export interface RelayOptions extends LockOptions {
  /** How long one delivery may take. By default 30,000. */
  readonly timeoutMs?: number;
  /** Receives the error of each delivery that has failed. */
  readonly onError?: (error: unknown, message: OutboxMessage) => void;
}

/** `space.store`: a linearizable key-value store with transactions, replicated by Raft. */
export class Store {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'Store';
  readonly #connection: StoreConnection;
  readonly #deciderNames = new Map<string, string>();
  readonly #countConflicts: () => number;

  /** @internal */
  constructor(connection: StoreConnection) {
    this.#connection = connection;
    this.#countConflicts = countConflicts(connection);
    // Learns the decider's name while it is there.
    connection.session.onPoll(() => this.status);
  }

  /** `T` is not checked at run time. */
  async get<T = Value>(key: string, options: ReadOptions = {}): Promise<NoInfer<T> | undefined> {
    const stored = appKey(key);
    return this.#read(options, machine => decodeStored(machine.get(stored)?.value) as T | undefined);
  }
  /** The entries whose keys begin with `prefix`, at one instant, ascending by key. */
  async list<T = Value>(prefix = '', options: ReadOptions = {}): Promise<Map<string, NoInfer<T>>> {
    const range = appRange(prefix);
    return this.#read(options, machine => appEntries(storedIn(machine, range)) as Map<string, T>);
  }
  async #read<T>(options: ReadOptions, read: (machine: Machine) => T): Promise<T> {
    checkKnown('a read of the store', options, ['consistency', 'after', 'signal']);
    const { consistency, after, signal } = options;
    checkOneOf('consistency', consistency, ['linearizable', 'sequential']);
    const { session } = this.#connection;
    const readAt = (at: ReadConsistency): Promise<T> =>
      this.#connection.valueOf(signal, done => session.read(at, ({ machine }) => read(machine), done));
    if (after === undefined) return readAt(consistency ?? 'linearizable');
    const value = await readAt({ after: this.#positionOf(after) });
    return consistency === 'linearizable' ? readAt(consistency) : value;
  }

  /**
   * Runs `run` and commits its writes, all or none. Resolves with what it returned. It must be
   * synchronous and have no other effects, because it runs again after a conflict. Rejects with
   * what it throws, or with a `StoreFailure`.
   */
  async transact<T>(run: (tx: StoreTransaction) => T, options: TransactOptions = {}): Promise<T> {
    return unwrap(await this.tryTransact(run, options), options.signal);
  }
  /** Like `transact`, but a failure is a result. */
  async tryTransact<T>(
    run: (tx: StoreTransaction) => T,
    options: TransactOptions = {},
  ): Promise<StoreOutcome<T>> {
    checkKnown('store.transact()', options, ['isolation', 'attempts', 'after', 'lock', 'signal']);
    const { isolation, attempts, signal } = options;
    checkFunction('a transaction', run);
    checkOneOf('isolation', isolation, isolationLevels);
    checkWhole('attempts', attempts);
    const after = options.after === undefined ? undefined : this.#positionOf(options.after);
    const callers = callersOf(signal);
    const lock = options.lock === undefined ? undefined : StoreLock.leaseOf(options.lock, this.#connection);
    return this.#connection.outcomeOf(signal, (done, threw) =>
      this.#connection.transactor.transact(
        run,
        { isolation, attempts, after, lock, threw, undoOf, callers },
        done,
      ),
    );
  }

  /**
   * Calls `notify` with the entries below `prefix` once this copy has a state, and after each
   * change. Returns a function that stops the watch.
   */
  watch(prefix: string, notify: StoreWatcher, options: WaitOptions = {}): () => void {
    const signal = signalOf('store.watch()', options);
    const range = appRange(prefix);
    checkFunction('a watcher', notify);
    const { session } = this.#connection;
    const watcher: StoreWatcher = (entries, update) => isolated(() => notify(entries, update));
    return this.#connection.subscribe(() => watchRange(session, range, watcher), signal);
  }
  /**
   * Like `watch`, but reports only the changes, so a commit costs the same however many keys there
   * are. The first call lists all entries as changes.
   */
  watchChanges(prefix: string, notify: (update: StoreUpdate) => void, options: WaitOptions = {}): () => void {
    const signal = signalOf('store.watchChanges()', options);
    const range = appRange(prefix);
    checkFunction('a watcher', notify);
    const watcher = (update: StoreUpdate): void => isolated(() => notify(update));
    return this.#connection.subscribe(() => watchChanges(this.#connection.session, range, watcher), signal);
  }

  /** Waits for the lock `name`, and acquires it. Waiters are served in the order of their arrival. */
  async lock(name: string, options: LockOptions = {}): Promise<StoreLock> {
    checkKnown('store.lock()', options, ['ttlMs', 'signal']);
    const { ttlMs, signal } = options;
    const stored = appPrefix + checkedName(name, 'the name of a lock');
    const leaseMs = leaseMsOf(ttlMs);
    const connection = this.#connection;
    const lease = await connection.valueOf<LockLease>(signal, done =>
      acquireLock(connection.session, stored, leaseMs, done),
    );
    return new StoreLock(connection, lease);
  }

  /**
   * Delivers what `tx.publish` has put into the outbox of `topic`: in order, at least once, and on
   * one device at a time. A delivery that throws is repeated. Returns a function that stops this.
   */
  relay(
    topic: string,
    deliver: (message: OutboxMessage, options: { readonly signal: AbortSignal }) => unknown,
    options: RelayOptions = {},
  ): () => void {
    checkKnown('store.relay()', options, ['ttlMs', 'timeoutMs', 'onError', 'signal']);
    const { ttlMs, timeoutMs, onError, signal } = options;
    checkedId(topic, 'a topic');
    checkFunction('deliver', deliver);
    checkWhole('timeoutMs', timeoutMs, 1, 2 ** 31 - 1);
    const attempt: Deliver = (message, lock, done) => {
      withDeadline(lock, timeoutMs, ended => deliver(message, { signal: ended })).then(
        () => done(true),
        (error: unknown) => {
          isolated(() => onError?.(error, message));
          done(false);
        },
      );
    };
    return this.#connection.subscribe(
      () => relay(this.#connection.transactor, topic, leaseMsOf(ttlMs), attempt, logDamage),
      signal,
    );
  }
  /** Defines a saga. From now on this device drives those of this name, whoever started them. */
  saga<Input = Value>(
    name: string,
    steps: readonly SagaStep<Input>[],
    options: SagaOptions = {},
  ): Saga<Input> {
    checkKnown('store.saga()', options, sagaOptions);
    return new Saga(this.#connection, name, sagaStepsOf(steps as readonly SagaStep[], options), options);
  }
  /** Defines a saga that tries every participant, in the order of their names, and then confirms or cancels all. */
  tcc<Input = Value>(
    name: string,
    participants: Readonly<Record<string, Participant<Input>>>,
    options: SagaOptions = {},
  ): Saga<Input> {
    checkKnown('store.tcc()', options, sagaOptions);
    return new Saga(
      this.#connection,
      name,
      tccStepsOf(participants as Record<string, Participant>, options),
      options,
    );
  }
  /** Makes a resource in this store a participant of try-confirm-cancel. */
  participant<Input = Value>(name: string, resource: Resource<Input>): Participant<Input> {
    return participantOf(this.#connection, name, resource as Resource) as Participant<Input>;
  }

  /** A session token for all that was read from the store and written to it here. */
  get token(): string {
    const { runtime, session } = this.#connection;
    return encodeToken(runtime.spaceId, { documents: newSession, store: session.position });
  }
  #positionOf(token: string): StorePosition | undefined {
    return decodeToken(this.#connection.runtime.spaceId, token).store;
  }

  get status(): StoreStatus {
    const { runtime, hasEnded } = this.#connection;
    return {
      ...storeStatusOf(runtime.replica, this.#deciderNames, hasEnded),
      conflicts: this.#countConflicts(),
    };
  }
  /** Calls `notify` soon, and each time that the status has changed. Returns a function that stops this. */
  onStatus(notify: (status: StoreStatus) => void, options: WaitOptions = {}): () => void {
    const signal = signalOf('store.onStatus()', options);
    checkFunction('a watcher', notify);
    let last = '';
    const step = (): void => {
      const { status } = this;
      const text = JSON.stringify(status);
      if (text === last) return;
      last = text;
      isolated(() => notify(status));
    };
    return this.#connection.subscribe(() => this.#connection.session.onPoll(step), signal);
  }

  /**
   * Continues on this device without a decider that is lost, or founds the Raft group if none is known.
   * Only an admin can. Commits that this device has not received become conflicts, so let a person decide it.
   */
  async takeOver(options: WaitOptions = {}): Promise<TakeOverResult> {
    return takeOver(this.#connection, signalOf('store.takeOver()', options));
  }
  /** The committed writes that takeovers have undone, with both values. They stay until they are dismissed. */
  conflicts(options: ReadOptions = {}): Promise<StoreConflict[]> {
    return this.#read(options, conflictsIn);
  }
  /** Deletes these conflicts for all members, and changes no key. */
  async dismissConflicts(conflicts: readonly StoreConflict[], options: WaitOptions = {}): Promise<void> {
    return dismiss(this.#connection, conflicts, signalOf('store.dismissConflicts()', options));
  }
}
