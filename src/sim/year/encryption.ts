/** The simulator's stand-in for the encryption of mailbox parts. */
import { concatBytes } from '../../base/bytes.ts';
import { decodeBackup, encodeBackup, type Backup } from '../../sync/backup.ts';
import { signatureBytes } from '../../sync/batch.ts';
import { isSignedBy, signatureOf } from '../signer.ts';

/** A simulated mailbox part is authenticated by the simulator's signature, and not encrypted. */
export const fakeEncryption = {
  encrypt: (key: Uint8Array, backup: Backup): Uint8Array => {
    const plain = encodeBackup(backup);
    return concatBytes(signatureOf(key, plain), plain);
  },
  open: (key: Uint8Array, file: Uint8Array): Backup | undefined => {
    const plain = file.subarray(signatureBytes);
    const backup = isSignedBy(key, plain, file.subarray(0, signatureBytes)) ? decodeBackup(plain) : undefined;
    return backup?.ok === true ? backup.value : undefined;
  },
};
