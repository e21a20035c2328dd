/**
 * A port for synchronous Ed25519 and X25519. Who may write is a function of the records, and a function
 * cannot wait for WebCrypto. Records are few, so the milliseconds that each costs here do no harm.
 */
export interface Curves {
  /** Ed25519. False for anything that is not a signature. */
  verify(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean;
  /** `secretKey`: 32 random bytes, here and below. */
  sign(secretKey: Uint8Array, message: Uint8Array): Uint8Array;
  signingKeyOf(secretKey: Uint8Array): Uint8Array;
  /** X25519. `sealingKey` must not be weak. */
  agree(secretKey: Uint8Array, sealingKey: Uint8Array): Uint8Array;
  encryptionKeyOf(secretKey: Uint8Array): Uint8Array;
}
