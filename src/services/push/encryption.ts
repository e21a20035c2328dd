/** Message encryption for Web Push (RFC 8291), as one `aes128gcm` record (RFC 8188), on WebCrypto. */
import { concatBytes, utf8 } from '../../base/bytes.ts';

export const keyAlgorithm = { name: 'ECDH', namedCurve: 'P-256' } as const;

export interface Recipient {
  /** An uncompressed point. */
  readonly publicKey: Uint8Array;
  readonly authSecret: Uint8Array;
}

const saltBytes = 16;
const pointBytes = 65;
/** The record size of 4,096, and the length of the sender's key. */
const sizes = Uint8Array.of(0, 0, 16, 0, pointBytes);
const headerBytes = saltBytes + sizes.length + pointBytes;
const lastRecord = 2;
/** So that the length reveals nothing about the text. */
const paddedToBytes = 512;

async function hkdf(
  secret: Uint8Array,
  salt: Uint8Array,
  info: Uint8Array,
  bytes: number,
): Promise<Uint8Array<ArrayBuffer>> {
  const key = await crypto.subtle.importKey('raw', new Uint8Array(secret), 'HKDF', false, ['deriveBits']);
  const parameters = {
    name: 'HKDF',
    hash: 'SHA-256',
    salt: new Uint8Array(salt),
    info: new Uint8Array(info),
  };
  return new Uint8Array(await crypto.subtle.deriveBits(parameters, key, 8 * bytes));
}

/** `privateKey`: the sender's to encrypt, and the recipient's to decrypt. */
async function crypt(
  operation: 'encrypt' | 'decrypt',
  to: Recipient,
  privateKey: CryptoKey,
  header: Uint8Array,
  record: Uint8Array,
): Promise<Uint8Array> {
  const { subtle } = crypto;
  const salt = header.subarray(0, saltBytes);
  const senderKey = header.subarray(-pointBytes);
  const other = await subtle.importKey(
    'raw',
    new Uint8Array(operation === 'encrypt' ? to.publicKey : senderKey),
    keyAlgorithm,
    false,
    [],
  );
  const agreed = new Uint8Array(await subtle.deriveBits({ name: 'ECDH', public: other }, privateKey, 256));
  const secret = await hkdf(
    agreed,
    to.authSecret,
    concatBytes(utf8('WebPush: info\0'), to.publicKey, senderKey),
    32,
  );
  const iv = await hkdf(secret, salt, utf8('Content-Encoding: nonce\0'), 12);
  const raw = await hkdf(secret, salt, utf8('Content-Encoding: aes128gcm\0'), 16);
  const key = await subtle.importKey('raw', raw, 'AES-GCM', false, [operation]);
  return new Uint8Array(await subtle[operation]({ name: 'AES-GCM', iv }, key, new Uint8Array(record)));
}

export async function encrypt(to: Recipient, text: string): Promise<Uint8Array> {
  const { privateKey, publicKey } = await crypto.subtle.generateKey(keyAlgorithm, false, ['deriveBits']);
  const senderKey = new Uint8Array(await crypto.subtle.exportKey('raw', publicKey));
  const header = concatBytes(crypto.getRandomValues(new Uint8Array(saltBytes)), sizes, senderKey);
  const plain = concatBytes(utf8(text), Uint8Array.of(lastRecord));
  const record = new Uint8Array(Math.ceil(plain.length / paddedToBytes) * paddedToBytes);
  record.set(plain);
  return concatBytes(header, await crypt('encrypt', to, privateKey, header, record));
}

/** Rejects unless it decrypts. */
export async function decrypt(to: Recipient, privateKey: CryptoKey, message: Uint8Array): Promise<string> {
  const record = await crypt(
    'decrypt',
    to,
    privateKey,
    message.subarray(0, headerBytes),
    message.subarray(headerBytes),
  );
  return new TextDecoder().decode(record.subarray(0, record.lastIndexOf(lastRecord)));
}
