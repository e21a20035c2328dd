/**
 * A space, or some of its changes, as one file: to put away, or to carry to somebody by hand. It contains the
 * signed batches as they travel. So a reader checks each one as if a peer had sent it, and merges it: nothing
 * is ever overwritten.
 *
 * The file is encrypted with a key of its own in chunks of one size, after STREAM (Hoang, Reyhanitabar,
 * Rogaway and Vizár 2015). Each chunk's nonce says which chunk it is and whether it is the last, so none can
 * be left out, moved or cut off. This file is the pure half: the bytes and what may be in them.
 * docs/protocols/backup.md describes both.
 */
import { concatBytes, utf8 } from '../base/bytes.ts';
import { decode, Writer, type Decoded, type Reader } from '../base/codec.ts';
import { idBytes, type SpaceId } from '../base/ids.ts';
import { backupBatchesMax, messageBytesMax } from '../base/limits.ts';
import type { Crypto } from '../base/ports.ts';
import { readClock, writeClock, type ReadonlyVectorClock } from '../clocks/vector-clock.ts';

const magic = utf8('peerloom-backup\n');
/** A file that holds a pack has the second. */
const fileVersions = [1, 2];
const keyIdBytes = 16;
export const saltBytes = 32;
export const headerBytes = magic.length + 1 + keyIdBytes + saltBytes;
/** Plain bytes of every chunk but the last. */
export const chunkBytes = 64 * 1024;
const tagBytes = 16;

export interface Backup {
  readonly spaceId: SpaceId;
  /**
   * What the reader must have already, so that everything in the file is delivered; empty for a
   * whole space.
   */
  readonly since: ReadonlyVectorClock;
  /** What the reader has after that. */
  readonly clock: ReadonlyVectorClock;
  /** Signed batches and packs, in an order that meets every dependency. */
  readonly batches: readonly Uint8Array[];
  /** What the log does not hold: the store, and the key to the attached files that follow. */
  readonly extras?: Uint8Array;
}

// ── What is sealed ──────────────────────────────────────────────────────────────────────────────────────────

export const encodeBackup = ({ batches, extras, ...head }: Backup): Uint8Array<ArrayBuffer> =>
  concatBytes(
    encodeBackupHead(head, batches.length),
    encodeBackupItems(extras === undefined ? batches : [...batches, extras]),
  );

/** What comes before `count` items. */
export function encodeBackupHead(
  { spaceId, since, clock }: Omit<Backup, 'batches'>,
  count: number,
): Uint8Array<ArrayBuffer> {
  const writer = new Writer().id(spaceId);
  writeClock(writer, since);
  writeClock(writer, clock);
  return writer.varUint(count).finish();
}

export function encodeBackupItems(items: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const writer = new Writer();
  for (const item of items) writer.varBytes(item);
  return writer.finish();
}

/** The batches are views into `bytes`, and are not checked here. */
export function decodeBackup(bytes: Uint8Array): Decoded<Backup> {
  return decode(bytes, (reader: Reader): Backup => {
    const spaceId = reader.id(idBytes) as SpaceId;
    const since = readClock(reader);
    const clock = readClock(reader);
    const count = reader.varUint(backupBatchesMax);
    // Each batch has at least one byte of length.
    if (count > reader.left) reader.fail('short');
    const batches: Uint8Array[] = [];
    for (let n = 0; n < count; n++) batches.push(reader.varBytes(messageBytesMax));
    return {
      spaceId,
      since,
      clock,
      batches,
      ...(reader.left > 0 && { extras: reader.varBytes(reader.left) }),
    };
  });
}

// ── The sealed file ─────────────────────────────────────────────────────────────────────────────────────────

/**
 * `storageKey`: the key of the space (`base/space-keys.ts`). Its id says which key a file wants, so
 * no key is tried.
 */
function keyIdOf(crypto: Crypto, storageKey: Uint8Array): Uint8Array {
  return crypto.hashParts('peerloom/backup-key', [storageKey]).subarray(0, keyIdBytes);
}

/**
 * The AES-256-GCM key of one file. Each file draws a new salt, so no nonce is ever used twice under
 * one key.
 */
export function fileKeyOf(crypto: Crypto, storageKey: Uint8Array, salt: Uint8Array): Uint8Array {
  return crypto.hmacSha256(storageKey, concatBytes(utf8('peerloom/backup/v1'), salt));
}

export function encodeFileHeader(
  crypto: Crypto,
  storageKey: Uint8Array,
  salt: Uint8Array,
  hasPacks = false,
): Uint8Array<ArrayBuffer> {
  return concatBytes(magic, Uint8Array.of(hasPacks ? 2 : 1), keyIdOf(crypto, storageKey), salt);
}

export interface EncryptedChunk {
  readonly nonce: Uint8Array<ArrayBuffer>;
  readonly bytes: Uint8Array;
}

export interface EncryptedFile {
  /** The chunks' additional data. */
  readonly header: Uint8Array;
  readonly salt: Uint8Array;
  readonly chunks: readonly EncryptedChunk[];
}

/** `another-space`: encrypted with a key that is not this space's. */
export type FileRefusal = 'not-a-backup' | 'newer-version' | 'another-space' | 'short';

export type DecodedFile =
  | { readonly ok: true; readonly value: EncryptedFile }
  | { readonly ok: false; readonly reason: FileRefusal };

export function decodeFile(crypto: Crypto, storageKey: Uint8Array, file: Uint8Array): DecodedFile {
  if (magic.some((byte, at) => file[at] !== byte)) return { ok: false, reason: 'not-a-backup' };
  if (!fileVersions.includes(file[magic.length] ?? 0)) return { ok: false, reason: 'newer-version' };
  if (file.length < headerBytes + tagBytes) return { ok: false, reason: 'short' };
  const keyId = keyIdOf(crypto, storageKey);
  if (keyId.some((byte, at) => file[magic.length + 1 + at] !== byte))
    return { ok: false, reason: 'another-space' };
  const header = file.subarray(0, headerBytes);
  const encrypted = chunkBytes + tagBytes;
  const count = Math.ceil((file.length - headerBytes) / encrypted);
  const chunks = Array.from({ length: count }, (_, n): EncryptedChunk => {
    const bytes = file.subarray(headerBytes + n * encrypted, headerBytes + (n + 1) * encrypted);
    return { nonce: chunkNonce(n, n === count - 1), bytes };
  });
  return { ok: true, value: { header, salt: file.subarray(headerBytes - saltBytes, headerBytes), chunks } };
}

/** The nonce of the n-th chunk: 7 zero bytes, its number, and 1 if it is the last. */
export function chunkNonce(n: number, last: boolean): Uint8Array<ArrayBuffer> {
  const nonce = new Uint8Array(12);
  new DataView(nonce.buffer).setUint32(7, n);
  nonce[11] = last ? 1 : 0;
  return nonce;
}

/** Plain chunks with their nonces. There is at least one, and the last may be empty. */
export function chunksOf(plain: Uint8Array): EncryptedChunk[] {
  const count = Math.max(1, Math.ceil(plain.length / chunkBytes));
  return Array.from({ length: count }, (_, n) => {
    return {
      nonce: chunkNonce(n, n === count - 1),
      bytes: plain.subarray(n * chunkBytes, (n + 1) * chunkBytes),
    };
  });
}

// ── With extras ─────────────────────────────────────────────────────────────────────────────────────────────

/** A file with extras has this version, then the length of an inner file, that file, and the attached files. */
const outerVersion = 3;
export const outerHeaderBytes = magic.length + 1 + 8;

export function encodeOuterHeader(innerBytes: number): Uint8Array<ArrayBuffer> {
  const header = concatBytes(magic, Uint8Array.of(outerVersion), new Uint8Array(8));
  new DataView(header.buffer).setBigUint64(magic.length + 1, BigInt(innerBytes));
  return header;
}

/** Where the inner file ends. Undefined unless `start` is the start of an outer one. */
export function innerEndOf(start: Uint8Array): number | undefined {
  if (start.length < outerHeaderBytes || start[magic.length] !== outerVersion) return undefined;
  if (magic.some((byte, at) => start[at] !== byte)) return undefined;
  return (
    outerHeaderBytes + Number(new DataView(start.buffer, start.byteOffset).getBigUint64(magic.length + 1))
  );
}

/** `file` itself if it has no extras. Of the start of a file, returns the start of the inner one. */
export function innerFileOf(file: Uint8Array): Uint8Array {
  const end = innerEndOf(file);
  return end === undefined ? file : file.subarray(outerHeaderBytes, end);
}
