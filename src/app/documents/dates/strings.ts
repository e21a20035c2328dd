/** UI strings for the dates dialog. */
import { examples } from '../examples.ts';
import { t } from '../../../ui/messages.ts';
import { numberOf } from '../../../ui/format.ts';

export const strings = {
  title: t('dates.title', 'Add dates'),
  label: t('dates.label', 'Name (optional)'),
  date: t('dates.date', 'Date'),
  firstDay: t('dates.firstDay', 'First day'),
  lastDay: t('dates.lastDay', 'Last day'),
  from: t('dates.from', 'From'),
  to: t('dates.to', 'To'),
  names: t('dates.names', 'Names (optional)'),
  namesHelp: t('dates.namesHelp', 'One a line, or with commas. Each gets the same times.'),
  length: t('dates.length', 'Length of each (minutes)'),
  undivided: t('dates.undivided', 'Undivided'),
  everyDay: t('dates.repeats.daily', 'Every day'),
  repeat: t('dates.repeat', 'Repeat'),
  howOften: t('dates.howOften', 'How often'),
  repeats: (weekdays: string, day: number) => ({
    daily: t('dates.repeats.daily', 'Every day'),
    weekly: t('dates.repeats.weekly', 'Every week'),
    fortnightly: t('dates.repeats.fortnightly', 'Every two weeks'),
    'nth-weekday': t(
      'dates.repeats.nthWeekday',
      '{week, select, 1 {Monthly on the first {weekdays}} 2 {Monthly on the second {weekdays}} 3 {Monthly on the third {weekdays}} 4 {Monthly on the fourth {weekdays}} other {Monthly on the fifth {weekdays}}}',
      { week: Math.ceil(day / 7), weekdays },
    ),
    'last-weekday': t('dates.repeats.lastWeekday', 'Monthly on the last {weekdays}', { weekdays }),
    monthly: t('dates.repeats.monthly', 'Monthly on day {day}', { day }),
  }),
  endDay: t('dates.endDay', 'Until (optional)'),
  joined: t('dates.joined', 'Days in a row are one date'),
  monthBefore: t('dates.monthBefore', 'Previous month'),
  monthAfter: t('dates.monthAfter', 'Next month'),
  skip: t('dates.skip', 'Skip some days…'),
  halves: { am: t('dates.halves.am', 'Morning'), pm: t('dates.halves.pm', 'Afternoon or evening') },
  asName: (texts: readonly string[]): string =>
    t('dates.asName', 'Not read as a date or time, and kept as the name: {texts}.', {
      texts: examples(texts),
    }),
  asDate: (texts: readonly string[]): string =>
    t(
      'dates.asDate',
      'Read as part of the date or time: {texts}. If that belongs to the name, put the name after the date, in brackets.',
      { texts: examples(texts) },
    ),
  overlap: (title: string, other: string): string =>
    t('dates.overlap', '“{title}” overlaps “{other}”. Both can be booked, by different people.', {
      title,
      other,
    }),
  unread: (texts: readonly string[]): string =>
    t('dates.unread', 'Not understood: {texts}. Complete the form where it matters.', {
      texts: examples(texts),
    }),
  oneLongDate: t(
    'dates.oneLongDate',
    'This is one date over several days. For these times on each day, use Repeat.',
  ),
  leftOut: (why: string): string => t('dates.leftOut', 'Left out: {why}', { why }),
  cut: (names: readonly string[]): string =>
    t('dates.cut', 'Added for one year: {names}. Choose a last day for more.', { names: examples(names) }),
  firstOnly: (most: number): string =>
    t('dates.firstOnly', 'These are the first {most} dates. Choose a later first day for the rest.', {
      most: numberOf(most),
    }),
  known: (count: number) =>
    t(
      'dates.known',
      '{count, plural, one {{count} date is already there.} other {{count} dates are already there.}} To change one, choose Edit… in its menu.',
      { count },
    ),
  past: (count: number) =>
    t(
      'dates.past',
      '{count, plural, one {{count} date is in the past.} other {{count} dates are in the past.}}',
      { count },
    ),
  overnight: t('dates.overnight', 'This runs past midnight, into the next day.'),
  days: t('dates.days', 'Days'),
  zone: t('dates.zone', 'Time zone'),
  places: t('dates.places', 'Places in each'),
  file: t('dates.file', 'From a calendar file…'),
  whichOrder: (date: string): string => t('dates.whichOrder', 'What does {date} mean?', { date }),
  count: (count: number): string =>
    t('dates.count', '{count, plural, one {{count} date} other {{count} dates}}', { count }),
  add: (count: number) =>
    t('dates.add', '{count, plural, =0 {Add} one {Add {count} date} other {Add {count} dates}}', { count }),
  asText: t('dates.asText', 'Add as text'),
  cancel: t('dates.cancel', 'Cancel'),
  edit: {
    question: {
      title: t('dates.edit.question.title', 'Edit'),
      no: t('dates.edit.question.no', 'Cancel'),
      yes: t('dates.edit.question.yes', 'Save'),
    },
    sure: {
      title: t('dates.edit.sure.title', 'Change it for them?'),
      text: t('dates.edit.sure.text', 'They’ll be told, and what it was stays visible.'),
      no: t('dates.edit.sure.no', 'Keep it'),
      yes: t('dates.edit.sure.yes', 'Change it'),
    },
    move: {
      title: t('dates.edit.move.title', 'Move this date?'),
      text: t(
        'dates.edit.move.text',
        'Their answers were for the old date and won’t count for the new one. They’ll be asked again.',
      ),
      no: t('dates.edit.move.no', 'Keep it'),
      yes: t('dates.edit.move.yes', 'Move it'),
    },
    moveInClosedPoll: t(
      'dates.edit.moveInClosedPoll',
      'Their answers were for the old date and won’t count for the new one. The poll stays closed.',
    ),
    overlap: {
      title: t('dates.edit.overlap.title', 'These times overlap'),
      no: t('dates.edit.overlap.no', 'Keep it'),
      yes: t('dates.edit.overlap.yes', 'Change it anyway'),
    },
    delete: {
      title: t('dates.edit.delete.title', 'Delete a series'),
      no: t('dates.edit.delete.no', 'Cancel'),
      yes: t('dates.edit.delete.yes', 'Delete'),
    },
    places: t('dates.edit.places', 'Places'),
    scope: t('dates.edit.scope', 'Which dates'),
    taken: (title: string): string => t('dates.edit.taken', '“{title}” is already there.', { title }),
  },
  errors: {
    lengthWithoutTime: t(
      'dates.errors.lengthWithoutTime',
      'Enter a time under From, or leave the length empty.',
    ),
    length: t('dates.errors.length', 'The length must be a whole number of minutes, from 1 to 1,440.'),
    noDay: t('dates.errors.noDay', 'Choose the first and the last day.'),
    backwards: t('dates.errors.backwards', 'The last day is before the first.'),
    year: t('dates.errors.year', 'Choose dates between the years 1970 and 9000.'),
    noWeekdays: t('dates.errors.noWeekdays', 'Choose at least one day of the week.'),
    noWeekday: t('dates.errors.noWeekday', 'None of these days lies between the first and the last day.'),
    tooShort: t('dates.errors.tooShort', 'The time between From and To is shorter than one slot.'),
    tooMany: (most: number): string =>
      t('dates.errors.tooMany', 'That’s more than {most} dates. Add fewer at a time.', {
        most: numberOf(most),
      }),
    noSuchDate: (text: string): string => t('dates.errors.noSuchDate', '“{text}” isn’t a date.', { text }),
    noSuchTime: (text: string): string =>
      t('dates.errors.noSuchTime', '“{text}” isn’t a time of day.', { text }),
    chooseOrder: t('dates.errors.chooseOrder', 'Choose one of the two to see the dates.'),
    unread: (line: string, texts: readonly string[]): string =>
      t('dates.errors.unread', 'In “{line}”, this was not understood: {texts}.', {
        line,
        texts: examples(texts),
      }),
    endless: (line: string): string =>
      t('dates.errors.endless', '“{line}” repeats, but has no last day.', { line }),
    midnight: (text: string): string =>
      t(
        'dates.errors.midnight',
        '“{text}” could be in two different nights. Write 00:00, and the day that begins then.',
        { text },
      ),
    otherZone: (text: string): string =>
      t('dates.errors.otherZone', '“{text}” isn’t the chosen time zone. Choose that zone, or leave it out.', {
        text,
      }),
    notCalendar: t('dates.errors.notCalendar', 'This isn’t a calendar file (.ics), or it’s damaged.'),
    tooLarge: t('dates.errors.tooLarge', 'This file is larger than 5 MB. Export a shorter period.'),
    noEvents: t('dates.errors.noEvents', 'This calendar file has no events in this period.'),
    damagedEvent: t('dates.errors.damagedEvent', 'Its dates can’t be read.'),
    noStart: t('dates.errors.noStart', 'It has no start.'),
    pick: t('dates.errors.pick', 'Tap the days to offer.'),
    otherWeekday: (text: string, weekday: string): string =>
      t('dates.errors.otherWeekday', '“{text}” falls on a {weekday}. Correct the weekday or the date.', {
        text,
        weekday,
      }),
    endlessRule: t(
      'dates.errors.endlessRule',
      'An event in this file repeats too often, or on a day that never comes.',
    ),
    unknownZone: (name: string): string =>
      t('dates.errors.unknownZone', 'This file uses the time zone “{name}” without defining it.', { name }),
  },
} as const;
