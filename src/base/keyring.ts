/**
 * What a device keeps of a space's locks, beside the secret from before the first one. It is plain
 * JSON with bytes in base64url, so a profile, its copy in local storage and a data folder all keep
 * it as it is. src/sync/access/keyring.ts reads and changes it.
 */
import type { BatchId } from './ids.ts';

/** What a link of version 2 carries, and what a lock gives to a device on its list. */
export interface Key {
  /** The key of the space and its root, 16 bytes each. */
  readonly secret: string;
  /** Of the editing link by which this device came. */
  readonly seed?: string;
}

export interface Keyring {
  readonly version: 1;
  /** Undefined while the device works under the secret from before the first lock. */
  readonly key?: Key;
  /** The locks that `key` belongs to; undefined while a newcomer has not got them. */
  readonly under?: readonly BatchId[];
  /** The seed of the editing link that this device gives out. */
  readonly ownSeed?: string;
  /** Signed batches: the locks, and the other records under `under`. Each has been verified. */
  readonly records: readonly string[];
  /** Secrets that the device has left, the latest last, and when by its clock. */
  readonly rooms: readonly { readonly secret: string; readonly leftMs: number }[];
  /** A link that was opened on this copy, and whose lock has not been seen yet. */
  readonly invited?: Key;
  /**
   * Verified batches that the device does not go by, and must remember while it is offline: a lock
   * that leaves it out, an open offer, an acceptance.
   */
  readonly news?: readonly string[];
  /** Roots of offers that the person has declined, in hex. */
  readonly declined: readonly string[];
  /** The generation in which this device writes its logs (src/space/erasure/SPEC.md). Undefined for 0. */
  readonly generation?: number | undefined;
  /** This device's latest request to erase history. */
  readonly erasure?: string;
}

/**
 * Whether the device has left the key under which a replica works. `secret` is undefined for the
 * key from before the first lock.
 */
export function isReplaced(stored: Keyring | undefined, secret: string | undefined): boolean {
  return stored?.key !== undefined && stored.key.secret !== secret;
}
