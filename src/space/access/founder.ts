/**
 * Identifies the founder of a space without an access list: its secret was derived from the founder's key.
 */
import { deviceIdOf, type DeviceId } from '../../base/ids.ts';
import { isFounderOf } from '../../base/space-keys.ts';
import type { Replica } from '../../replica/replica.ts';
import { nobleCrypto } from '../../base/crypto.ts';

/** Undefined until the founder's certificate has arrived, and for secrets that name nobody. */
export function founderBySecret(
  replica: Replica,
  secret: Uint8Array,
  ownKey: Uint8Array,
): DeviceId | undefined {
  const others = replica.status().devices.flatMap(({ replicaIds: [id] }) => (id && replica.keyOf(id)) ?? []);
  const key = [ownKey, ...others].find(one => isFounderOf(nobleCrypto, secret, one));
  return key && deviceIdOf(nobleCrypto, key);
}
