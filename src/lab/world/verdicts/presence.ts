/** Checks that no device is suspected while it runs and is reachable. */
import type { DeviceIndex } from '../../../recording/experiment.ts';
import type { Knot, Verdict } from '../../../recording/recording.ts';
import { secondsOf } from './seconds.ts';
import type { Played } from './verdicts.ts';

export function judgePresence(played: Played): readonly Verdict[] {
  const { knots, beginsMs, experiment } = played;
  const verdicts: Verdict[] = [
    { atMs: beginsMs, holds: true, words: 'No live device has been suspected.', shownBy: [] },
  ];
  const wronged = new Map<DeviceIndex, number>();
  for (const knot of knots) {
    const { about, atMs } = knot;
    if (knot.kind !== 'suspects' || about === undefined) continue;
    const name = experiment.devices[about] ?? '';
    if (!isThere(played, knot, about)) {
      const words = `${name} is declared dead, after a suspicion that nobody refuted.`;
      if (knot.words.endsWith('dead') && verdicts.at(-1)?.words !== words)
        verdicts.push({ atMs, holds: true, words, shownBy: [] });
      continue;
    }
    // Several notice the same silence, one after the other.
    const last = verdicts.at(-1);
    if (last?.shownBy[0]?.device === about && atMs - last.atMs < 1000) continue;
    const times = (wronged.get(about) ?? 0) + 1;
    wronged.set(about, times);
    const often = times === 1 ? '' : `, for the ${ordinals[times - 2] ?? `${times}th`} time`;
    const words = `False alarm: ${name} was suspected at ${secondsOf(atMs)}${often}.`;
    verdicts.push({ atMs, holds: false, words, shownBy: [{ device: about, atMs }] });
  }
  return verdicts;
}

const ordinals = ['second', 'third', 'fourth', 'fifth'];

/** Its page is open, and its messages are not cut off from the member that suspects it. */
function isThere({ knots, links }: Played, { device, atMs }: Knot, about: DeviceIndex): boolean {
  const life = knots.findLast(
    knot => knot.device === about && knot.atMs <= atMs && (knot.kind === 'opens' || knot.kind === 'stops'),
  );
  const link = links.findLast(change => change.from === about && change.to === device && change.atMs <= atMs);
  return life?.kind === 'opens' && link?.state !== 'cut';
}
