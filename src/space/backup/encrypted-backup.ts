/** Encrypts and decrypts backups with WebCrypto, in the format of `src/sync/backup.ts`. */
import { concatBytes } from '../../base/bytes.ts';
import type { Crypto } from '../../base/ports.ts';
import {
  chunksOf,
  decodeBackup,
  decodeFile,
  encodeBackup,
  encodeFileHeader,
  fileKeyOf,
  saltBytes,
  type Backup,
  type FileRefusal,
  type EncryptedChunk,
  chunkBytes,
  chunkNonce,
} from '../../sync/backup.ts';
import { isPack } from '../../sync/batch.ts';

/**
 * `seal`: authentication failed, because a byte was changed or chunks were left out, moved or cut off.
 * `form`: a member encrypted it, but it is not a backup.
 */
export type BackupRefusal = FileRefusal | 'seal' | 'form';

export type OpenedBackup =
  | { readonly ok: true; readonly backup: Backup }
  | { readonly ok: false; readonly reason: BackupRefusal };

export async function encryptBackup(
  port: Crypto,
  storageKey: Uint8Array,
  backup: Backup,
): Promise<Uint8Array<ArrayBuffer>> {
  const { header, encrypt } = await beginFile(port, storageKey, backup.batches.some(isPack));
  return concatBytes(header, ...(await Promise.all(chunksOf(encodeBackup(backup)).map(encrypt))));
}

/** Chunks that are read from a `Blob` at once. */
const chunksAtOnce = 64;

/** Encrypts an encoded backup that need not fit into memory. */
export async function encryptBlob(
  port: Crypto,
  storageKey: Uint8Array,
  plain: Blob,
  hasPacks: boolean,
): Promise<Blob> {
  const { header, encrypt } = await beginFile(port, storageKey, hasPacks);
  const count = Math.ceil(plain.size / chunkBytes);
  const parts = [new Blob([header])];
  for (let first = 0; first < count; first += chunksAtOnce) {
    const read = await plain.slice(first * chunkBytes, (first + chunksAtOnce) * chunkBytes).arrayBuffer();
    const encrypted = chunksOf(new Uint8Array(read)).map(({ bytes }, n) =>
      encrypt({ bytes, nonce: chunkNonce(first + n, first + n === count - 1) }),
    );
    parts.push(new Blob(await Promise.all(encrypted)));
  }
  return new Blob(parts, { type: 'application/octet-stream' });
}

async function beginFile(port: Crypto, storageKey: Uint8Array, hasPacks: boolean) {
  const salt = crypto.getRandomValues(new Uint8Array(saltBytes));
  const header = encodeFileHeader(port, storageKey, salt, hasPacks);
  const key = await importedKey(fileKeyOf(port, storageKey, salt), 'encrypt');
  const encrypt = async ({ nonce: iv, bytes }: EncryptedChunk) =>
    new Uint8Array(
      await crypto.subtle.encrypt({ name: 'AES-GCM', iv, additionalData: header }, key, exact(bytes)),
    );
  return { header, encrypt };
}

/** Whether a file was encrypted with this key. `start`: at least its first kilobyte, or all of it. */
export const isEncryptedWith = (port: Crypto, storageKey: Uint8Array, start: Uint8Array): boolean =>
  decodeFile(port, storageKey, start).ok;

/** All or nothing: if any part fails to decrypt, nothing is read. */
export async function openBackup(
  port: Crypto,
  storageKey: Uint8Array,
  file: Uint8Array,
): Promise<OpenedBackup> {
  const decoded = decodeFile(port, storageKey, file);
  if (!decoded.ok) return decoded;
  const { header, salt, chunks } = decoded.value;
  const key = await importedKey(fileKeyOf(port, storageKey, salt), 'decrypt');
  const parts: Uint8Array[] = [];
  try {
    for (const { nonce: iv, bytes } of chunks) {
      const parameters = { name: 'AES-GCM', iv, additionalData: exact(header) };
      parts.push(new Uint8Array(await crypto.subtle.decrypt(parameters, key, exact(bytes))));
    }
  } catch {
    return { ok: false, reason: 'seal' };
  }
  const backup = decodeBackup(concatBytes(...parts));
  return backup.ok ? { ok: true, backup: backup.value } : { ok: false, reason: 'form' };
}

const importedKey = (key: Uint8Array, usage: 'encrypt' | 'decrypt') =>
  crypto.subtle.importKey('raw', exact(key), 'AES-GCM', false, [usage]);

/** None of our bytes are in shared memory. */
const exact = (bytes: Uint8Array) => bytes as Uint8Array<ArrayBuffer>;
