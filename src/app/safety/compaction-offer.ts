/**
 * Offers compacting (dropping the signatures of single keystrokes, to save room) above the documents, once
 * for each space. Settings offer it from then on.
 */
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { isWorthOffering } from '../session/storage-session.ts';

const checkEveryMs = 90_000;

/** `beside`: an element of the space's frame. */
export function watchCompaction(
  { spaceId, storage }: Pick<SpaceSession, 'spaceId' | 'storage'>,
  beside: Element,
): void {
  const answeredKey = `peerloom/compaction-offered/${spaceId}`;
  const check = async (): Promise<void> => {
    if (storedPreference(answeredKey) !== undefined || !beside.isConnected) return;
    if (!isWorthOffering(storage.compaction?.()) || document.hidden) later();
    else
      (await import('./ws-compaction-offer.ts')).offerCompaction(beside, storage, () =>
        keepChoice(answeredKey, ''),
      );
  };
  const later = (): void => void setTimeout(() => void check().catch(later), checkEveryMs);
  later();
}
