/**
 * What a device stores of a space's access lists and keys, besides the secret from before the first list. It
 * is plain JSON with bytes in base64url, so a profile, its copy in local storage and a data folder all store
 * it as it is. src/sync/access/keyring.ts reads and changes it.
 */
import type { BatchId } from './ids.ts';

/** What a link of version 2 carries, and what an access list gives to each of its devices. */
export interface Key {
  /** The key of the space and its root, 16 bytes each, and perhaps one of `secretMarks`. */
  readonly secret: string;
  /** The seed of the editing link by which this device joined. */
  readonly seed?: string;
}

/** Pinned: stored by field name. */
export interface Keyring {
  readonly version: 1;
  /** Undefined while the device works under the secret from before the first access list. */
  readonly key?: Key;
  /** The access lists that `key` belongs to; undefined while a newcomer has not got them. */
  readonly under?: readonly BatchId[];
  /** The seed of the editing link that this device gives out. */
  readonly ownSeed?: string;
  /** The device has given out a reading link for `key`, and not yet closed the past for it (READER7). */
  readonly givesReadingLink?: true;
  /** Signed batches: the access lists, and the other records under `under`. Each has been verified. */
  readonly records: readonly string[];
  /** The secrets that the device no longer uses, the latest last, and since when by its clock. */
  readonly rooms: readonly { readonly secret: string; readonly leftMs: number }[];
  /** A link that was opened on this copy, and whose access list has not been seen yet. */
  readonly invited?: Key;
  /**
   * Verified batches that the device does not follow, and must remember while it is offline: an access list
   * that omits it, an open offer, an acceptance.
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
 * Whether the device has left the key under which a replica works. `secret` is undefined for the key from
 * before the first access list.
 */
export function isReplaced(stored: Keyring | undefined, secret: string | undefined): boolean {
  return stored?.key !== undefined && stored.key.secret !== secret;
}
