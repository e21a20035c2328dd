/**
 * Offers compacting (dropping the signatures of single keystrokes, to save room) above the documents, once
 * for each space, and once more if its mailbox is full. Settings offer it from then on.
 */
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { isWorthOffering } from '../session/storage-session.ts';

const checkEveryMs = 90_000;

/** `beside`: an element of the space's frame. */
export function watchCompaction(
  session: Pick<SpaceSession, 'spaceId' | 'storage' | 'mailbox'>,
  beside: Element,
): void {
  const { spaceId, storage } = session;
  // Its value is `full` once the offer was answered with a full mailbox.
  const answeredKey = `peerloom/compaction-offered/${spaceId}`;
  const check = async (): Promise<void> => {
    const answer = storedPreference(answeredKey);
    if (answer === 'full' || !beside.isConnected) return;
    const isFull = session.mailbox?.status.failure === 'mailbox-full';
    const isDue = (isFull || answer === undefined) && isWorthOffering(storage.compaction?.(), isFull);
    const answered = (): void => {
      keepChoice(answeredKey, isFull ? 'full' : '');
      later();
    };
    if (!isDue || document.hidden) later();
    else (await import('./ws-compaction-offer.ts')).offerCompaction(beside, storage, answered, isFull);
  };
  const later = (): void => void setTimeout(() => void check().catch(later), checkEveryMs);
  later();
}
