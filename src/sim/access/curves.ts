/**
 * The Curves port on the simulator's signer. As there, public keys are enough to compute everything, and no
 * simulated peer does: attacks on the curves are out of scope.
 */
import { toHex } from '../../base/bytes.ts';
import type { Crypto } from '../../base/ports.ts';
import type { Curves } from '../../sync/access/curves.ts';
import { encryptionKeyOf } from '../node.ts';
import { isSignedBy, signatureOf } from '../signer.ts';

/** The shared secret of the owners of two encryption keys. */
function agreedBy(crypto: Crypto, one: Uint8Array, other: Uint8Array): Uint8Array {
  return crypto.hashParts('agreed', toHex(one) < toHex(other) ? [one, other] : [other, one]);
}

export function hashCurves(crypto: Crypto): Curves {
  const curves: Curves = {
    verify: isSignedBy,
    sign: (secretKey, message) => signatureOf(curves.signingKeyOf(secretKey), message),
    signingKeyOf: secretKey => crypto.hashParts('signing', [secretKey]),
    agree: (secretKey, sealingKey) => agreedBy(crypto, curves.encryptionKeyOf(secretKey), sealingKey),
    encryptionKeyOf: secretKey => encryptionKeyOf(crypto.hashParts('sealing', [secretKey])),
  };
  return curves;
}
