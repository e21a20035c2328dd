/** The secret of a space that this device makes. It names the device as the space's founder. */
import { foundedSecret } from '../base/space-keys.ts';
import { nobleCrypto } from '../sync/crypto.ts';

export function newSecret(deviceKey: Uint8Array): Uint8Array<ArrayBuffer> {
  return foundedSecret(nobleCrypto, deviceKey, crypto.getRandomValues(new Uint8Array(16)));
}
