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
  advanceWithoutResult,
  hasEnded,
  isStuck,
  newSaga,
  readSaga,
  withoutStep,
  type SagaRecord,
  type SagaShape,
  type StepAnswer,
} from './saga-state.ts';
import { matchSteps } from './saga-steps.ts';
import type { StoreTransaction } from './transaction.ts';
import type { Transactor } from './transactor.ts';
import { followRange, storedIn } from './watch.ts';
import { retryDelayMs, runWorker } from './worker.ts';
import { DamagedRecord, oncePerKey, type ReportDamage } from './records.ts';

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

/**
 * Sagas of one plan and one lane that a device drives, or waits to drive, at a time. Each needs a
 * lease. Retries have lanes of their own, so that they never hold up a healthy saga.
 */
const drivenMax = 16;
const errorLengthMax = 500;

export const sagaKey = (name: string, id: string): string => systemPrefix('saga', name) + id;
export function storedSaga(
  machine: Machine,
  name: string,
  id: string,
): SagaRecord | DamagedRecord | undefined {
  const key = sagaKey(name, id);
  return readSaga(key, decodeStored(machine.get(key)?.value));
}
/** Undefined also if it is damaged. */
export function sagaIn(machine: Machine, name: string, id: string): SagaRecord | undefined {
  const saga = storedSaga(machine, name, id);
  return saga instanceof DamagedRecord ? undefined : saga;
}
/** Without the damaged ones, which `orchestrate` reports. */
export function sagasIn(machine: Machine, name: string): Map<string, SagaRecord> {
  const prefix = sagaKey(name, '');
  const sagas = new Map<string, SagaRecord>();
  for (const [key, bytes] of storedIn(machine, prefixRange(prefix))) {
    const saga = readSaga(key, decodeStored(bytes));
    if (saga !== undefined && !(saga instanceof DamagedRecord)) sagas.set(key.slice(prefix.length), saga);
  }
  return sagas;
}

/** Does nothing if a saga has this id. Without `steps`, it gets those of the device that first drives it. */
export function startSaga(
  tx: StoreTransaction,
  name: string,
  id: string,
  input: Value,
  steps?: readonly string[],
): void {
  if (tx.getSystem(sagaKey(name, id)) === undefined)
    tx.putSystem(sagaKey(name, id), { ...newSaga(tx.uniqueId(), input), ...(steps && { steps }) });
}

/** What this device knows of a saga that has not ended. */
interface OpenSaga {
  readonly id: string;
  lane: Set<OpenSaga>;
  /** Failures in a row on this device. */
  failures: number;
  retryAtMs: number;
  /** An answer that could not be committed yet, and the record that it answers. */
  unrecorded?: { readonly to: Uint8Array | undefined; readonly answer: StepAnswer };
}

/** Drives every saga of this plan that has not ended, whoever started it. */
export function orchestrate(transactor: Transactor, plan: SagaPlan, damaged?: ReportDamage): Cancel {
  const { session } = transactor;
  const report = oncePerKey(damaged);
  const prefix = sagaKey(plan.name, '');
  const open = new Map<string, OpenSaga>();
  const [healthy, retried, stuck] = [new Set<OpenSaga>(), new Set<OpenSaga>(), new Set<OpenSaga>()];
  const driven = new Map<OpenSaga, Cancel>();
  const stopDriving = (one: OpenSaga): void => {
    const stop = driven.get(one);
    driven.delete(one);
    stop?.();
  };
  const backOff = (one: OpenSaga): void => {
    one.retryAtMs = session.clock.monotonicMs() + retryDelayMs(one.failures++);
    stopDriving(one);
    session.poll();
  };
  const stopFollowing = followRange(session, prefixRange(prefix), changes => {
    for (const { key, value } of changes) {
      const id = key.slice(prefix.length);
      const saga = readSaga(key, decodeStored(value));
      if (saga instanceof DamagedRecord) report(saga);
      const one = open.get(id) ?? { id, lane: healthy, failures: 0, retryAtMs: -Infinity };
      one.lane.delete(one);
      if (saga === undefined || saga instanceof DamagedRecord || hasEnded(saga)) {
        open.delete(id);
        stopDriving(one);
        continue;
      }
      open.set(id, one);
      if (saga.failures === 0) [one.failures, one.retryAtMs] = [0, -Infinity];
      one.lane = (saga.failures === 0 ? healthy : isStuck(plan, saga) ? stuck : retried).add(one);
    }
  });
  const stopPolling = session.onPoll(() => {
    const nowMs = session.clock.monotonicMs();
    for (const lane of [healthy, retried, stuck]) {
      let free = drivenMax - [...driven.keys()].filter(one => one.lane === lane).length;
      for (const one of lane) {
        if (free <= 0) break;
        if (nowMs < one.retryAtMs || driven.has(one)) continue;
        free--;
        driven.set(one, drive(transactor, plan, one, backOff));
        session.poll();
      }
    }
  });
  return () => {
    stopFollowing();
    stopPolling();
    for (const stop of driven.values()) stop();
  };
}

function drive(
  transactor: Transactor,
  defined: SagaPlan,
  open: OpenSaga,
  backOff: (open: OpenSaga) => void,
): Cancel {
  const { id } = open;
  const key = sagaKey(defined.name, id);
  const openIn = (machine: Machine): SagaRecord | undefined => {
    const saga = sagaIn(machine, defined.name, id);
    return saga && !hasEnded(saga) ? saga : undefined;
  };
  return runWorker(transactor.session, {
    lock: key,
    ttlMs: defined.ttlMs,
    isDue: ({ machine }) => openIn(machine) !== undefined,
    perform({ machine }, lock, done) {
      const [stored, bytes] = [openIn(machine), machine.get(key)?.value];
      if (stored === undefined) {
        done(true);
        return;
      }
      const { saga, plan, gone } = matchSteps(defined, stored);
      // A step's place must be stored before it runs, since its key has it.
      const isPlaced = stored.steps?.[saga.step] === saga.steps?.[saga.step];
      if (gone !== undefined || !isPlaced) {
        // Names that were inferred from steps that do not fit must not be stored.
        const next = gone === undefined ? saga : withoutStep(stored, gone);
        transactor.transact(
          tx => tx.putSystem(key, next),
          { isolation: 'read-committed', lock, threw: () => backOff(open) },
          ({ ok }) => (ok ? done(true) : lock.isHeld && backOff(open)),
        );
        return;
      }
      // Under the lock, only an abort changes the record, and that checks whether it was overwritten.
      const record = (answer: StepAnswer): void => {
        const ended = (isRecorded: boolean): void => {
          if (!isRecorded && answer.type !== 'error') open.unrecorded = { to: bytes, answer };
          if (isRecorded && answer.type !== 'error') done(true);
          else if (lock.isHeld) backOff(open);
        };
        transactor.transact(
          tx => putAnswer(next => tx.putSystem(key, next), plan, saga, answer),
          { isolation: 'read-committed', lock, threw: () => ended(false) },
          ({ ok }) => ended(ok),
        );
      };
      const step = plan.steps[saga.step];
      const action = saga.status === 'compensating' ? step?.undo : step?.run;
      if (open.unrecorded !== undefined && open.unrecorded.to === bytes) record(open.unrecorded.answer);
      else if (action === undefined) record({ type: 'done', result: null });
      else action({ id, saga, key: `${saga.key}/${saga.step}`, lock }, record);
    },
  });
}

/** Puts the next record: without the result if that cannot be stored, and without the error if that has no room. */
function putAnswer(
  put: (next: SagaRecord) => void,
  plan: SagaPlan,
  saga: SagaRecord,
  answer: StepAnswer,
): void {
  const putBrief = (next: SagaRecord): void =>
    put({ ...next, error: next.error?.slice(0, errorLengthMax) ?? null });
  let next = advance(plan, saga, answer);
  try {
    putBrief(next);
  } catch (error) {
    if (answer.type === 'done') next = advanceWithoutResult(plan, saga, errorMessage(error));
    try {
      putBrief(next);
    } catch {
      put({ ...next, error: null });
    }
  }
}

/**
 * Try-confirm-cancel as a saga: every try, each undone by its cancel, and after the last of them every
 * confirm. A participant's three calls get the key of its try.
 */
export function tccSteps(
  participants: readonly string[],
  call: (participant: string, phase: BarrierPhase, ...rest: Parameters<StepAction>) => void,
): SagaPlan['steps'] {
  /** Those with which this saga began, who may be fewer. */
  const participantsOf = ({ saga: { steps } }: StepCall): readonly string[] =>
    steps?.slice(0, steps.length / 2) ?? participants;
  const action =
    (participant: string, phase: BarrierPhase): StepAction =>
    (step, done) => {
      const key = `${step.saga.key}/${participantsOf(step).indexOf(participant)}`;
      call(participant, phase, { ...step, key }, done);
    };
  /** Once one is confirmed there is no way back, but those after a refused confirm need not stay reserved. */
  const confirm =
    (participant: string): StepAction =>
    (step, done) =>
      action(participant, 'confirm')(step, answer => {
        const all = participantsOf(step);
        const at = all.indexOf(participant);
        const cancelFrom = (last: number): void => {
          if (last === at) done(answer);
          else
            action(String(all[last]), 'cancel')(step, cancelled =>
              cancelled.type === 'error' ? done(cancelled) : cancelFrom(last - 1),
            );
        };
        cancelFrom(answer.type === 'refused' && at > 0 ? all.length - 1 : at);
      });
  return [
    ...participants.map((name, at) => ({
      name,
      confirmedBy: participants.length + at,
      run: action(name, 'try'),
      undo: action(name, 'cancel'),
      pivot: at === participants.length - 1,
    })),
    ...participants.map(name => ({ name: `confirm ${name}`, run: confirm(name) })),
  ];
}
