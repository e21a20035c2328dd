/** That nobody's words go who wrote while it was their turn. */
import type { DeviceIndex } from '../../../experiment/experiment.ts';
import type { Verdict } from '../../../experiment/recording.ts';
import type { Played } from './verdicts.ts';

export function judgeLock({ knowledge, beginsMs, experiment }: Played): readonly Verdict[] {
  const { devices, steps } = experiment;
  const writes = steps.flatMap(step =>
    step.type === 'write' && step.insert.trim() !== '' ? [{ ...step, insert: step.insert.trim() }] : [],
  );
  const verdicts: Verdict[] = [
    { atMs: beginsMs, holds: true, words: 'Nobody has written after their time was up.', shownBy: [] },
  ];
  const texts = new Map<DeviceIndex, string>();
  for (const { device, atMs, text } of knowledge) {
    const before = texts.get(device) ?? '';
    texts.set(device, text);
    const gone = writes.find(({ insert }) => before.includes(insert) && !text.includes(insert));
    const come = writes.find(({ insert }) => !before.includes(insert) && text.includes(insert));
    // Who takes away what they have read may do so.
    if (gone === undefined || come === undefined || come.atMs > gone.atMs) continue;
    const [author, late] = [gone, come].map(write => devices[write.device] ?? '');
    const words = `What ${author ?? ''} wrote is gone. ${late ?? ''} wrote over it after the time was up.`;
    const shownBy = [gone, come].map(write => ({ device: write.device, atMs: write.atMs }));
    return [...verdicts, { atMs, holds: false, words, shownBy }];
  }
  return verdicts;
}
