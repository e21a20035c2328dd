/**
 * The production hash, memoized: in one process five replicas hash every batch, and four of five times the
 * answer is known. The table holds the last few thousand inputs. A hit is compared byte for byte, so the
 * result is always SHA-256.
 */
import { concatBytes, equalBytes, utf8 } from '../base/bytes.ts';
import { Writer } from '../base/codec.ts';
import type { Crypto } from '../base/ports.ts';

const entriesMax = 2 ** 13;

interface Entry {
  readonly input: Uint8Array;
  readonly digest: Uint8Array;
}

export function sharedHashing(crypto: Crypto): Crypto {
  const table = new Array<Entry | undefined>(entriesMax).fill(undefined);
  const sha256 = (bytes: Uint8Array): Uint8Array => {
    const index = indexOf(bytes);
    const known = table[index];
    if (known !== undefined && equalBytes(known.input, bytes)) return known.digest;
    const digest = crypto.sha256(bytes);
    table[index] = { input: bytes.slice(), digest };
    return digest;
  };
  return {
    sha256,
    hashParts: (label, parts) => {
      const writer = new Writer().varBytes(utf8(label));
      for (const part of parts) writer.varBytes(part);
      return sha256(writer.finish());
    },
    hmacSha256: (key, message) => crypto.hmacSha256(key, concatBytes(message)),
  };
}

/** The table index: a hash of some bytes from the end, where a batch's operations are. */
function indexOf(bytes: Uint8Array): number {
  let hash = bytes.length;
  for (let i = bytes.length - 1; i >= 0; i -= i > 96 ? 7 : 1)
    hash = Math.imul(hash ^ (bytes[i] as number), 0x01000193);
  return (hash ^ (hash >>> 15)) & (entriesMax - 1);
}
