/** The line under a page's title. */
import type { PageSession } from '../session/document-session.ts';
import { wholeListOf } from '../../ui/format.ts';
import { pageWords } from './strings.ts';

/** `Four people, 212 changes`. Empty if only one person has written: that needs no saying. */
export function writtenBy(page: Pick<PageSession, 'written'>): string {
  const { people, changes } = page.written();
  if (people < 2) return '';
  const who = pageWords.people(people);
  return changes === undefined ? who : wholeListOf([who, pageWords.changes(changes)], 'comma');
}
