/** What the dialog for dates says. */
import { countOf } from '../../../ui/quantities.ts';
import { examples } from '../examples.ts';

export const words = {
  weekdays: ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'],
  title: 'Add dates',
  label: 'Name (optional)',
  date: 'Date',
  firstDay: 'First day',
  lastDay: 'Last day',
  from: 'From',
  to: 'To',
  length: 'Length of each',
  lengthOf: (minutes: number): string => {
    if (minutes === 0) return 'Undivided';
    return minutes % 60 === 0 ? countOf(minutes / 60, 'hour') : countOf(minutes, 'minute');
  },
  repeat: 'Repeat',
  howOften: 'How often',
  ordinals: ['first', 'second', 'third', 'fourth', 'fifth'],
  repeats: (ordinal: string, weekdays: string, day: number) => ({
    weekly: 'Every week',
    fortnightly: 'Every two weeks',
    'nth-weekday': `Monthly on the ${ordinal} ${weekdays}`,
    'last-weekday': `Monthly on the last ${weekdays}`,
    monthly: `Monthly on day ${String(day)}`,
  }),
  endDay: 'Until (optional)',
  joined: 'Days in a row are one date',
  monthBefore: 'Previous month',
  monthAfter: 'Next month',
  skip: 'Skip some days…',
  halves: { am: 'Morning', pm: 'Afternoon or evening' },
  asName: (texts: readonly string[]): string =>
    `Not read as a date or time, and kept as the name: ${examples(texts)}.`,
  asDate: (texts: readonly string[]): string =>
    `Read as part of the date or time: ${examples(texts)}. If that belongs to the name, put the name after the date, in brackets.`,
  overlap: (title: string, other: string): string =>
    `“${title}” overlaps “${other}”. Both can be booked, by different people.`,
  ignored: (text: string): string => `Not understood, and ignored: “${text}”.`,
  leftOut: (why: string): string => `Left out: ${why}`,
  cut: (names: readonly string[]): string =>
    `Added for one year: ${examples(names)}. Choose a last day for more.`,
  firstOnly: (most: number): string =>
    `These are the first ${most.toLocaleString('en')} dates. Choose a later first day for the rest.`,
  known: (count: number): string =>
    `${countOf(count, 'date')} ${count === 1 ? 'is' : 'are'} already there. To change one, choose Edit… in its menu.`,
  past: (count: number): string => `${countOf(count, 'date')} ${count === 1 ? 'is' : 'are'} in the past.`,
  overnight: 'This runs past midnight, into the next day.',
  days: 'Days',
  zone: 'Time zone',
  places: 'Places in each',
  file: 'From a calendar file…',
  whichOrder: (date: string): string => `What does ${date} mean?`,
  count: (count: number): string => countOf(count, 'date'),
  add: (count: number): string => (count === 0 ? 'Add' : `Add ${countOf(count, 'date')}`),
  asText: 'Add as text',
  cancel: 'Cancel',
  edit: {
    question: { title: 'Edit', no: 'Cancel', yes: 'Save' },
    sure: {
      title: 'Change it for them?',
      text: 'They’ll be told, and what it was stays visible.',
      no: 'Keep it',
      yes: 'Change it',
    },
    move: {
      title: 'Move this date?',
      text: 'Their answers were for the old date and won’t count for the new one. They’ll be asked again.',
      no: 'Keep it',
      yes: 'Move it',
    },
    overlap: { title: 'These times overlap', no: 'Keep it', yes: 'Change it anyway' },
    delete: { title: 'Delete a series', no: 'Cancel', yes: 'Delete' },
    places: 'Places',
    scope: 'Which dates',
    taken: (title: string): string => `“${title}” is already there.`,
  },
  errors: {
    noDay: 'Choose the first and the last day.',
    backwards: 'The last day is before the first.',
    year: 'Choose dates between the years 1970 and 9000.',
    noWeekdays: 'Choose at least one day of the week.',
    noWeekday: 'None of these days lies between the first and the last day.',
    tooShort: 'The time between From and To is shorter than one slot.',
    tooMany: (most: number): string =>
      `That’s more than ${most.toLocaleString('en')} dates. Add fewer at a time.`,
    noSuchDate: (text: string): string => `“${text}” isn’t a date.`,
    noSuchTime: (text: string): string => `“${text}” isn’t a time of day.`,
    chooseOrder: 'Choose one of the two to see the dates.',
    twoRanges: (line: string): string => `“${line}” has two times. Add each one by itself.`,
    notCalendar: 'This isn’t a calendar file (.ics), or it’s damaged.',
    tooLarge: 'This file is larger than 5 MB. Export a shorter period.',
    noEvents: 'This calendar file has no events in this period.',
    damagedEvent: 'Its dates can’t be read.',
    noStart: 'It has no start.',
    pick: 'Tap the days to offer.',
    otherWeekday: (text: string, weekday: string): string =>
      `“${text}” falls on a ${weekday}. Correct the weekday or the date.`,
    endlessRule: 'An event in this file repeats too often, or on a day that never comes.',
    unknownZone: (name: string): string => `This file uses the time zone “${name}” without defining it.`,
  },
} as const;
