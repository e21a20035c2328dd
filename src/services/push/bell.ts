/**
 * A bell is a fixed notification that its recipient prepares, and that others can have the server send
 * (docs/protocols/push.md). It is encrypted twice: the text to the recipient's browser, and all of it to the server.
 */
import { fromBase64Url, toBase64Url } from '../../base/bytes.ts';
import { decrypt, encrypt, type Recipient } from './encryption.ts';

const version = 1;
export const bellDays = 60;

export interface Bell {
  readonly endpoint: string;
  /** In the form that the push service accepts. */
  readonly message: Uint8Array;
  readonly expiresMs: number;
  /** PUSH6. Servers of 1.2 ignore it. */
  readonly isTest?: true;
}

/** Anybody may make a bell, so there is no secret to share. */
const serverOf = (publicKey: Uint8Array): Recipient => ({ publicKey, authSecret: new Uint8Array(16) });

export async function encryptBell(
  sealingKey: Uint8Array,
  { endpoint, message, expiresMs, isTest }: Bell,
): Promise<string> {
  return toBase64Url(
    await encrypt(
      serverOf(sealingKey),
      JSON.stringify([version, endpoint, toBase64Url(message), expiresMs, ...(isTest ? ['test'] : [])]),
    ),
  );
}

/** Undefined for anything that is no bell for this key. */
export async function openBell(
  sealingKey: Uint8Array,
  privateKey: CryptoKey,
  encrypted: string,
): Promise<Bell | undefined> {
  try {
    const json = await decrypt(
      serverOf(sealingKey),
      privateKey,
      fromBase64Url(encrypted) ?? new Uint8Array(),
    );
    const [format, endpoint, text, expiresMs, kind] = JSON.parse(json) as unknown[];
    const message = format === version && typeof text === 'string' ? fromBase64Url(text) : undefined;
    return message && typeof endpoint === 'string' && typeof expiresMs === 'number'
      ? { endpoint, message, expiresMs, ...(kind === 'test' && { isTest: true }) }
      : undefined;
  } catch {
    // Its sender is untrusted.
    return undefined;
  }
}
