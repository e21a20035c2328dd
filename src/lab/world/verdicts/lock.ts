/** Checks that no write under an expired lease replaces a newer one. */
import type { DeviceIndex } from '../../../recording/experiment.ts';
import type { Verdict } from '../../../recording/recording.ts';
import type { Played } from './verdicts.ts';

/** Each write that was refused for its fencing token. */
function refusalsIn({ knots, bookings, experiment }: Played): readonly Verdict[] {
  return knots.flatMap(({ kind, words, device, atMs }) => {
    const granted = bookings.filter(({ token, fromMs }) => token !== undefined && fromMs <= atMs);
    const [own, latest] = [granted.findLast(lock => lock.device === device)?.token, granted.at(-1)?.token];
    if (kind !== 'refusal' || !words.includes('token') || own === undefined) return [];
    const why = own === latest ? `token ${own} has expired` : `token ${own} is older than ${latest ?? ''}`;
    return {
      atMs,
      holds: true,
      words: `Refused ${experiment.devices[device] ?? ''}’s write: ${why}.`,
      shownBy: [{ device, atMs }],
    };
  });
}

export function judgeLock(played: Played): readonly Verdict[] {
  const { knowledge, beginsMs, experiment } = played;
  const { devices, steps } = experiment;
  const writes = steps.flatMap(step =>
    step.type === 'write' && step.insert.trim() !== '' ? [{ ...step, insert: step.insert.trim() }] : [],
  );
  const verdicts: Verdict[] = [
    { atMs: beginsMs, holds: true, words: 'No write was accepted after its lease had expired.', shownBy: [] },
  ];
  const texts = new Map<DeviceIndex, string>();
  for (const { device, atMs, text } of knowledge) {
    const before = texts.get(device) ?? '';
    texts.set(device, text);
    const gone = writes.find(({ insert }) => before.includes(insert) && !text.includes(insert));
    const come = writes.find(({ insert }) => !before.includes(insert) && text.includes(insert));
    // A writer may delete text that they have read.
    if (gone === undefined || come === undefined || come.atMs > gone.atMs) continue;
    const [author, late] = [gone, come].map(write => devices[write.device] ?? '');
    const words = `What ${author ?? ''} wrote is gone. ${late ?? ''} wrote over it after the lease had expired.`;
    const shownBy = [gone, come].map(write => ({ device: write.device, atMs: write.atMs }));
    return [...verdicts, { atMs, holds: false, words, shownBy }];
  }
  return [...verdicts, ...refusalsIn(played)];
}
