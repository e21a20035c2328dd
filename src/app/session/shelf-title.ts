/** The shelf stores the names of spaces and of recent documents with English placeholders. */
import { nameWords } from '../../ui/name-words.ts';

export const isUntitled = (stored: string): boolean => stored === '' || stored === 'Untitled';

/** A stored name as it is drawn. */
export function shelfTitle(stored: string, ifEmpty = nameWords.untitled): string {
  if (stored === '') return ifEmpty;
  return isUntitled(stored) ? nameWords.untitled : stored;
}
