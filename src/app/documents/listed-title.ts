/** The shelf stores the names of spaces and of recent documents with English placeholders. */
import { nameWords } from '../../ui/name-strings.ts';
import { kinds } from './by-kind.ts';

export const isUntitled = (stored: string): boolean => stored === '' || stored === kinds.page.storedUntitled;

/** A stored name as it is drawn. */
export function shelfTitle(stored: string, ifEmpty = nameWords.untitled): string {
  if (stored === '') return ifEmpty;
  return Object.values(kinds).find(kind => kind.storedUntitled === stored)?.untitled ?? stored;
}
