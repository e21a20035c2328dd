/** What the list of news says. */
import type { NewsEntry } from './findings.ts';

export const words = {
  title: 'What’s new',
  close: 'Close',
  comingUp: 'Coming up',
  nothingComing: 'No bookings, due cards or unanswered polls.',
  introduce: 'Say who you are…',
  nothing: 'Nothing new.',
  changed: 'Changed since you looked',
  allSeen: 'Mark all as seen',
  notify: 'Notify me of mentions and booking answers while a tab is open',
  push: 'Notify me of mentions and waiting requests, also with the tab closed (experimental)',
  guest: {
    asked: (name: string): string => `${name} asked for a place`,
    booked: (name: string): string => `${name} booked`,
    noPlace: (name: string): string => `${name} got no place`,
    cancelled: (name: string): string => `${name} cancelled`,
    changed: (name: string): string => `${name} changed a booking`,
  },
  withdrew: (name: string): string => `${name} (withdrawn)`,
  blocked: 'This browser blocks notifications from Peerloom. Allow them in its settings for this site.',
  sentence: (type: NewsEntry['type'], name: string): string =>
    ({
      assigned: `${name} assigned you a card`,
      mention: `${name} mentioned you`,
      reply: `${name} replied`,
      comment: `${name} commented`,
      poll: `${name} started a poll`,
      date: `${name} asks about a new date`,
      guests: 'Guests answered',
      closed: `${name} closed a poll`,
      changed: `${name} changed your card`,
      notice: name,
      confirmed: 'Your booking is confirmed',
      'moved-up': 'You moved up from the waiting list, and your booking is confirmed',
      refused: 'You didn’t get this booking',
    })[type],
} as const;
