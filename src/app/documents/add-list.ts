import type { ListKind } from '../../base/document-kinds.ts';
import { assertNever } from '../../base/assert.ts';
import { addCards } from './document-writer.ts';
import type { ListForm, ListItem } from './list.ts';
import { addAnswerItems, addSlotItems } from './slot-table/writer.ts';

type Arguments = Parameters<typeof addSlotItems>;

/** Adds items to a board, poll or sheet. Resolves with what had to be left out. */
export async function addListTo(
  target: Arguments[0],
  kind: ListKind,
  items: readonly ListItem[],
  progress: Arguments[2],
  form?: ListForm,
): ReturnType<typeof addSlotItems> {
  switch (kind) {
    case 'board':
      await addCards(target.session.valuesOf(target.documentId), items, { form, progress });
      return [];
    case 'poll':
      return addAnswerItems(target, items, progress);
    case 'bookings':
      return addSlotItems(target, items, progress);
    default:
      return assertNever(kind);
  }
}
