/** The Workers that run experiments. Each is loaded with its first experiment, or ahead of it. */
import { workers } from 'virtual:lab-workers';
import { scriptUrl } from '../../ui/trusted.ts';
import type { Experiment, Rules } from '../../recording/experiment.ts';
import type { PlayAnswer, PlayRequest, Recording, StandRequest } from '../../recording/recording.ts';
import { bugOf } from '../hunt/bugs.ts';

export type Stand = (experiment: Experiment, atMs: number) => void;

interface Waiting {
  readonly worker: Worker;
  readonly resolve: (recording: Recording) => void;
  readonly reject: (error: Error) => void;
}

/** Whole replicas, a consensus engine, a protocol, or the code with a bug planted in it. */
const nameOf = ({ plant, group, protocol }: Rules): string => {
  if (plant !== undefined && bugOf(plant)?.protocol === protocol?.name) return `bug-${plant}`;
  if (protocol !== undefined) return `protocol-${protocol.name}`;
  return group === undefined ? 'worker' : 'group-worker';
};
function urlOf(rules: Rules): string {
  const url = workers[nameOf(rules)];
  if (url === undefined) throw new Error('this version of the Lab has no such bug or protocol');
  return url;
}
/** A Worker apart from those that run experiments: the caller must terminate it. */
export const workerFor = (rules: Rules): Worker =>
  new Worker(scriptUrl(urlOf(rules)), { type: 'module', name: 'lab' });

export class Worlds {
  readonly #waiting = new Map<number, Waiting>();
  readonly #workers = new Map<string, Worker>();
  #asked = 0;

  /** Loads the experiment's Worker, before a visitor acts. */
  prepare(experiment: Experiment): Worker {
    const url = urlOf(experiment.rules);
    const running = this.#workers.get(url);
    if (running !== undefined) return running;
    const worker = workerFor(experiment.rules);
    worker.addEventListener('message', ({ data }: MessageEvent<PlayAnswer>) => this.#answered(data));
    worker.addEventListener('error', ({ message }) => {
      this.#workers.delete(url);
      for (const [id, waiting] of this.#waiting) {
        if (waiting.worker !== worker) continue;
        this.#waiting.delete(id);
        waiting.reject(new Error(message || 'the world did not load'));
      }
    });
    this.#workers.set(url, worker);
    return worker;
  }

  /** The next run continues from that moment, if it can. */
  readonly stand: Stand = (experiment, standAtMs) => {
    const request: StandRequest = { experiment, standAtMs };
    this.prepare(experiment).postMessage(request);
  };

  play(experiment: Experiment): Promise<Recording> {
    const request: PlayRequest = { id: ++this.#asked, experiment };
    return new Promise((resolve, reject) => {
      const worker = this.prepare(experiment);
      this.#waiting.set(request.id, { worker, resolve, reject });
      worker.postMessage(request);
    });
  }

  #answered(answer: PlayAnswer): void {
    const waiting = this.#waiting.get(answer.id);
    this.#waiting.delete(answer.id);
    if (answer.type === 'played') waiting?.resolve(answer.recording);
    else waiting?.reject(new Error(answer.reason));
  }
}
