/**
 * The device that a data folder stands for: its Ed25519 and X25519 keys in `device.json`, readable
 * only by its user. The file is created whole or not at all, and never replaced: a
 * device that loses its key is a stranger in its own spaces.
 */
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fromBase64Url, toBase64Url } from '../../base/bytes.ts';
import { nobodyThere, type Reach } from '../../storage/failpoints.ts';
import type { WebDeviceKeys } from '../web/device.ts';
import { createDurably, unlessMissing, writeDurably } from './durable-files.ts';
import { parseChecksummedJson, checksummedJson } from './checksummed-json.ts';

/** The content of `device.json` is invalid. The file is left as it is. */
export class DeviceUnreadable extends Error {
  override readonly name = 'DeviceUnreadable';
}

/** PKCS #8 of the private halves and the raw public ones, in base64url. Pinned: stored by field name. */
interface DeviceFile {
  readonly version: 1;
  readonly signing: KeyPair;
  /** The X25519 encryption keys. The name is stored. */
  readonly sealing: KeyPair;
}
interface KeyPair {
  readonly private: string;
  readonly public: string;
}

/** The folder's device. If there is none, one is made. Of several that are made at once, the first counts. */
export async function openDevice(folder: string, reach: Reach = nobodyThere): Promise<WebDeviceKeys> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const file = join(folder, 'device.json');
  await reach('device.read');
  const stored = await readFile(file, 'utf8').catch(unlessMissing);
  if (stored !== undefined) return deviceOf(stored, file);
  const text = checksummedJson(JSON.stringify(await newDeviceFile()));
  await reach('device.made');
  await createDurably(file, text, point => reach(`device.${point}`));
  return deviceOf(await readFile(file, 'utf8'), file);
}

/** A device whose keys are not stored. */
export async function newDevice(): Promise<WebDeviceKeys> {
  return deviceOf(JSON.stringify(await newDeviceFile()), 'memory');
}

/** Writes the file atomically. */
export function storeFile(file: string, text: string): Promise<void> {
  return writeDurably(file, `${file}.new`, text);
}

async function newDeviceFile(): Promise<DeviceFile> {
  const signing = await crypto.subtle.generateKey('Ed25519', true, ['sign', 'verify']);
  const sealing = await crypto.subtle.generateKey('X25519', true, ['deriveBits']);
  return { version: 1, signing: await exported(signing), sealing: await exported(sealing) };
}

async function exported({ privateKey, publicKey }: CryptoKeyPair): Promise<KeyPair> {
  return {
    private: toBase64Url(new Uint8Array(await crypto.subtle.exportKey('pkcs8', privateKey))),
    public: toBase64Url(new Uint8Array(await crypto.subtle.exportKey('raw', publicKey))),
  };
}

async function deviceOf(text: string, file: string): Promise<WebDeviceKeys> {
  try {
    const { version, signing, sealing } = parseChecksummedJson(text) as DeviceFile;
    if ((version as number) !== 1) throw new DeviceUnreadable(`${file} is of a later version`);
    const algorithm = 'Ed25519';
    const signingKey = await crypto.subtle.importKey('pkcs8', bytesOf(signing.private), algorithm, false, [
      'sign',
    ]);
    const decryptionKey = await crypto.subtle.importKey('pkcs8', bytesOf(sealing.private), 'X25519', false, [
      'deriveBits',
    ]);
    return {
      deviceKey: bytesOf(signing.public),
      sealingKey: bytesOf(sealing.public),
      signingKey,
      decryptionKey,
    };
  } catch (cause) {
    throw new DeviceUnreadable(`${file} holds no device`, { cause });
  }
}

function bytesOf(text: string): Uint8Array<ArrayBuffer> {
  const bytes = fromBase64Url(text);
  if (bytes === undefined) throw new DeviceUnreadable('not base64url');
  return bytes;
}
