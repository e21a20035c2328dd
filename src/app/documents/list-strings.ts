/** UI strings about a pasted or imported list. */
import { t } from '../../ui/messages.ts';
import { examples } from './examples.ts';

export const listStrings = {
  roles: {
    title: t('lists.roles.title', 'Title'),
    note: t('lists.roles.note', 'Note'),
    field: t('lists.roles.field', 'Field'),
    group: t('lists.roles.group', 'Board column'),
    tags: t('lists.roles.tags', 'Tags'),
    people: t('lists.roles.people', 'People'),
    skip: t('lists.roles.skip', 'Leave out'),
  },
  readings: {
    '': t('lists.readings.none', 'Choose…'),
    text: t('lists.readings.text', 'Text'),
    point: t('lists.readings.point', 'Numbers with a decimal point'),
    comma: t('lists.readings.comma', 'Numbers with a decimal comma'),
    'day-first': t('lists.readings.dayFirst', 'Dates: day, then month'),
    'month-first': t('lists.readings.monthFirst', 'Dates: month, then day'),
  },
  whichReading: (field: string, cell: string) =>
    t('lists.whichReading', '“{field}” has the cell {cell}. Read the column as', {
      field,
      cell: examples([cell]),
    }),
  keptAsText: (fields: readonly string[]) =>
    t('lists.keptAsText', 'Not clear as numbers or dates, and kept as text: {fields}.', {
      fields: examples(fields),
    }),
  fields: (fields: string) => t('lists.fields', 'Fields: {fields}.', { fields }),
  header: (row: string) => t('lists.header', 'Read as the header: {row}.', { row: examples([row]) }),
  aboveHeader: (text: string) =>
    t('lists.aboveHeader', 'Left out above the header: {text}.', { text: examples([text]) }),
  rowsLeftOut: (rows: readonly string[]) =>
    t('lists.rowsLeftOut', 'Rows left out: {rows}.', { rows: examples(rows) }),
  strayQuotes: (cells: readonly string[]) =>
    t('lists.strayQuotes', 'A quote that doesn’t enclose its cell was kept as text: {cells}.', {
      cells: examples(cells),
    }),
  unclear: {
    due: (cells: readonly string[]) =>
      t('lists.unclear.due', 'Not clear as the due date, and kept as text: {cells}.', {
        cells: examples(cells),
      }),
    done: (cells: readonly string[]) =>
      t('lists.unclear.done', 'Not clear as the done mark, and kept as text: {cells}.', {
        cells: examples(cells),
      }),
    archived: (cells: readonly string[]) =>
      t('lists.unclear.archived', 'Not clear as the archive mark, and kept as text: {cells}.', {
        cells: examples(cells),
      }),
  },
  cut: {
    titles: (max: string, texts: string) =>
      t('lists.cut.titles', 'Titles cut to {max} characters, and kept whole in the note: {texts}.', {
        max,
        texts,
      }),
    notes: (max: string, texts: string) =>
      t('lists.cut.notes', 'Notes cut to {max} characters: {texts}.', { max, texts }),
    comments: (max: string, texts: string) =>
      t('lists.cut.comments', 'Comments cut to {max} characters: {texts}.', { max, texts }),
    cells: (max: string, texts: string) =>
      t('lists.cut.cells', 'Cells cut to {max} characters: {texts}.', { max, texts }),
    tags: (max: string, texts: string) =>
      t('lists.cut.tags', 'Tags and column names cut to {max} characters: {texts}.', { max, texts }),
    answers: (max: string, texts: string) =>
      t('lists.cut.answers', 'Answers cut to {max} characters: {texts}.', { max, texts }),
    names: (max: string, texts: string) =>
      t('lists.cut.names', 'Names cut to {max} characters: {texts}.', { max, texts }),
    places: (max: string, texts: string) =>
      t('lists.cut.places', 'Cut to {max} places: {texts}.', { max, texts }),
    noPlaces: (_max: string, texts: string) =>
      t('lists.cut.noPlaces', 'Left out, with 0 places: {texts}.', { texts }),
  },
};
