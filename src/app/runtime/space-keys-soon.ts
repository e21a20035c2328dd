/**
 * Derives a space's keys from its secret with WebCrypto: in a page that has just begun to run, our own hashes
 * take five times as long.
 */
import { utf8 } from '../../base/bytes.ts';
import { keyPurposes, keySalt, spaceKeysFrom, type SpaceKeys } from '../../base/space-keys.ts';

const hkdf = { name: 'HKDF', hash: 'SHA-256', salt: utf8(keySalt) };

export async function spaceKeysSoon(secret: Uint8Array<ArrayBuffer>): Promise<SpaceKeys> {
  const { subtle } = crypto;
  const key = await subtle.importKey('raw', secret, hkdf.name, false, ['deriveBits']);
  const derived = keyPurposes.map(async purpose => {
    const bits = await subtle.deriveBits({ ...hkdf, info: utf8(purpose) }, key, 256);
    return [purpose, new Uint8Array(bits)] as const;
  });
  return spaceKeysFrom(await Promise.all(derived));
}
