/** What is said about a table of slots or answers. */
import { examples } from '../examples.ts';

export const words = {
  roles: { title: 'Title', date: 'Date', start: 'Start', end: 'End', places: 'Places', skip: 'Leave out' },
  column: (number: number) => `column ${String(number)}`,
  unmapped: (names: readonly string[]) =>
    `Columns left out: ${names.map(name => examples([name])).join(', ')}.`,
  onlyHeader: 'There are no rows below the header.',
  whichOrder: (date: string) => `What does ${date} mean?`,
  orders: { '': 'Choose…', 'day-first': 'Day, then month', 'month-first': 'Month, then day' },
  whichHalf: (hours: string) => `When is ${hours}?`,
  halves: { am: 'Morning', pm: 'Afternoon or evening' },
  leftOut: (row: number) => `Row ${String(row)} is left out.`,
  moreLeftOut: (count: number) => `Further rows that can’t be read: ${String(count)}.`,
  known: (titles: readonly string[]) => `Already there, and not added again: ${examples(titles)}.`,
  cut: (titles: readonly string[]) => `Shortened to fit beside the date: ${examples(titles)}.`,
  assumed: {
    year: 'A date without a year is the next such day.',
    hour: 'A row without an end lasts an hour.',
    overnight: 'An end that is not after its start is on the next day.',
  },
  errors: {
    date: (cell: string) => `${examples([cell])} is not a date. Write it like 2038-06-19.`,
    order: (cell: string) => `${examples([cell])} could be two different days.`,
    time: (cell: string) => `${examples([cell])} is not a time. Write it like 14:30.`,
    places: (cell: string) => `${examples([cell])} is not a number of places.`,
    noDate: 'It has no date.',
    noStart: 'It has an end, but no start.',
    backwards: 'It ends before it starts.',
    noTitle: 'It has no title.',
    twice: (row: number) => `It has the same title and time as row ${String(row)}.`,
  },
};
