/**
 * UI strings about kinds of documents that the initial bundle needs. `also` lists search terms for the
 * command.
 */
import { t } from '../../ui/messages.ts';
import { nameStrings } from '../../ui/name-strings.ts';

export const kindStrings = {
  page: {
    name: t('kinds.page.name', 'Page'),
    command: t('kinds.page.command', 'New page'),
    also: t('kinds.page.also', 'create document'),
    untitled: nameStrings.untitled,
  },
  board: {
    name: t('kinds.board.name', 'Board'),
    command: t('kinds.board.command', 'New board'),
    also: t('kinds.board.also', 'create kanban'),
    untitled: t('kinds.board.untitled', 'Untitled board'),
  },
  poll: {
    name: t('kinds.poll.name', 'Poll'),
    command: t('kinds.poll.command', 'New poll'),
    also: t('kinds.poll.also', 'create vote tally'),
    untitled: t('kinds.poll.untitled', 'Untitled poll'),
  },
  bookings: {
    name: t('kinds.bookings.name', 'Bookings'),
    command: t('kinds.bookings.command', 'New booking sheet'),
    also: t('kinds.bookings.also', 'create reserve slot seat ticket'),
    untitled: t('kinds.bookings.untitled', 'Untitled bookings'),
  },
  unknown: t('kinds.unknown', 'Made by a newer version'),
  restore: t('kinds.restore', 'Restore'),
};
