/**
 * Attached files in a vault (VAULT16 to VAULT18). Each is stored as **segments** of up to 16 MB, so an upload
 * holds one in memory and continues where it was cut. Labels and keys depend on the ids of the space and the
 * file. So only those who can read the list of files can use them, and a key rotation uploads nothing again.
 */
import { concatBytes, fromHex, toHex, utf8 } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { SpaceId } from '../../base/ids.ts';
import { standardLayout as layout } from '../../services/files/layout.ts';
import type { Listing, Segment } from '../../services/vault/messages.ts';
import { bytesIn, roomForSegments } from '../../services/vault/plan.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import {
  encryptedLengthOf,
  encryptedOffsetOf,
  encryptPiece,
  isIntact,
  restoreFiles,
  type Attachments,
  type RestoredFiles,
} from '../backup/attachments.ts';
import type { FileEntry } from '../files/file-list.ts';
import { sha256 } from '../files/hashing.ts';
import type { Visit } from './visit.ts';

const piecesPerSegment = 64;

export interface AttachedFiles extends Attachments {
  readonly spaceId: SpaceId;
  /** Those that are not deleted. */
  readonly files: readonly FileEntry[];
  /** Asks other devices for a file that the vault lacks and has room for. */
  fetch?(file: FileEntry): void;
}

/** What a vault has of a space's attached files. */
export interface AttachedInVault {
  readonly bytes: number;
  /** The names of those that it lacks, by cause. `outdated`: its version holds none. */
  readonly lacks: Readonly<Record<'waiting' | 'no-room' | 'outdated', readonly string[]>>;
}

const secretOf = (spaceId: SpaceId): Uint8Array =>
  nobleCrypto.hashParts('peerloom/vault-attachments', [fromHex(spaceId)]);

/** `from` and `to` are indexes of pieces. */
function segmentsOf(secret: Uint8Array, { id, size }: FileEntry) {
  const pieces = layout.piecesOf(size);
  return Array.from({ length: Math.ceil(pieces / piecesPerSegment) }, (_, number) => {
    const from = number * piecesPerSegment;
    const to = Math.min(pieces, from + piecesPerSegment);
    const label = toHex(nobleCrypto.hmacSha256(secret, utf8(`peerloom/vault-label/${id}/${String(number)}`)));
    return { label, from, to, bytes: encryptedOffsetOf(size, to) - encryptedOffsetOf(size, from) };
  });
}

/** The files that the vault lacks, the smallest first, each with the segments that it lacks. */
function lackedBy(listing: Listing, stored: readonly Segment[], { spaceId, files }: AttachedFiles) {
  const secret = secretOf(spaceId);
  const labels = new Set(stored.map(({ label }) => label));
  let roomBytes = roomForSegments(listing, stored);
  return files
    .toSorted((a, b) => a.size - b.size)
    .flatMap(file => {
      const segments = segmentsOf(secret, file).filter(({ label }) => !labels.has(label));
      const bytes = segments.reduce((sum, one) => sum + one.bytes, 0);
      const fits = bytes <= roomBytes;
      if (fits) roomBytes -= bytes;
      return segments.length === 0 ? [] : { file, segments, fits };
    });
}

export async function attachedIn(
  visit: Visit,
  listing: Listing,
  own: AttachedFiles,
): Promise<AttachedInVault> {
  const stored = await visit.listSegments();
  const lacks = { waiting: [] as string[], 'no-room': [] as string[], outdated: [] as string[] };
  for (const { file, fits } of lackedBy(listing, stored ?? [], own))
    lacks[stored === undefined ? 'outdated' : fits ? 'waiting' : 'no-room'].push(file.name);
  return { bytes: bytesIn(stored ?? []), lacks };
}

/** Call it once the vault's chain is up to date: whatever the space does not list is dropped. */
export async function putAttached(visit: Visit, listing: Listing, own: AttachedFiles): Promise<void> {
  const all = await visit.listSegments();
  if (all === undefined) return;
  const secret = secretOf(own.spaceId);
  const wanted = new Set(own.files.flatMap(file => segmentsOf(secret, file).map(({ label }) => label)));
  for (const { label } of all) if (!wanted.has(label)) await visit.dropSegment(label);
  const stored = all.filter(({ label }) => wanted.has(label));
  for (const { file, segments, fits } of lackedBy(listing, stored, own)) {
    if (!fits) continue;
    if (!isWhole(own.copies.records.get(file.id))) own.fetch?.(file);
    else
      for (const { label, from, to } of segments) {
        const pieces: (Uint8Array | undefined)[] = [];
        for (let index = from; index < to; index++)
          pieces.push(await encryptPiece(own, secret, file.id, index));
        // Reading has marked the copy as damaged, so it is fetched again.
        if (!pieces.every(piece => piece !== undefined)) break;
        const bytes = concatBytes(...pieces);
        await visit.put(
          { name: toHex(await sha256(bytes)), isWhole: false, bytes: bytes.length, label },
          bytes,
        );
      }
  }
}

/**
 * Drops attached files, the largest first, until `bytes` more of the chain fit. It drops only what this device can
 * put again, and nothing if that is not enough.
 */
export async function makeRoom(visit: Visit, bytes: number, own: AttachedFiles): Promise<void> {
  const { files, bytesMax } = await visit.list();
  const stored = new Map((await visit.listSegments())?.map(one => [one.label, one]));
  const secret = secretOf(own.spaceId);
  let neededBytes = bytesIn(files) + bytesIn([...stored.values()]) + bytes - bytesMax;
  const dropped: Segment[] = [];
  for (const file of own.files.toSorted((a, b) => b.size - a.size)) {
    if (neededBytes <= 0) break;
    const segments = segmentsOf(secret, file).flatMap(({ label }) => stored.get(label) ?? []);
    if (segments.length === 0 || !(await isIntact(own, file.id))) continue;
    dropped.push(...segments);
    neededBytes -= bytesIn(segments);
  }
  if (neededBytes <= 0) for (const { label } of dropped) await visit.dropSegment(label);
}

/** Stores the files that the vault has and this device lacks. */
export async function fetchAttached(visit: Visit, own: AttachedFiles): Promise<RestoredFiles> {
  const stored = new Map((await visit.listSegments())?.map(one => [one.label, one]));
  const secret = secretOf(own.spaceId);
  const segmentsByFile = new Map(own.files.map(file => [file, segmentsOf(secret, file)]));
  const offered = own.files.filter(file =>
    segmentsByFile.get(file)?.every(({ label, bytes }) => stored.get(label)?.bytes === bytes),
  );
  let last: { readonly label: string; readonly bytes: Uint8Array } | undefined;
  return restoreFiles(own, secret, offered, async (file, index) => {
    const { label = '', from = 0 } = segmentsByFile.get(file)?.[Math.floor(index / piecesPerSegment)] ?? {};
    const segment = stored.get(label);
    if (segment === undefined) return undefined;
    if (last?.label !== label) last = { label, bytes: await visit.get(segment) };
    const at = encryptedOffsetOf(file.size, index) - encryptedOffsetOf(file.size, from);
    return last.bytes.subarray(at, at + encryptedLengthOf(file.size, index));
  });
}
