/** What the guests' page says. Its catalogue holds only `guestPage.*` and `format.*`. */
import { numberOf } from '../../ui/format.ts';
import { guestLimits } from '../limits.ts';
import { t } from '../../ui/messages.ts';

const translate = () => ({
  untitled: t('guestPage.untitled', 'Untitled'),
  link: {
    loading: t('guestPage.link.loading', 'Loading…'),
    missing: t(
      'guestPage.link.missing',
      'Nothing is here at the moment. Check the link, or ask the organiser to open Peerloom.',
    ),
    ended: t(
      'guestPage.link.ended',
      'This link has ended. Answers that were received stay with the organiser, who can send you a new link.',
    ),
    newer: t('guestPage.link.newer', 'This needs a newer version of Peerloom. Reload the page.'),
    damaged: t(
      'guestPage.link.damaged',
      'This link is incomplete or damaged. Copy all of it, or ask for it again.',
    ),
  },
  insecure: t('guestPage.insecure', 'This page needs an address that begins with https.'),
  unreachable: t('guestPage.unreachable', 'The server isn’t available. This page keeps trying.'),
  hostFull: t('guestPage.hostFull', 'The server has no room for your answer. Please tell the organiser.'),
  paused: t('guestPage.paused', 'This can’t be shown at the moment. Please tell the organiser.'),
  justNow: t('guestPage.justNow', 'just now'),
  updated: (age: string): string => t('guestPage.updated', 'Updated {age}.', { age }),
  waiting: (count: number): string =>
    t('guestPage.waiting', 'Answers by others that aren’t included yet: {count}.', { count }),
  name: t('guestPage.name', 'Your name'),
  nameNeeded: t('guestPage.nameNeeded', 'Please enter your name.'),
  namesShown: t('guestPage.namesShown', 'Everyone with this link sees your name and answer.'),
  namesHidden: t(
    'guestPage.namesHidden',
    'The organisers see your name. This link doesn’t show it to others.',
  ),
  closed: t('guestPage.closed', 'This poll is closed.'),
  full: t('guestPage.full', 'No more guests can answer: the limit is {most}. Please tell the organiser.', {
    most: numberOf(guestLimits.guests),
  }),
  tooMany: t(
    'guestPage.tooMany',
    'That doesn’t fit into your answer. Try again once an organiser has been online.',
  ),
  outOfChanges: t(
    'guestPage.outOfChanges',
    'You have changed your answer {most} times, which is the limit. You can still cancel. For anything new, choose “Answer for someone else”.',
    { most: numberOf(guestLimits.revisions) },
  ),
  exhausted: {
    requests: t(
      'guestPage.exhausted.requests',
      'This sheet has had its {most} requests. You can still cancel. Ask the organiser for a new sheet.',
      { most: numberOf(guestLimits.requests) },
    ),
    requestsOpen: t(
      'guestPage.exhausted.requestsOpen',
      'This sheet has {most} coming bookings, which is the limit. You can still cancel. Try again when some are over.',
      { most: numberOf(guestLimits.requestsOpen) },
    ),
  },
  window: (day: string): string =>
    t('guestPage.window', 'You can book up to {day}. Later times open as earlier ones pass.', { day }),
  notShown: (count: number): string =>
    t('guestPage.notShown', 'Entries that don’t fit on this page: {count}. Ask the organiser about them.', {
      count: numberOf(count),
    }),
  tooLong: (most: number): string =>
    t(
      'guestPage.tooLong',
      'This field takes {most} characters, and the rest was left out. Shorten the text.',
      { most: numberOf(most) },
    ),
  replies: {
    y: t('guestPage.replies.y', 'Yes'),
    m: t('guestPage.replies.m', 'If need be'),
    n: t('guestPage.replies.n', 'No'),
  },
  votes: t('guestPage.votes', 'Votes'),
  chosen: t('guestPage.chosen', 'Chosen'),
  unanswered: t('guestPage.unanswered', 'Not answered yet'),
  send: t('guestPage.send', 'Send'),
  withdraw: t('guestPage.withdraw', 'Withdraw my answer'),
  book: t('guestPage.book', 'Book'),
  bookMore: t('guestPage.bookMore', 'One more'),
  cancel: t('guestPage.cancel', 'Cancel'),
  seat: t('guestPage.seat', 'Seat'),
  free: (free: number, places: number): string =>
    t('guestPage.free', '{free} of {places} free', { free, places }),
  limit: (count: number): string =>
    t(
      'guestPage.limit',
      'You have reached the limit of {count} per person. Cancel a booking to make another.',
      { count },
    ),
  nothing: t('guestPage.nothing', 'There is nothing to book at the moment.'),
  moved: t('guestPage.moved', 'The time has changed since you asked.'),
  gone: t('guestPage.gone', 'Something that you asked for is no longer offered.'),
  deleted: (title: string): string => t('guestPage.deleted', '“{title}” is no longer offered.', { title }),
  changed: (was: string, now: string): string =>
    t('guestPage.changed', '“{was}” has been changed to “{now}”.', { was, now }),
  queued: (count: number): string =>
    t('guestPage.queued', 'Requests by others that are waiting: {count}.', { count }),
  asked: t('guestPage.asked', 'requested'),
  calendar: t('guestPage.calendar', 'Add to calendar'),
  someoneElse: t('guestPage.someoneElse', 'Answer for someone else'),
  person: (count: number): string => t('guestPage.person', 'Person {count}', { count }),
  member: t('guestPage.member', 'You’re a member here. Answer in the app, so that you count once.'),
  openInApp: t('guestPage.openInApp', 'Open in the app'),
  signUpClosed: t('guestPage.signUpClosed', 'Sign-up is closed.'),
  none: t('guestPage.none', 'None of these'),
  choiceNeeded: t('guestPage.choiceNeeded', 'Choose an answer, or “None of these”.'),
  ownBookings: t('guestPage.ownBookings', 'Your bookings'),
  checkLater: t(
    'guestPage.checkLater',
    'Confirmation waits for an organiser to come online. Open this link again later.',
  ),
  copyPersonal: t('guestPage.copyPersonal', 'Copy personal link'),
  booked: t('guestPage.booked', 'booked'),
  allDay: t('guestPage.allDay', 'All day'),
  bookAnyway: t('guestPage.bookAnyway', 'Book anyway'),
  replyHelp: t('guestPage.replyHelp', 'Optional. Only the organisers see this.'),
  replyTooLong: t('guestPage.replyTooLong', 'Your replies together are too long. Please shorten this one.'),
  clash: (name: string, title: string): string =>
    t('guestPage.clash', '{name} has already asked for a place at that time: {title}.', { name, title }),
  before: (was: string): string => t('guestPage.before', 'Before: {was}.', { was }),
  cancelling: {
    question: t('guestPage.cancelling.question', 'Cancel this booking?'),
    no: t('guestPage.cancelling.no', 'Keep it'),
    yes: t('guestPage.cancelling.yes', 'Cancel booking'),
  },
  forecast: {
    first: t('guestPage.forecast.first', 'You are first in line for a place. It is not confirmed yet.'),
    contested: t('guestPage.forecast.contested', 'Others have asked too. You may not get this place.'),
  },
  who: {
    title: t('guestPage.who.title', 'Another person, or a correction?'),
    known: (name: string): string => t('guestPage.who.known', 'Change the answer of {name}', { name }),
    another: (former: string): string =>
      t('guestPage.who.another', 'Another person: keep the answer of {former}', { former }),
    correction: (former: string, name: string): string =>
      t('guestPage.who.correction', 'A correction: {former} becomes {name}', { former, name }),
    back: t('guestPage.who.back', 'Back'),
  },
  states: {
    changed: [
      t('guestPage.states.changed.label', 'Changed.'),
      t('guestPage.states.changed.detail', 'Press Send when you’re done.'),
    ],
    unsent: [
      t('guestPage.states.unsent.label', 'Not sent yet.'),
      t('guestPage.states.unsent.detail', 'Keep this page open, or open it again later.'),
    ],
    sent: [
      t('guestPage.states.sent.label', 'Sent.'),
      t(
        'guestPage.states.sent.detail',
        'It waits for an organiser to come online. You can close this page and check later.',
      ),
    ],
    counted: [
      t('guestPage.states.counted.label', 'Received.'),
      t('guestPage.states.counted.detail', 'The organisers have your answer.'),
    ],
    uncounted: [
      t('guestPage.states.uncounted.label', 'Not counted.'),
      t('guestPage.states.uncounted.detail', 'Your last answer arrived too late.'),
    ],
    received: [
      t('guestPage.states.received.label', 'Received.'),
      t('guestPage.states.received.detail', 'The place isn’t yours yet.'),
    ],
    confirmed: [
      t('guestPage.states.confirmed.label', 'Confirmed.'),
      t('guestPage.states.confirmed.detail', 'The place is yours.'),
    ],
    taken: [
      t('guestPage.states.taken.label', 'Taken.'),
      t('guestPage.states.taken.detail', 'Someone else got this place.'),
    ],
    refused: [
      t('guestPage.states.refused.label', 'Not booked.'),
      t('guestPage.states.refused.detail', 'The offer has changed, or a limit was reached.'),
    ],
    cancelling: [
      t('guestPage.states.cancelling.label', 'Cancelling.'),
      t('guestPage.states.cancelling.detail', 'It waits for an organiser to come online.'),
    ],
    cancelled: [
      t('guestPage.states.cancelled.label', 'Cancelled.'),
      t('guestPage.states.cancelled.detail', 'An organiser released this place.'),
    ],
    conflict: [
      t('guestPage.states.conflict.label', 'Booked twice.'),
      t('guestPage.states.conflict.detail', 'Please ask the organiser who gets this place.'),
    ],
    removed: [
      t('guestPage.states.removed.label', 'Removed.'),
      t('guestPage.states.removed.detail', 'An organiser removed your answer.'),
    ],
  },
  personal: t('guestPage.personal', 'Your personal link'),
  personalHelp: t(
    'guestPage.personalHelp',
    'Keep it to change your answer, also on another device. Don’t pass it on.',
  ),
  copy: t('guestPage.copy', 'Copy'),
  copied: t('guestPage.copied', 'Copied'),
  footer: t('guestPage.footer', 'Peerloom. Encrypted: the server can’t read this.'),
  seatNumber: (place: number) => t('guestPage.seatNumber', 'Seat {place}', { place }),
});

let translated: ReturnType<typeof translate> | undefined;
/** The page is one script, evaluated before its catalogue loads. Call this only after `loadLanguage()`. */
export const words = () => (translated ??= translate());

/** As `nameOf` in the app, whose messages are not in this catalogue. */
export function shownName(stored: string): string {
  const [, number] = /^Member (\d{3})$/.exec(stored) ?? [];
  if (number !== undefined) return t('guestPage.names.member', 'Member {number}', { number });
  const [, name] = /^(.+) \(guest\)$/.exec(stored) ?? [];
  if (name !== undefined) return t('guestPage.names.guest', '{name} (guest)', { name });
  if (stored === 'A guest') return t('guestPage.names.aGuest', 'A guest');
  return stored === 'Someone' ? t('guestPage.names.someone', 'Someone') : stored;
}
