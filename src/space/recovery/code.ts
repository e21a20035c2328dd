/** A recovery code, and the keys that derive from it (docs/protocols/recovery.md). */
import { concatBytes, equalBytes, fromHex, toHex } from '../../base/bytes.ts';
import { isWeakKey, isWeakSealingKey } from '../../base/weak-keys.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import type { Ciphers } from '../../sync/locks/lock-keys.ts';
import type { Device } from '../runtime/platform.ts';

export const codeBytes = 16;

/** What devices store of a code, in hex. It opens nothing. */
export interface RecoveryKey {
  readonly signingKey: string;
  readonly sealingKey: string;
  /** The secret of its mailbox and its room. */
  readonly place: string;
}

export interface RecoveryCode extends Device {
  readonly key: RecoveryKey;
}

const checkOf = (secret: Uint8Array): Uint8Array =>
  nobleCrypto.hashParts('peerloom/recovery-check', [secret]).subarray(0, 2);

/** `address`: of the app, without its scheme. */
export function formatCode(secret: Uint8Array, address: string): string {
  return `${toHex(concatBytes(secret, checkOf(secret)))
    .toUpperCase()
    .replace(/.{4}(?!$)/g, '$&-')}@${address}`;
}
/** Undefined if it is mistyped. Case, spaces and dashes do not matter, and the address may be left out. */
export function parseCode(
  text: string,
): { readonly secret: Uint8Array; readonly address: string } | undefined {
  const [digits = '', address = ''] = text.split('@');
  const hex = digits
    .toLowerCase()
    .replace(/[\s\p{Pd}]/gu, '')
    .replaceAll('o', '0')
    .replace(/[il]/g, '1');
  if (!/^[0-9a-f]{36}$/.test(hex)) return undefined;
  const [secret, check] = [fromHex(hex.slice(0, 32)), fromHex(hex.slice(32))];
  return equalBytes(check, checkOf(secret)) ? { secret, address: address.trim() } : undefined;
}

export function recoveryCodeOf({ crypto, curves }: Ciphers, secret: Uint8Array): RecoveryCode {
  const derive = (use: string): Uint8Array => crypto.hashParts(`peerloom/recovery-${use}`, [secret]);
  const [deviceKey, sealingKey] = [
    curves.signingKeyOf(derive('signing')),
    curves.sealingKeyOf(derive('sealing')),
  ];
  return {
    deviceKey,
    sealingKey,
    sign: message => Promise.resolve(curves.sign(derive('signing'), message)),
    agree: theirs => Promise.resolve(curves.agree(derive('sealing'), theirs)),
    key: { signingKey: toHex(deviceKey), sealingKey: toHex(sealingKey), place: toHex(derive('place')) },
  };
}

export const isKey = (value: unknown): value is string =>
  typeof value === 'string' && /^[0-9a-f]{64}$/.test(value);

export function isRecoveryKey(value: unknown): value is RecoveryKey {
  const { signingKey, sealingKey, place } = (value ?? {}) as Record<string, unknown>;
  if (!isKey(signingKey) || !isKey(sealingKey) || !isKey(place)) return false;
  return !isWeakKey(fromHex(signingKey)) && !isWeakSealingKey(fromHex(sealingKey));
}
