/** Labels and headings of a booking sheet. What became of a wish is in booking-words.ts. */
import { countOf } from '../../../ui/quantities.ts';

export const words = {
  sheetName: 'Name of the booking sheet',
  placeholder: 'What can people book?',
  untitled: 'Untitled',
  someone: 'Someone',

  acts: {
    confirm: 'Confirm',
    withdraw: 'Cancel request',
    'let-go': 'Release',
    cancel: 'Cancel',
    'put-away': 'Dismiss',
  },

  add: {
    title: 'Add what can be booked',
    placeholder: 'Add a time, a room, a table…',
    kind: 'How it is booked',
    kinds: { slot: 'One booking', seats: 'Numbered seats', tickets: 'Places' },
    howMany: 'How many',
    add: 'Add',
    dates: 'Dates…',
  },
  room: {
    pooled: (most: number): string =>
      `This space is nearing its limit of ${most.toLocaleString('en')} different things to book, so these slots will count as one for every 400.`,
    over: (most: number, left: number): string =>
      `A space can book ${most.toLocaleString('en')} different things in its life, and this one has room for ${String(left)} more. Past that, slots can’t be booked. Add fewer, or start another space.`,
  },
  agenda: {
    list: 'List',
    week: 'Week',
    mine: 'Mine',
    noneMine: 'You have no bookings here.',
    empty: 'Nothing this week.',
    before: 'Previous week',
    after: 'Next week',
    free: 'Free',
    past: (count: number): string => `Past (${String(count)})`,
    ownTime: (zone: string): string => `Times are in your zone, ${zone.replaceAll('_', ' ')}.`,
  },
  calendar: { mine: 'Download my bookings (.ics)', all: 'Download all dates (.ics)', untitled: 'Bookings' },
  holders: {
    label: 'Who has one',
    one: (who: string, isHeld: boolean): string => (isHeld ? `${who} (held)` : who),
    seated: (place: number, who: string, isHeld: boolean): string =>
      `${who} (no. ${String(place)}${isHeld ? ', held' : ''})`,
    all: (count: number): string => `Who has one (${String(count)})`,
  },
  waiting: {
    join: 'Join waiting list',
    leave: 'Leave waiting list',
    you: 'you',
    list: (names: readonly string[]): string =>
      `Waiting list: ${names.map((name, at) => `${String(at + 1)}. ${name}`).join(', ')}`,
  },
  limit: {
    menu: 'Limit per person…',
    field: 'Bookings per person',
    question: {
      title: 'Limit per person',
      text: 'Upcoming bookings and places on waiting lists count. Leave it empty for no limit.',
      no: 'Cancel',
      yes: 'Save',
    },
    line: (limit: number, left: number): string =>
      `Up to ${countOf(limit, 'booking')} per person.${left === 0 ? ' You’ve reached that limit.' : ''}`,
    over: (who: string, count: number): string => `${who} has ${String(count)}, which is over the limit.`,
  },
  question: {
    menu: 'Ask a question…',
    field: 'Question',
    example: 'What will you bring?',
    setting: {
      title: 'Ask a question with each booking',
      text: 'Replying is optional, and only members see the replies. Leave it empty to ask nothing.',
      no: 'Cancel',
      yes: 'Save',
    },
    asking: {
      title: 'One question',
      text: 'Replying is optional. Members can see your reply.',
      no: 'Cancel',
      yes: 'Book',
    },
    reply: (who: string, reply: string): string => `${who}: “${reply}”`,
  },
  closing: {
    close: 'Close sign-up',
    reopen: 'Reopen sign-up',
    closed: { sentence: 'Sign-up is closed.', detail: 'People can still see and cancel their bookings.' },
    late: (who: string): string => `Late: the request of ${who} arrived after sign-up was closed.`,
  },
  forSomeone: {
    menu: 'Book for someone…',
    question: { title: 'Book for someone', no: 'Cancel', yes: 'Book' },
    seat: 'Seat',
    cancel: (name: string): string => `Cancel for ${name}…`,
    cancelQuestion: (name: string) => ({
      title: `Cancel the booking for ${name}?`,
      no: 'Keep it',
      yes: 'Cancel booking',
    }),
  },
  noPlace: (count: number): string => `Asked and got no place (${String(count)})`,
  lists: {
    print: { name: 'Print a page for each name', day: 'Print a page for each day' },
    csv: 'Download the bookings (.csv)',
    what: 'What',
    when: 'When',
  },
  offlineSignUp: {
    menu: 'Offline sign-up…',
    field: 'Allow offline sign-up',
    question: {
      title: 'Offline sign-up',
      text: 'Each device sets aside up to three places, so that it can confirm a sign-up while offline. Others may then have to wait for the last places. It doesn’t apply to numbered seats, or while the sheet has a guest link.',
      no: 'Cancel',
      yes: 'Save',
    },
    release: 'Release places set aside…',
    releaseQuestion: (count: number, holders: string) => ({
      title: `Release ${countOf(count, 'place')}?`,
      text: `Places set aside by ${holders} may have been used offline already. Those bookings would be lost, although they were shown as confirmed.`,
      no: 'Cancel',
      yes: 'Release',
    }),
  },

  more: (title: string): string => `${title}: more`,
  hold: 'Hold it for now',
  holdOne: 'Hold one for now',

  bookable: 'What can be booked',
  onePlaceMore: 'Add one more',
  release: 'Release…',
  placesFixed: (title: string): string =>
    `“${title}” is booked and belongs to a very long series, so it keeps its one place.`,
  placesNeeded: (title: string, places: number, kept: number): string =>
    `“${title}” needs at least ${countOf(places, 'place')} for those who have booked or asked${kept === 0 ? '' : `, with ${String(kept)} kept for people to sign up offline`}.`,
  overbooked: (count: number): string =>
    `Overbooked by ${String(count)}: places were taken away while people were booking.`,
  overlap: (title: string, names: string): string =>
    `Overlaps “${title}”${names === '' ? '' : `, which is booked by ${names}`}.`,
  clash: (names: string): string =>
    `Clash: this time was added twice, and is also booked by ${names}. One of you should cancel.`,
  states: { confirmed: 'Confirmed', requested: 'Requested', waiting: 'On the waiting list' },

  yours: 'Yours',
  heldForYou: 'Held for you',
  holds: (who: string): string => `${who} holds it`,
  verb: 'booked',
  bookedBy: (names: readonly string[]): string => `Booked by ${names.join(', ')}`,
  book: 'Book',
  bookOne: (title: string): string => `Book ${title}`,

  together: {
    begin: 'Choose several…',
    stop: 'Stop choosing',
    selectShort: 'Select',
    select: (title: string): string => `Select ${title}`,
    tooFew: 'Select two or more. You get all of them, or none.',
    tooMany: (most: number): string => `You can book up to ${String(most)} together.`,
    allOrNone: (all: string): string => `${all}. You get all of them, or none.`,
    book: 'Book together',
    with: (others: string): string => `Together with ${others}`,
    neither: (others: string): string => `Not booked either: ${others}`,
    cancel: 'Cancel all',
  },

  seats: (title: string): string => `Seats of ${title}`,
  seat: (place: number): string => `Seat ${String(place)}`,
  seatIs: {
    free: 'free',
    chosen: 'selected',
    asked: 'requested, still free',
    mine: 'yours',
    gone: (who: string): string => `${who}’s`,
  },
  free: (left: number, all: number): string =>
    all > 1 ? `${String(left)} of ${String(all)} free` : left > 0 ? 'Free' : 'Booked',

  left: (left: number, all: number, elsewhere: number): string =>
    `${String(left)} of ${String(all)} left${elsewhere === 0 ? '' : `, ${String(elsewhere)} on other devices`}`,
  take: 'Sign up',
  takeOne: (title: string): string => `Sign up: ${title}`,
  full: 'Limit reached',

  reader: {
    about: ['You can see who has booked what.', 'To book, you need a link that can edit.'],
    booked: (who: string): string => `${who}, confirmed`,
    asked: (who: string): string => `${who} asked`,
    nobody: 'No requests',
    table: { name: 'Requests', head: ['What', 'Place', 'Name', 'Requested'] },
  },

  booked: (places: number): string => countOf(places, 'booking'),
  options: 'Sheet options',
  how: 'How bookings work',
  alwaysOn: 'To have bookings confirmed at any time, keep Peerloom running on a computer that stays on: see',
  settings: 'Settings',
  offline: {
    sentence: 'You’re offline.',
    detail: 'Your request is sent when you reconnect; someone else may get it first.',
  },
  lost: 'Is a device lost?',
  howToRelease:
    'If you booked on a phone or laptop that you no longer have, choose Release… beside the booking. If that isn’t offered, ask the person who started this space to do it.',

  deleting: {
    section: 'Deleted, but booked',
    who: (by: string): string => `${by} deleted`,
    restore: 'Restore',
    restoreOne: (title: string): string => `Restore ${title}`,
    dismiss: 'Dismiss',
    dismissOne: (title: string): string => `Dismiss: ${title}`,
    you: 'You',
    more: (count: number): string => `${String(count)} more`,
  },

  confirmers: {
    handOver: 'Hand over to me',
    handOverHelp: 'This is safe. It happens when you are next online together.',
    cannotWait: 'Can’t wait?',
  },
  forecast: {
    first: 'You are first in line for a place. It is not confirmed yet.',
    contested: 'Others have asked too. You may not get this place.',
  },

  restored: {
    sentence: 'Restored from a backup, with the bookings that were confirmed by then.',
    detail: 'New bookings wait. If others still have this space, go online with them.',
    takeOver:
      'If the devices that confirmed bookings are lost, this device can confirm them instead, starting from the backup.',
    sure: 'Do this only if you know that they’re lost. Bookings confirmed after the backup aren’t known here.',
  },

  takeOver: {
    soon: (day: string): string =>
      `If nobody sees that device until ${day}, this device can confirm bookings instead.`,
    first: 'If the person who started this space never comes back, this device can confirm bookings instead.',
    later: 'If the missing devices never come back, this device can confirm bookings instead.',
    cost: 'If they do come back, bookings they confirmed in the meantime don’t count. You’ll see them as conflicts.',
    ask: 'They’re gone for good…',
    title: 'Confirm bookings without them?',
    sure: 'Do this only if you know that the device which started this space is lost.',
    unseen: (day: string): string =>
      `Nobody here has seen them since ${day}. Do this only if you know they’re lost. A phone that’s just switched off comes back.`,
    risk: 'If they come back, two people may have been promised the same place. Only what this device confirms counts then.',
    now: 'This device can take over without them.',
    askNow: 'Take over…',
    sureNow:
      'The latest bookings are fetched from the server’s copy first, if there is one. Any others aren’t known here.',
    unfetched: 'Nothing was taken over, because the server’s copy could not be fetched. Try again later.',
    wait: 'Wait for them',
    do: 'Confirm here from now on',
  },

  conflicts: {
    title: 'No longer confirmed',
    about:
      'The devices that confirmed these bookings were given up as lost, and other devices confirm bookings now. Please settle these among yourselves.',
    place: (place: number): string => `, no. ${String(place)}`,
    had: (who: string, now: string | undefined): string =>
      `${who} had it. ${now === undefined ? 'Nobody has it now.' : `${now} has it now.`}`,
  },
} as const;
