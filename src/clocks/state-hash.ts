import { utf8 } from '../base/bytes.ts';
import { clockSentMax } from '../base/limits.ts';
import type { Crypto } from '../base/ports.ts';
import { knownIn, type ReadonlyVectorClock } from './vector-clock.ts';

/**
 * 8 bytes that differ if the clocks do, or if `root` does. `root` is 32 bytes that stand for the
 * content that the clock counts. A heartbeat carries these 8 bytes instead of both.
 */
export function stateHash(crypto: Crypto, clock: ReadonlyVectorClock, root: Uint8Array): Uint8Array {
  // The root alone is enough then. Reading ten thousand entries once a second would be most of what
  // a silent tab does.
  if (clock.size > clockSentMax) return crypto.hashParts('peerloom/state/root', [root]).slice(0, 8);
  const text = knownIn(clock).map(replicaId => `${replicaId}:${String(clock.get(replicaId) ?? 0)}`);
  return crypto.hashParts('peerloom/state', [utf8(text.join()), root]).slice(0, 8);
}
