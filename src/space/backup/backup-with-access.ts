/**
 * A backup for a device that lacks its key: the locks that lead to that key, sealed under each earlier
 * one, and then the backup. The same layout puts the pointers of recovery codes before a backup.
 * Bytes: docs/protocols/backup.md.
 */
import { equalBytes, utf8 } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';

const magics = { locks: utf8('PLLOCKS'), pointers: utf8('PLCODES') };
const version = 1;
const lockFilesMax = 4096;

export interface BackupWithLocks {
  readonly lockFiles: readonly Uint8Array[];
  readonly backup: Uint8Array;
}

export const encodeBackupWithLocks = (file: BackupWithLocks) => join(magics.locks, file);
/** Anything else is returned as a backup without locks, for its own decoder to judge. */
export const decodeBackupWithLocks = (bytes: Uint8Array): BackupWithLocks =>
  split(magics.locks, split(magics.pointers, bytes).backup);

/** What goes before a backup so that these codes open it. */
export const encodePointers = (pointers: readonly Uint8Array[]) =>
  join(magics.pointers, { lockFiles: pointers, backup: new Uint8Array() });
export const pointersIn = (file: Uint8Array): readonly Uint8Array[] => split(magics.pointers, file).lockFiles;

function join(magic: Uint8Array, { lockFiles, backup }: BackupWithLocks): Uint8Array<ArrayBuffer> {
  const writer = new Writer().bytes(magic).byte(version).varUint(lockFiles.length);
  for (const file of lockFiles) writer.varBytes(file);
  return writer.bytes(backup).finish();
}

function split(magic: Uint8Array, bytes: Uint8Array): BackupWithLocks {
  const read = decode(bytes, reader => {
    if (!equalBytes(reader.bytes(magic.length), magic) || reader.byte() !== version) reader.fail('no locks');
    const lockFiles = Array.from({ length: reader.varUint(lockFilesMax) }, () =>
      reader.varBytes(reader.left),
    );
    return { lockFiles, backup: reader.bytes(reader.left) };
  });
  return read.ok ? read.value : { lockFiles: [], backup: bytes };
}
