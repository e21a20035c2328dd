/**
 * The verdict on what a network costs its users: how long an edit and a booking took, or what silence caused.
 */
import type { Recording, Verdict } from '../../../recording/recording.ts';
import { judgeBookings } from './bookings.ts';
import { secondsOf } from './seconds.ts';
import type { Played } from './verdicts.ts';

const hourMs = 3_600_000;

export function judgeBelief(played: Played): readonly Verdict[] {
  const owners = judgeBookings(played);
  if (owners.some(({ holds }) => !holds)) return owners;
  const { beginsMs, experiment, bookings } = played;
  const found: Verdict[] = [{ atMs: beginsMs, holds: true, words: silenceOf(played), shownBy: [] }];
  const write = experiment.steps.find(({ type }) => type === 'write');
  if (write?.type === 'write') {
    const atMs = everywhereMs(played, write.insert.trim());
    if (atMs !== undefined) {
      const words = `${experiment.devices[write.device] ?? ''}’s edit was on every page after ${secondsOf(atMs - write.atMs)}.`;
      found.push({ atMs, holds: true, words, shownBy: [] });
    }
  }
  const asked = experiment.steps.find(({ type }) => type === 'book');
  const owner = bookings.find(({ state }) => state === 'confirmed');
  if (asked !== undefined && owner !== undefined) {
    const { device, place, fromMs } = owner;
    const words = `${place} was ${experiment.devices[device] ?? ''}’s after ${secondsOf(fromMs - asked.atMs)}.`;
    found.push({ atMs: fromMs, holds: true, words, shownBy: [{ device, atMs: fromMs }] });
  }
  // Each stays true.
  const inOrder = found.slice(1).sort((a, b) => a.atMs - b.atMs);
  return [
    ...found.slice(0, 1),
    ...inOrder.map((verdict, n) => ({
      ...verdict,
      words: inOrder
        .slice(0, n + 1)
        .map(({ words }) => words)
        .join(' '),
    })),
  ];
}

/** When all devices that are present have the edit. */
function everywhereMs({ knowledge, experiment }: Played, words: string): number | undefined {
  const readers = new Set<number>();
  for (const { device, text, atMs } of knowledge) {
    if (text.includes(words)) readers.add(device);
    if (readers.size === experiment.devices.length) return atMs;
  }
  return undefined;
}

/** The verdict before anybody has done anything. */
function silenceOf({
  messages,
  beginsMs,
  endsMs,
  experiment,
}: Pick<Recording, 'messages' | 'beginsMs' | 'endsMs' | 'experiment'>): string {
  const untilMs = experiment.steps[0]?.atMs ?? endsMs;
  const sent = messages
    .filter(({ sentMs }) => sentMs >= beginsMs && sentMs < untilMs)
    .reduce((sum, { bytes }) => sum + bytes, 0);
  const perHour = (sent / experiment.devices.length) * (hourMs / Math.max(1, untilMs - beginsMs));
  return `While idle, each device sends ${(perHour / 1_000_000).toFixed(1)} MB an hour.`;
}
