/**
 * A hunt searches for a schedule that shows a bug, and minimizes it: random schedules are run until a verdict
 * fails. Then steps are left out, many at once at first, for as long as it still fails (Zeller's ddmin,
 * 1999).
 */
import type { Experiment, Step } from '../../recording/experiment.ts';
import type { Recording, Verdict } from '../../recording/recording.ts';
import { bugOf } from './bugs.ts';
import { protocolScheduleOf } from './protocol-schedules.ts';
import { scheduleOf } from './schedule.ts';

/** The run continues this long, so that the consequence is visible. */
const seenForMs = 1500;
const roundMs = 100;

/** What a hunt has done so far. */
export interface Progress {
  readonly plays: number;
  /** The steps of the smallest failing schedule, once there is one. */
  readonly steps: number | undefined;
}
export interface Found extends Progress {
  readonly recording: Recording;
  readonly verdict: Verdict;
}

type Shown = Pick<Found, 'recording' | 'verdict'>;

/**
 * Ends when it has found something. `play` throws if an assertion of the code fails, which a visitor could
 * not see.
 */
export function hunt(
  seed: string,
  plant: string | undefined,
  play: (experiment: Experiment) => Recording,
  report: (progress: Progress) => void = () => undefined,
): Found {
  let plays = 0;
  let least: Shown | undefined;
  const shows = (experiment: Experiment): Shown | undefined => {
    plays++;
    let shown: Shown | undefined;
    try {
      const recording = play(experiment);
      const verdict = recording.verdicts.find(({ holds }) => !holds);
      shown = verdict && { recording, verdict };
    } catch {
      shown = undefined;
    }
    report({ plays, steps: (shown ?? least)?.recording.experiment.steps.length });
    return shown;
  };
  const bug = bugOf(plant);
  for (let n = 0; least === undefined; n++) {
    const own = `${seed} ${String(n)}`;
    const schedule = bug?.protocol === undefined ? scheduleOf(own) : protocolScheduleOf(bug, own);
    least = shows(plant === undefined ? schedule : { ...schedule, rules: { ...schedule.rules, plant } });
  }
  least = shrunk(least, shows);
  return { ...least, plays, steps: least.recording.experiment.steps.length };
}

function shrunk(found: Shown, shows: (experiment: Experiment) => Shown | undefined): Shown {
  let least = found;
  const attempt = (change: Partial<Experiment>): boolean => {
    const simpler = shows({ ...least.recording.experiment, ...change });
    if (simpler !== undefined) least = simpler;
    return simpler !== undefined;
  };
  const steps = (): readonly Step[] => least.recording.experiment.steps;
  // Later steps cannot have caused it.
  const endsMs = Math.ceil(found.verdict.atMs);
  attempt({ steps: steps().filter(({ atMs }) => atMs <= endsMs), forMs: endsMs + seenForMs });
  for (let size = Math.max(1, steps().length >> 1); size >= 1; size >>= 1)
    for (let from = steps().length - size; from > -size; from -= size) {
      const left = steps().filter((_, n) => n < from || n >= from + size);
      if (left.length < steps().length) attempt({ steps: left });
    }
  // Rounds to times that are easy to read and remember.
  const round = (atMs: number): number => Math.round(atMs / roundMs) * roundMs;
  attempt({ steps: steps().map(step => ({ ...step, atMs: round(step.atMs) })) });
  const shownMs = least.verdict.atMs;
  attempt({ forMs: Math.ceil(shownMs / 1000) * 1000 + 1000 });
  return least;
}
