/** Real Ed25519, since locks and the host check signatures themselves, but synchronous. */
import { createPrivateKey, createPublicKey, sign } from 'node:crypto';
import { concatBytes, equalBytes, fromHex, toHex } from '../../base/bytes.ts';

const pkcs8Prefix = fromHex('302e020100300506032b657004220420');

/** Remembers every signature that it makes: verifying them again would take most of a seed's time. */
export class Signatures {
  readonly #made = new Map<string, Uint8Array>();

  /** `seed`: 32 bytes. */
  signerOf(seed: Uint8Array): {
    readonly publicKey: Uint8Array;
    readonly sign: (message: Uint8Array) => Promise<Uint8Array>;
  } {
    const key = createPrivateKey({
      key: Buffer.from(concatBytes(pkcs8Prefix, seed)),
      format: 'der',
      type: 'pkcs8',
    });
    const publicKey = new Uint8Array(
      createPublicKey(key).export({ format: 'der', type: 'spki' }).subarray(-32),
    );
    return {
      publicKey,
      sign: message => {
        const signature = new Uint8Array(sign(null, message, key));
        this.#made.set(toHex(publicKey) + toHex(message), signature);
        return Promise.resolve(signature);
      },
    };
  }

  readonly verify = (publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean => {
    const made = this.#made.get(toHex(publicKey) + toHex(message));
    return made !== undefined && equalBytes(made, signature);
  };
}
