/** UI strings about an imported table of slots or answers. */
import { examples } from '../examples.ts';
import { t } from '../../../ui/messages.ts';
import { wholeListOf } from '../../../ui/format.ts';
import { withLocalDates } from '../../../ui/wall-dates.ts';

export const strings = {
  roles: {
    title: t('slotTable.roles.title', 'Title'),
    date: t('slotTable.roles.date', 'Date'),
    start: t('slotTable.roles.start', 'Start'),
    end: t('slotTable.roles.end', 'End'),
    places: t('slotTable.roles.places', 'Places'),
    skip: t('slotTable.roles.skip', 'Leave out'),
  },
  column: (number: number) => t('slotTable.column', 'column {number}', { number }),
  unmapped: (names: readonly string[]) =>
    t('slotTable.unmapped', 'Columns left out: {names}.', {
      names: wholeListOf(
        names.map(name => examples([name])),
        'comma',
      ),
    }),
  onlyHeader: t('slotTable.onlyHeader', 'There are no rows below the header.'),
  whichOrder: (date: string) => t('slotTable.whichOrder', 'What does {date} mean?', { date }),
  orders: {
    '': t('slotTable.orders.none', 'Choose…'),
    'day-first': t('slotTable.orders.dayFirst', 'Day, then month'),
    'month-first': t('slotTable.orders.monthFirst', 'Month, then day'),
  },
  whichHalf: (hours: string) => t('slotTable.whichHalf', 'When is {hours}?', { hours }),
  halves: { am: t('slotTable.halves.am', 'Morning'), pm: t('slotTable.halves.pm', 'Afternoon or evening') },
  leftOut: (row: number) => t('slotTable.leftOut', 'Row {row} is left out.', { row }),
  moreLeftOut: (count: number) =>
    t('slotTable.moreLeftOut', 'Further rows that can’t be read: {count}.', { count }),
  known: (titles: readonly string[]) =>
    t('slotTable.known', 'Already there, and not added again: {titles}.', {
      titles: examples(titles.map(withLocalDates)),
    }),
  cut: (titles: readonly string[]) =>
    t('slotTable.cut', 'Shortened to fit beside the date: {titles}.', { titles: examples(titles) }),
  assumed: {
    year: t('slotTable.assumed.year', 'A date without a year is the next such day.'),
    hour: t('slotTable.assumed.hour', 'A row without an end lasts an hour.'),
    overnight: t('slotTable.assumed.overnight', 'An end that is not after its start is on the next day.'),
  },
  errors: {
    date: (cell: string) =>
      t('slotTable.errors.date', '{cell} is not a date. Write it like 2038-06-19.', {
        cell: examples([cell]),
      }),
    order: (cell: string) =>
      t('slotTable.errors.order', '{cell} could be two different days.', { cell: examples([cell]) }),
    time: (cell: string) =>
      t('slotTable.errors.time', '{cell} is not a time. Write it like 14:30.', { cell: examples([cell]) }),
    places: (cell: string) =>
      t('slotTable.errors.places', '{cell} is not a number of places.', { cell: examples([cell]) }),
    noDate: t('slotTable.errors.noDate', 'It has no date.'),
    noStart: t('slotTable.errors.noStart', 'It has an end, but no start.'),
    backwards: t('slotTable.errors.backwards', 'It ends before it starts.'),
    noTitle: t('slotTable.errors.noTitle', 'It has no title.'),
    twice: (row: number) =>
      t('slotTable.errors.twice', 'It has the same title and time as row {row}.', { row }),
  },
};
