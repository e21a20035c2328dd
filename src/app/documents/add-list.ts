import type { DocumentKind } from '../../workspace/model/catalogue.ts';
import { addCards } from './document-writer.ts';
import type { ListItem } from './list.ts';
import { addAnswerItems, addSlotItems } from './slot-table/writer.ts';

type Arguments = Parameters<typeof addSlotItems>;

/** Adds items to a board, poll or sheet. Resolves with what had to be left out. */
export async function addListTo(
  target: Arguments[0],
  kind: DocumentKind,
  items: readonly ListItem[],
  progress: Arguments[2],
): ReturnType<typeof addSlotItems> {
  if (kind === 'bookings') return addSlotItems(target, items, progress);
  if (kind === 'poll') return addAnswerItems(target, items, progress);
  await addCards(target.session.valuesOf(target.documentId), items, undefined, progress);
  return [];
}
