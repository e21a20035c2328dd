/** UI strings for the Review panel, which shows what was merged after a disconnection. */
import { t } from '../../ui/messages.ts';

export const strings = {
  back: t('merge.back', 'Back online. Your changes and theirs are merged.'),
  backWith: (names: string): string =>
    t('merge.backWith', 'Back online. Your changes and {names}’s are merged.', { names }),
  review: t('merge.review', 'Review'),
  dismiss: t('merge.dismiss', 'Dismiss'),
  title: t('merge.title', 'What was merged'),
  heading: (time: string): string => t('merge.heading', 'Back together at {time}', { time }),
  apart: {
    seconds: (count: number): string =>
      t(
        'merge.apart.seconds',
        '{count, plural, one {You were apart for # second.} other {You were apart for # seconds.}}',
        { count },
      ),
    minutes: (count: number): string =>
      t(
        'merge.apart.minutes',
        '{count, plural, one {You were apart for # minute.} other {You were apart for # minutes.}}',
        { count },
      ),
    hours: (count: number): string =>
      t(
        'merge.apart.hours',
        '{count, plural, one {You were apart for # hour.} other {You were apart for # hours.}}',
        { count },
      ),
  },
  sum: (mine: number, theirs: number): string =>
    t(
      'merge.sum',
      'You made {mine, plural, one {# change} other {# changes}}, others made {theirs, number}.',
      { mine, theirs },
    ),
  nothingLost: t('merge.nothingLost', 'Nothing was lost.'),
  pagesWhole: t('merge.pagesWhole', 'Nothing written on a page was lost.'),
  someRemoved: t('merge.someRemoved', 'Some of it has been removed since.'),
  close: t('merge.close', 'Back to the page'),
  elsewhere: (count: number): string =>
    t(
      'merge.elsewhere',
      '{count, plural, one {# change to boards, polls, bookings and the list of documents is merged, too.} other {# changes to boards, polls, bookings and the list of documents are merged, too.}}',
      { count },
    ),
  open: (count: number): string =>
    t(
      'merge.open',
      '{count, plural, one {One change needs a look.} other {There are # changes to look at.}}',
      { count },
    ),
  openHeading: t('merge.openHeading', 'Changes that need a look'),
  nothingOpen: t('merge.nothingOpen', 'Nothing else needs a look.'),
  noteIn: (title: string): string => t('merge.noteIn', 'A note in {title}', { title }),
  entries: {
    space: t('merge.entries.space', 'The name of the space'),
    folder: t('merge.entries.folder', 'The name of a folder'),
    overwritten: (isOwn: boolean, name: string, now: string): string =>
      t(
        'merge.entries.overwritten',
        '{isOwn, select, true {You wrote this while someone else changed it too. It now reads “{now}”.} other {{name} wrote this while someone else changed it too. It now reads “{now}”.}}',
        { isOwn, name, now },
      ),
    note: (isOwn: boolean, name: string, title: string): string =>
      t(
        'merge.entries.note',
        '{isOwn, select, true {You wrote this in the note of “{title}” while someone else changed it too.} other {{name} wrote this in the note of “{title}” while someone else changed it too.}}',
        { isOwn, name, title },
      ),
    deleted: (isOwn: boolean, name: string, title: string): string =>
      t(
        'merge.entries.deleted',
        '{isOwn, select, true {You worked on “{title}” while someone else deleted it.} other {{name} worked on “{title}” while someone else deleted it.}}',
        { isOwn, name, title },
      ),
    deletedUntitled: (isOwn: boolean, name: string): string =>
      t(
        'merge.entries.deletedUntitled',
        '{isOwn, select, true {You worked on this while someone else deleted it.} other {{name} worked on this while someone else deleted it.}}',
        { isOwn, name },
      ),
    cell: (isOwn: boolean, name: string): string =>
      t(
        'merge.entries.cell',
        '{isOwn, select, true {You wrote this in a table while someone else deleted its row or column. Restore brings that back too.} other {{name} wrote this in a table while someone else deleted its row or column. Restore brings that back too.}}',
        { isOwn, name },
      ),
    /** `field`: a `RegisterKey`. Each needs a case in the message, or it is called the chosen answer. */
    value: (
      isOwn: boolean,
      name: string,
      field: 'due' | 'done' | 'archived' | 'when' | 'places' | 'limit' | 'description' | 'winner' | '',
      title: string,
      now: string,
    ): string =>
      t(
        'merge.entries.value',
        '{isOwn, select, true {You} other {{name}}} set the {field, select, due {due date} done {done mark} archived {archive mark} when {name or time} places {number of places} limit {limit per person} description {description} other {chosen answer}} of “{title}” to this while someone else changed it too. It is now “{now}”.',
        { isOwn, name, field, title, now },
      ),
    ofField: (isOwn: boolean, name: string, field: string, title: string, now: string): string =>
      t(
        'merge.entries.ofField',
        '{isOwn, select, true {You set “{field}” of “{title}” to this while someone else changed it too.} other {{name} set “{field}” of “{title}” to this while someone else changed it too.}} It is now “{now}”.',
        { isOwn, name, field, title, now },
      ),
    yes: t('merge.entries.yes', 'yes'),
    none: t('merge.entries.none', 'none'),
    moved: (title: string): string =>
      t(
        'merge.entries.moved',
        '“{title}” was edited while someone else moved it to another board. The moved card lacks those edits.',
        { title },
      ),
    rivals: t(
      'merge.entries.rivals',
      'Several people wrote here at the same time. All their words are on the page.',
    ),
    restore: t('merge.entries.restore', 'Restore'),
    restoreOne: (title: string): string => t('merge.entries.restoreOne', 'Restore {title}', { title }),
    discard: t('merge.entries.discard', 'Discard'),
    leaveDeleted: t('merge.entries.leaveDeleted', 'Leave it deleted'),
    late: (name: string): string =>
      t(
        'merge.entries.late',
        '{name} was removed, and this change still arrived through someone who hadn’t heard of that.',
        { name },
      ),
    lateElsewhere: t('merge.entries.lateElsewhere', 'Names, notes, comments or files'),
    undo: t('merge.entries.undo', 'Undo'),
    keep: t('merge.entries.keep', 'Keep'),
  },
  deletedPage: t('merge.deletedPage', 'A page that was deleted'),
  nothingHere: t('merge.nothingHere', 'There’s no text here now.'),
  you: t('merge.you', 'You'),
  others: t('merge.others', 'The others'),
  yours: t('merge.yours', 'Yours'),
  theirs: t('merge.theirs', 'Theirs'),
  whose: (name: string): string => t('merge.whose', '{name}’s', { name }),
};
