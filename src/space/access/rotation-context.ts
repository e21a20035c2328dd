/**
 * What the signer of an access list writes into the catalogue just before it (docs/protocols/locks.md). The
 * **lineage** is the earlier records which prove that the signer may write. The **cuts** say how much of each
 * removed device's logs it knew.
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import { catalogueIdOf, type DeviceId, type ReplicaId, type SpaceId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { ReplicaDriver } from '../../replica/replica-driver.ts';
import type { Replica } from '../../replica/replica.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { AccessChain } from '../../sync/access/access.ts';
import { decodeRecord, type AccessRecord } from '../../sync/access/records.ts';

/**
 * By batch id: the access lists of earlier chains, and the records by which devices joined under the last of
 * them.
 */
const lineageMap = 'lineage' satisfies StoredKey<'catalogue'>;
/** By removed device: each of its logs, with the length that the signer knew. */
export const cutsMap = 'removedAt' satisfies StoredKey<'catalogue'>;

/**
 * An absent member ignores an offer (a new chain that needs its consent) unless it can verify that its signer
 * may write (LOCK23).
 */
export function writeLineage(driver: ReplicaDriver, spaceId: SpaceId, chain: AccessChain): void {
  const { entries = [], links } = driver.replica.gate?.access ?? {};
  for (const { batch } of new Set([
    ...chain,
    ...entries.flatMap(entry => [links?.get(entry.link) ?? entry, entry]),
  ]))
    driver.transact(catalogueIdOf(nobleCrypto, spaceId), document =>
      document.map(lineageMap).set(batch.id, batch.bytes.slice()),
    );
}

/** Unverified, the oldest first. */
export function lineageIn(replica: Replica, spaceId: SpaceId): AccessRecord[] {
  const map = replica.document(catalogueIdOf(nobleCrypto, spaceId)).map(lineageMap);
  return map
    .keys()
    .flatMap(key => {
      const bytes = map.get(key);
      return (bytes instanceof Uint8Array ? decodeRecord(nobleCrypto, spaceId, bytes) : undefined) ?? [];
    })
    .sort((a, b) => a.batch.stamp.wallMs - b.batch.stamp.wallMs);
}

const logsOf = (replica: Replica, device: string) =>
  [...replica.clock].filter(([log]) => replica.deviceOf(log) === device);

export function writeCuts(driver: ReplicaDriver, spaceId: SpaceId, removed: readonly DeviceId[]): void {
  for (const device of removed)
    driver.transact(catalogueIdOf(nobleCrypto, spaceId), document =>
      document.map(cutsMap).set(device, logsOf(driver.replica, device)),
    );
}

/** How many batches of each log of `device` were known at its removal, and how many have come since. */
export function cutOf(replica: Replica, catalogue: Document, device: DeviceId) {
  const value = catalogue.map(cutsMap).get(device);
  if (!Array.isArray(value) || !value.every(Array.isArray)) return undefined;
  const known = new Map(value as [ReplicaId, number][]);
  const late = logsOf(replica, device).reduce(
    (sum, [log, count]) => sum + Math.max(0, count - (known.get(log) ?? 0)),
    0,
  );
  return { known, late };
}
