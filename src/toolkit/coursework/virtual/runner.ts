/**
 * Runs plans in a Worker, under a watchdog. The timeout of `node:vm` would miss a loop of promises, and
 * cost a thread for each step. A stuck Worker is terminated and takes its recording with it, but runs
 * repeat: a new Worker runs the plan again, and stops just before the fatal step.
 */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { Plan } from '../plan.ts';
import type { Outcome } from '../trial.ts';
import type { Job } from './worker.ts';

const workerFile = import.meta.url.endsWith('.ts')
  ? '../../../../scripts/coursework.mjs'
  : './node-check-worker.js';
const execArgv = ['--experimental-vm-modules', '--experimental-import-meta-resolve', '--no-warnings'];
/** The watchdog counts its own ticks, so that a suspended process is not taken for a stuck node. */
const ticksPerTimeout = 10;
/** Node does not free the context of an ES module, so a Worker is replaced after this many nodes. */
const nodesPerWorker = 500;

export class VirtualRunner {
  readonly #stepTimeoutMs: number;
  readonly #progress = new Int32Array(new SharedArrayBuffer(4));
  #worker: Worker | undefined;
  #startedNodes = 0;

  constructor(stepTimeoutMs: number) {
    this.#stepTimeoutMs = stepTimeoutMs;
  }

  run(file: string, plan: Plan, isRecording = false): Promise<Outcome> {
    return this.#run({ file, plan, isRecording });
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
    this.#worker = undefined;
    this.#startedNodes = 0;
    Atomics.store(this.#progress, 0, 0);
  }

  async #run(job: Job): Promise<Outcome> {
    if (this.#startedNodes >= nodesPerWorker) await this.close();
    this.#startedNodes += job.plan.nodes.length;
    this.#worker ??= new Worker(new URL(workerFile, import.meta.url), {
      execArgv,
      workerData: this.#progress,
    });
    this.#worker.postMessage(job);
    const stuck = new AbortController();
    let step = 0;
    let ticks = 0;
    const watchdog = setInterval(() => {
      const current = Atomics.load(this.#progress, 0);
      ticks = current !== 0 && current === step ? ticks + 1 : 0;
      step = current;
      if (ticks === ticksPerTimeout) stuck.abort();
    }, this.#stepTimeoutMs / ticksPerTimeout);

    let fatal: NonNullable<Job['fatal']>;
    try {
      const [outcome] = (await once(this.#worker, 'message', { signal: stuck.signal })) as [Outcome];
      return outcome;
    } catch (error) {
      if (stuck.signal.aborted) {
        const text = `Endless loop: a node computed for ${this.#stepTimeoutMs / 1000} s without returning (--step-timeout). No message arrives and no time passes until it returns, so it cannot wait in a loop.`;
        fatal = { step, text };
      } else if ((error as { code?: string }).code === 'ERR_WORKER_OUT_OF_MEMORY' && job.fatal === undefined)
        fatal = {
          step: Atomics.load(this.#progress, 0),
          text: 'A node ran out of memory, probably in an endless loop.',
        };
      else throw error;
    } finally {
      clearInterval(watchdog);
    }
    await this.close();
    if (job.fatal !== undefined && fatal.step > job.fatal.step) throw new Error(fatal.text);
    return this.#run({ ...job, isRecording: true, fatal });
  }
}
