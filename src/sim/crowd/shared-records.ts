/**
 * The production decoder, with its results interned: a thousand members that know a thousand records would
 * otherwise hold a million.
 */
import { equalBytes } from '../../base/bytes.ts';
import { decodeRecord, type SignedRecord } from '../../membership/record.ts';
import { hashOf } from '../../membership/table.ts';

const entriesMax = 2 ** 14;

export function sharedRecords(): typeof decodeRecord {
  const table = new Array<SignedRecord | undefined>(entriesMax).fill(undefined);
  return (crypto, spaceId, bytes) => {
    const tabIndex = hashOf(bytes) % entriesMax;
    const known = table[tabIndex];
    if (known !== undefined && equalBytes(known.bytes, bytes)) return { ok: true, value: known };
    const decoded = decodeRecord(crypto, spaceId, bytes);
    if (decoded.ok) table[tabIndex] = decoded.value;
    return decoded;
  };
}
