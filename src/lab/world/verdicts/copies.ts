/**
 * Checks that all devices converge again after a disk was restored, and counts what it took to find out what
 * was missing: two devices may have logs of the same length that differ.
 */
import type { Verdict } from '../../../recording/recording.ts';
import type { Played } from './verdicts.ts';

/** These messages carry edits; the other sync messages find out who lacks what. */
const carries = /^(updates|push)/;

export function judgeCopies(played: Played): readonly Verdict[] {
  const { knowledge, messages, experiment, beginsMs } = played;
  const { devices, steps } = experiment;
  const verdicts: Verdict[] = [
    { atMs: beginsMs, holds: true, words: 'All have the same page.', shownBy: [] },
  ];
  const restored = steps.find(({ type }) => type === 'restore');
  if (restored?.type !== 'restore') return verdicts;
  const { device, atMs } = restored;
  const name = devices[device] ?? '';
  const shownBy = [{ device, atMs }];
  verdicts.push({ atMs, holds: false, words: `${name}’s page is not what the others have.`, shownBy });
  const texts = devices.map(() => '');
  let sameMs: number | undefined;
  for (const known of knowledge) {
    texts[known.device] = known.text;
    if (known.atMs <= atMs) continue;
    const isSame = texts.every(text => text === texts[0]);
    if (!isSame) sameMs = undefined;
    else sameMs ??= known.atMs;
  }
  if (sameMs === undefined) return verdicts;
  const untilMs = sameMs;
  const sent = messages.filter(
    ({ kind, sentMs, arrivedMs = Infinity }) => kind === 'text' && sentMs > atMs && arrivedMs <= untilMs,
  );
  const bytesOf = (isCarrying: boolean): string =>
    sent
      .filter(({ words }) => carries.test(words) === isCarrying)
      .reduce((sum, { bytes }) => sum + bytes, 0)
      .toLocaleString('en');
  const words = `All have the same page. Finding the difference took ${bytesOf(false)} bytes, and sending it ${bytesOf(true)}.`;
  return [...verdicts, { atMs: sameMs, holds: true, words, shownBy: [] }];
}
