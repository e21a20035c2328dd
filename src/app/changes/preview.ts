/** Puts the steps of an undo into sentences. */
import type { UndoStep } from '../../workspace/changes/plan-undo.ts';
import type { Subject } from '../../workspace/changes/space-layout.ts';
import { shownExcerpt } from '../../workspace/text/shown-text.ts';
import { words } from './words.ts';
import { recordedTitle } from '../documents/dates/local-dates.ts';

const excerptLetters = 120;

function excerptOf(markdown: string): string {
  const letters = Array.from(
    shownExcerpt(markdown.slice(0, 20 * excerptLetters))
      .replace(/\s+/g, ' ')
      .trim(),
  );
  return letters.slice(0, excerptLetters).join('') + (letters.length > excerptLetters ? '…' : '');
}

function sentencesOf({ effect, title = '', text }: UndoStep): string[] {
  if (effect === 'renamed' && title === '') return [words.unnamed];
  const removed = excerptOf(text?.removed ?? '');
  const restored = excerptOf(text?.restored ?? '');
  const quotes = [removed && words.textRemoved(removed), restored && words.textRestored(restored)].filter(
    Boolean,
  );
  return effect === 'text' && quotes.length > 0 ? quotes : [words.effects[effect](recordedTitle(title))];
}

export function previewOf(steps: readonly UndoStep[]): Map<Subject, Set<string>> {
  const preview = new Map<Subject, Set<string>>();
  for (const step of steps)
    for (const sentence of sentencesOf(step))
      preview.set(step.subject, (preview.get(step.subject) ?? new Set<string>()).add(sentence));
  return preview;
}
