/**
 * Which new roots an admin has signed (LOCK37). The log cannot tell: a device that was away has never heard of
 * the admin's new phone. So the terms of the root carry its signer's grants.
 */
import { fromHex } from '../../base/bytes.ts';
import type { BatchId } from '../../base/ids.ts';
import { isFounderOf } from '../../base/space-keys.ts';
import {
  type LockChain,
  type Root,
  adminsIn,
  authorityOf,
  lineOf,
  rootOf,
  upTo,
} from '../../sync/access/access.ts';
import type { Lock, PublicKey } from '../../sync/access/records.ts';
import type { Admins } from './admins.ts';
import { deviceOf } from './access-state.ts';
import type { KnownTerms } from './terms.ts';

/** `own`: the line that the device follows. `under`: the locks by which it works. */
export function rootsByAdmins(
  admins: Admins,
  terms: KnownTerms,
  heard: readonly Lock[],
  own: LockChain,
  under: readonly BatchId[],
): Set<Root> {
  const past = upTo(own, under).filter(({ batch }) => !under.includes(batch.id));
  const current = own.filter(({ batch }) => under.includes(batch.id));
  const { ciphers, firstSecret, driver } = admins.context;
  const { gate, removedDevices } = driver.replica;
  /** Grows by the locks of each admin's root, whose admins may have signed a further one. */
  const later = own.filter(lock => !past.includes(lock) && !current.includes(lock));
  const isFounder = (key: PublicKey): boolean =>
    gate === undefined && firstSecret !== undefined && isFounderOf(ciphers.crypto, firstSecret, fromHex(key));
  const isAdminIn = (key: PublicKey, locks: readonly Lock[]): boolean =>
    locks.length > 0 && locks.every(lock => adminsIn(lock).includes(key));
  const isAdmins = (first: Lock): boolean => {
    const { signer } = first;
    if (isFounder(signer) || isAdminIn(signer, current) || later.some(lock => isAdminIn(signer, [lock])))
      return true;
    return [terms.of(first)?.grants, admins.grantsOf(signer)].some(grants => {
      const chain = admins.readChain(signer, grants);
      if (chain === undefined) return false;
      if (chain.before.length === 0) return isFounder(authorityOf(chain));
      const locks = [...current, ...later].filter(({ batch }) => chain.before.includes(batch.id));
      return locks.length === chain.before.length && isAdminIn(authorityOf(chain), locks);
    });
  };
  const roots = new Set<Root>();
  // A root with fewer earlier keys is from a time that the device has left, and its admins may be removed.
  const firsts = heard
    .filter(
      lock =>
        lock.before.length === 0 && !own.includes(lock) && lock.older.length >= (own[0]?.older.length ?? 0),
    )
    .filter(({ signer }) => !removedDevices.includes(deviceOf(signer)))
    .sort((a, b) => a.older.length - b.older.length);
  for (const first of firsts) {
    if (!isAdmins(first)) continue;
    roots.add(rootOf(first));
    // A rival of our own root may list admins whom ours has removed.
    if (first.older.length > (own[0]?.older.length ?? 0)) later.push(...lineOf(heard, rootOf(first)));
  }
  return roots;
}
