/** A board's fields and cells in Peerloom's JSON (docs/protocols/documents-as-json.md). What is read is checked. */
import type { Cells } from '../../../workspace/model/board.ts';
import { isFieldId, type Field, type FieldDefinition } from '../../../workspace/model/board-fields.ts';
import { fieldTypes, isFileAddress, isPerson, type CellValue } from '../../../workspace/model/cells.ts';
import { listOf, textOf, textsOf, valuesOf } from '../json-values.ts';

export const fieldAsJson = ({ id, name, type, choices, hasTime, isPrefilled }: Field) => ({
  id,
  name,
  type,
  ...(choices.length > 0 && { choices }),
  ...(hasTime && { time: true }),
  ...(isPrefilled && { prefill: true }),
});

export function fieldsInJson(json: unknown): FieldDefinition[] {
  const fields = listOf(json)
    .map(valuesOf)
    .flatMap(({ id, name, type, choices, time, prefill }) =>
      isFieldId(id)
        ? {
            id,
            name: textOf(name),
            type: fieldTypes.find(one => one === type) ?? 'text',
            choices: textsOf(choices),
            hasTime: time === true,
            isPrefilled: prefill === true,
          }
        : [],
    );
  return [...new Map(fields.map(field => [field.id, field])).values()];
}

/** As they are stored, whatever their fields' types. Those of other fields than `fields` are left out. */
export const cellsAsJson = (cells: Cells, fields: readonly Field[]) =>
  Object.fromEntries(
    fields.flatMap(({ id }) => {
      const value = cells[id];
      return value === undefined ? [] : [[id, isPerson(value) ? { person: value.name } : value]];
    }),
  );

function cellInJson(json: unknown): CellValue | undefined {
  if (json === true || typeof json === 'string') return json || undefined;
  if (typeof json === 'number') return Number.isFinite(json) ? json : undefined;
  const { person, name, address } = valuesOf(json);
  if (isFileAddress(address)) return { name: textOf(name), address };
  return typeof person === 'string' ? { name: person, colour: 1 } : undefined;
}

export const cellsInJson = (json: unknown): Cells =>
  Object.fromEntries(
    Object.entries(valuesOf(json)).flatMap(([id, value]) => {
      const cell = isFieldId(id) ? cellInJson(value) : undefined;
      return cell === undefined ? [] : [[id, cell]];
    }),
  );
