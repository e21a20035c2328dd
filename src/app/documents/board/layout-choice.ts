/** Whether this device shows a board as a table or as columns of cards. */
import type { DocumentId, SpaceId } from '../../../base/ids.ts';
import { keepChoice, storedPreference } from '../../../ui/preferences.ts';

export type BoardLayout = 'table' | 'board';

const keyOf = (spaceId: SpaceId, documentId: DocumentId): string =>
  `peerloom/layout/${spaceId}/${documentId}`;

export function chosenLayout(spaceId: SpaceId, documentId: DocumentId): BoardLayout | undefined {
  const stored = storedPreference(keyOf(spaceId, documentId));
  return stored === 'table' || stored === 'board' ? stored : undefined;
}

export const chooseLayout = (spaceId: SpaceId, documentId: DocumentId, layout: BoardLayout): void =>
  keepChoice(keyOf(spaceId, documentId), layout);
