/**
 * Starts the work on this person's record (the signed list of their devices, spaces and codes) in a browser
 * that has one, and offers a recovery code in one that has none.
 */
import { Jobs } from '../../space/runtime/jobs.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { firstPageIdOf } from '../../base/ids.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { hasCode } from '../people/has-code.ts';
import { hasRecord } from '../people/person-keys.ts';
import type { SpaceSession } from '../session/space-session.ts';

const offeredKey = 'peerloom recovery offered';
/** A space has something to lose after this many keystrokes, or characters on its first page. */
const offerAtSize = 300;
const offerCheckMs = 60_000;
const recordCheckMs = 5000;

/** `beside`: an element of the space's frame. */
export function watchOwnCode(
  session: Pick<SpaceSession, 'mailbox' | 'spaceList'>,
  runtime: SpaceRuntime,
  beside: Element,
): void {
  const watch = async (): Promise<void> => {
    // A task in Settings, or another tab, may make the record at any time.
    while (!hasRecord()) await new Promise(resolve => setTimeout(resolve, recordCheckMs));
    const start = async () => (await import('./person-watch.ts')).watchPerson(session, runtime, beside);
    await new Jobs(runtime.platform, runtime.stopped).retry('loading the person’s record', start);
  };
  void watch();
  const check = async (): Promise<void> => {
    if ((await hasCode(runtime)) || storedPreference(offeredKey) !== undefined || runtime.stopped.aborted)
      return;
    const { delivered, isReader } = runtime.replica;
    const { length } = runtime.replica.text(firstPageIdOf(nobleCrypto, runtime.spaceId));
    if (Math.max(length, delivered.length) < offerAtSize || isReader || document.hidden) later();
    else (await import('./code-offer.ts')).offerCode(beside, () => keepChoice(offeredKey, ''));
  };
  const later = (): void => void setTimeout(() => void check().catch(later), offerCheckMs);
  later();
}
