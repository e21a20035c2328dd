/** What the stories on `protocols/raft-cluster.ts` share. */
import type { BarsBlock } from '../../recording/picture.ts';
import type { Timeline } from '../../recording/diagram/timeline.ts';
import { secondsOf } from '../../recording/diagram/label-text.ts';
import type { Control, View } from '../story.ts';

function electionTimers(timeline: Timeline, ms: number): BarsBlock {
  const timeoutMs = Number(timeline.recording.experiment.rules.protocol?.settings.timeoutMs);
  const rows = timeline.devices.map((label, device) => {
    const known = timeline.knowledge(device, ms);
    const timer = known?.isUp === true ? known.own?.timer : undefined;
    if (timer === undefined)
      return {
        label,
        device,
        to: 0,
        text: known?.isUp === true ? (known.role === 'leader' ? 'leader' : 'none') : 'down',
      };
    const leftMs = Math.max(0, timer.untilMs - ms);
    return { label, device, to: leftMs, text: secondsOf(leftMs) };
  });
  return { type: 'bars', title: 'Election timers', range: [0, 2 * timeoutMs], rows };
}

export const clusterView: View = {
  kinds: ['vote', 'log', 'heartbeat'],
  // The map has the timers too, so a larger cluster leaves the room to its logs.
  panel: (timeline, ms) => [
    ...(timeline.devices.length > 3 ? [] : [electionTimers(timeline, ms)]),
    ...timeline.blocks(ms),
  ],
};

export const clusterControls: readonly Control[] = [
  { setting: 'latencyMs', label: 'Added latency, ms', options: [0, 100, 200, 500, 1000] },
  { setting: 'timeoutMs', label: 'Timeout, ms', options: [300, 750, 1500, 3000] },
  { setting: 'preVote', label: 'Pre-vote', options: ['off', 'on'] },
];

export const raftPaper = 'Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm*, 2014';
