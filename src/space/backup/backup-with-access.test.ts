import { expect, test } from 'vitest';
import { toHex } from '../../base/bytes.ts';
import { decodeBackupWithAccess, encodeBackupWithAccess } from './backup-with-access.ts';

const parts = { accessFiles: [Uint8Array.of(1, 2), Uint8Array.of(3)], backup: Uint8Array.of(4, 5) };
const bytes = encodeBackupWithAccess(parts);

test('version 1 has the documented bytes', () => {
  expect(toHex(bytes)).toBe('504c4c4f434b53 01 02 020102 0103 0405'.replaceAll(' ', ''));
  expect(decodeBackupWithAccess(bytes)).toEqual(parts);
});

test('a file that ends within its access lists is left to the decoder of backups', () => {
  for (let length = 0; length < bytes.length - parts.backup.length; length++) {
    const backup = bytes.slice(0, length);
    expect(decodeBackupWithAccess(backup)).toEqual({ accessFiles: [], backup });
  }
});
