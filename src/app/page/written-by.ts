/** The line under a page's title. */
import type { PageSession } from '../session/document-session.ts';
import { countOf } from '../../ui/quantities.ts';

const numbers = 'No,One,Two,Three,Four,Five,Six,Seven,Eight,Nine,Ten,Eleven,Twelve'.split(',');

/** `Four people, 212 changes`. Empty if only one person has written: that needs no saying. */
export function writtenBy(page: Pick<PageSession, 'written'>): string {
  const { people, changes } = page.written();
  if (people < 2) return '';
  const who = `${numbers[people] ?? String(people)} people`;
  return changes === undefined ? who : `${who}, ${countOf(changes, 'change')}`;
}
