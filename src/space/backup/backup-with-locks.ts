/**
 * A backup for a device that lacks its key: the locks that lead to that key, sealed under each earlier
 * one, and then the backup. Bytes: docs/protocols/backup.md.
 */
import { equalBytes, utf8 } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';

const magic = utf8('PLLOCKS');
const version = 1;
const lockFilesMax = 4096;

export interface BackupWithLocks {
  readonly lockFiles: readonly Uint8Array[];
  readonly backup: Uint8Array;
}

export function encodeBackupWithLocks({ lockFiles, backup }: BackupWithLocks): Uint8Array<ArrayBuffer> {
  const writer = new Writer().bytes(magic).byte(version).varUint(lockFiles.length);
  for (const file of lockFiles) writer.varBytes(file);
  return writer.bytes(backup).finish();
}

/** Anything else is returned as a backup without locks, for its own decoder to judge. */
export function decodeBackupWithLocks(bytes: Uint8Array): BackupWithLocks {
  const read = decode(bytes, reader => {
    if (!equalBytes(reader.bytes(magic.length), magic) || reader.byte() !== version) reader.fail('no locks');
    const lockFiles = Array.from({ length: reader.varUint(lockFilesMax) }, () =>
      reader.varBytes(reader.left),
    );
    return { lockFiles, backup: reader.bytes(reader.left) };
  });
  return read.ok ? read.value : { lockFiles: [], backup: bytes };
}
