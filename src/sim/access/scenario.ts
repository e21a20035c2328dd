/** `--scenario locks` (docs/simulation.md). */
import { fromSeeds, type AsyncScenario } from '../scenario.ts';
import { pickAccessPlan } from './plan.ts';
import { runAccessPlan } from './run.ts';
import { noSituations } from './situations.ts';

export const accessScenario: AsyncScenario = {
  name: 'locks',
  plays:
    'runtimes under the faults of sync, with locks, links, readers and a removed device that fights back',
  invariant: 'those who stay have the same',
  needs: {
    ...fromSeeds(100, ...Object.keys(noSituations()).filter(name => name !== 'stranded')),
    ...fromSeeds(100, 'faults', 'spared', 'crashes', 'restarts', 'snapshots', 'batchBytes', 'wireBytes'),
    // These occur in a few seeds of a hundred.
    ...fromSeeds(300, 'staleAtLink', 'twoOwners', 'resumes', 'resumesUnderLock'),
    ...fromSeeds(1000, 'entriesByNewcomersLink', 'movesToTwoPastAnEntry'),
    ...fromSeeds(4, 'locks', 'edits'),
    ...fromSeeds(0, 'stayers', 'messages', 'merges', 'commits'),
  },
  swarm: { seeds: 16, minutes: 0.5 },
  run: (seed, minutes, trace) => runAccessPlan(pickAccessPlan(seed, minutes), trace),
};
