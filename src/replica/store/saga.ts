/**
 * The orchestrator of sagas. Their state is in the store, so any device that knows the steps resumes
 * them. A step and the record of its answer are two commits, often in two spaces, so a step may run
 * twice: it gets an idempotency key.
 */
import { errorMessage } from '../../base/errors.ts';
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import type { Value } from '../../crdt/value.ts';
import type { BarrierPhase } from './barrier.ts';
import { decodeStored, systemPrefix } from './keys.ts';
import type { LockLease } from './lock.ts';
import type { Cancel } from './outcome.ts';
import {
  advance,
  hasEnded,
  newSaga,
  type SagaRecord,
  type SagaShape,
  type StepAnswer,
} from './saga-state.ts';
import type { StoreTransaction } from './transaction.ts';
import type { Transactor } from './transactor.ts';
import { storedIn } from './watch.ts';
import { keepWorking } from './worker.ts';

export interface StepCall {
  readonly id: string;
  readonly saga: SagaRecord;
  /** The same for every attempt of this step and of its undo, on every device. */
  readonly key: string;
  readonly lock: LockLease;
}
export type StepAction = (call: StepCall, done: (answer: StepAnswer) => void) => void;

export interface SagaPlan extends SagaShape {
  readonly name: string;
  readonly ttlMs: number;
  readonly steps: readonly (SagaShape['steps'][number] & {
    readonly run: StepAction;
    readonly undo?: StepAction | undefined;
  })[];
}

/** Sagas of one plan that a device drives, or waits to drive, at a time. Each needs a lease. */
const drivenMax = 16;
const errorLengthMax = 500;

export const sagaKey = (name: string, id: string): string => systemPrefix('saga', name) + id;
export const sagaIn = (machine: Machine, name: string, id: string) =>
  decodeStored(machine.get(sagaKey(name, id))?.value) as SagaRecord | undefined;
export function sagasIn(machine: Machine, name: string): Map<string, SagaRecord> {
  const prefix = sagaKey(name, '');
  const sagas = new Map<string, SagaRecord>();
  for (const [key, bytes] of storedIn(machine, prefixRange(prefix))) {
    const saga = decodeStored(bytes) as SagaRecord | undefined;
    if (saga !== undefined) sagas.set(key.slice(prefix.length), saga);
  }
  return sagas;
}

/** Does nothing if a saga has this id. */
export function startSaga(tx: StoreTransaction, name: string, id: string, input: Value): void {
  if (tx.getSystem(sagaKey(name, id)) === undefined)
    tx.putSystem(sagaKey(name, id), newSaga(tx.uniqueId(), input));
}

/** Drives every saga of this plan that has not ended, whoever started it. */
export function orchestrate(transactor: Transactor, plan: SagaPlan): Cancel {
  const { session } = transactor;
  const driven = new Map<string, Cancel>();
  let scanned: { readonly machine: Machine; readonly revision: number } | undefined;
  const stopPolling = session.onPoll(() => {
    const machine = session.state?.machine;
    if (machine === undefined || (machine === scanned?.machine && machine.revision === scanned.revision))
      return;
    scanned = { machine, revision: machine.revision };
    const open = new Set(
      [...sagasIn(machine, plan.name)].flatMap(([id, saga]) => (hasEnded(saga) ? [] : [id])),
    );
    for (const [id, stop] of driven) if (!open.has(id) && driven.delete(id)) stop();
    for (const id of open)
      if (!driven.has(id) && driven.size < drivenMax) driven.set(id, drive(transactor, plan, id));
    session.poll();
  });
  return () => {
    stopPolling();
    for (const stop of driven.values()) stop();
  };
}

function drive(transactor: Transactor, plan: SagaPlan, id: string): Cancel {
  const key = sagaKey(plan.name, id);
  const openIn = (machine: Machine): SagaRecord | undefined => {
    const saga = sagaIn(machine, plan.name, id);
    return saga && !hasEnded(saga) ? saga : undefined;
  };
  return keepWorking(transactor.session, {
    lock: key,
    ttlMs: plan.ttlMs,
    isDue: ({ machine }) => openIn(machine) !== undefined,
    perform({ machine }, lock, done) {
      const saga = openIn(machine);
      if (saga === undefined) {
        done(true);
        return;
      }
      // Under the lock, nobody else has changed the record since it was read.
      const record = (answer: StepAnswer): void => {
        const brief =
          answer.type === 'done' ? answer : { ...answer, message: answer.message.slice(0, errorLengthMax) };
        // A result that cannot be stored counts as an error of its step.
        const threw = (error: unknown): void =>
          answer.type === 'done' ? record({ type: 'error', message: errorMessage(error) }) : done(false);
        transactor.transact(
          tx => tx.putSystem(key, advance(plan, saga, brief)),
          { isolation: 'read-committed', lock, threw },
          ({ ok }) => done(ok && answer.type !== 'error'),
        );
      };
      const step = plan.steps[saga.step];
      const action = saga.status === 'compensating' ? step?.undo : step?.run;
      if (action === undefined) record({ type: 'done', result: null });
      else action({ id, saga, key: `${saga.key}/${saga.step}`, lock }, record);
    },
  });
}

/**
 * Try-confirm-cancel as a saga: every try, each undone by its cancel, and behind the last of them
 * every confirm. A participant's three calls get the key of its try.
 */
export function tccSteps(
  participants: readonly string[],
  call: (participant: string, phase: BarrierPhase, ...rest: Parameters<StepAction>) => void,
): SagaPlan['steps'] {
  const action =
    (participant: string, at: number, phase: BarrierPhase): StepAction =>
    (step, done) =>
      call(participant, phase, { ...step, key: `${step.saga.key}/${at}` }, done);
  return [
    ...participants.map((name, at) => ({
      name,
      confirmedBy: participants.length + at,
      run: action(name, at, 'try'),
      undo: action(name, at, 'cancel'),
      pivot: at === participants.length - 1,
    })),
    ...participants.map((name, at) => ({ name: `confirm ${name}`, run: action(name, at, 'confirm') })),
  ];
}
