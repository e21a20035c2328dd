/**
 * Checks that each follower has decided what its leader has (state machine safety: Ongaro and Ousterhout
 * 2014, figure 3). All of Raft rests on one vote a term from each member. If a device that runs twice has
 * given two, both sides keep what they have decided, and no leader can change it.
 */
import type { Knowledge, Verdict } from '../../../recording/recording.ts';
import type { Played } from './verdicts.ts';

/** The first entry that the two have decided differently. */
function divergesAt(one: Knowledge, other: Knowledge): number | undefined {
  const from = Math.max(one.firstIndex, other.firstIndex);
  for (let index = from; index <= Math.min(one.committed, other.committed); index++) {
    const [own, others] = [one, other].map(({ entries, firstIndex }) => entries[index - firstIndex]);
    if (own !== undefined && others !== undefined && (own.term !== others.term || own.words !== others.words))
      return index;
  }
  return undefined;
}

export function judgeLogs({ knowledge, experiment }: Played): Verdict | undefined {
  const latest = new Map<number, Knowledge>();
  for (const known of knowledge) {
    const { device, atMs } = known;
    latest.set(device, known);
    const leader = known.leader === undefined ? undefined : latest.get(known.leader);
    const index = leader && divergesAt(known, leader);
    if (leader === undefined || index === undefined) continue;
    const [name = '', leads = ''] = [device, leader.device].map(one => experiment.devices[one]);
    const words = `${name} now follows ${leads}, and has decided another entry ${String(index)}. Neither can take it back, so they never agree.`;
    return {
      atMs,
      holds: false,
      words,
      shownBy: [device, leader.device].map(one => ({ device: one, atMs })),
    };
  }
  return undefined;
}
