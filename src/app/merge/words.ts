/** What is said after a stretch apart. What one can do about a place is in merge-acts.ts. */
import { countOf, listOf } from '../../ui/quantities.ts';

export const words = {
  /** `others`: the names of those who wrote, as far as they are known. */
  back: (others: readonly string[]): string =>
    `Back online. Your changes and ${others.length === 0 ? 'theirs' : `${listOf(others)}’s`} are merged.`,
  review: 'Review',
  dismiss: 'Dismiss',
  title: 'What was merged',
  heading: (time: string): string => `Back together at ${time}`,
  sum: (mine: number, theirs: number, apart: string): string =>
    `You were apart for ${apart}. You made ${countOf(mine, 'change')}, others made ${String(theirs)}.`,
  nothingLost: 'Nothing was lost.',
  pagesWhole: 'Nothing written on a page was lost.',
  someRemoved: 'Some of it has been removed since.',
  close: 'Back to the page',
  elsewhere: (changes: number): string =>
    `${countOf(changes, 'change')} to boards, polls, bookings and the list of documents ${changes === 1 ? 'is' : 'are'} merged, too.`,
  deletedPage: 'A page that was deleted',
  nothingHere: 'There’s no text here now.',
  you: 'You',
  others: 'The others',
  yours: 'Yours',
  theirs: 'Theirs',
  whose: (name: string): string => `${name}’s`,
} as const;
