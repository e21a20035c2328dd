/** UI strings for the "What's new" list. */
import type { NewsEntry } from './findings.ts';
import { t } from '../../ui/messages.ts';
import { nameOf } from '../../ui/names.ts';

export const strings = {
  title: t('news.title', 'What’s new'),
  close: t('news.close', 'Close'),
  comingUp: t('news.comingUp', 'Coming up'),
  nothingComing: t('news.nothingComing', 'No bookings, due cards or unanswered polls.'),
  nothing: t('news.nothing', 'Nothing new.'),
  forYou: t('news.forYou', 'For you'),
  changed: t('news.changed', 'Changed since you looked'),
  allSeen: t('news.allSeen', 'Mark all as seen'),
  notify: t('news.notify', 'Notify me of mentions and booking answers while a tab is open'),
  push: t('news.push', 'Notify me of mentions and waiting requests, also with the tab closed (experimental)'),
  guest: {
    asked: (name: string): string =>
      t('news.guest.asked', '{name} asked for a place', { name: nameOf(name) }),
    booked: (name: string): string => t('news.guest.booked', '{name} booked', { name: nameOf(name) }),
    waits: (name: string): string =>
      t('news.guest.waits', '{name} joined the waiting list', { name: nameOf(name) }),
    left: (name: string): string =>
      t('news.guest.left', '{name} left the waiting list', { name: nameOf(name) }),
    movedUp: (name: string): string =>
      t('news.guest.movedUp', '{name} moved up from the waiting list', { name: nameOf(name) }),
    noPlace: (name: string): string => t('news.guest.noPlace', '{name} got no place', { name: nameOf(name) }),
    cancelled: (name: string): string =>
      t('news.guest.cancelled', '{name} cancelled', { name: nameOf(name) }),
    changed: (name: string): string =>
      t('news.guest.changed', '{name} changed a booking', { name: nameOf(name) }),
  },
  movedUpMessage: (name: string, slot: string, sheet: string): string =>
    t(
      'news.movedUpMessage',
      'Hello {name}, you moved up from the waiting list. Your place is confirmed: {sheet}, {slot}',
      { name, slot, sheet },
    ),
  copyMessage: t('news.copyMessage', 'Copy message'),
  copied: t('news.copied', 'Copied'),
  withdrew: (name: string): string => t('news.withdrew', '{name} (withdrawn)', { name }),
  blocked: t(
    'news.blocked',
    'This browser blocks notifications from Peerloom. Allow them in its settings for this site.',
  ),
  sentence: (type: NewsEntry['type'], name: string): string =>
    ({
      assigned: t('news.sentence.assigned', '{name} assigned you a card', { name }),
      mention: t('news.sentence.mention', '{name} mentioned you', { name }),
      reply: t('news.sentence.reply', '{name} replied', { name }),
      comment: t('news.sentence.comment', '{name} commented', { name }),
      poll: t('news.sentence.poll', '{name} started a poll', { name }),
      date: t('news.sentence.date', '{name} asks about a new date', { name }),
      guests: t('news.sentence.guests', 'Guests answered'),
      closed: t('news.sentence.closed', '{name} closed a poll', { name }),
      changed: t('news.sentence.changed', '{name} changed your card', { name }),
      notice: name,
      confirmed: t('news.sentence.confirmed', 'Your booking is confirmed'),
      'booked-for': t('news.sentence.bookedFor', '{name} signed you up', { name }),
      'cancelled-for': t('news.sentence.cancelledFor', '{name} cancelled your booking', { name }),
      'moved-up': t(
        'news.sentence.movedUp',
        'You moved up from the waiting list, and your booking is confirmed',
      ),
      refused: t('news.sentence.refused', 'You didn’t get this booking'),
    })[type],
} as const;
