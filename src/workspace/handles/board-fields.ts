/** A board's fields and cells as programs give and get them. */
import { checkKeys, checkOneOf, checkText, checkTexts } from '../arguments.ts';
import { storedNameOf, type Field, type FieldChanges } from '../model/board-fields.ts';
import {
  cellLengthMax,
  fieldTypes,
  isFileAddress,
  isPerson,
  readDate,
  textOfCell,
  isFile,
  type Cell,
  type CellValue,
  type FieldType,
} from '../model/cells.ts';
import type { StoredPerson } from '../model/people.ts';

/** How a field of a board is entered and read. */
export interface FieldOptions {
  /** `text` by default. */
  readonly type?: FieldType;
  /** What a `choice` offers. A card may have another text, which the app then offers too. */
  readonly choices?: readonly string[];
  /** The app asks for a `date` with a time of day. */
  readonly time?: boolean;
  /** In the app's form, a `date` starts as now, and a `person` as the one who fills it in. */
  readonly prefill?: boolean;
}

/** One of a board's own fields, as plain data. */
export interface FieldSnapshot extends Required<FieldOptions> {
  readonly id: string;
  readonly name: string;
}

/**
 * What a card has for a field. A date is `2027-01-08` or `2027-01-08 15:27`, without a zone. A person is a name. A
 * file has the `address` of a file of the space, or of a picture.
 */
export type FieldValue = string | number | boolean | { readonly name: string; readonly address: string };

/** @internal */
export const snapshotOfField = ({ id, name, type, choices, hasTime, isPrefilled }: Field): FieldSnapshot => ({
  id,
  name,
  type,
  choices,
  time: hasTime,
  prefill: isPrefilled,
});

/** @internal */
export function parseFieldOptions(
  options: FieldOptions & { readonly name?: string },
  more: readonly string[] = [],
): FieldChanges {
  checkKeys('the options of a field', options, ['type', 'choices', 'time', 'prefill', ...more]);
  const { name, type, choices, time, prefill } = options;
  checkText('name', name ?? '');
  checkOneOf('type', type ?? 'text', fieldTypes);
  checkTexts('choices', choices ?? []);
  checkOneOf('time', time ?? false, [true, false]);
  checkOneOf('prefill', prefill ?? false, [true, false]);
  return {
    ...(name !== undefined && { name }),
    ...(type !== undefined && { type }),
    ...(choices !== undefined && { choices }),
    ...(time !== undefined && { hasTime: time }),
    ...(prefill !== undefined && { isPrefilled: prefill }),
  };
}

/** @internal A value that does not fit its field is given as text, or as the file that it is. */
export const fieldValueOf = ({ value, fits }: Cell): FieldValue =>
  isFile(value) || (fits && !isPerson(value)) ? value : textOfCell(value);

/** @internal Undefined clears the cell. */
export function parseFieldValue(
  field: Field,
  value: FieldValue | null,
  personOf: (name: string) => StoredPerson,
): CellValue | undefined {
  const name = `the value of "${storedNameOf(field)}"`;
  const refuse = (wanted: string): never => {
    const got = typeof value === 'number' ? String(value) : JSON.stringify(value);
    throw new TypeError(`${name} must be ${wanted}, or null; got ${got}`);
  };
  if (value === null) return undefined;
  switch (field.type) {
    case 'text':
    case 'choice':
      checkText(name, value, cellLengthMax);
      return value as string;
    case 'number':
      return typeof value === 'number' && Number.isFinite(value) ? value : refuse('a finite number');
    case 'checkbox':
      return typeof value === 'boolean' ? value || undefined : refuse('true or false');
    case 'date':
      return (
        (typeof value === 'string' ? readDate(value) : undefined) ??
        refuse('a date such as 2027-01-08 or 2027-01-08 15:27')
      );
    case 'person':
      checkText(name, value);
      return value === '' ? undefined : personOf(value as string);
    case 'file':
      if (typeof value !== 'object' || !isFileAddress(value.address))
        return refuse('a file of the space, with its name and address');
      checkText(`the name in ${name}`, value.name, cellLengthMax);
      return { name: value.name, address: value.address };
  }
}
