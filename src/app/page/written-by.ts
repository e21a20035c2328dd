/** The line under a page's title. */
import type { PageSession } from '../session/document-session.ts';
import { wholeListOf } from '../../ui/format.ts';
import { pageStrings } from './strings.ts';

/** `Four people, 212 changes`. Empty if only one person has written: that needs no saying. */
export function writtenBy(page: Pick<PageSession, 'written'>): string {
  const { people, changes } = page.written();
  if (people < 2) return '';
  const who = pageStrings.people(people);
  return changes === undefined ? who : wholeListOf([who, pageStrings.changes(changes)], 'comma');
}
