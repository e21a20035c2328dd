/**
 * Encrypts a value of a document for the space's writers. Readers get the writers' own batches, so nothing else could
 * keep it from them. Edits are synchronous and every writer may store the same value, so the nonce is derived from the
 * plaintext (SIV; Rogaway and Shrimpton 2006), and the key stream is HMAC in counter mode. docs/protocols/floor.md has
 * the bytes.
 */
import { assert } from './assert.ts';
import { concatBytes, equalBytes, utf8 } from './bytes.ts';
import { nobleCrypto } from './crypto.ts';

/** The writers' storage keys, the present one first. A reader's open nothing. */
export interface WritersKeys {
  readonly writersKeys?: () => Iterable<Uint8Array>;
}

const version = 1;
const tagBytes = 16;
const blockBytes = 32;

const tagOf = (key: Uint8Array, plain: Uint8Array): Uint8Array =>
  nobleCrypto.hmacSha256(key, concatBytes(utf8('peerloom/writers-box/tag'), plain)).subarray(0, tagBytes);

function withKeyStream(key: Uint8Array, tag: Uint8Array, bytes: Uint8Array): Uint8Array {
  let block: Uint8Array = new Uint8Array();
  return bytes.map((byte, at) => {
    if (at % blockBytes === 0)
      block = nobleCrypto.hmacSha256(
        key,
        concatBytes(utf8('peerloom/writers-box/key'), tag, utf8(String(at))),
      );
    return byte ^ (block[at % blockBytes] as number);
  });
}

/** `json` is padded, so that its length says little. Include an id in it, or equal values look equal. */
export function encryptForWriters({ writersKeys }: WritersKeys, json: unknown): Uint8Array {
  const [key] = writersKeys?.() ?? [];
  assert(key !== undefined, 'only a document of a space can hold a value for its writers');
  const text = utf8(JSON.stringify(json));
  const plain = concatBytes(text, utf8(' '.repeat(-text.length & (2 * blockBytes - 1))));
  const tag = tagOf(key, plain);
  return concatBytes(Uint8Array.of(version), tag, withKeyStream(key, tag, plain));
}

/** Screens read the same values at every render. */
const decrypted = /* @__PURE__ */ new WeakMap<Uint8Array, unknown>();

/** Undefined unless `box` is one that this device can decrypt. Any writer may have written the result. */
export function decryptForWriters({ writersKeys }: WritersKeys, box: unknown): unknown {
  if (!(box instanceof Uint8Array) || box[0] !== version) return undefined;
  const tag = box.subarray(1, 1 + tagBytes);
  for (const key of decrypted.has(box) ? [] : (writersKeys?.() ?? [])) {
    const plain = withKeyStream(key, tag, box.subarray(1 + tagBytes));
    if (!equalBytes(tagOf(key, plain), tag)) continue;
    try {
      decrypted.set(box, JSON.parse(new TextDecoder().decode(plain)));
    } catch {
      // A writer has encrypted something other than JSON.
    }
    break;
  }
  return decrypted.get(box);
}
