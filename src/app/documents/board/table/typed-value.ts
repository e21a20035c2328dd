/** Reads what is typed or pasted into a cell. What does not fit the field stays the text that it is. */
import { writesMonthFirst } from '../../../../ui/format.ts';
import { nameOf } from '../../../../ui/names.ts';
import { comparableName } from '../../../../workspace/model/board-fields.ts';
import { readTick, type CellValue } from '../../../../workspace/model/cells.ts';
import type { StoredPerson } from '../../../../workspace/model/people.ts';
import { readMoment } from '../../cell-values.ts';
import { typedNumber } from '../../cell-text.ts';
import type { TableField } from '../table-field.ts';

/** `people`: those whom a name may mean. */
export function typedValue(
  field: TableField,
  typed: string,
  people: readonly StoredPerson[],
): CellValue | undefined {
  const text = typed.trim();
  if (text === '') return undefined;
  const isIt = (name: string): boolean => comparableName(name) === comparableName(text);
  switch (field.type) {
    case 'number':
      return typedNumber(text) ?? text;
    case 'date':
      return readMoment(text, writesMonthFirst() ? 'month-first' : 'day-first') ?? text;
    case 'checkbox':
      return (readTick(text) ?? text) || undefined;
    case 'choice':
      return field.choices.find(isIt) ?? text;
    case 'person': {
      const [person, namesake] = people.filter(({ name }) => isIt(name) || isIt(nameOf(name)));
      return namesake === undefined ? (person ?? text) : text;
    }
    case 'text':
    case 'file':
      return text;
  }
}
