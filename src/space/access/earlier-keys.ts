/**
 * Recovers the keys that a space had before its current one. Each key rotation replaces the key, and with it
 * the space's signaling room and mailbox.
 */
import { toHex } from '../../base/bytes.ts';
import type { Keyring } from '../../base/keyring.ts';
import { spaceKeysOf } from '../../base/space-keys.ts';
import type { EarlierKey } from '../../services/mailbox/handover.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { adminsIn } from '../../sync/access/access.ts';
import { bytesIn } from '../../sync/access/keyring.ts';
import { isKeyOf } from '../../sync/access/key-rotation.ts';
import type { Evidence } from '../../sync/access/records.ts';
import type { AccessContext } from './admins.ts';
import type { LockInForce } from './api.ts';
import { recentRooms } from './old-rooms.ts';

/**
 * The latest first. Access lists hold the keys before them, so a device that joined later has them too
 * (LOCK18).
 */
export function earlierKeysOf(
  context: AccessContext,
  keyring: Keyring,
  inForce: LockInForce | undefined,
  evidence: readonly Evidence[],
): EarlierKey[] {
  const [{ driver, platform }, chain] = [context, context.chain()];
  const mayHaveRivals = chain.some(one => adminsIn(one).length > 1);
  if (inForce === undefined) return [];
  const isAnyMissing = inForce.devices.some(({ hasLock }) => !hasLock);
  const recent = recentRooms(keyring, inForce.keepsLink, platform.clock.wallMs());
  const rooms = new Map(
    keyring.rooms.map(room => [toHex(spaceKeysOf(nobleCrypto, bytesIn(room.secret)).storage), room]),
  );
  const keys = new Map(driver.replica.gate?.olderKeys().map(key => [toHex(key), key]));
  return [...keys].reverse().map(([hex, storageKey]) => {
    const room = rooms.get(hex);
    // The later access lists come first, in case not all fit.
    const next = chain.findIndex(one => room && isKeyOf(nobleCrypto, one, bytesIn(room.secret))) + 1;
    const records = [...chain.slice(next), ...chain.slice(0, next), ...evidence].map(
      ({ batch }) => batch.bytes,
    );
    return {
      storageKey,
      records,
      mayHaveRivals,
      isExpected: isAnyMissing || recent.some(one => one === room),
    };
  });
}
