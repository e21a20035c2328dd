/**
 * A backup for a device that lacks its key: first the access lists that lead to that key, encrypted under
 * each earlier key, and then the backup. The same layout puts the pointers of recovery codes before a backup.
 * The format is in docs/protocols/backup.md.
 */
import { equalBytes, utf8 } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';
import { innerFileOf } from '../../sync/backup.ts';

const magics = { locks: utf8('PLLOCKS'), pointers: utf8('PLCODES') };
const version = 1;
const accessFilesMax = 4096;

export interface BackupWithAccess {
  readonly accessFiles: readonly Uint8Array[];
  readonly backup: Uint8Array;
}

export const encodeBackupWithAccess = (file: BackupWithAccess) => join(magics.locks, file);
/** Anything else is returned as a backup without access lists, for its own decoder to judge. */
export const decodeBackupWithAccess = (bytes: Uint8Array): BackupWithAccess =>
  split(magics.locks, split(magics.pointers, innerFileOf(bytes)).backup);

/** What goes before a backup so that these codes open it. */
export const encodePointers = (pointers: readonly Uint8Array[]) =>
  join(magics.pointers, { accessFiles: pointers, backup: new Uint8Array() });
export const pointersIn = (file: Uint8Array): readonly Uint8Array[] =>
  split(magics.pointers, innerFileOf(file)).accessFiles;

function join(magic: Uint8Array, { accessFiles, backup }: BackupWithAccess): Uint8Array<ArrayBuffer> {
  const writer = new Writer().bytes(magic).byte(version).varUint(accessFiles.length);
  for (const file of accessFiles) writer.varBytes(file);
  return writer.bytes(backup).finish();
}

function split(magic: Uint8Array, bytes: Uint8Array): BackupWithAccess {
  const read = decode(bytes, reader => {
    if (!equalBytes(reader.bytes(magic.length), magic) || reader.byte() !== version) reader.fail('no locks');
    const accessFiles = Array.from({ length: reader.varUint(accessFilesMax) }, () =>
      reader.varBytes(reader.left),
    );
    return { accessFiles, backup: reader.bytes(reader.left) };
  });
  return read.ok ? read.value : { accessFiles: [], backup: bytes };
}
