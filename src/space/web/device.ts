/** A device whose private keys are in WebCrypto. */
import { signEd25519 } from '../../net/webrtc/ed25519.ts';
import type { Device } from '../runtime/platform.ts';

export interface WebDeviceKeys extends Pick<Device, 'deviceKey' | 'sealingKey'> {
  readonly signingKey: CryptoKey;
  /** The private half of the X25519 encryption key. */
  readonly decryptionKey: CryptoKey;
}

export function webDevice({ deviceKey, sealingKey, signingKey, decryptionKey }: WebDeviceKeys): Device {
  const { subtle } = crypto;
  const agree = async (theirs: Uint8Array): Promise<Uint8Array> => {
    const publicKey = await subtle.importKey('raw', theirs.slice(), 'X25519', false, []);
    return new Uint8Array(await subtle.deriveBits({ name: 'X25519', public: publicKey }, decryptionKey, 256));
  };
  return {
    deviceKey,
    sealingKey,
    sign: message => signEd25519(signingKey, message),
    agree: theirs => agree(theirs).catch(() => new Uint8Array()),
  };
}
