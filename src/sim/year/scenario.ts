/** `--scenario year`: the runtime and its services over a year of a club (docs/simulation.md). */
import { fromSeeds, type AsyncScenario } from '../scenario.ts';
import { TraceHash } from '../trace-hash.ts';
import { planArrival, runArrival } from './checkpoints.ts';
import { Club } from './club.ts';
import { runPeople } from './people/neighbours.ts';
import { episodes, planPeople } from './people/plan.ts';
import { features, pairs, planYear, settingsOf, type YearPlan } from './plan.ts';
import { planReaders, runReaders } from './readers.ts';
import { planRules, runRules } from './rules.ts';
import { inSteps, traced, type Story } from './steps.ts';
import { violationIn } from './violation.ts';
import { VirtualWorld } from './world.ts';
import { planPhones, runPhones } from './tabs/phones.ts';
import { planFamilies, runFamilies } from './families.ts';
import { planLessons, runLessons } from './lessons.ts';
import { planMischief, runMischief } from './undoing/mischief.ts';
import { planClash, runClash } from './undoing/clash.ts';
import { planPotluck, runPotluck } from './potluck.ts';
import { planSeason, runSeason } from './season.ts';
import { planSignUps, runSignUps } from './sign-ups.ts';
import type { Outcome } from '../checker.ts';

export async function runYear(plan: YearPlan): Promise<Story> {
  const world = new VirtualWorld(plan.seed);
  world.longLogBatches = plan.longLogBatches;
  world.diskStallMs = plan.diskStallMs;
  world.repairs = plan.repairs === true;
  const club = new Club(world, plan);
  const violation = await violationIn(world, () => club.run());
  const hash = new TraceHash();
  hash.word(world.events);
  hash.bytes(club.founder.runtime.replica.fingerprint());
  const counts = {
    ...club.counts,
    expiries: world.host.expired,
    events: world.events,
    ...(world.repairs && { repairs: world.repairCount }),
  };
  return {
    seed: plan.seed,
    violation,
    atMs: world.nowMs,
    counts,
    hash: String(hash),
    story: club.story,
    devices: 1 + (club.counts.invite ?? 0),
  };
}

/** Each has a world of its own, so a seed gives the same act alone as in the whole year. */
const acts: Readonly<Record<string, Pick<AsyncScenario, 'run' | 'shrink'>>> = {
  club: inSteps(planYear, runYear),
  repair: inSteps(
    seed => planYear(seed, { ...settingsOf(seed), repairs: true, erases: true, hasGuests: false }),
    runYear,
  ),
  people: inSteps(planPeople, runPeople),
  phones: inSteps(planPhones, runPhones),
  families: inSteps(planFamilies, runFamilies),
  lessons: inSteps(planLessons, runLessons),
  'sign-ups': inSteps(planSignUps, runSignUps),
  mischief: inSteps(planMischief, runMischief),
  clash: inSteps(planClash, runClash),
  season: inSteps(planSeason, runSeason),
  potluck: inSteps(planPotluck, runPotluck),
  rules: inSteps(planRules, runRules),
  readers: inSteps(planReaders, runReaders),
  arrival: { run: traced(planArrival, runArrival) },
};

/** `--scenario year/ACT`. Most acts take a small part of a year's time. */
export const actScenarios = Object.entries(acts).map(([name, act]): AsyncScenario => ({
  ...act,
  name: `year/${name}`,
  plays: `the act "${name}" of year`,
  invariant: 'those of year',
  needs: {},
}));

export const yearScenario: AsyncScenario = {
  name: 'year',
  plays: 'a year of a club on real runtimes and the real mailbox host, with removals, absences and losses',
  invariant: 'a guest gets everything',
  needs: {
    ...fromSeeds(0, 'write', 'share', 'invite'),
    ...fromSeeds(20, ...features, 'expiries', 'canCloseChecks', 'removalChecks', 'goneChecks'),
    ...fromSeeds(20, 'thefts', 'seatChecks', 'readChecks', 'queueChecks', 'childChecks', 'changeChecks'),
    ...fromSeeds(
      20,
      'forecastChecks',
      'wrongClocks',
      'choices',
      'backgroundChecks',
      'closedChecks',
      'bookingsForOthers',
      'windowChecks',
      'seasonWrongClocks',
      'releasedTickets',
      'guestsMovedUp',
      'sharedReplyChecks',
    ),
    ...fromSeeds(
      100,
      'safeChecks',
      'fileChecks',
      'guestChecks',
      'endedLinkChecks',
      'erasedLinkChecks',
      'fenceChecks',
      'conflictChecks',
      'pairChecks',
      'recoveryChecks',
      'slowRecoveryChecks',
      'rivalChecks',
      'erasureChecks',
      'compactions',
      ...episodes,
      'promiseChecks',
      'backupChecks',
      'lateAnswers',
      'declinedOffers',
    ),
    ...fromSeeds(20, 'undoChecks', 'takeBackChecks', 'leftSpotChecks', 'clashChecks', 'repairs'),
    ...fromSeeds(20, 'readerChecks', 'restoredForReaders', 'lateForReaders', 'renewedReaders', 'readerForks'),
    ...fromSeeds(20, 'claimChecks', 'completeClaimChecks', 'quietVisitChecks'),
    ...fromSeeds(20, 'checkpointStarts', 'falseCheckpoints'),
    ...fromSeeds(500, ...pairs),
  },
  swarm: { seeds: 16, minutes: 0 },
  run: async (...args) => {
    let sum: Outcome = { seed: args[0], violation: undefined, atMs: 0, counts: {}, hash: '' };
    for (const act of Object.values(acts)) {
      const next = await act.run(...args);
      sum = {
        ...next,
        atMs: sum.atMs + next.atMs,
        counts: { ...next.counts, ...sum.counts },
        hash: act === acts.club ? next.hash : sum.hash,
      };
      if (sum.violation !== undefined) break;
    }
    return sum;
  },
  shrink: async (...args) => {
    for (const act of Object.values(acts)) {
      const shrunk = await act.shrink?.(...args);
      if (shrunk !== undefined) return shrunk;
    }
    return undefined;
  },
};
