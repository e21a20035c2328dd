/**
 * Finds the new roots (first access lists of a new chain) that an admin has signed (LOCK37). The log cannot
 * show this: a device that was offline does not know the admin's new phone. So the root's **terms**, a signed
 * statement that travels with it, carry its signer's **grants**: the signatures that made it an admin.
 */
import { fromHex } from '../../base/bytes.ts';
import type { BatchId } from '../../base/ids.ts';
import { isFounderOf } from '../../base/space-keys.ts';
import {
  type AccessChain,
  type Root,
  adminsIn,
  authorityOf,
  chainOf,
  rootOf,
  upTo,
} from '../../sync/access/access.ts';
import type { AccessList, PublicKey } from '../../sync/access/records.ts';
import type { Admins } from './admins.ts';
import { deviceOf } from './access-state.ts';
import type { KnownTerms } from './terms.ts';

/** `own`: the chain of access lists that the device has adopted. `under`: the access lists in force on it. */
export function rootsByAdmins(
  admins: Admins,
  terms: KnownTerms,
  received: readonly AccessList[],
  own: AccessChain,
  under: readonly BatchId[],
): Set<Root> {
  const past = upTo(own, under).filter(({ batch }) => !under.includes(batch.id));
  const current = own.filter(({ batch }) => under.includes(batch.id));
  const { ciphers, firstSecret, driver } = admins.context;
  const { gate, removedDevices } = driver.replica;
  /** Grows by the access lists of each admin's root, whose admins may have signed a further root. */
  const later = own.filter(accessList => !past.includes(accessList) && !current.includes(accessList));
  const isFounder = (key: PublicKey): boolean =>
    gate === undefined && firstSecret !== undefined && isFounderOf(ciphers.crypto, firstSecret, fromHex(key));
  const isAdminIn = (key: PublicKey, accessLists: readonly AccessList[]): boolean =>
    accessLists.length > 0 && accessLists.every(accessList => adminsIn(accessList).includes(key));
  const isAdmins = (first: AccessList): boolean => {
    const { signer } = first;
    if (
      isFounder(signer) ||
      isAdminIn(signer, current) ||
      later.some(accessList => isAdminIn(signer, [accessList]))
    )
      return true;
    return [terms.of(first)?.grants, admins.grantsOf(signer)].some(grants => {
      const chain = admins.readChain(signer, grants);
      if (chain === undefined) return false;
      if (chain.before.length === 0) return isFounder(authorityOf(chain));
      const accessLists = [...current, ...later].filter(({ batch }) => chain.before.includes(batch.id));
      return accessLists.length === chain.before.length && isAdminIn(authorityOf(chain), accessLists);
    });
  };
  const roots = new Set<Root>();
  // A root with fewer earlier keys is from a time that the device has left, and its admins may be removed.
  const firsts = received
    .filter(
      accessList =>
        accessList.before.length === 0 &&
        !own.includes(accessList) &&
        accessList.older.length >= (own[0]?.older.length ?? 0),
    )
    .filter(({ signer }) => !removedDevices.includes(deviceOf(signer)))
    .sort((a, b) => a.older.length - b.older.length);
  for (const first of firsts) {
    if (!isAdmins(first)) continue;
    roots.add(rootOf(first));
    // A rival of our own root may list admins whom ours has removed.
    if (first.older.length > (own[0]?.older.length ?? 0)) later.push(...chainOf(received, rootOf(first)));
  }
  return roots;
}
