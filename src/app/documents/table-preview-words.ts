/** The text of a table's preview. */
import { countOf } from '../../ui/quantities.ts';

export const words = {
  question: (name: string) => `Is “${name}” read correctly?`,
  result: 'Result',
  first: (title: string) => `The first one will be “${title}”.`,
  skip: 'Skip this table',
  stop: 'Stop',
  makePage: 'Make a page with a table',
  addAll: 'Add, and don’t ask again',
  add: (rows: number) => `Add ${countOf(rows, 'row')}`,
};
