/**
 * The device's two key pairs, made so that the browser gives them back.
 *
 * A database accepts any key, and the obvious way is to put the pairs into it. But some browsers
 * cannot read them again. WebKit answers null for a whole record that contains an X25519 key, and
 * Firefox before 136 fails on either kind. Nobody notices before the page is opened a second time,
 * and then the device has no keys. Cloning a key takes the same path as reading it from a database,
 * so each key is cloned once when it is made.
 */
import { MissingInBrowser } from './missing-in-browser.ts';

export interface DeviceKeys {
  /** Ed25519. Neither this app nor a script that got into it can export the private half. */
  readonly signing: CryptoKeyPair;
  /** X25519: access lists encrypt their keys to it. The name is stored. */
  readonly sealing: CryptoKeyPair;
}

/**
 * A pair that the browser cannot read back. Its private half is encrypted with a key that the browser can
 * read, and that cannot be exported.
 */
interface WrappedPair {
  readonly publicKey: Uint8Array<ArrayBuffer>;
  readonly privateKey: Uint8Array<ArrayBuffer>;
  readonly wrappingKey: CryptoKey;
}

/** In the form that the database has. Pinned: stored by field name. */
export interface StoredKeys {
  readonly signing: CryptoKeyPair;
  readonly sealing: CryptoKeyPair | WrappedPair;
}

const wrapping = 'AES-KW';

/** Rejects with `MissingInBrowser` if the browser cannot make the keys, or cannot store them. */
export async function makeDeviceKeys(): Promise<StoredKeys> {
  const [signing, sealing] = await Promise.all([
    pairOf('Ed25519', false, ['sign', 'verify']),
    pairOf('X25519', false, ['deriveBits']),
  ]);
  if (!comesBack(signing)) throw new MissingInBrowser('Ed25519 keys that can be stored');
  return { signing, sealing: comesBack(sealing) ? sealing : await wrappedPair() };
}

async function pairOf(
  algorithm: 'Ed25519' | 'X25519',
  extractable: boolean,
  usages: KeyUsage[],
): Promise<CryptoKeyPair> {
  try {
    return (await crypto.subtle.generateKey(algorithm, extractable, usages)) as CryptoKeyPair;
  } catch (cause) {
    // This call needs nothing else, not even the disk. So whatever the error is, the browser lacks these
    // keys.
    throw new MissingInBrowser(algorithm, cause);
  }
}

function comesBack({ publicKey, privateKey }: CryptoKeyPair): boolean {
  try {
    structuredClone([publicKey, privateKey]);
    return true;
  } catch {
    return false;
  }
}

async function wrappedPair(): Promise<WrappedPair> {
  const { subtle } = crypto;
  // Only a key that can be exported can be wrapped. It has this form only inside this function.
  const pair = await pairOf('X25519', true, ['deriveBits']);
  const wrappingKey = await subtle.generateKey({ name: wrapping, length: 256 }, false, [
    'wrapKey',
    'unwrapKey',
  ]);
  const [publicKey, privateKey] = await Promise.all([
    subtle.exportKey('raw', pair.publicKey),
    subtle.wrapKey('pkcs8', pair.privateKey, wrappingKey, wrapping),
  ]);
  return { publicKey: new Uint8Array(publicKey), privateKey: new Uint8Array(privateKey), wrappingKey };
}

export async function readDeviceKeys({ signing, sealing }: StoredKeys): Promise<DeviceKeys> {
  if (!('wrappingKey' in sealing)) return { signing, sealing };
  const { subtle } = crypto;
  const [publicKey, privateKey] = await Promise.all([
    subtle.importKey('raw', sealing.publicKey, 'X25519', true, []),
    subtle.unwrapKey('pkcs8', sealing.privateKey, sealing.wrappingKey, wrapping, 'X25519', false, [
      'deriveBits',
    ]),
  ]);
  return { signing, sealing: { publicKey, privateKey } };
}

export interface PublicKeys {
  readonly deviceKey: Uint8Array;
  /** The X25519 public key, for encryption. */
  readonly sealingKey: Uint8Array;
}

export async function publicKeysOf({ signing, sealing }: DeviceKeys): Promise<PublicKeys> {
  const raw = async ({ publicKey }: CryptoKeyPair) =>
    new Uint8Array(await crypto.subtle.exportKey('raw', publicKey));
  const [deviceKey, sealingKey] = await Promise.all([raw(signing), raw(sealing)]);
  return { deviceKey, sealingKey };
}
