/**
 * The keys of one tunnel, after Noise's pattern NNpsk0. Each end draws an X25519 key for this tunnel alone, so
 * a server that has kept the records cannot read them even if it gets an invitation later. The space's
 * authentication key goes into every key too, so that nobody outside the space gets as far as a hello.
 *
 * The exchange does not prove which member is at the other end. The handshake does: its proofs cover both
 * public keys, as they cover both certificates on a direct link.
 */
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { concatBytes, utf8 } from '../../../base/bytes.ts';
import { nobleCrypto } from '../../../base/crypto.ts';

const label = utf8('peerloom/tunnel/v1');
const uses = { offer: 0, fromDialler: 1, toDialler: 2 } as const;

/**
 * One direction. A message's nonce is its number, and is not sent, as in TLS 1.3 (RFC 8446, section 5.3). So if
 * the server drops, repeats, reorders or changes one, the next one that comes does not decrypt.
 *
 * It is synchronous: WebCrypto answers in a later task, which a busy page delays and a closing page never runs.
 */
export class Cipher {
  readonly #key: Uint8Array;
  #count = 0n;

  constructor(secret: Uint8Array, use: keyof typeof uses, ...material: readonly Uint8Array[]) {
    this.#key = nobleCrypto.hmacSha256(secret, concatBytes(label, Uint8Array.of(uses[use]), ...material));
  }

  encrypt(plain: Uint8Array): Uint8Array {
    return this.#next().encrypt(plain);
  }

  /** Undefined if it is not the next message. */
  decrypt(encrypted: Uint8Array): Uint8Array | undefined {
    const cipher = this.#next();
    try {
      return cipher.decrypt(encrypted);
    } catch {
      return undefined;
    }
  }

  #next() {
    const nonce = new Uint8Array(12);
    new DataView(nonce.buffer).setBigUint64(4, this.#count++);
    return chacha20poly1305(this.#key, nonce);
  }
}

export interface Agreed {
  readonly sending: Cipher;
  readonly receiving: Cipher;
  /** In place of fingerprints. They are longer than any, so one cannot pass for the other. */
  readonly local: Uint8Array;
  readonly remote: Uint8Array;
}

export class KeyExchange {
  readonly publicKey: Uint8Array;
  readonly #privateKey: CryptoKey;

  private constructor(publicKey: Uint8Array, privateKey: CryptoKey) {
    this.publicKey = publicKey;
    this.#privateKey = privateKey;
  }

  static async begin(): Promise<KeyExchange> {
    const { publicKey, privateKey } = await crypto.subtle.generateKey('X25519', false, ['deriveBits']);
    return new KeyExchange(new Uint8Array(await crypto.subtle.exportKey('raw', publicKey)), privateKey);
  }

  /**
   * Rejects if `theirs` is of small order: WebCrypto refuses a shared secret of zeros. `secret` may come late,
   * since a joiner begins before its space is open.
   */
  async finish(theirs: Uint8Array, isDialler: boolean, secret: Promise<Uint8Array>): Promise<Agreed> {
    const imported = await crypto.subtle.importKey('raw', theirs.slice(), 'X25519', false, []);
    const shared = await crypto.subtle.deriveBits(
      { name: 'X25519', public: imported },
      this.#privateKey,
      256,
    );
    const publicKeys = isDialler ? [this.publicKey, theirs] : [theirs, this.publicKey];
    const material = [...publicKeys, new Uint8Array(shared)];
    return {
      sending: new Cipher(await secret, isDialler ? 'fromDialler' : 'toDialler', ...material),
      receiving: new Cipher(await secret, isDialler ? 'toDialler' : 'fromDialler', ...material),
      local: concatBytes(label, this.publicKey),
      remote: concatBytes(label, theirs),
    };
  }
}
