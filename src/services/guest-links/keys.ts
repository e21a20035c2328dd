/**
 * What a guest link holds, and the keys that follow from it. They protect the **view**, the copy of a
 * document that members publish for guests. Bytes: docs/protocols/guest-links.md.
 */
import { concatBytes, fromBase64Url, toBase64Url, toHex, utf8 } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { Curves } from '../../sync/access/curves.ts';

/** Of links, answers and queue entries. It never changes, since people keep their links. A view has its own. */
const formatVersion = 1;
export const keyBytes = 32;
export const signatureBytes = 64;

export interface Tools {
  readonly curves: Curves;
  readonly randomBytes: (length: number) => Uint8Array;
  /** AES-GCM with a fixed nonce, so each key encrypts one plaintext. */
  cipher(operation: 'encrypt' | 'decrypt', key: Uint8Array, bytes: Uint8Array): Promise<Uint8Array>;
}

export interface LinkKeys {
  /** Finds and decrypts the view. */
  readonly secret: Uint8Array;
  /** The public key that signs views, and owns their part. */
  readonly publisher: Uint8Array;
  /** Only in a personal link: the guest's own secret. */
  readonly seed?: Uint8Array | undefined;
}

export const derive = (purpose: string, ...parts: Uint8Array[]): Uint8Array =>
  nobleCrypto.hashParts(`peerloom/guest/${purpose}`, parts);

export const hashOf = (text: string, digits: number): string =>
  toHex(derive('name', utf8(text))).slice(0, digits);
/** What a view calls its document. */
export const subjectOf = (documentId: string): string => hashOf(documentId, 32);

export const viewTokenOf = ({ secret }: LinkKeys): Uint8Array => derive('view-token', secret);
export const inboxTokenOf = ({ secret }: LinkKeys): Uint8Array => derive('inbox-token', secret);
export const queueTokenOf = ({ secret }: LinkKeys): Uint8Array => derive('queue-token', secret);

export const encodeFragment = ({ secret, publisher, seed = new Uint8Array() }: LinkKeys): string =>
  toBase64Url(concatBytes(Uint8Array.of(formatVersion), secret, publisher, seed));

/** What follows the keys is ignored: a full stop, or the bracket around the link. */
export function decodeFragment(fragment: string): LinkKeys | undefined {
  const bytes = fromBase64Url(/^[\w-]*/.exec(fragment)?.[0] ?? '');
  const count = ((bytes?.length ?? 0) - 1) / keyBytes;
  if (bytes?.[0] !== formatVersion || (count !== 2 && count !== 3)) return undefined;
  const keyAt = (n: number): Uint8Array => bytes.slice(1 + n * keyBytes, 1 + (n + 1) * keyBytes);
  return { secret: keyAt(0), publisher: keyAt(1), seed: count === 3 ? keyAt(2) : undefined };
}

/** The version, a salt that makes the key unique, and the ciphertext. */
export async function encrypt(
  tools: Tools,
  key: Uint8Array,
  plain: Uint8Array,
  version = formatVersion,
): Promise<Uint8Array> {
  const head = concatBytes(Uint8Array.of(version), tools.randomBytes(keyBytes));
  return concatBytes(head, await tools.cipher('encrypt', derive('seal', key, head), plain));
}

/** Rejects if it cannot be decrypted. The key depends on the version, so nobody can change that. */
export async function decrypt(tools: Tools, key: Uint8Array, encrypted: Uint8Array): Promise<Uint8Array> {
  return tools.cipher(
    'decrypt',
    derive('seal', key, encrypted.subarray(0, 1 + keyBytes)),
    encrypted.subarray(1 + keyBytes),
  );
}
