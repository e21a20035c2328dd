/** What the dialog for dates says. */
import { countOf } from '../../../ui/quantities.ts';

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
    if (minutes === 0) return 'The whole time';
    return minutes % 60 === 0 ? countOf(minutes / 60, 'hour') : countOf(minutes, 'minute');
  },
  repeat: 'Repeat every week',
  days: 'Days',
  zone: 'Time zone',
  places: 'Places in each',
  file: 'From a calendar file…',
  whichOrder: (date: string): string => `What does ${date} mean?`,
  count: (count: number): string => countOf(count, 'date'),
  add: (count: number): string => (count === 0 ? 'Add' : `Add ${countOf(count, 'date')}`),
  asText: 'Add as text',
  cancel: 'Cancel',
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
    notCalendar: 'This isn’t a calendar file (.ics), or it’s damaged.',
    tooLarge: 'This file is larger than 5 MB. Export a shorter period.',
    noEvents: 'This calendar file has no events, or only repeating ones that are over.',
    endlessRule: 'An event in this file repeats too often, or on a day that never comes.',
    unknownZone: (name: string): string => `This file uses the time zone “${name}” without defining it.`,
  },
} as const;
