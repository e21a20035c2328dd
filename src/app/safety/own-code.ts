/** The public part of this person's recovery code, which every space that is opened here registers. */
import type { RecoveryKey } from '../../space/recovery/code.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { keepChoice, keptChoice } from '../../ui/kept-choice.ts';
import { firstPageIdOf } from '../../base/ids.ts';
import { nobleCrypto } from '../../sync/crypto.ts';

const [storedKey, offeredKey] = ['peerloom recovery 1', 'peerloom recovery offered'];
/** A space has something to lose after this many keystrokes, or characters on its first page. */
const offerAtSize = 300;
const offerCheckMs = 60_000;

/** The current one first, then those that it has replaced. */
export function ownCodes(): RecoveryKey[] {
  try {
    return [...(JSON.parse(keptChoice(storedKey) ?? '[]') as RecoveryKey[])];
  } catch {
    return [];
  }
}
export const setOwnCodes = (keys: readonly RecoveryKey[]): void =>
  keepChoice(storedKey, JSON.stringify(keys));

export async function registerOwnCode({ locks }: SpaceRuntime): Promise<void> {
  const [key, ...replaced] = ownCodes();
  if (key !== undefined) await (await locks.load()).codes.register(key, replaced);
}

/** Registers the code, or offers one once. `beside`: an element of the space's frame. */
export function watchOwnCode(runtime: SpaceRuntime, beside: Element): void {
  registerOwnCode(runtime).catch(console.warn);
  const check = async (): Promise<void> => {
    if (ownCodes().length > 0 || keptChoice(offeredKey) !== undefined || runtime.stopped.aborted) return;
    const { delivered, isReader } = runtime.replica;
    const { length } = runtime.replica.text(firstPageIdOf(nobleCrypto, runtime.spaceId));
    if (Math.max(length, delivered.length) < offerAtSize || isReader || document.hidden) later();
    else (await import('./ws-code-offer.ts')).offerCode(beside, () => keepChoice(offeredKey, ''));
  };
  const later = (): void => void setTimeout(() => void check().catch(later), offerCheckMs);
  later();
}
