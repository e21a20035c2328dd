/** UI strings for a board that is shown as a table. */
import { t } from '../../../../ui/messages.ts';

export const strings = {
  rows: t('records.rows', 'Rows'),
  count: (shown: number, total: number) =>
    shown === total
      ? t('records.count', '{total, plural, one {# row} other {# rows}}', { total })
      : t('records.countOf', '{shown, number} of {total, plural, one {# row} other {# rows}}', {
          shown,
          total,
        }),
  sum: (sum: string) => t('records.sum', 'Sum {sum}', { sum }),
  sumOf: (field: string, sum: string) => t('records.sumOf', '{field}: sum {sum}', { field, sum }),
  addRow: t('records.addRow', 'Add a row'),
  export: t('records.export', 'Export…'),
  options: t('records.options', 'Table options'),
  open: (title: string) => t('records.open', 'Open {title}', { title }),
  keys: t(
    'records.keys',
    'Arrow keys move between cells. Enter edits a cell, and Space opens its row. Escape, then Tab, leaves the table.',
  ),
  formerly: t('records.formerly', 'formerly'),
  refused: (count: number) =>
    t(
      'records.refused',
      '{count, plural, one {# value was not entered} other {# values were not entered}}: too long, not of the field’s type, or beyond the last field.',
      { count },
    ),

  onlyYou: t('records.onlyYou', 'Only you see this order and filter.'),
  sortBy: t('records.sortBy', 'Sort by'),
  ascending: t('records.ascending', 'Sort ascending'),
  descending: t('records.descending', 'Sort descending'),
  unsorted: t('records.unsorted', 'Don’t sort'),
  filter: {
    label: t('records.filter.label', 'Filter'),
    command: t('records.filter.command', 'Filter…'),
    title: (field: string) => t('records.filter.title', 'Filter by {field}', { field }),
    show: t('records.filter.show', 'Show rows'),
    text: t('records.filter.text', 'Contains'),
    from: t('records.filter.from', 'From'),
    to: t('records.filter.to', 'To'),
    needsRange: t('records.filter.needsRange', 'Enter a start, an end or both.'),
    contains: (field: string, text: string) =>
      t('records.filter.contains', '{field} contains “{text}”', { field, text }),
    is: (field: string, text: string) => t('records.filter.is', '{field} is {text}', { field, text }),
    filled: (field: string) => t('records.filter.filled', '{field} is set', { field }),
    empty: (field: string) => t('records.filter.empty', '{field} is empty', { field }),
  },

  field: {
    fields: t('records.field.fields', 'Fields'),
    add: t('records.field.add', 'Add a field…'),
    edit: t('records.field.edit', 'Edit field…'),
    delete: t('records.field.delete', 'Delete field'),
    newTitle: t('records.field.newTitle', 'New field'),
    editTitle: t('records.field.editTitle', 'Edit field'),
    name: t('records.field.name', 'Name'),
    type: t('records.field.type', 'Type'),
    builtIn: t('records.field.builtIn', 'Of every card'),
    position: t('records.field.position', 'Position'),
    after: (field: string) => t('records.field.after', 'After {field}', { field }),
    choices: t('records.field.choices', 'Choices, one on each line'),
    hasTime: t('records.field.hasTime', 'With a time of day'),
    startsNow: t('records.field.startsNow', 'Starts as now in a new row'),
    startsMe: t('records.field.startsMe', 'Starts as me in a new row'),
    needsName: t('records.field.needsName', 'Enter a name.'),
    nameTaken: t('records.field.nameTaken', 'Another field has this name.'),
    misfits: (count: number) =>
      t(
        'records.field.misfits',
        '{count, plural, one {# value doesn’t fit this type. It is kept, and marked.} other {# values don’t fit this type. They are kept, and marked.}}',
        { count },
      ),
    save: t('records.field.save', 'Save'),
  },
  cancel: t('records.cancel', 'Cancel'),

  form: {
    title: t('records.form.title', 'New row'),
    add: t('records.form.add', 'Add'),
    addAnother: t('records.form.addAnother', 'Add another'),
    clear: t('records.form.clear', 'Clear'),
    added: (title: string) => t('records.form.added', '“{title}” was added.', { title }),
    isEmpty: t('records.form.isEmpty', 'Fill in at least one field.'),
  },
};
