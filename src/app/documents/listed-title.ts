/** The space list stores the names of spaces and of recent documents with English placeholders. */
import { nameStrings } from '../../ui/name-strings.ts';
import { kinds } from './by-kind.ts';

export const isUntitled = (stored: string): boolean => stored === '' || stored === kinds.page.storedUntitled;

/** A stored name, for display. */
export function listedTitle(stored: string, ifEmpty = nameStrings.untitled): string {
  if (stored === '') return ifEmpty;
  return Object.values(kinds).find(kind => kind.storedUntitled === stored)?.untitled ?? stored;
}
