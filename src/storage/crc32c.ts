/**
 * CRC-32C (Castagnoli 1993; RFC 3720, appendix B.4). In records of the lengths stored here, it certainly
 * finds every burst of up to 32 bits and any three flipped bits, and all other damage except for one case in
 * 4 × 10⁹.
 *
 * It protects against bit rot, not against attackers: anyone who can write to the disk can compute it, too. A
 * batch's hash and signature protect its content. SHA-256 over every record would make opening a space three
 * times as slow, and find no more.
 */

/**
 * Eight tables, so one step handles eight bytes (Kounavis and Berry 2005). Table k has each byte's
 * remainder k zero bytes later.
 */
const tables = Array.from({ length: 8 }, () => new Uint32Array(256));
type Eight<T> = [T, T, T, T, T, T, T, T];
const [t0, t1, t2, t3, t4, t5, t6, t7] = tables as Eight<Uint32Array>;
for (let byte = 0; byte < 256; byte++) {
  let remainder = byte;
  for (let bit = 0; bit < 8; bit++) remainder = (remainder >>> 1) ^ (remainder & 1 ? 0x82f63b78 : 0);
  t0[byte] = remainder;
}
for (const [k, table] of tables.entries()) {
  const before = tables[k - 1];
  if (before === undefined) continue;
  for (const [byte, remainder] of before.entries())
    table[byte] = (remainder >>> 8) ^ (t0[remainder & 255] as number);
}

/** `before`: the checksum of what comes before `bytes`, so the parts need not be joined. */
export function crc32c(bytes: Uint8Array, before = 0): number {
  let crc = ~before;
  let at = 0;
  for (const end = bytes.length - 7; at < end; at += 8) {
    crc =
      (t7[(crc ^ (bytes[at] as number)) & 255] as number) ^
      (t6[((crc >>> 8) ^ (bytes[at + 1] as number)) & 255] as number) ^
      (t5[((crc >>> 16) ^ (bytes[at + 2] as number)) & 255] as number) ^
      (t4[((crc >>> 24) ^ (bytes[at + 3] as number)) & 255] as number) ^
      (t3[bytes[at + 4] as number] as number) ^
      (t2[bytes[at + 5] as number] as number) ^
      (t1[bytes[at + 6] as number] as number) ^
      (t0[bytes[at + 7] as number] as number);
  }
  for (; at < bytes.length; at++) crc = (t0[(crc ^ (bytes[at] as number)) & 255] as number) ^ (crc >>> 8);
  return ~crc >>> 0;
}
