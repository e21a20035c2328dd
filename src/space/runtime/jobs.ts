/**
 * The one way to run work that nobody awaits (ADR 89). A bare `.catch()` treats a bug like a bad connection,
 * and a bare promise outlives the replica and the key that it began under. A job does neither:
 *
 * - It is cancelled with its `Jobs`. The runtime has one for each replica, and a replica has one key.
 * - An expected failure (`failures.ts`) is retried with exponential backoff.
 * - Any other error is reported with its cause, and then retried too: a program must not crash or stall.
 */
import { backoffMs, type Backoff } from '../../base/backoff.ts';
import { isExpected, JobFailure } from './failures.ts';
import type { System } from './platform.ts';

const backoff: Backoff = { firstMs: 2000, maxMs: 60_000 };

/** After this many failures in a row. */
export const retryDelayMs = (failures: number): number => backoffMs(backoff, failures - 1);

export type JobSystem = Pick<System, 'after' | 'clock' | 'reportError'>;
/** Work that waits must check `signal` before it acts again. */
type Work<Value = unknown> = (signal: AbortSignal) => Promise<Value> | Value;
export type Attempt<Value> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly error: unknown };

export class Jobs {
  readonly #system: JobSystem;
  readonly #cancelled = new AbortController();
  readonly #timers = new Set<() => void>();
  /** By name, for `poll`. `dueMs` is infinite while the job runs. */
  readonly #polled = new Map<string, { readonly dueMs: number; readonly failures: number }>();
  /** By name: the last error that was reported. A retry that fails alike is not reported again. */
  readonly #reported = new Map<string, string>();

  /** Cancelled with `parent` at the latest. */
  constructor(system: JobSystem, parent?: AbortSignal) {
    const cancel = (): void => this.cancel();
    this.#system = system;
    parent?.addEventListener('abort', cancel);
    this.signal.addEventListener('abort', () => parent?.removeEventListener('abort', cancel));
    if (parent?.aborted === true) cancel();
  }

  get signal(): AbortSignal {
    return this.#cancelled.signal;
  }
  get nowMs(): number {
    return this.#system.clock.monotonicMs();
  }

  cancel(): void {
    this.#cancelled.abort();
    for (const cancel of this.#timers) cancel();
  }

  /** A timer that is cancelled with these jobs. Returns a function that cancels it sooner. */
  after(ms: number, run: () => void): () => void {
    if (this.signal.aborted) return () => undefined;
    const clear = this.#system.after(ms, () => {
      this.#timers.delete(cancel);
      run();
    });
    const cancel = (): void => {
      this.#timers.delete(cancel);
      clear();
    };
    this.#timers.add(cancel);
    return cancel;
  }

  /** Runs `work` once, for a caller that has its own answer to a failure. Never rejects. */
  async attempt<Value>(name: string, work: Work<Value>): Promise<Attempt<Value>> {
    try {
      this.signal.throwIfAborted();
      return { ok: true, value: await work(this.signal) };
    } catch (error) {
      if (!isExpected(error) && this.#reported.get(name) !== String(error)) {
        this.#reported.set(name, String(error));
        this.#system.reportError(new JobFailure(name, error));
      }
      return { ok: false, error };
    }
  }

  /** Runs `work` until it succeeds. Never settles if it is cancelled first. */
  async retry<Value>(name: string, work: Work<Value>, delayMsMax = backoff.maxMs): Promise<Value> {
    for (let failures = 1; ; failures++) {
      const attempt = await this.attempt(name, work);
      if (attempt.ok) return attempt.value;
      const delayMs = Math.min(delayMsMax, retryDelayMs(failures));
      await new Promise<void>(resolve => void this.after(delayMs, resolve));
    }
  }

  /**
   * For a caller that checks at each tick whether the job is due. Starts it outside the replica's step, unless it is
   * running, backing off, or resting for `restMs` after a success.
   */
  poll(name: string, work: Work, restMs = 0): void {
    const { dueMs = -Infinity, failures = 0 } = this.#polled.get(name) ?? {};
    if (this.nowMs < dueMs) return;
    this.#polled.set(name, { dueMs: Infinity, failures });
    const ended = ({ ok }: Attempt<unknown>): void => {
      const inARow = ok ? 0 : failures + 1;
      this.#polled.set(name, { dueMs: this.nowMs + (ok ? restMs : retryDelayMs(inARow)), failures: inARow });
    };
    queueMicrotask(() => void this.attempt(name, work).then(ended));
  }
}

/** A job that runs on demand or by its timer, and never twice at once. */
export class RecurringJob {
  readonly #jobs: Jobs;
  readonly #name: string;
  readonly #work: Work;
  /** Settles when everything that is queued has run. */
  #queue: Promise<unknown> = Promise.resolve();
  /** The run that has not begun yet. All requests until then share it. */
  #next: Promise<void> | undefined;
  #timer: { readonly dueMs: number; readonly cancel: () => void } | undefined;
  #failures = 0;

  constructor(jobs: Jobs, name: string, work: Work) {
    this.#jobs = jobs;
    this.#name = name;
    this.#work = work;
  }

  get isQueued(): boolean {
    return this.#next !== undefined;
  }
  get isBackingOff(): boolean {
    return this.#failures > 0;
  }

  /** Resolves after a run that began after this call, whether it has succeeded, failed or been cancelled. */
  run(): Promise<void> {
    this.#next ??= this.#enqueue(async () => {
      this.#next = undefined;
      this.#clearTimer();
      const { ok } = await this.#jobs.attempt(this.#name, this.#work);
      this.#failures = ok ? 0 : this.#failures + 1;
      if (!ok) this.runIn(retryDelayMs(this.#failures));
    });
    return this.#next;
  }

  /** The run under way has got further. If it fails all the same, the backoff begins anew. */
  progressed(): void {
    this.#failures = 0;
  }

  /** Replaces the timer. */
  runIn(ms: number): void {
    this.#clearTimer();
    this.#timer = { dueMs: this.#jobs.nowMs + ms, cancel: this.#jobs.after(ms, () => void this.run()) };
  }
  /** Keeps the timer if that is due sooner. */
  runWithin(ms: number): void {
    if (this.#jobs.nowMs + ms < (this.#timer?.dueMs ?? Infinity)) this.runIn(ms);
  }

  /** Attempts other work on the same state, between two runs. */
  between<Value>(name: string, work: Work<Value>): Promise<Attempt<Value>> {
    return this.#enqueue(() => this.#jobs.attempt(name, work));
  }
  /** Resolves when everything that is queued now has run. */
  drained(): Promise<unknown> {
    return this.#queue;
  }

  #enqueue<Value>(task: () => Promise<Value>): Promise<Value> {
    const done = this.#queue.then(task);
    this.#queue = done;
    return done;
  }
  #clearTimer(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }
}
