/**
 * Lists and fetches the backup files of a vault (an always-on host of encrypted backups), as every device
 * with its key can.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { RestoredFiles } from '../backup/attachments.ts';
import type { IngestResult } from '../backup/ingest-backup.ts';
import type { ListedFile } from '../../services/vault/messages.ts';
import { chainsOf } from '../../services/vault/plan.ts';
import { nobody, type Network } from './room.ts';
import { Visit, VisitFailed } from './visit.ts';

/** Decrypts a file and hands its batches to the replica. */
export type Ingest = (encrypted: Uint8Array<ArrayBuffer>) => Promise<IngestResult>;

export interface Fetched {
  /** How many batches were new here. */
  readonly added: number;
  /** Why the newest chain was not ingested to its end. `empty`: the vault has none. */
  readonly refused: Extract<IngestResult, { ok: false }>['reason'] | 'empty' | undefined;
  /** The age of the newest file that was ingested. */
  readonly ageMs: number | undefined;
  readonly files?: RestoredFiles;
}

/** How to reach a vault: from a vault link (a "keep link"), or from a space's entry. */
export interface Whereabouts {
  readonly key: Uint8Array;
  readonly former?: readonly Uint8Array[];
  readonly host?: ReplicaId;
}

/** Visits the vault under whichever key it has. Rejects with `VisitFailed`. */
export async function asVisitor<T>(
  network: Network,
  { key, former = [], host }: Whereabouts,
  signal: AbortSignal,
  work: (visit: Visit) => Promise<T>,
): Promise<T> {
  const signer = await nobody();
  for (const older of former) {
    try {
      return await Visit.during(network, { key: older, host }, signer, signal, work);
    } catch (error) {
      if (!(error instanceof VisitFailed) || !['away', 'cut'].includes(error.reason)) throw error;
    }
  }
  return Visit.during(network, { key, host }, signer, signal, work);
}

/**
 * Ingests the newest chain up to its first file that is refused, and only then an older one. A file that the
 * vault calls damaged is tried too: decryption decides.
 */
export async function fetchFiles(
  visit: Visit,
  files: readonly ListedFile[],
  ingest: Ingest,
): Promise<Fetched> {
  const chains = chainsOf(files);
  let refused: Fetched['refused'] = chains.length === 0 ? 'empty' : undefined;
  let ageMs: number | undefined;
  let added = 0;
  for (const chain of chains) {
    for (const file of chain) {
      const ingested = await ingest(await visit.get(file));
      added += ingested.added;
      if (!ingested.ok) refused ??= ingested.reason;
      // The second file may be an access file, which leads this device to the key of the first (VAULT13).
      if (!ingested.ok && ingested.reason === 'another-space' && file.isWhole && chain[1] !== undefined)
        await ingest(await visit.get(chain[1]));
      // Such a file decrypted, and only some of it does not count. The next one may well.
      if (!ingested.ok && ingested.reason !== 'incomplete') break;
      ageMs = file.ageMs;
    }
    if (ageMs !== undefined) break;
  }
  return { added, refused, ageMs };
}
