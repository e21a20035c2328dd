/** UI strings for the guests' page. Its catalogue holds only `guestPage.*` and `format.*`. */
import { numberOf } from '../../ui/format.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import { pageLanguage } from '../../ui/language.ts';
import { rich, t, type Tag } from '../../ui/messages.ts';

const translate = () => ({
  untitled: t('guestPage.untitled', 'Untitled'),
  copyCode: t('guestPage.copyCode', 'Copy'),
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
    blocked: t('guestPage.link.blocked', 'The person who runs this server has blocked this link.'),
    newer: t('guestPage.link.newer', 'This needs a newer version of Peerloom. Reload the page.'),
    damaged: t(
      'guestPage.link.damaged',
      'This link is incomplete or damaged. Copy all of it, or ask for it again.',
    ),
  },
  insecure: t('guestPage.insecure', 'This page needs an address that begins with https.'),
  unreachable: t('guestPage.unreachable', 'The server isn’t available. This page keeps trying.'),
  hostFull: t('guestPage.hostFull', 'The server has no room for your answer. Please tell the organiser.'),
  notSaved: t(
    'guestPage.notSaved',
    'The server can’t save your answer right now. This page keeps trying. If it lasts, please tell the organiser.',
  ),
  hostBehind: t(
    'guestPage.hostBehind',
    'The server has gone back to an earlier state. This page shows the latest that you have seen, which may be out of date until an organiser has been online.',
  ),
  mayBeFull: t(
    'guestPage.mayBeFull',
    'So many have answered that the limit of {most} guests may be reached. Your answer may not count. Please tell the organiser.',
    { most: numberOf(guestLimits.guests) },
  ),
  host: {
    notice: t('guestPage.host.notice', 'Legal notice'),
    contact: t('guestPage.host.contact', 'Report this page'),
  },
  paused: t('guestPage.paused', 'This can’t be shown at the moment. Please tell the organiser.'),
  justNow: t('guestPage.justNow', 'just now'),
  updated: (age: string): string => t('guestPage.updated', 'Updated {age}.', { age }),
  waiting: (count: number): string =>
    t('guestPage.waiting', 'Answers by others that aren’t included yet: {count}.', { count }),
  name: t('guestPage.name', 'Your name'),
  nameNeeded: t('guestPage.nameNeeded', 'Please enter your name.'),
  namesShown: t('guestPage.namesShown', 'Everyone with this link sees your name and answer.'),
  nameShown: t('guestPage.nameShown', 'Everyone with this link sees your name.'),
  rename: t('guestPage.rename', 'Change the name'),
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
  ask: {
    dates: t('guestPage.ask.dates', 'Which dates can you make?'),
    one: t('guestPage.ask.one', 'Choose one.'),
    several: t('guestPage.ask.several', 'Choose as many as you like.'),
  },
  votes: (count: number): string =>
    t('guestPage.voteCount', '{count, plural, one {# vote} other {# votes}}', { count }),
  yesCount: (count: number): string => t('guestPage.yesCount', '{count} yes', { count }),
  maybeCount: (count: number): string => t('guestPage.maybeCount', '{count} if need be', { count }),
  answered: (count: number): string =>
    t('guestPage.answered', '{count, plural, one {# answered} other {# answered}}', { count }),
  progress: (count: number, dates: number): string =>
    t(
      'guestPage.progress',
      '{dates, plural, one {{count} of # date answered} other {{count} of # dates answered}}',
      { count, dates },
    ),
  zone: (city: string): string => t('guestPage.zone', '{city} time', { city }),
  chosen: t('guestPage.chosen', 'Chosen'),
  unanswered: t('guestPage.unanswered', 'Not answered yet'),
  send: t('guestPage.send', 'Send'),
  sending: t('guestPage.sending', 'Sending…'),
  withdraw: t('guestPage.withdraw', 'Withdraw my answer'),
  book: t('guestPage.book', 'Book'),
  bookMore: t('guestPage.bookMore', 'One more'),
  ownBooking: t('guestPage.ownBooking', 'Your booking'),
  cancel: t('guestPage.cancelBooking', 'Cancel booking…'),
  wait: t('guestPage.wait', 'Join waiting list'),
  leave: t('guestPage.leave', 'Leave waiting list…'),
  close: t('guestPage.close', 'Close'),
  pick: {
    entry: t('guestPage.pick.entry', 'Tap an entry to ask for a place.'),
    all: t('guestPage.pick.all', 'Tap a time to ask for a place.'),
    day: t('guestPage.pick.day', 'Pick a day, then tap a time to ask for a place.'),
    week: t('guestPage.pick.week', 'Pick a week, then tap a time to ask for a place.'),
  },
  days: t('guestPage.days', 'Day'),
  weeks: {
    label: t('guestPage.weeks.label', 'Week'),
    previous: t('guestPage.weeks.previous', 'Earlier'),
    next: t('guestPage.weeks.next', 'Later'),
  },
  freeCount: (count: number): string =>
    t('guestPage.freeCount', '{count, plural, one {# free} other {# free}}', { count }),
  slotFree: t('guestPage.slotFree', 'Free'),
  slotFull: t('guestPage.slotFull', 'Full'),
  requested: t('guestPage.requested', 'Requested'),
  nextDay: t('guestPage.nextDay', 'next day'),
  until: (day: string): string => t('guestPage.until', 'until {day}', { day }),
  nameAndReply: (name: string, reply: string): string =>
    t('guestPage.nameAndReply', '{name}: {reply}', { name, reply }),
  lacksReplies: t('guestPage.lacksReplies', 'The others’ replies don’t fit on this page.'),
  request: {
    place: t('guestPage.request.place', 'Request this place'),
    another: t('guestPage.request.another', 'Request another place'),
    anyway: t('guestPage.request.anyway', 'Request it anyway'),
    note: t(
      'guestPage.request.note',
      'The place is yours once an organiser’s device confirms it. Open this link again to check.',
    ),
    waitNote: (count: number): string =>
      t(
        'guestPage.request.waitNote',
        '{count, plural, =0 {Nobody is waiting yet.} one {# person is waiting.} other {# people are waiting.}} When it’s your turn, a free place is booked for you. Open this link again to check.',
        { count },
      ),
  },
  movedUp: t('guestPage.movedUp', 'You moved up from the waiting list.'),
  position: (position: number): string =>
    t('guestPage.position', 'You are number {position} in line.', { position }),
  secondPlace: (name: string): string =>
    t('guestPage.secondPlace', '{name} has already asked for a place here.', { name }),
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
  asked: t('guestPage.asked', 'Requested by others'),
  calendar: t('guestPage.calendar', 'Add to calendar'),
  someoneElse: t('guestPage.someoneElse', 'Answer for someone else'),
  newPerson: t('guestPage.newPerson', 'Someone else'),
  person: (count: number): string => t('guestPage.person', 'Person {count}', { count }),
  member: t('guestPage.member', 'You’re a member here. Answer in the app, so that you count once.'),
  openInApp: t('guestPage.openInApp', 'Open in the app'),
  signUpClosed: t('guestPage.signUpClosed', 'Sign-up is closed.'),
  none: t('guestPage.none', 'None of these'),
  choiceNeeded: t('guestPage.choiceNeeded', 'Choose an answer, or “None of these”.'),
  ownBookings: t('guestPage.ownBookings', 'Your bookings'),
  copyPersonal: t('guestPage.copyPersonal', 'Copy my link'),
  sharePersonal: t('guestPage.sharePersonal', 'Send it to myself'),
  booked: t('guestPage.booked', 'Booked'),
  allDay: t('guestPage.allDay', 'All day'),
  changeReply: t('guestPage.changeReply', 'Change your reply'),
  saveReply: t('guestPage.saveReply', 'Save'),
  earlierReply: t('guestPage.earlierReply', 'Your reply to an earlier question:'),
  replyShared: t('guestPage.replyShared', 'Optional. Everyone with this link sees your reply.'),
  replyHelp: t('guestPage.replyHelp', 'Optional. Only the organisers see this.'),
  replyTooLong: t('guestPage.replyTooLong', 'Your replies together are too long. Please shorten this one.'),
  clash: (name: string, title: string): string =>
    t('guestPage.clash', '{name} has already asked for a place at that time: {title}.', { name, title }),
  before: (was: string): string => t('guestPage.before', 'Before: {was}.', { was }),
  undecided: {
    counting: t('guestPage.undecided.counting', 'The last answers are being counted.'),
    tie: t('guestPage.undecided.tie', 'It’s a tie, and none is chosen yet.'),
  },
  refusals: {
    limit: t('guestPage.refusals.limit', 'You have reached the limit per person.'),
    places: t('guestPage.refusals.places', 'This seat no longer exists.'),
  },
  leaving: {
    question: t('guestPage.leaving.question', 'Leave the waiting list?'),
    no: t('guestPage.leaving.no', 'Stay on it'),
    yes: t('guestPage.leaving.yes', 'Leave waiting list'),
  },
  cancelling: {
    question: t('guestPage.cancelling.question', 'Cancel this booking?'),
    no: t('guestPage.cancelling.no', 'Keep it'),
    yes: t('guestPage.cancelling.yes', 'Cancel booking'),
  },
  forecast: {
    first: t('guestPage.forecast.first', 'You are first in line for a place.'),
    contested: t('guestPage.forecast.contested', 'Others have asked too. You may not get this place.'),
  },
  who: {
    title: t('guestPage.who.title', 'Another person, or a correction?'),
    known: (name: string): string => t('guestPage.who.known', 'Change the answer of {name}', { name }),
    another: (former: string): string =>
      t('guestPage.who.another', 'Another person: keep the answer of {former}', { former }),
    correction: (former: string, name: string): string =>
      t('guestPage.who.correction', 'A correction: {former} becomes {name}', { former, name }),
  },
  states: {
    changed: {
      label: t('guestPage.states.changed.label', 'Not sent yet'),
      detail: t('guestPage.states.changed.detail', 'Press Send when you’re done.'),
    },
    unsent: {
      label: t('guestPage.states.unsent.label', 'Not sent yet'),
      detail: t('guestPage.states.unsent.detail', 'Keep this page open, or open it again later.'),
    },
    sent: {
      label: t('guestPage.states.sent.label', 'Sent'),
      detail: t(
        'guestPage.states.sent.detail',
        'It waits for an organiser to come online. You can close this page and check later.',
      ),
    },
    counted: {
      label: t('guestPage.states.counted.label', 'Received'),
      detail: t('guestPage.states.counted.detail', 'The organisers have your answer.'),
    },
    uncounted: {
      label: t('guestPage.states.uncounted.label', 'Not counted'),
      detail: t('guestPage.states.uncounted.detail', 'Your last answer arrived too late.'),
    },
    requested: {
      label: t('guestPage.states.requested.label', 'Requested, not confirmed yet'),
      detail: t(
        'guestPage.states.requested.detail',
        'Your request is sent, and waits for an organiser to come online. Open this link again later.',
      ),
    },
    received: {
      label: t('guestPage.states.received.label', 'Requested, not confirmed yet'),
      detail: t(
        'guestPage.states.received.detail',
        'The organisers have your request. The place isn’t yours yet.',
      ),
    },
    joining: {
      label: t('guestPage.states.joining.label', 'Joining the waiting list'),
      detail: t(
        'guestPage.states.joining.detail',
        'Your request is sent, and waits for an organiser to come online. Open this link again later.',
      ),
    },
    waiting: {
      label: t('guestPage.states.waiting.label', 'On the waiting list'),
      detail: t(
        'guestPage.states.waiting.detail',
        'When it’s your turn, a free place is booked for you. Open this link again to check.',
      ),
    },
    confirmed: {
      label: t('guestPage.states.confirmed.label', 'Confirmed'),
      detail: t('guestPage.states.confirmed.detail', 'The place is yours.'),
    },
    taken: {
      label: t('guestPage.states.taken.label', 'Taken'),
      detail: t('guestPage.states.taken.detail', 'Someone else got this place.'),
    },
    refused: {
      label: t('guestPage.states.refused.label', 'Not booked'),
      detail: t('guestPage.states.refused.detail', 'The offer has changed, or a limit was reached.'),
    },
    cancelling: {
      label: t('guestPage.states.cancelling.label', 'Cancelling'),
      detail: t('guestPage.states.cancelling.detail', 'It waits for an organiser to come online.'),
    },
    cancelled: {
      label: t('guestPage.states.cancelled.label', 'Cancelled'),
      detail: t('guestPage.states.cancelled.detail', 'An organiser cancelled this.'),
    },
    conflict: {
      label: t('guestPage.states.conflict.label', 'Booked twice'),
      detail: t('guestPage.states.conflict.detail', 'Please ask the organiser who gets this place.'),
    },
    removed: {
      label: t('guestPage.states.removed.label', 'Removed'),
      detail: t('guestPage.states.removed.detail', 'An organiser removed your answer.'),
    },
  },
  personal: t('guestPage.personal', 'Your personal link'),
  keep: (b: Tag): unknown[] =>
    rich(
      'guestPage.keep',
      '<b>Keep your link</b> to check or change your answer, and don’t pass it on. No e-mail is sent.',
      { b },
    ),
  risks: {
    week: t('guestPage.risks.week', 'This browser forgets you after seven days without a tap or click here.'),
    inApp: t(
      'guestPage.risks.inApp',
      'You’re in the browser inside an app. It may forget you, and your own browser doesn’t know you.',
    ),
  },
  noDownloads: t(
    'guestPage.noDownloads',
    'The browser inside this app may not save files. Copy your link, and paste it into your own browser, such as Safari or Chrome.',
  ),
  copied: t('guestPage.copied', 'Copied.'),
  notCopied: t('guestPage.notCopied', 'Copy the link from here:'),
  language: t('guestPage.language', 'Language'),
  translation: t(
    'guestPage.translation',
    'A language model translated Peerloom’s own labels. The organiser’s text is as written.',
  ),
  footer: t('guestPage.footer', 'Peerloom. Encrypted: the server can’t read this.'),
  seatNumber: (place: number) => t('guestPage.seatNumber', 'Seat {place}', { place }),
});

const translated = new Map<string, ReturnType<typeof translate>>();
/** The page is one script, evaluated before its catalogue loads, and its language can change. So never keep the result. */
export function strings(): ReturnType<typeof translate> {
  const { language } = pageLanguage();
  const table = translated.get(language) ?? translate();
  translated.set(language, table);
  return table;
}

/** As `nameOf` in the app, whose messages are not in this catalogue. */
export function shownName(stored: string): string {
  const [, number] = /^Member (\d{3})$/.exec(stored) ?? [];
  if (number !== undefined) return t('guestPage.names.member', 'Member {number}', { number });
  const [, name] = /^(.+) \(guest\)$/.exec(stored) ?? [];
  if (name !== undefined) return t('guestPage.names.guest', '{name} (guest)', { name });
  if (stored === 'A guest') return t('guestPage.names.aGuest', 'A guest');
  return stored === 'Someone' ? t('guestPage.names.someone', 'Someone') : stored;
}
