/** What boards, polls and sheets say about renaming, deleting and undoing. */
import type { Question } from '../../ui/ask.ts';
import { quoted } from '../../workspace/model/agreed.ts';

/** `verb`: "booked" or "voted for". */
export const words = {
  description: 'Description',
  describe: 'Add a description',
  ownName: 'Your own name',
  forSomeone: {
    name: 'Their name',
    nameNeeded: 'Enter their name.',
    refused: 'That wasn’t entered. It has changed meanwhile, or there is no room for more guests.',
  },
  you: 'you',
  edit: 'Edit',
  affected: (names: string, count: number, verb: string): string =>
    `${names} ${count === 1 ? 'has' : 'have'} ${verb} it.`,
  guests: (hasLink: boolean): string =>
    hasLink
      ? ' Guests see it only when they open their link.'
      : ' Guests won’t see it, since their link has ended.',
  rename: (from: string, to: string): Question => ({
    title: `Rename ${quoted(from)} to ${quoted(to)}?`,
    text: 'They’ll be told, and the old name stays visible.',
    no: 'Keep the name',
    yes: 'Rename it',
  }),
  delete: (title: string): Question => ({
    title: `Delete ${title || 'Untitled'}?`,
    text: 'They’ll be told, and anyone can restore it.',
    no: 'Keep it',
    yes: 'Delete it',
  }),

  trace: (names: string, verb: string, former: string, renamer: string): string =>
    `This was ${quoted(former)} when ${names} ${verb} it.${renamer === '' ? '' : ` ${renamer} renamed it.`}`,

  justDeleted: (title: string): string => `Deleted ${quoted(title)}.`,
  undo: 'Undo',
  dismiss: 'Dismiss',
  reverted: { undo: 'Undone.', redo: 'Redone.' },
  nothingTo: { undo: 'Nothing to undo.', redo: 'Nothing to redo.' },
  deletedList: (count: number): string => `Deleted (${String(count)})`,
  deletedBy: (name: string): string => `Deleted by ${name}`,
  untitled: 'Untitled',
  restore: 'Restore',
  restoreOne: (title: string): string => `Restore ${title}`,
  showAll: 'Show all',
} as const;
