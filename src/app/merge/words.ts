/** What is said after a stretch apart. What one can do about a place is in merge-acts.ts. */
import { countOf } from '../../ui/quantities.ts';
import { listOf } from '../../ui/format.ts';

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
  /** Of entries that call for a decision. */
  open: (count: number): string =>
    count === 1 ? 'One change needs a look.' : `There are ${String(count)} changes to look at.`,
  openHeading: 'Changes that need a look',
  nothingOpen: 'Nothing else needs a look.',
  noteIn: (title: string): string => `A note in ${title}`,
  entries: {
    space: 'The name of the space',
    folder: 'The name of a folder',
    overwritten: (name: string, now: string): string =>
      `${name} wrote this while someone else changed it too. It now reads “${now}”.`,
    note: (name: string, title: string): string =>
      `${name} wrote this in the note of “${title}” while someone else changed it too.`,
    deleted: (name: string, title: string): string =>
      `${name} worked on ${title === '' ? 'this' : `“${title}”`} while someone else deleted it.`,
    moved: (title: string): string =>
      `“${title}” was edited while someone else moved it to another board. The moved card lacks those edits.`,
    cell: (name: string): string =>
      `${name} wrote this in a table while someone else deleted its row or column. Restore brings that back too.`,
    rivals: 'Several people wrote here at the same time. All their words are on the page.',
    restore: 'Restore',
    discard: 'Discard',
    leaveDeleted: 'Leave it deleted',
    value: (name: string, field: string, title: string, now: string): string =>
      `${name} set the ${field} of “${title}” to this while someone else changed it too. It is now “${now}”.`,
    late: (name: string): string =>
      `${name} was removed, and this change still arrived through someone who hadn’t heard of that.`,
    lateElsewhere: 'Names, notes, comments or files',
    undo: 'Undo',
    keep: 'Keep',
  },
  conflicts: {
    mark: 'Changed by several people at once. Pick a version in Review.',
    legend: 'Marked text was changed by several people at once. Nobody has picked a version yet.',
    place: (title: string): string => `${title}: changed at the same time`,
    self: (name: string): string => `${name} (you)`,
    by: (name: string, isDeletion: boolean): string => `${name} ${isDeletion ? 'deleted it' : 'wrote'}`,
    keep: (name: string | undefined): string => `Keep only ${name === undefined ? 'mine' : `${name}’s`}`,
    now: 'The page now says',
    keepThis: 'Keep only this',
    keepAll: (count: number): string => (count === 2 ? 'Keep both' : 'Keep all'),
    leave: 'Leave it as merged',
  },
  deletedPage: 'A page that was deleted',
  nothingHere: 'There’s no text here now.',
  you: 'You',
  others: 'The others',
  yours: 'Yours',
  theirs: 'Theirs',
  whose: (name: string): string => `${name}’s`,
} as const;
