/**
 * What a card holds for a field. A stored value says itself what it is, and the field's type only decides how it is
 * read. So a change of type rewrites nothing: it cannot lose a value, or race with what somebody enters offline.
 */
import { cleanTitle, textValue } from '../../base/values.ts';
import type { Value } from '../../crdt/value.ts';
import { readUnambiguousNumber } from './numbers.ts';
import { encodePerson, personIn, type Directory, type StoredPerson } from './people.ts';

export const fieldTypes = ['text', 'number', 'choice', 'checkbox', 'date', 'person', 'file'] as const;
/** The types of a board's fields. A `file` may be a photo. */
export type FieldType = (typeof fieldTypes)[number];

/** In UTF-16 units. */
export const cellLengthMax = 2000;

export interface CellFile {
  readonly name: string;
  /** Of a picture or an attached file, as a page links to it. */
  readonly address: string;
}

/** Texts, choices and dates are strings. A date is `2027-01-08` or `2027-01-08 15:27`, the same in every time zone. */
export type CellValue = string | number | true | StoredPerson | CellFile;

/** A value as its field reads it. One that does not fit is as it was stored. */
export interface Cell {
  readonly value: CellValue;
  readonly fits: boolean;
}

export const isFile = (value: CellValue | undefined): value is CellFile =>
  typeof value === 'object' && 'address' in value;
export const isPerson = (value: CellValue | undefined): value is StoredPerson =>
  typeof value === 'object' && !isFile(value);

export const isFileAddress = (address: unknown): address is string =>
  typeof address === 'string' && /^peerloom:(?:[0-9a-f]{32}|file\/[0-9a-f]{64})$/.test(address);
export const isPicture = ({ address }: CellFile): boolean => !address.startsWith('peerloom:file/');

/** Undefined for an empty cell, and for what no version writes. */
export function decodeCell(stored: Value | undefined, directory: Directory): CellValue | undefined {
  if (typeof stored === 'string') return textValue(stored, cellLengthMax) || undefined;
  if (stored === true || (typeof stored === 'number' && Number.isFinite(stored))) return stored;
  if (!Array.isArray(stored)) return undefined;
  const [name, address] = stored as readonly Value[];
  if (isFileAddress(address)) return { name: cleanTitle(name), address };
  const person = personIn(stored, directory);
  return person.name === '' ? undefined : person;
}

export function encodeCell(value: CellValue | undefined): Value {
  if (value === undefined || value === '') return null;
  if (typeof value !== 'object') return value;
  return isFile(value) ? [value.name, value.address] : encodePerson(value);
}

/** The same in every language. */
export function textOfCell(value: CellValue): string {
  if (value === true) return 'yes';
  return typeof value === 'object' ? value.name : String(value);
}

const yes =
  /^(?:yes|y|true|1|x|[✓✔☑✅]\ufe0f?|checked|done|completed?|ja|wahr|oui|vrai|s[íìi]|verdadero|sim|да|はい|是)$/iu;
const no = /^(?:no|n|false|0|-|☐|unchecked|nein|falsch|non|faux|falso|não|nee|нет|いいえ|否)$/i;

/** Undefined if the text is neither yes nor no. */
export function readTick(text: string): boolean | undefined {
  if (yes.test(text)) return true;
  return no.test(text) ? false : undefined;
}

const isoDate =
  /^\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])(?:[ T](?:[01]\d|2[0-3])(?::[0-5]\d){1,2})?$/;

/** Reads the forms of ISO 8601 that have no zone. */
export function readDate(text: string): string | undefined {
  if (!isoDate.test(text)) return undefined;
  const day = Number(text.slice(8, 10));
  const exists = day <= 28 || new Date(text.slice(0, 10)).getUTCDate() === day;
  if (!exists) return undefined;
  const date = text[10] === 'T' ? text.replace('T', ' ') : text;
  return date.endsWith(':00') ? date.slice(0, 16) : date;
}

/** False for a checkbox that is not ticked. */
function asType(type: FieldType, value: CellValue): CellValue | false | undefined {
  if (isFile(value)) return type === 'file' ? value : undefined;
  switch (type) {
    case 'text':
    case 'choice':
      return textOfCell(value);
    case 'number':
      return typeof value === 'number' ? value : readUnambiguousNumber(textOfCell(value));
    case 'checkbox':
      return value === true || readTick(textOfCell(value));
    case 'date':
      return readDate(textOfCell(value));
    case 'person':
      if (typeof value === 'string') return { name: value, colour: 1 };
      return isPerson(value) ? value : undefined;
    case 'file':
      return undefined;
  }
}

/** Undefined if the cell is empty. */
export function cellAs(type: FieldType, value: CellValue | undefined): Cell | undefined {
  if (value === undefined) return undefined;
  const read = asType(type, value);
  return read === false ? undefined : { value: read ?? value, fits: read !== undefined };
}
