/**
 * A saga as a pure state machine (Garcia-Molina and Salem 1987): what comes next, and what an answer
 * changes. The states are those of MicroProfile's long running actions.
 *
 *     running ──the pivot succeeds──▶ completing ──▶ completed
 *        │                                └────────▶ failed
 *        └─a step is refused──▶ compensating ──────▶ compensated
 *                                         └────────▶ failed
 *
 * It also compensates if it is aborted while it runs, or if its first confirm is refused.
 */
import type { Value } from '../../crdt/value.ts';
import { damageOf, type DamagedRecord, type RequiredFields } from './records.ts';

export interface SagaShape {
  readonly steps: readonly {
    readonly name: string;
    readonly undo?: unknown;
    /** Once this step has succeeded, nothing is undone. By default it is the last. */
    readonly pivot?: boolean | undefined;
    /**
     * The index of the step after the pivot that makes this one final. By default the end of the saga does.
     */
    readonly confirmedBy?: number;
  }[];
  /** How often a step or its undo is tried before the saga gives up on it. */
  readonly attempts: number;
}

/** The state of a whole saga. */
export type SagaStatus = 'running' | 'completing' | 'completed' | 'compensating' | 'compensated' | 'failed';

/** Pinned: stored by field name. */
// oxlint-disable-next-line typescript/consistent-type-definitions -- An interface with an optional field is no `Value`.
export type SagaRecord = {
  readonly status: SagaStatus;
  /** Unique to this saga, and the same after every restart. */
  readonly key: string;
  readonly input: Value;
  /** The step to run, or to undo, as an index of `steps`. */
  readonly step: number;
  /** Failed attempts at it. */
  readonly failures: number;
  /** By the names of the steps that have succeeded. */
  readonly results: Readonly<Record<string, Value>>;
  /** Why it compensates, or the last error. */
  readonly error: string | null;
  readonly failedWhile: 'running' | 'completing' | 'compensating' | null;
  /** The names of its steps. Those up to `step` never change their places. Missing up to version 1.5. */
  readonly steps?: readonly string[];
};

const sagaFields: RequiredFields = {
  status: 'string',
  key: 'string',
  input: 'value',
  step: 'number',
  failures: 'number',
  results: 'object',
  error: 'value',
  failedWhile: 'value',
};

export function readSaga(key: string, stored: Value | undefined): SagaRecord | DamagedRecord | undefined {
  return stored === undefined ? undefined : (damageOf(key, stored, sagaFields) ?? (stored as SagaRecord));
}

export type StepAnswer =
  | { readonly type: 'done'; readonly result: Value }
  /** A definite no. */
  | { readonly type: 'refused'; readonly message: string }
  /** Nobody knows whether it had its effect. */
  | { readonly type: 'error'; readonly message: string };

export const newSaga = (key: string, input: Value): SagaRecord => ({
  status: 'running',
  key,
  input,
  step: 0,
  failures: 0,
  results: {},
  error: null,
  failedWhile: null,
});

export const hasEnded = ({ status }: SagaRecord): boolean =>
  status === 'completed' || status === 'compensated' || status === 'failed';

const isPivot = (steps: SagaShape['steps'], step: number): boolean =>
  steps[step]?.pivot === true || step === steps.length - 1;
/** Only the answer of a pivot that cannot be undone tells which way to go on. */
const isAtFinalPivot = (steps: SagaShape['steps'], { status, step }: SagaRecord): boolean =>
  status === 'running' && isPivot(steps, step) && steps[step]?.undo === undefined;

/** It has used up its attempts, and is still retried because nothing else would be safe. */
export const isStuck = ({ attempts }: SagaShape, saga: SagaRecord): boolean =>
  !hasEnded(saga) && saga.failures >= attempts;

/** `answer` is that of the step's `undo` while it compensates, and otherwise of its `run`. */
export function advance({ steps, attempts }: SagaShape, saga: SagaRecord, answer: StepAnswer): SagaRecord {
  const { status, step, results } = saga;
  const current = steps[step];
  if (answer.type === 'done') {
    const moved = { ...saga, failures: 0 };
    if (status === 'compensating')
      return { ...moved, step: step - 1, status: step <= 0 ? 'compensated' : status };
    if (current === undefined) return { ...moved, status: 'completed' };
    const done = {
      ...moved,
      step: step + 1,
      error: null,
      results: { ...results, [current.name]: answer.result },
    };
    if (status === 'running') return isPivot(steps, step) ? { ...done, status: 'completing' } : done;
    return step === steps.length - 1 ? { ...done, status: 'completed' } : done;
  }
  const tried = {
    ...saga,
    failures: saga.failures + 1,
    error: `${String(current?.name)}: ${answer.message}`,
  };
  const needsAnswer = isAtFinalPivot(steps, saga);
  if (answer.type === 'error' && (tried.failures < attempts || needsAnswer))
    return status === 'compensating' ? { ...tried, error: saga.error } : tried;
  // This step is undone too: an attempt of it may have succeeded, or may still be on its way.
  if (status === 'running') return { ...tried, status: 'compensating', failures: 0 };
  // Nothing is confirmed yet, so every reservation can still be given back.
  if (answer.type === 'refused' && step === steps[0]?.confirmedBy)
    return { ...tried, status: 'compensating', step: step - 1, failures: 0 };
  return { ...tried, status: 'failed', failedWhile: status === 'completing' ? status : 'compensating' };
}

/**
 * The step has succeeded, but its result cannot be stored. It is not run again, and no later step
 * runs without that result unless a person resumes the saga.
 */
export function advanceWithoutResult(shape: SagaShape, saga: SagaRecord, reason: string): SagaRecord {
  const { steps } = shape;
  const message = `its result was not stored: ${reason}`;
  if (saga.status === 'running' && !isAtFinalPivot(steps, saga))
    return advance(shape, saga, { type: 'refused', message });
  const error = `${String(steps[saga.step]?.name)}: ${message}`;
  const next = { ...advance(shape, saga, { type: 'done', result: null }), error };
  const hasMoreToRun = next.status === 'completing' && next.step < steps.length;
  return hasMoreToRun ? { ...next, status: 'failed', failedWhile: 'completing' } : next;
}

/** This program does not define one of its steps. Another might be that step renamed, and must not repeat it. */
export const withoutStep = (saga: SagaRecord, name: string): SagaRecord => ({
  ...saga,
  status: 'failed',
  failedWhile: saga.status as SagaRecord['failedWhile'],
  error: `${name}: the saga no longer has this step; define it again, and resume`,
});

/** A person has given up a saga that is running. */
export function aborted({ steps }: SagaShape, saga: SagaRecord): SagaRecord {
  const step = steps[saga.step];
  const doubt = step?.undo === undefined ? '; it has no undo, and may have had its effect' : '';
  return { ...saga, status: 'compensating', error: `${String(step?.name)}: aborted${doubt}`, failures: 0 };
}

/** A person has removed the cause of a failure. */
export const resumed = (saga: SagaRecord): SagaRecord =>
  saga.failedWhile === null ? saga : { ...saga, status: saga.failedWhile, failedWhile: null, failures: 0 };

/** The state of one step of a saga. */
export type ParticipantStatus =
  | 'active'
  | 'completing'
  | 'completed'
  | 'failed-to-complete'
  | 'compensating'
  | 'compensated'
  | 'failed-to-compensate';

/**
 * The participants of each step up to the pivot that has begun, by name. After a failure this shows what is
 * left over.
 */
export function participantsOf({ steps }: SagaShape, saga: SagaRecord): Record<string, ParticipantStatus> {
  const { status, step, results, failedWhile } = saga;
  const statusOf = (at: number, confirmedBy = Infinity): ParticipantStatus => {
    if (status === 'completed' || status === 'compensated') return status;
    if ((failedWhile ?? status) === 'completing')
      return step > confirmedBy ? 'completed' : status === 'failed' ? 'failed-to-complete' : 'completing';
    if ((failedWhile ?? status) === 'running' || at < step) return 'active';
    return at > step ? 'compensated' : status === 'failed' ? 'failed-to-compensate' : 'compensating';
  };
  const pivotAt = steps.findIndex(({ pivot }) => pivot === true);
  const last = Math.min(Object.keys(results).length, pivotAt < 0 ? Infinity : pivotAt);
  return Object.fromEntries(
    steps.slice(0, last + 1).map(({ name, confirmedBy }, at) => [name, statusOf(at, confirmedBy)]),
  );
}
