/** UI strings about renaming, deleting and undoing in boards, polls and sheets. */
import type { Question } from '../../ui/ask.ts';
import { type Verb } from './kind.ts';
import { listOf, wholeListOf } from '../../ui/format.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import { t } from '../../ui/messages.ts';
import { nameOf } from '../../ui/names.ts';
import { recordedTitle } from './dates/local-dates.ts';

export const strings = {
  description: t('editing.description', 'Description'),
  describe: t('editing.describe', 'Add a description'),
  forSomeone: {
    entered: (member: string, names: readonly string[]): string =>
      t('editing.forSomeone.entered', 'Entered by {member}: {names}', {
        member: nameOf(member),
        names: wholeListOf(names, 'comma'),
      }),
    name: t('editing.forSomeone.name', 'Their name'),
    nameNeeded: t('editing.forSomeone.nameNeeded', 'Enter their name.'),
    refused: t(
      'editing.forSomeone.refused',
      'That wasn’t entered. It has changed meanwhile, or the document has its {most} guests. Removing answers makes room.',
      { most: guestLimits.guests },
    ),
  },
  edit: t('editing.edit', 'Edit'),
  affected: (names: string, count: number, verb: Verb) =>
    verb === 'booked'
      ? t(
          'editing.affected.booked',
          '{count, plural, one {{names} has booked it.} other {{names} have booked it.}}',
          { count, names },
        )
      : t(
          'editing.affected.voted',
          '{count, plural, one {{names} has voted for it.} other {{names} have voted for it.}}',
          { count, names },
        ),
  guests: (hasLink: boolean) =>
    t(
      'editing.guests',
      '{hasLink, select, true {Guests see it only when they open their link.} other {Guests won’t see it, since their link has ended.}}',
      { hasLink },
    ),
  rename: (from: string, to: string): Question => ({
    title: t('editing.rename.title', 'Rename “{from}” to “{to}”?', {
      from: recordedTitle(from),
      to: recordedTitle(to),
    }),
    text: t('editing.rename.text', 'They’ll be told, and the old name stays visible.'),
    no: t('editing.rename.no', 'Keep the name'),
    yes: t('editing.rename.yes', 'Rename it'),
  }),
  delete: (title: string): Question => ({
    title: t('editing.delete.title', 'Delete {title}?', { title: recordedTitle(title) }),
    text: t('editing.delete.text', 'They’ll be told, and anyone can restore it.'),
    no: t('editing.delete.no', 'Keep it'),
    yes: t('editing.delete.yes', 'Delete it'),
  }),

  trace: (others: readonly string[], verb: Verb, former: string) =>
    t(
      'editing.trace',
      '{isBooked, select, true {This was “{former}” when {names} booked it.} other {This was “{former}” when {names} voted for it.}}',
      { isBooked: verb === 'booked', former: recordedTitle(former), names: listOf(others) },
    ),
  traceWithYou: (others: readonly string[], verb: Verb, former: string) =>
    t(
      'editing.traceWithYou',
      '{isBooked, select, true {{count, plural, =0 {This was “{former}” when you booked it.} one {This was “{former}” when you and {names} booked it.} other {This was “{former}” when you, {names} booked it.}}} other {{count, plural, =0 {This was “{former}” when you voted for it.} one {This was “{former}” when you and {names} voted for it.} other {This was “{former}” when you, {names} voted for it.}}}}',
      {
        isBooked: verb === 'booked',
        former: recordedTitle(former),
        count: others.length,
        names: listOf(others),
      },
    ),

  justDeleted: (title: string): string =>
    t('editing.justDeleted', 'Deleted “{title}”.', { title: recordedTitle(title) }),
  undo: t('editing.undo', 'Undo'),
  dismiss: t('editing.dismiss', 'Dismiss'),
  reverted: { undo: t('editing.reverted.undo', 'Undone.'), redo: t('editing.reverted.redo', 'Redone.') },
  nothingTo: {
    undo: t('editing.nothingTo.undo', 'Nothing to undo.'),
    redo: t('editing.nothingTo.redo', 'Nothing to redo.'),
  },
  deletedList: (count: number): string => t('editing.deletedList', 'Deleted ({count})', { count }),
  deletedBy: (name: string): string => t('editing.deletedBy', 'Deleted by {name}', { name: nameOf(name) }),
  untitled: t('editing.untitled', 'Untitled'),
  restore: t('editing.restore', 'Restore'),
  restoreOne: (title: string): string => t('editing.restoreOne', 'Restore {title}', { title }),
  showAll: t('editing.showAll', 'Show all'),
  renamedBy: (name: string) => t('editing.renamedBy', '{name} renamed it.', { name: nameOf(name) }),
  menu: {
    edit: t('editing.menu.edit', 'Edit…'),
    rename: t('editing.menu.rename', 'Rename'),
    delete: t('editing.menu.delete', 'Delete'),
    endSeries: t('editing.menu.endSeries', 'Remove this and following…'),
  },
  listTooLong: t('editing.listTooLong', 'A list can have at most 10,000 rows. Paste it in parts.'),
  listFailed: t('editing.listFailed', 'The list didn’t come in. Paste it again.'),
} as const;
