/**
 * UI strings: labels and headings of a booking sheet. Those for a request's outcome are in
 * ui/booking-strings.ts.
 */
import { type Tag, t, rich } from '../../../ui/messages.ts';
import { numberOf, wholeListOf } from '../../../ui/format.ts';
import { nameOf } from '../../../ui/names.ts';

export const strings = {
  sheetName: t('bookings.sheetName', 'Name of the booking sheet'),
  placeholder: t('bookings.placeholder', 'What can people book?'),
  untitled: t('bookings.untitled', 'Untitled'),
  someone: t('bookings.someone', 'Someone'),

  acts: {
    confirm: t('bookings.acts.confirm', 'Confirm'),
    withdraw: t('bookings.acts.withdraw', 'Cancel request'),
    'let-go': t('bookings.acts.letGo', 'Release'),
    cancel: t('bookings.acts.cancel', 'Cancel'),
    'put-away': t('bookings.acts.putAway', 'Dismiss'),
  },

  add: {
    title: t('bookings.add.title', 'Add what can be booked'),
    placeholder: t('bookings.add.placeholder', 'Add a time, a room, a table…'),
    kind: t('bookings.add.kind', 'How it is booked'),
    kinds: {
      slot: t('bookings.add.kinds.slot', 'One booking'),
      seats: t('bookings.add.kinds.seats', 'Numbered seats'),
      tickets: t('bookings.add.kinds.tickets', 'Places'),
    },
    howMany: t('bookings.add.howMany', 'How many'),
    add: t('bookings.add.add', 'Add'),
    dates: t('bookings.add.dates', 'Dates…'),
  },
  room: {
    pooled: (most: number): string =>
      t(
        'bookings.room.pooled',
        'This space is nearing its limit of {most} different things to book, so these slots will count as one for every 400.',
        { most: numberOf(most) },
      ),
    over: (most: number, left: number): string =>
      t(
        'bookings.room.over',
        'A space can book {most} different things in its life, and this one has room for {left} more, so this can’t be added. Add fewer, delete unbooked slots, or start another space.',
        { most: numberOf(most), left },
      ),
  },
  agenda: {
    list: t('bookings.agenda.list', 'List'),
    week: t('bookings.agenda.week', 'Week'),
    mine: t('bookings.agenda.mine', 'Mine'),
    noneMine: t('bookings.agenda.noneMine', 'You have no bookings here.'),
    empty: t('bookings.agenda.empty', 'Nothing this week.'),
    before: t('bookings.agenda.before', 'Previous week'),
    after: t('bookings.agenda.after', 'Next week'),
    you: t('bookings.agenda.you', 'You'),
    more: (count: number): string => t('bookings.agenda.more', '{count} more', { count }),
    past: (count: number): string => t('bookings.agenda.past', 'Past ({count})', { count }),
    ownTime: (zone: string) =>
      t('bookings.agenda.ownTime', 'Times are in your zone, {zone}.', { zone: zone.replaceAll('_', ' ') }),
  },
  calendar: {
    mine: t('bookings.calendar.mine', 'Download my bookings (.ics)'),
    all: t('bookings.calendar.all', 'Download all dates (.ics)'),
    untitled: t('bookings.calendar.untitled', 'Bookings'),
  },
  holders: {
    label: t('bookings.holders.label', 'Who has one'),
    one: (who: string, isHeld: boolean) =>
      isHeld ? t('bookings.holders.held', '{who} (held)', { who: nameOf(who) }) : nameOf(who),
    seated: (place: number, who: string, isHeld: boolean) =>
      t(
        'bookings.holders.seated',
        '{isHeld, select, true {{who} (no. {place}, held)} other {{who} (no. {place})}}',
        { isHeld, who: nameOf(who), place },
      ),
    all: (count: number): string => t('bookings.holders.all', 'Who has one ({count})', { count }),
  },
  waiting: {
    join: t('bookings.waiting.join', 'Join waiting list'),
    leave: t('bookings.waiting.leave', 'Leave waiting list'),
    you: t('bookings.waiting.you', 'you'),
    /** The people follow it, each on a line. */
    list: t('bookings.waiting.list', 'Waiting list:'),
  },
  limit: {
    menu: t('bookings.limit.menu', 'Limit per person…'),
    field: t('bookings.limit.field', 'Bookings per person'),
    question: {
      title: t('bookings.limit.question.title', 'Limit per person'),
      text: t(
        'bookings.limit.question.text',
        'Upcoming bookings and places on waiting lists count. Leave it empty for no limit.',
      ),
      no: t('bookings.limit.question.no', 'Cancel'),
      yes: t('bookings.limit.question.yes', 'Save'),
    },
    line: (limit: number, left: number): string => {
      const line = t(
        'bookings.limit.line',
        '{limit, plural, one {Up to {limit} booking per person.} other {Up to {limit} bookings per person.}}',
        { limit },
      );
      return left === 0 ? `${line} ${t('bookings.limit.reached', 'You’ve reached that limit.')}` : line;
    },
    over: (who: string, count: number): string =>
      t('bookings.limit.over', '{who} has {count}, which is over the limit.', { who: nameOf(who), count }),
  },
  question: {
    menu: t('bookings.question.menu', 'Ask a question…'),
    field: t('bookings.question.field', 'Question'),
    example: t('bookings.question.example', 'What will you bring?'),
    share: t('bookings.question.share', 'Show new replies to guests too'),
    meaning: t('bookings.question.meaning', 'What kind of change is this?'),
    isNew: t('bookings.question.isNew', 'A new question: replies so far stay with the old one'),
    correction: t('bookings.question.correction', 'Only a correction: replies so far still answer it'),
    change: t('bookings.question.change', 'Change your reply…'),
    changeTitle: t('bookings.question.changeTitle', 'Change the reply'),
    changeFor: (who: string): string =>
      t('bookings.question.changeFor', 'Change the reply of {who}…', { who: nameOf(who) }),
    toEarlier: (reply: string): string =>
      t('bookings.question.toEarlier', '{reply} (to an earlier question)', { reply }),
    toQuestion: (reply: string, question: string): string =>
      t('bookings.question.toQuestion', '{reply} (to “{question}”)', { reply, question }),
    told: t('bookings.question.told', 'Everyone with the guest link can see this reply.'),
    setting: {
      title: t('bookings.question.setting.title', 'Ask a question with each booking'),
      text: t(
        'bookings.question.setting.text',
        'Replying is optional, and members see the replies. Leave it empty to ask nothing.',
      ),
      no: t('bookings.question.setting.no', 'Cancel'),
      yes: t('bookings.question.setting.yes', 'Save'),
    },
    asking: {
      title: t('bookings.question.asking.title', 'One question'),
      text: t('bookings.question.asking.text', 'Replying is optional. Members can see your reply.'),
      no: t('bookings.question.asking.no', 'Cancel'),
      yes: t('bookings.question.asking.yes', 'Book'),
    },
    /** `who`: as it is shown. */
    reply: (who: string, reply: string): string =>
      t('bookings.question.reply', '{who}: “{reply}”', { who, reply }),
  },
  warning: {
    title: t('bookings.warning.title', 'Another place?'),
    secondPlace: (title: string): string =>
      t('bookings.warning.secondPlace', 'You have already asked for a place in “{title}”.', { title }),
    overlap: (title: string): string =>
      t('bookings.warning.overlap', 'You have already asked for a place at that time: {title}.', { title }),
    yes: t('bookings.warning.yes', 'Book anyway'),
  },
  closing: {
    close: t('bookings.closing.close', 'Close sign-up'),
    reopen: t('bookings.closing.reopen', 'Reopen sign-up'),
    closed: {
      sentence: t('bookings.closing.closed.sentence', 'Sign-up is closed.'),
      detail: t('bookings.closing.closed.detail', 'People can still see and cancel their bookings.'),
    },
    late: (who: string): string =>
      t('bookings.closing.late', 'Late: the request of {who} arrived after sign-up was closed.', {
        who: nameOf(who),
      }),
  },
  noPlace: (count: number): string => t('bookings.noPlace', 'Asked and got no place ({count})', { count }),
  lists: {
    replies: t('bookings.lists.replies', 'Replies'),
    print: {
      name: t('bookings.lists.print.name', 'Print a page for each name'),
      day: t('bookings.lists.print.day', 'Print a page for each day'),
    },
    xlsx: t('bookings.lists.xlsx', 'Download bookings for Excel (.xlsx)'),
    csv: t('bookings.lists.csv', 'Download the bookings (.csv)'),
    what: t('bookings.lists.what', 'What'),
    when: t('bookings.lists.when', 'When'),
  },
  more: (title: string): string => t('bookings.more', '{title}: more', { title }),
  hold: t('bookings.hold', 'Hold it for now'),
  holdOne: t('bookings.holdOne', 'Hold one for now'),

  slot: t('bookings.bookable', 'What can be booked'),
  onePlaceMore: t('bookings.onePlaceMore', 'Add one more'),
  release: t('bookings.release', 'Release…'),
  placesFixed: (title: string): string =>
    t(
      'bookings.placesFixed',
      '“{title}” is booked and belongs to a very long series, so it keeps its one place.',
      { title },
    ),
  placesNeeded: (title: string, places: number, kept: number) =>
    kept === 0
      ? t(
          'bookings.placesNeeded',
          '“{title}” needs at least {places, plural, one {{places} place} other {{places} places}} for those who have booked or asked.',
          { title, places },
        )
      : t(
          'bookings.placesNeededAndKept',
          '“{title}” needs at least {places, plural, one {{places} place} other {{places} places}} for those who have booked or asked, with {kept} kept for people to sign up offline.',
          { title, places, kept },
        ),
  overbooked: (count: number): string =>
    t('bookings.overbooked', 'Overbooked by {count}: places were taken away while people were booking.', {
      count,
    }),
  overlap: (title: string, names: string) =>
    names === ''
      ? t('bookings.overlap', 'Overlaps “{title}”.', { title })
      : t('bookings.overlapBooked', 'Overlaps “{title}”, which is booked by {names}.', { title, names }),
  clash: (names: string): string =>
    t(
      'bookings.clash',
      'Clash: this time was added twice, and is also booked by {names}. One of you should cancel.',
      { names },
    ),
  states: {
    confirmed: t('bookings.states.confirmed', 'Confirmed'),
    requested: t('bookings.states.requested', 'Requested'),
    waiting: t('bookings.states.waiting', 'On the waiting list'),
  },

  yours: t('bookings.yours', 'Yours'),
  heldForYou: t('bookings.heldForYou', 'Held for you'),
  holds: (who: string): string => t('bookings.holds', '{who} holds it', { who: nameOf(who) }),
  bookedBy: (names: readonly string[]): string =>
    t('bookings.bookedBy', 'Booked by {names}', { names: wholeListOf(names.map(nameOf), 'comma') }),
  book: t('bookings.book', 'Book'),
  bookOne: (title: string): string => t('bookings.bookOne', 'Book {title}', { title }),

  together: {
    begin: t('bookings.together.begin', 'Choose several…'),
    stop: t('bookings.together.stop', 'Stop choosing'),
    selectShort: t('bookings.together.selectShort', 'Select'),
    select: (title: string): string => t('bookings.together.select', 'Select {title}', { title }),
    tooFew: t('bookings.together.tooFew', 'Select two or more. You get all of them, or none.'),
    tooMany: (most: number): string =>
      t('bookings.together.tooMany', 'You can book up to {most} together.', { most }),
    allOrNone: (all: string): string =>
      t('bookings.together.allOrNone', '{all}. You get all of them, or none.', { all }),
    book: t('bookings.together.book', 'Book together'),
    with: (others: string): string => t('bookings.together.with', 'Together with {others}', { others }),
    neither: (others: string): string =>
      t('bookings.together.neither', 'Not booked either: {others}', { others }),
    cancel: t('bookings.together.cancel', 'Cancel all'),
  },

  seats: (title: string): string => t('bookings.seats', 'Seats of {title}', { title }),
  seat: (place: number): string => t('bookings.seat', 'Seat {place}', { place }),
  seatIs: {
    free: t('bookings.seatIs.free', 'free'),
    chosen: t('bookings.seatIs.chosen', 'selected'),
    asked: t('bookings.seatIs.asked', 'requested, still free'),
    mine: t('bookings.seatIs.mine', 'yours'),
    gone: (who: string): string => t('bookings.seatIs.gone', '{who}’s', { who: nameOf(who) }),
  },
  free: (left: number, all: number) =>
    all > 1
      ? t('bookings.free', '{left} of {all} free', { left, all })
      : t('bookings.single', '{isFree, select, true {Free} other {Booked}}', { isFree: left > 0 }),

  freeElsewhere: (left: number, all: number, elsewhere: number) =>
    t('bookings.leftElsewhere', '{left} of {all} free, {elsewhere} on other devices', {
      left,
      all,
      elsewhere,
    }),
  take: t('bookings.take', 'Sign up'),
  takeOne: (title: string): string => t('bookings.takeOne', 'Sign up: {title}', { title }),
  full: t('bookings.full', 'Limit reached'),
  noneFree: t('bookings.noneFree', 'Full'),

  reader: {
    about: [
      t('bookings.reader.about.label', 'You can see who has booked what.'),
      t('bookings.reader.about.detail', 'To book, you need a link that can edit.'),
    ],
    booked: (who: string): string => t('bookings.reader.booked', '{who}, confirmed', { who: nameOf(who) }),
    asked: (who: string): string => t('bookings.reader.asked', '{who} asked', { who: nameOf(who) }),
    nobody: t('bookings.reader.nobody', 'No requests'),
  },

  booked: (places: number): string =>
    t('bookings.booked', '{places, plural, one {{places} booking} other {{places} bookings}}', { places }),
  options: t('bookings.options', 'Sheet options'),
  how: t('bookings.how', 'How bookings work'),
  alwaysOn: (link: Tag) =>
    rich(
      'bookings.alwaysOn',
      'To have bookings confirmed at any time, keep Peerloom running on a computer that stays on: see <link>Settings</link>.',
      { link },
    ),
  offline: {
    sentence: t('bookings.offline.sentence', 'You’re offline.'),
    detail: t(
      'bookings.offline.detail',
      'Your request is sent when you reconnect; someone else may get it first.',
    ),
  },
  lost: t('bookings.lost', 'Is a device lost?'),
  howToRelease: t(
    'bookings.howToRelease',
    'If you booked on a phone or laptop that you no longer have, choose Release… beside the booking. If that isn’t offered, ask the person who started this space to do it.',
  ),

  deleting: {
    section: t('bookings.deleting.section', 'Deleted, but booked'),
    who: (who: string, title: string, strong: Tag) =>
      rich('bookings.deleting.who', '{who} deleted <strong>{title}</strong>.', {
        who: nameOf(who),
        strong,
        title,
      }),
    restore: t('bookings.deleting.restore', 'Restore'),
    restoreOne: (title: string): string => t('bookings.deleting.restoreOne', 'Restore {title}', { title }),
    dismiss: t('bookings.deleting.dismiss', 'Dismiss'),
    dismissOne: (title: string): string => t('bookings.deleting.dismissOne', 'Dismiss: {title}', { title }),
    more: (count: number): string => t('bookings.deleting.more', '{count} more', { count }),
    youBooked: (others: readonly string[]) =>
      t(
        'bookings.deleting.youBooked',
        '{count, plural, =0 {You have booked it.} one {You and {names} have booked it.} other {You, {names} have booked it.}}',
        { count: others.length, names: wholeListOf(others) },
      ),
    booked: (names: readonly string[]) =>
      t(
        'bookings.deleting.booked',
        '{count, plural, one {{names} has booked it.} other {{names} have booked it.}}',
        { count: names.length, names: wholeListOf(names) },
      ),
  },

  confirmers: {
    handOver: t('bookings.confirmers.handOver', 'Hand over to me'),
    handOverHelp: t(
      'bookings.confirmers.handOverHelp',
      'This is safe. It happens when you are next online together.',
    ),
    ownDevice: {
      online: (device: string): string =>
        t('bookings.confirmers.ownDevice.online', 'Your other device ({device}) confirms bookings.', {
          device,
        }),
      offline: (device: string): string =>
        t(
          'bookings.confirmers.ownDevice.offline',
          'Your other device ({device}) confirms bookings. It is offline, so new bookings wait.',
          { device },
        ),
      move: t(
        'bookings.confirmers.ownDevice.move',
        'To move confirming here safely, keep this space open on both devices, and in the foreground only on this one. It then moves by itself, unless you use the other far more.',
      ),
    },
    otherTab: {
      name: t('bookings.confirmers.otherTab.name', 'Your other tab'),
      confirms: t('bookings.confirmers.otherTab.confirms', 'Another tab of this browser confirms bookings.'),
      unreachable: t(
        'bookings.confirmers.otherTab.unreachable',
        'Another tab of this browser confirms bookings. This tab can’t reach it, so new bookings wait.',
      ),
      oneDevice: t(
        'bookings.confirmers.otherTab.oneDevice',
        'Tabs of one browser are one device, and share one vote.',
      ),
      onePerson: t(
        'bookings.confirmers.otherTab.onePerson',
        'Your tabs share your bookings. To book as someone else, use a private window or another browser.',
      ),
    },
    leftBehind: {
      sentence: t('bookings.confirmers.leftBehind', 'The others now confirm bookings without this device.'),
      detail: t(
        'bookings.confirmers.leftBehindDetail',
        'What you see here may be out of date until you are connected with them again.',
      ),
    },
    cannotWait: t('bookings.confirmers.cannotWait', 'Can’t wait?'),
  },
  forecast: {
    first: t('bookings.forecast.first', 'You are first in line for a place. It is not confirmed yet.'),
    contested: t('bookings.forecast.contested', 'Others have asked too. You may not get this place.'),
  },

  asked: (who: string, isFirst: boolean, when: string | undefined) =>
    when === undefined
      ? t('bookings.asked', '{isFirst, select, true {{who} asked first} other {{who} asked}}', {
          isFirst,
          who: nameOf(who),
        })
      : t(
          'bookings.askedAt',
          '{isFirst, select, true {{who} asked first, {when}} other {{who} asked, {when}}}',
          { isFirst, who: nameOf(who), when },
        ),
  moreAsked: (count: number) => t('bookings.moreAsked', '{count} more asked', { count }),
  mailbox: {
    quorum: (majority: number, voters: number) =>
      t(
        'bookings.mailbox.quorum',
        'Requests and answers wait on the server. To confirm them, {majority} of those {voters} must still be online at the same time.',
        { majority, voters },
      ),
    alone: t(
      'bookings.mailbox.alone',
      'Requests and answers wait on the server, so you don’t have to be online at the same time.',
    ),
  },
} as const;
