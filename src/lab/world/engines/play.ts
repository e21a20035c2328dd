/** Runs an experiment on a consensus engine: its users book places, and nobody may get one twice. */
import { assert } from '../../../base/assert.ts';
import type { DeviceIndex, Experiment } from '../../../recording/experiment.ts';
import type { Recording, Verdict } from '../../../recording/recording.ts';
import { judgeBookings } from '../verdicts/bookings.ts';
import type { Played } from '../verdicts/verdicts.ts';
import { engines } from './engines.ts';
import { pbftWithEarlyCheckpoints } from './pbft.ts';
import { People } from './people.ts';
import { runGroup } from './run.ts';

export function playGroup(experiment: Experiment): Recording {
  const { devices, rules } = experiment;
  assert(rules.group !== undefined, 'the experiment names a consensus engine');
  const twins: readonly DeviceIndex[] = rules.group.twins ?? [];
  const { engine: name, earlyCheckpoints } = rules.group;
  const engine = name === 'pbft' && earlyCheckpoints ? pbftWithEarlyCheckpoints : engines[name];
  const played = runGroup(experiment, engine, group => new People(group, devices));
  // The answers that a liar's users get are ignored.
  const honest = played.bookings.filter(({ device }) => !twins.includes(device));
  return { ...played, verdicts: withEvidence(judgeBookings({ ...played, bookings: honest }), played, twins) };
}

/** From the moment at which an honest member can prove the lie, the verdict reports it. */
function withEvidence(
  verdicts: readonly Verdict[],
  { knots, experiment: { devices } }: Played,
  twins: readonly DeviceIndex[],
): readonly Verdict[] {
  const caught = knots.find(({ label, device }) => label === 'caught' && !twins.includes(device));
  if (caught?.about === undefined) return verdicts;
  const { device, about, atMs } = caught;
  const evidence = `${devices[device] ?? ''} holds two conflicting votes signed by ${devices[about] ?? ''}.`;
  const before = verdicts.filter(verdict => verdict.atMs <= atMs);
  const since = [
    ...before.slice(-1).map(verdict => ({ ...verdict, atMs })),
    ...verdicts.slice(before.length),
  ];
  return [...before, ...since.map(verdict => ({ ...verdict, words: `${verdict.words} ${evidence}` }))];
}
