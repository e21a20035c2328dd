/** Checks that no written text is lost, by comparing the last writer's copy with the shared page. */
import type { Knowledge, Verdict } from '../../../recording/recording.ts';
import { wholeListOf } from '../../../ui/format.ts';
import type { Played } from './verdicts.ts';

export function judgeTexts({ knowledge, beginsMs, experiment }: Played): readonly Verdict[] {
  const { devices, steps } = experiment;
  const writes = steps.flatMap(step =>
    step.type === 'write' && step.insert.trim() !== '' ? [{ ...step, insert: step.insert.trim() }] : [],
  );
  const verdicts: Verdict[] = [
    { atMs: beginsMs, holds: true, words: 'Nothing that was written is lost.', shownBy: [] },
  ];
  const latest = new Map<number, Knowledge>();
  for (const known of knowledge) {
    const before = latest.get(known.device);
    latest.set(known.device, known);
    const isSame = before?.text === known.text && before.lastWritten === known.lastWritten;
    if (isSame && before.isUp === known.isUp) continue;
    const up = [...latest.values()].filter(({ isUp }) => isUp);
    const lost = writes.filter(
      ({ atMs, insert }) =>
        atMs < known.atMs &&
        up.some(({ text }) => text.includes(insert)) &&
        !up.some(({ lastWritten = '' }) => lastWritten.includes(insert)),
    );
    if (lost.length === 0) continue;
    const writers = [...new Set(lost.map(({ device }) => devices[device] ?? ''))];
    const words = `Last-writer-wins has lost what ${wholeListOf(writers)} wrote. The text CRDT has it.`;
    if (verdicts.at(-1)?.words === words) continue;
    const shownBy = lost.map(({ device, atMs }) => ({ device, atMs }));
    verdicts.push({ atMs: known.atMs, holds: false, words, shownBy });
  }
  return verdicts;
}
