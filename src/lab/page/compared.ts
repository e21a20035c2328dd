/**
 * Runs one schedule on another consensus engine. Each engine elects a leader of its own, so a step that stops
 * the leader in the original must stop that one: otherwise an engine would merely lose a follower.
 */
import { Timeline } from '../../recording/diagram/timeline.ts';
import type { EngineName } from '../../recording/engine-rules.ts';
import type { DeviceIndex, Experiment, Step } from '../../recording/experiment.ts';
import type { Recording } from '../../recording/recording.ts';

/** Whether the experiment is only about a consensus group, and makes a request of it. */
export const isComparable = ({ rules, steps }: Experiment): boolean =>
  steps.some(({ type }) => type === 'book') &&
  !steps.some(({ type }) => type === 'restore' || type === 'lie' || type === 'ask') &&
  (rules.protocol?.name === 'raft-cluster' ||
    Object.keys(rules).every(rule => rule === 'voters' || rule === 'group'));

/** Just before `atMs`. Tendermint's is the proposer of the current round, and CASPaxos has none. */
export function leaderBefore(recording: Recording, atMs: number): DeviceIndex | undefined {
  const timeline = new Timeline(recording);
  const ms = atMs - 0.001;
  const running = timeline.devices
    .map((_, device) => timeline.knowledge(device, ms))
    .find(known => known?.isUp);
  return timeline.leader(ms) ?? running?.leader;
}

/** The step with two devices in each other's place. */
function swapped(step: Step, one: DeviceIndex, other: DeviceIndex): Step {
  const swap = (device: DeviceIndex): DeviceIndex =>
    device === one ? other : device === other ? one : device;
  if (step.type === 'part') return { ...step, groups: step.groups.map(group => group.map(swap)) };
  if (step.type === 'link') return { ...step, from: swap(step.from), to: swap(step.to) };
  return step.type === 'heal' ? step : { ...step, device: swap(step.device) };
}

export async function runOn(
  engine: EngineName,
  original: Recording,
  play: (experiment: Experiment) => Promise<Recording>,
): Promise<Recording> {
  const { voters, group } = original.experiment.rules;
  const rules = { ...(voters === undefined ? {} : { voters }), group: { ...group, engine } };
  let run = await play({ ...original.experiment, rules });
  for (const [at, step] of original.experiment.steps.entries()) {
    if ((step.type !== 'kill' && step.type !== 'freeze') || leaderBefore(original, step.atMs) !== step.device)
      continue;
    const { steps } = run.experiment;
    const stopping = steps[at];
    const leader = leaderBefore(run, step.atMs);
    if (stopping?.type !== step.type || leader === undefined || leader === stopping.device) continue;
    // Earlier steps stay, so the run is the same up to here, and that device does lead.
    const later = steps.slice(at).map(one => swapped(one, stopping.device, leader));
    run = await play({ ...run.experiment, steps: [...steps.slice(0, at), ...later] });
  }
  return run;
}
