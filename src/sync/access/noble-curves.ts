/** The Curves port on @noble/curves. It is loaded with the first access list. */
import { ed25519, x25519 } from '@noble/curves/ed25519.js';
import type { Curves } from './curves.ts';

export const nobleCurves: Curves = {
  verify: (publicKey, message, signature) => ed25519.verify(signature, message, publicKey, { zip215: false }),
  sign: (secretKey, message) => ed25519.sign(message, secretKey),
  signingKeyOf: secretKey => ed25519.getPublicKey(secretKey),
  agree: (secretKey, sealingKey) => x25519.getSharedSecret(secretKey, sealingKey),
  encryptionKeyOf: secretKey => x25519.getPublicKey(secretKey),
};
