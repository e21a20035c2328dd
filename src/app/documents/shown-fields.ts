/** An item's fields in the page's language. */
import type { Fields } from '../../workspace/model/fields.ts';
import { fieldStrings } from './field-strings.ts';
import { wholeListOf } from '../../ui/format.ts';
import { nameOf } from '../../ui/names.ts';
import { cardValues } from '../../workspace/model/card-values.ts';

const flags = new Set([
  'Chosen',
  ...cardValues.flatMap(({ type, label }) => (type === 'checkbox' ? label : [])),
]);
const nameLists = new Set(['People', 'Yes', 'If need be', 'No', 'Booked by', 'Requested by', 'Waiting list']);

/** `label`: the field's English one. */
export function shownCell(label: string, text: string): string {
  if (text === '') return '';
  if (flags.has(label)) return fieldStrings.isSet;
  return nameLists.has(label) ? wholeListOf(text.split(', ').map(nameOf), 'comma') : text;
}

/** For `searchable` and `columnsOf`. A flag keeps its value, by which `searchable` recognises it. */
export const shownFields = <Item>(fields: Fields<Item>): Fields<Item> =>
  Object.fromEntries(
    Object.entries(fields).map(([label, read]) => [
      fieldStrings.label(label),
      flags.has(label) ? read : (item: Item) => shownCell(label, read(item)),
    ]),
  );

/** `Label: text` for each field that the item has. */
export const describeShown = <Item>(fields: Fields<Item>, item: Item): string[] =>
  Object.entries(fields).flatMap(([label, read]) =>
    read(item) === '' ? [] : fieldStrings.labelled(fieldStrings.label(label), shownCell(label, read(item))),
  );
