/**
 * Hunts for a schedule that shows a bug, in as many Workers as there are cores. The first that finds one
 * stops them all.
 */
import { bugOf } from '../hunt/bugs.ts';
import { groundOf } from '../hunt/ground.ts';
import type { Found, Progress } from '../hunt/hunt.ts';
import type { HuntMessage, HuntRequest } from '../hunt/answer.ts';
import { workerFor } from './worlds.ts';

/** More would only heat the machine. */
const workersMax = 4;

export interface Listener {
  /** Reports the progress of all Workers together. */
  readonly went: (progress: Progress) => void;
  readonly found: (found: Found) => void;
  readonly failed: (reason: string) => void;
}
/** Another `round` tries other schedules. Returns a function that stops the hunt. */
export type StartHunt = (plant: string, round: number, listener: Listener) => () => void;

export const startHunt: StartHunt = (plant, round, { went, found, failed }) => {
  const count = Math.min(workersMax, Math.max(1, navigator.hardwareConcurrency));
  const progress = Array.from({ length: count }, (): Progress => ({ plays: 0, steps: undefined }));
  const workers: Worker[] = [];
  const stop = (): void => {
    for (const worker of workers) worker.terminate();
  };
  const sum = (): Progress => ({
    plays: progress.reduce((plays, one) => plays + one.plays, 0),
    steps: progress.find(({ steps }) => steps !== undefined)?.steps,
  });
  for (let n = 0; n < count; n++) {
    const worker = workerFor(groundOf({ ...bugOf(plant), name: plant }).rules);
    workers.push(worker);
    worker.addEventListener('message', ({ data }: MessageEvent<HuntMessage>) => {
      progress[n] = { plays: data.plays, steps: data.steps };
      if (data.type === 'progress') {
        went(sum());
        return;
      }
      stop();
      found({ ...data, plays: sum().plays });
    });
    worker.addEventListener('error', ({ message }) => {
      stop();
      failed(message || 'its code did not load');
    });
    const request: HuntRequest = { huntSeed: `${String(round)} ${String(n)}`, plant };
    worker.postMessage(request);
  }
  return stop;
};
