/**
 * The keys of one relayed link. Each end draws an X25519 key for this link alone and sends its public half in
 * an encrypted signal, where a direct link's description names its certificate. Both derive one AES key for
 * each direction. The space's secret does not go into them, so a server that has kept the records cannot read
 * them even if it gets an invitation later.
 *
 * The exchange proves nothing about who is at the other end. The handshake does: its proofs cover both public
 * keys, as they cover both certificates on a direct link.
 */
import { concatBytes, fromHex, toHex, utf8 } from '../../../base/bytes.ts';

const label = utf8('peerloom/relay/v1');

export interface TunnelKeys {
  readonly sending: CryptoKey;
  readonly receiving: CryptoKey;
}

export interface Agreed {
  readonly keys: TunnelKeys;
  /** In place of fingerprints. They are longer than any, so one cannot pass for the other. */
  readonly local: Uint8Array;
  readonly remote: Uint8Array;
}

export class KeyExchange {
  /** The public key, in 64 hex digits. */
  readonly share: string;
  readonly #privateKey: CryptoKey;

  private constructor(share: string, privateKey: CryptoKey) {
    this.share = share;
    this.#privateKey = privateKey;
  }

  static async begin(): Promise<KeyExchange> {
    const { publicKey, privateKey } = await crypto.subtle.generateKey('X25519', false, ['deriveBits']);
    const share = new Uint8Array(await crypto.subtle.exportKey('raw', publicKey));
    return new KeyExchange(toHex(share), privateKey);
  }

  /** Rejects if `theirs` is of small order: WebCrypto refuses a shared secret of zeros. */
  async finish(theirs: string, initiator: boolean): Promise<Agreed> {
    const { subtle } = crypto;
    const [own, other] = [fromHex(this.share), fromHex(theirs)];
    const publicKey = await subtle.importKey('raw', other, 'X25519', false, []);
    const shared = await subtle.deriveBits({ name: 'X25519', public: publicKey }, this.#privateKey, 256);
    const secret = await subtle.importKey('raw', shared, 'HKDF', false, ['deriveKey']);
    const salt = initiator ? concatBytes(own, other) : concatBytes(other, own);
    const keyOf = (fromDialler: boolean, use: 'encrypt' | 'decrypt'): Promise<CryptoKey> => {
      const info = concatBytes(label, Uint8Array.of(fromDialler ? 1 : 2));
      const aes = { name: 'AES-GCM', length: 256 };
      return subtle.deriveKey({ name: 'HKDF', hash: 'SHA-256', salt, info }, secret, aes, false, [use]);
    };
    const keys = {
      sending: await keyOf(initiator, 'encrypt'),
      receiving: await keyOf(!initiator, 'decrypt'),
    };
    return { keys, local: concatBytes(label, own), remote: concatBytes(label, other) };
  }
}
