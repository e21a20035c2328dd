/** Describes the steps of an undo in sentences. */
import { shorten } from '../../base/shorten.ts';
import { isEdit, type UndoStep } from '../../workspace/changes/plan-undo.ts';
import type { Subject } from '../../workspace/changes/space-layout.ts';
import { shownExcerpt } from '../../workspace/text/shown-text.ts';
import { nameOf } from '../../ui/names.ts';
import { strings } from './strings.ts';
import { recordedTitle } from '../documents/dates/local-dates.ts';

const excerptLetters = 120;

function excerptOf(markdown: string): string {
  const text = shownExcerpt(markdown.slice(0, 20 * excerptLetters))
    .replace(/\s+/g, ' ')
    .trim();
  return shorten(text, excerptLetters);
}

/** `forGood`: reverting the undo does not restore it. */
export type Section = 'changes' | 'forGood' | 'stays';

const isForGood = ({ effect }: UndoStep): boolean =>
  effect === 'comment-deleted' || effect === 'guest-link-ends';

export function stepsIn(section: Section, steps: readonly UndoStep[]): UndoStep[] {
  if (section === 'forGood') return steps.filter(isForGood);
  if (section === 'stays') return steps.filter(step => !isEdit(step) && !isForGood(step));
  return steps.filter(isEdit).map(step => (isForGood(step) ? { ...step, effect: 'comments' } : step));
}

function sentencesOf({ effect, title = '', text, earlier = '' }: UndoStep): string[] {
  if (effect === 'renamed' && title === '') return [strings.unnamed];
  const removed = excerptOf(text?.removed ?? '');
  const restored = excerptOf(text?.restored ?? '');
  const quotes = [removed && strings.textRemoved(removed), restored && strings.textRestored(restored)].filter(
    Boolean,
  );
  if (effect === 'text' && quotes.length > 0) return quotes;
  if (effect === 'guest-place' || effect === 'guest-turn') return [strings.effects[effect](nameOf(title))];
  if (effect === 'entry-removed' || effect === 'entry-restored') return [strings.effects[effect](title)];
  const isComment = effect === 'comment-deleted' || effect === 'comment-kept';
  const sentence = strings.effects[effect](isComment ? excerptOf(title) : recordedTitle(title));
  // In full, since people copy from it what they want back.
  return [earlier.trim() === '' ? sentence : `${sentence}\n${strings.before(earlier.trim())}`];
}

export function previewOf(steps: readonly UndoStep[]): Map<Subject, Set<string>> {
  const preview = new Map<Subject, Set<string>>();
  const nameless = new Map<Subject, Set<string | undefined>>();
  for (const step of steps) {
    const { subject, effect, guest } = step;
    for (const sentence of sentencesOf(step))
      preview.set(subject, (preview.get(subject) ?? new Set<string>()).add(sentence));
    if (effect === 'guest-answer')
      nameless.set(subject, (nameless.get(subject) ?? new Set<string | undefined>()).add(guest));
  }
  for (const [subject, guests] of nameless) preview.get(subject)?.add(strings.namesDeleted(guests.size));
  return preview;
}

/** Whether `steps` lose something for good that the preview of `shown` did not name. */
export function losesMore(steps: readonly UndoStep[], shown: readonly UndoStep[]): boolean {
  const lossesIn = (some: readonly UndoStep[]): string[] =>
    some.flatMap(step => (isForGood(step) ? JSON.stringify([step.subject, step.effect, step.title]) : []));
  const named = new Set(lossesIn(shown));
  return lossesIn(steps).some(loss => !named.has(loss));
}
