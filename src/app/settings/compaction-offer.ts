/** When compacting is offered: always in Settings, and once for each space above its documents. */
import { keepChoice, keptChoice } from '../../ui/kept-choice.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { Compaction } from '../session/storage-session.ts';

const offeredBytes = 2_000_000;
const checkEveryMs = 90_000;

export const isWorthOffering = (compaction: Compaction | undefined): compaction is Compaction =>
  compaction?.mayCompact === true && compaction.signatureBytes >= offeredBytes;

/** `beside`: an element of the space's frame. */
export function watchCompaction(
  { spaceId, storage }: Pick<SpaceSession, 'spaceId' | 'storage'>,
  beside: Element,
): void {
  const answeredKey = `peerloom/compaction-offered/${spaceId}`;
  const check = async (): Promise<void> => {
    if (keptChoice(answeredKey) !== undefined || !beside.isConnected) return;
    if (!isWorthOffering(storage.compaction?.()) || document.hidden) later();
    else
      (await import('./ws-compaction-offer.ts')).offerCompaction(beside, storage, () =>
        keepChoice(answeredKey, ''),
      );
  };
  const later = (): void => void setTimeout(() => void check().catch(later), checkEveryMs);
  later();
}
