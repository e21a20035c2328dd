/**
 * A recovery code, and the keys that derive from it (docs/protocols/recovery.md). It is a printed secret that
 * brings a person's spaces back. Members leave it **pointers**: editing links, encrypted to the code.
 */
import { concatBytes, equalBytes, fromHex, toHex, utf8 } from '../../base/bytes.ts';
import type { SpaceId } from '../../base/ids.ts';
import { isWeakKey, isWeakEncryptionKey } from '../../base/weak-keys.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { Ciphers } from '../../sync/access/key-rotation.ts';
import type { Device } from '../runtime/platform.ts';

export const codeBytes = 16;

/** What devices store of a code, in hex. It opens nothing. */
export interface RecoveryKey {
  readonly signingKey: string;
  /** The X25519 public key to which pointers are encrypted. The name is stored. */
  readonly sealingKey: string;
  /**
   * The secret of its pointer mailbox and its room. In version 2 those derive from it, and members learn only
   * one space's. The name is stored.
   */
  readonly place: string;
}

export type CodeVersion = 1 | 2;

export interface RecoveryCode extends Device {
  readonly version: CodeVersion;
  readonly key: RecoveryKey;
}

const labelOf = (use: string, version: CodeVersion): string =>
  `peerloom/recovery-${use}${version === 1 ? '' : '/v2'}`;

/** The check value also distinguishes the versions. */
const checkOf = (secret: Uint8Array, version: CodeVersion): Uint8Array =>
  nobleCrypto.hashParts(labelOf('check', version), [secret]).subarray(0, 2);

const inGroups = (hex: string, separator: string): string =>
  hex.toUpperCase().replace(/.{4}(?!$)/g, `$&${separator}`);

/** For version 2. Its printed form never reads as version 1. */
export function newCodeSecret(randomBytes: (length: number) => Uint8Array): Uint8Array {
  const secret = randomBytes(codeBytes);
  return equalBytes(checkOf(secret, 1), checkOf(secret, 2)) ? newCodeSecret(randomBytes) : secret;
}

export const codeIdOf = ({ signingKey, sealingKey }: RecoveryKey): string =>
  toHex(nobleCrypto.hashParts('peerloom/recovery-id', [fromHex(signingKey + sealingKey)]).subarray(0, 16));

/** Public. It is printed beside the code, so that its owner can tell it from a thief's. */
export const fingerprintOf = (key: RecoveryKey): string => inGroups(codeIdOf(key).slice(0, 16), ' ');

/** Version 2: the secret of the room, of the index, or of one space's pointer mailbox. */
export const mailboxSecretOf = ({ place }: RecoveryKey, use: 'room' | 'index' | SpaceId): string =>
  toHex(nobleCrypto.hashParts('peerloom/recovery-place', [fromHex(place), utf8(use)]));

/** `address`: of the app, without its scheme. */
export function formatCode(secret: Uint8Array, address: string, version: CodeVersion = 1): string {
  return `${inGroups(toHex(concatBytes(secret, checkOf(secret, version))), '-')}@${address}`;
}
/** Undefined if it is mistyped. Case, spaces and dashes do not matter, and the address may be left out. */
export function parseCode(
  text: string,
): { readonly secret: Uint8Array; readonly address: string; readonly version: CodeVersion } | undefined {
  const [digits = '', address = ''] = text.split('@');
  const hex = digits
    .toLowerCase()
    .replace(/[\s\p{Pd}]/gu, '')
    .replaceAll('o', '0')
    .replace(/[il]/g, '1');
  if (!/^[0-9a-f]{36}$/.test(hex)) return undefined;
  const [secret, check] = [fromHex(hex.slice(0, 32)), fromHex(hex.slice(32))];
  const version = ([1, 2] as const).find(one => equalBytes(check, checkOf(secret, one)));
  return version && { secret, address: address.trim(), version };
}

export function recoveryCodeOf(
  { crypto, curves }: Ciphers,
  secret: Uint8Array,
  version: CodeVersion = 1,
): RecoveryCode {
  const derive = (use: string): Uint8Array => crypto.hashParts(labelOf(use, version), [secret]);
  const [deviceKey, sealingKey] = [
    curves.signingKeyOf(derive('signing')),
    curves.encryptionKeyOf(derive('sealing')),
  ];
  return {
    version,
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
  return !isWeakKey(fromHex(signingKey)) && !isWeakEncryptionKey(fromHex(sealingKey));
}

export const isEncryptionKey = (value: unknown): value is string =>
  isKey(value) && !isWeakEncryptionKey(fromHex(value));
