/** Sagas as a program uses them (docs/sagas.md). The orchestrator is src/replica/store/saga.ts. */
import { checkKnown, signalOf } from '../../base/arguments.ts';
import { errorMessage } from '../../base/errors.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import type { Storable, Value } from '../../crdt/value.ts';
import { checkedId } from '../../replica/store/keys.ts';
import { breakLock } from '../../replica/store/lock.ts';
import { succeeded } from '../../replica/store/outcome.ts';
import {
  orchestrate,
  sagaIn,
  sagaKey,
  sagasIn,
  storedSaga,
  startSaga,
  tccSteps,
  type SagaPlan,
  type StepAction,
} from '../../replica/store/saga.ts';
import {
  aborted,
  hasEnded,
  isStuck,
  participantsOf,
  readSaga,
  resumed,
  type ParticipantStatus,
  type SagaRecord,
  type SagaStatus,
} from '../../replica/store/saga-state.ts';
import { matchSteps } from '../../replica/store/saga-steps.ts';
import { UndoWithoutOwnId } from '../../replica/store/transaction.ts';
import { callStep } from './step-calls.ts';
import { checkWhole, leaseMsOf } from './checks.ts';
import { checkFunction } from '../edits.ts';
import type { StoreConnection, WaitOptions } from './connection.ts';
import { withDeadline } from './deadline.ts';
import { logDamage, StepRefused } from './failure.ts';
import type { Participant } from './participant.ts';
import { DamagedRecord } from '../../replica/store/records.ts';

/** What a saga passes to a step. */
export interface StepContext<Input = Value> {
  readonly id: string;
  readonly input: Input;
  /** What the steps so far have returned, by their names. */
  readonly results: Readonly<Record<string, Value>>;
  /** Names the step: the same in every attempt of `run` and of `undo`, on every device. Participants cancel by it. */
  readonly key: string;
  /** The idempotency key, for `tx.once` or a service: `key` in `run`, and another one in `undo`. */
  readonly onceKey: string;
  /** Aborts when the attempt has taken too long, or another device may have taken over. */
  readonly signal: AbortSignal;
}
/** One step of a saga, and its compensation. */
export interface SagaStep<Input = Value> {
  readonly name: string;
  /** May run more than once. What it returns is stored, and must be a value or undefined. */
  readonly run: (context: StepContext<Input>) => unknown;
  /** May run more than once, also if `run` had no effect or is still on its way. */
  readonly undo?: (context: StepContext<Input>) => unknown;
  /** Once this step has succeeded, nothing is undone. By default it is the last. */
  readonly pivot?: boolean;
}
/** A saga's retries and time limits. */
export interface SagaOptions {
  /** How often a step or its undo is tried. By default 10, with pauses that double from 250 ms. */
  readonly attempts?: number;
  /** How long one attempt may take. By default 30,000. */
  readonly timeoutMs?: number;
  /** How soon another device resumes a saga whose orchestrator has vanished. By default 10,000. */
  readonly ttlMs?: number;
  /** Stops orchestrating on this device. */
  readonly signal?: AbortSignal;
}
/** The stored progress of one run of a saga. */
export interface SagaState<Input = Value> {
  readonly status: SagaStatus;
  readonly input: Input;
  readonly results: Readonly<Record<string, Value>>;
  /** What has become of each step up to the pivot, or of each participant. */
  readonly participants: Readonly<Record<string, ParticipantStatus>>;
  /** The step that is being run or undone, or that has failed. */
  readonly step: string | undefined;
  /** Why it compensates or has failed, or else the error of the last attempt. */
  readonly error: string | undefined;
  /** Failed attempts at `step`. */
  readonly failures: number;
  /** Its pivot has no `undo` and has used up its attempts. It is retried until it answers, or until `abort`. */
  readonly isStuck: boolean;
}

/** A durable sequence of steps, which are compensated if one fails. */
export class Saga<Input = Value> {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'Saga';
  readonly #connection: StoreConnection;
  readonly #plan: SagaPlan;

  /** @internal */
  constructor(connection: StoreConnection, name: string, steps: SagaPlan['steps'], options: SagaOptions) {
    const { attempts = 10, ttlMs, signal } = options;
    checkWhole('attempts', attempts);
    this.#connection = connection;
    this.#plan = { name: checkedId(name, 'the name of a saga'), steps, attempts, ttlMs: leaseMsOf(ttlMs) };
    connection.subscribe(() => orchestrate(connection.transactor, this.#plan, logDamage), signal);
  }

  /** Resolves once the saga is stored. Does nothing if one has this id, so it is safe to repeat. */
  async start(id: string, input: Input & Storable<Input>, options: WaitOptions = {}): Promise<void> {
    const signal = signalOf('saga.start()', options);
    checkedId(id, 'the id of a saga');
    const steps = this.#plan.steps.map(({ name }) => name);
    await this.#connection.transact(tx => startSaga(tx, this.#plan.name, id, input, steps), signal);
  }
  /** Resolves once it is `completed`, `compensated` or `failed`; with undefined if no saga has this id. */
  async result(id: string, options: WaitOptions = {}): Promise<SagaState<Input> | undefined> {
    const signal = signalOf('saga.result()', options);
    checkedId(id, 'the id of a saga');
    const { session } = this.#connection;
    await this.#read(() => undefined, signal);
    const ended = await this.#connection.valueOf<ReturnType<typeof storedSaga>>(signal, done =>
      session.waitFor(() => {
        const { state } = session;
        if (state === undefined) return undefined;
        const saga = storedSaga(state.machine, this.#plan.name, id);
        return saga === undefined || saga instanceof DamagedRecord || hasEnded(saga)
          ? succeeded(saga)
          : undefined;
      }, done),
    );
    if (ended instanceof DamagedRecord) throw ended;
    return ended && this.#stateOf(ended);
  }
  /** Every saga of this name, by id. Show the failed and the stuck ones to a person. */
  list(options: WaitOptions = {}): Promise<Map<string, SagaState<Input>>> {
    const signal = signalOf('saga.list()', options);
    return this.#read(
      machine =>
        new Map([...sagasIn(machine, this.#plan.name)].map(([id, saga]) => [id, this.#stateOf(saga)])),
      signal,
    );
  }
  /** Tries a failed saga's step again. Resolves with false if it has not failed. */
  resume(id: string, options: WaitOptions = {}): Promise<boolean> {
    const signal = signalOf('saga.resume()', options);
    return this.#change(id, ({ status }) => status === 'failed', resumed, signal);
  }
  /**
   * Gives up a saga that is `running`: interrupts its step, and undoes that and those before it.
   * Resolves with false if it is not running, or passes its pivot first.
   */
  async abort(id: string, options: WaitOptions = {}): Promise<boolean> {
    const signal = signalOf('saga.abort()', options);
    const plan = this.#plan;
    const isRunning = ({ status }: SagaRecord): boolean => status === 'running';
    while (await this.#change(id, isRunning, saga => aborted(matchSteps(plan, saga).plan, saga), signal)) {
      // The orchestrator may overwrite the record for as long as it has the lock.
      await this.#connection.valueOf<undefined>(signal, done =>
        breakLock(this.#connection.session, sagaKey(plan.name, id), done),
      );
      const saga = await this.#read(machine => sagaIn(machine, plan.name, id), signal);
      const direction = saga?.failedWhile ?? saga?.status;
      if (direction === 'compensating' || direction === 'compensated') return true;
    }
    return false;
  }
  /** Deletes the record of a saga. Resolves with false if it has not ended. */
  forget(id: string, options: WaitOptions = {}): Promise<boolean> {
    const signal = signalOf('saga.forget()', options);
    return this.#change(id, hasEnded, () => undefined, signal);
  }

  async #change(
    id: string,
    applies: (saga: SagaRecord) => boolean,
    change: (saga: SagaRecord) => SagaRecord | undefined,
    signal: AbortSignal | undefined,
  ): Promise<boolean> {
    const key = sagaKey(this.#plan.name, checkedId(id, 'the id of a saga'));
    return this.#connection.transact(tx => {
      const saga = readSaga(key, tx.getSystem(key));
      if (saga instanceof DamagedRecord) throw saga;
      if (saga === undefined || !applies(saga)) return false;
      tx.putSystem(key, change(saga));
      return true;
    }, signal);
  }
  #read<T>(read: (machine: Machine) => T, signal: AbortSignal | undefined): Promise<T> {
    const { session } = this.#connection;
    return this.#connection.valueOf(signal, done =>
      session.read('linearizable', ({ machine }) => read(machine), done),
    );
  }
  #stateOf(saga: SagaRecord): SagaState<Input> {
    const { status, input, results, step, error } = saga;
    const { plan } = matchSteps(this.#plan, saga);
    return {
      status,
      input: input as Input,
      results,
      participants: participantsOf(plan, saga),
      step: plan.steps[step]?.name,
      error: error ?? undefined,
      failures: saga.failures,
      isStuck: isStuck(this.#plan, saga),
    };
  }
}

/** A step may throw anything, even what has no string. */
function messageOf(error: unknown): string {
  try {
    const message: unknown = errorMessage(error);
    return String(message);
  } catch {
    return 'it threw a value that cannot be shown';
  }
}

function actionOf(act: (context: StepContext) => unknown, { timeoutMs }: SagaOptions): StepAction {
  checkWhole('timeoutMs', timeoutMs, 1, 2 ** 31 - 1);
  return ({ id, saga: { input, results, status }, key, lock }, done) => {
    const onceKey = status === 'compensating' ? `${key}/undo` : key;
    const isFinal = (error: unknown): boolean =>
      error instanceof StepRefused || (onceKey !== key && error instanceof UndoWithoutOwnId);
    withDeadline(lock, timeoutMs, signal => callStep(act, { id, input, results, key, onceKey, signal })).then(
      result => done({ type: 'done', result: (result ?? null) as Value }),
      (error: unknown) => done({ type: isFinal(error) ? 'refused' : 'error', message: messageOf(error) }),
    );
  };
}

/** @internal */
export function sagaStepsOf(steps: readonly SagaStep[], options: SagaOptions): SagaPlan['steps'] {
  const given: unknown = steps;
  if (!Array.isArray(given) || steps.length === 0)
    throw new TypeError('a saga needs an array of one or more steps');
  for (const step of steps) checkKnown('a step of a saga', step, ['name', 'run', 'undo', 'pivot']);
  if (new Set(steps.map(({ name }) => checkedId(name, 'the name of a step'))).size < steps.length)
    throw new TypeError('the steps of a saga must have different names');
  const pivotAt = steps.findIndex(({ pivot }) => pivot === true);
  return steps.map(({ name, run, undo, pivot }, at) => {
    checkFunction(`run of the step ${name}`, run);
    if (undo !== undefined) checkFunction(`undo of the step ${name}`, undo);
    if (pivotAt >= 0 && at > pivotAt && (undo !== undefined || pivot === true))
      throw new TypeError(`the step ${name} comes after the pivot, so it can have no undo and be no pivot`);
    return { name, pivot, run: actionOf(run, options), undo: undo && actionOf(undo, options) };
  });
}

/** @internal */
export function tccStepsOf(
  participants: Readonly<Record<string, Participant>>,
  options: SagaOptions,
): SagaPlan['steps'] {
  // Every device must number the steps alike, however it wrote the object.
  const names = Object.keys(participants).sort();
  if (names.length === 0) throw new TypeError('try-confirm-cancel needs one or more participants');
  for (const name of names)
    for (const phase of ['try', 'confirm', 'cancel'])
      checkFunction(
        `${phase} of the participant ${name}`,
        Reflect.get(Object(participants[name]) as object, phase),
      );
  checkWhole('timeoutMs', options.timeoutMs, 1, 2 ** 31 - 1);
  return tccSteps(names, (name, phase, ...rest) => {
    const participant = participants[name] as Participant;
    actionOf(async ({ key, input, signal }) => {
      const isAccepted = await (phase === 'try'
        ? participant.try(key, input, { signal })
        : participant[phase](key, { signal }));
      if (!isAccepted) throw new StepRefused(phase === 'confirm' ? 'the reservation has expired' : 'refused');
    }, options)(...rest);
  });
}
