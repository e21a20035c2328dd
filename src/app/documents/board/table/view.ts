/** The order and the filters of a table. They are this device's own. */
import type { DocumentId, SpaceId } from '../../../../base/ids.ts';
import { keepChoice, storedPreference } from '../../../../ui/preferences.ts';
import { textOfCell, type Cell, type FieldType } from '../../../../workspace/model/cells.ts';
import { valuesOf, listOf } from '../../json-values.ts';
import { folded } from '../folded.ts';

export interface Sort {
  readonly field: string;
  readonly isDescending: boolean;
}

export type Condition =
  | { readonly test: 'contains' | 'is'; readonly text: string }
  /** Numbers, or days. Both ends count. */
  | {
      readonly test: 'between';
      readonly from?: number | string | undefined;
      readonly to?: number | string | undefined;
    }
  | { readonly test: 'filled' | 'empty' };

/** It applies only while its field has this type. */
export type Filter = Condition & { readonly field: string; readonly type: FieldType };

export interface TableView {
  readonly sort?: Sort | undefined;
  /** At most one for each field. */
  readonly filters: readonly Filter[];
}

export function testOf(condition: Condition): (cell: Cell | undefined) => boolean {
  switch (condition.test) {
    case 'contains': {
      const wanted = folded(condition.text);
      return cell => cell !== undefined && folded(textOfCell(cell.value)).includes(wanted);
    }
    case 'is':
      return cell => cell !== undefined && textOfCell(cell.value) === condition.text;
    case 'between':
      return cell => {
        if (cell?.fits !== true) return false;
        const value = typeof cell.value === 'number' ? cell.value : textOfCell(cell.value).slice(0, 10);
        return value >= (condition.from ?? value) && value <= (condition.to ?? value);
      };
    case 'filled':
      return cell => cell !== undefined;
    case 'empty':
      return cell => cell === undefined;
  }
}

const keyOf = (spaceId: SpaceId, documentId: DocumentId): string => `peerloom/view/${spaceId}/${documentId}`;

export const storeView = (spaceId: SpaceId, documentId: DocumentId, view: TableView): void =>
  keepChoice(keyOf(spaceId, documentId), JSON.stringify(view));

/** Leaves out the filters that only a later version knows. */
export function storedView(spaceId: SpaceId, documentId: DocumentId): TableView {
  const { sort, filters } = valuesOf(JSON.parse(storedPreference(keyOf(spaceId, documentId)) ?? '{}'));
  const tests: readonly unknown[] = ['contains', 'is', 'between', 'filled', 'empty'];
  return {
    sort: sort as Sort | undefined,
    filters: listOf(filters).filter(filter => tests.includes(valuesOf(filter).test)) as Filter[],
  };
}
