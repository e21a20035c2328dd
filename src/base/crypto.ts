/**
 * The Crypto port on @noble/hashes: synchronous, audited, with the same bytes in a browser, in Node
 * and in the simulator. WebCrypto's digest is asynchronous, and a synchronous core cannot wait for
 * it.
 */
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes, utf8 } from './bytes.ts';
import { Writer } from './codec.ts';
import type { Crypto } from './ports.ts';

/** Making a hasher costs as much as hashing a keystroke's batch, so one is reset and used again. */
const [blank, hasher] = [sha256.create(), sha256.create()];
const digestOf = (bytes: Uint8Array): Uint8Array => blank._cloneInto(hasher).update(bytes).digest();

/** Synchronous hashing in plain JavaScript. */
export const nobleCrypto: Crypto = {
  sha256: digestOf,
  hashParts: (label, parts) => {
    const writer = new Writer().varBytes(utf8(label));
    for (const part of parts) writer.varBytes(part);
    return digestOf(writer.finish());
  },
  hmacSha256: (key, message) => hmac(sha256, key, concatBytes(message)),
};
