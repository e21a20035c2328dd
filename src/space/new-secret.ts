/**
 * The secret of a space that this device makes, as `foundedSecret` defines it. It is computed by WebCrypto,
 * since a page needs it before our own hashes are loaded.
 */
import { concatBytes } from '../base/bytes.ts';
import { founderMessage } from '../base/space-keys.ts';

export async function newSecret(deviceKey: Uint8Array): Promise<Uint8Array<ArrayBuffer>> {
  const chance = crypto.getRandomValues(new Uint8Array(16));
  const hash = await crypto.subtle.digest('SHA-256', founderMessage(deviceKey, chance));
  return concatBytes(chance, new Uint8Array(hash, 0, 16));
}
