/**
 * The verdict that is shown below an experiment at every moment. The experiment's subject decides which
 * checker gives it.
 */
import type { Recording, Verdict } from '../../../recording/recording.ts';
import { judgeBelief } from './belief.ts';
import { judgeBookings } from './bookings.ts';
import { judgeCopies } from './copies.ts';
import { judgeLock } from './lock.ts';
import { judgeLogs } from './logs.ts';
import { judgePresence } from './presence.ts';
import { judgeTexts } from './texts.ts';

export type Played = Omit<Recording, 'verdicts'>;

/** `pages`: the verdict that the pages disagree, if they do. */
export function verdictsOf(played: Played, pages: Verdict | undefined): readonly Verdict[] {
  const { rules, steps } = played.experiment;
  if (rules.leaseMs !== undefined) return judgeLock(played);
  if (rules.belief !== undefined) return judgeBelief(played);
  const verdicts = judged(played);
  const logs = steps.some(({ type }) => type === 'lie') ? judgeLogs(played) : undefined;
  if (logs !== undefined) return [...verdicts.filter(({ atMs }) => atMs <= logs.atMs), logs];
  // In a forked log, equal sequence numbers do not mean equal edits.
  const isForked = steps.some(({ type }) => type === 'restore' || type === 'lie');
  if (pages === undefined || isForked) return verdicts;
  const before = verdicts.filter(({ atMs }) => atMs <= pages.atMs);
  return before.at(-1)?.holds === false ? verdicts : [...before, pages];
}

function judged(played: Played): readonly Verdict[] {
  const { places, rules, steps } = played.experiment;
  if (places.length > 0) return judgeBookings(played);
  if (rules.lastWriterWins === true) return judgeTexts(played);
  return steps.some(({ type }) => type === 'restore') ? judgeCopies(played) : judgePresence(played);
}
