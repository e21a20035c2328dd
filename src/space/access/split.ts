/**
 * Detects a split: two copies of a space that each continue alone, from a backup or a recovery code. Neither
 * signer is a writer on the other side, so nobody there is asked to accept its access list, and both would
 * look complete (LOCK42).
 */
import type { SpaceId } from '../../base/ids.ts';
import type { Replica } from '../../replica/replica.ts';
import type { AccessChain } from '../../sync/access/access.ts';
import type { AccessList } from '../../sync/access/records.ts';
import { isFounders, type Holder } from '../../sync/access/succession.ts';
import { lineageIn } from './rotation-context.ts';
import { deviceOf } from './access-state.ts';

/** This device has started a chain of access lists that does not go back to the founder. */
export const hasGoneOnAlone = (holder: Holder, chain: AccessChain): boolean =>
  chain[0]?.signer === holder.device && !isFounders(holder, chain);

/** The first access list of the other copy. Anybody with an old link could sign one, so it is only shown. */
export function splitOf(
  replica: Replica,
  spaceId: SpaceId,
  holder: Holder,
  chain: AccessChain,
  received: readonly AccessList[],
): AccessList | undefined {
  if (!hasGoneOnAlone(holder, chain)) return undefined;
  const members = new Set(replica.status().devices.map(({ deviceId }) => deviceId));
  const isStranger = ({ signer }: AccessList): boolean =>
    holder.writers?.has(signer) === false &&
    !members.has(deviceOf(signer)) &&
    !replica.removedDevices.includes(deviceOf(signer));
  const isEarlierRoot = ({ batch }: AccessList): boolean =>
    lineageIn(replica, spaceId).some(one => one.batch.id === batch.id);
  return received.findLast(
    accessList => accessList.before.length === 0 && isStranger(accessList) && !isEarlierRoot(accessList),
  );
}
