/**
 * The device that a data folder stands for: its Ed25519 and X25519 keys in `device.json`, readable
 * only by its user. The file is written whole or not at all: beside its place, synced, then
 * renamed. A device that loses its key is a stranger in its own spaces.
 */
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fromBase64Url, toBase64Url } from '../../base/bytes.ts';
import { nobodyThere, type Reach } from '../../storage/failpoints.ts';
import { unlessMissing, writeDurably } from './durable-files.ts';

export interface Device {
  readonly deviceKey: Uint8Array;
  readonly sealingKey: Uint8Array;
  readonly signingKey: CryptoKey;
  /** The private half of the sealing key. */
  readonly unsealingKey: CryptoKey;
}

/** The content of `device.json` is invalid. The file is left as it is. */
export class DeviceUnreadable extends Error {
  override readonly name = 'DeviceUnreadable';
}

/** PKCS #8 of the private halves and the raw public ones, in base64url. */
interface DeviceFile {
  readonly version: 1;
  readonly signing: KeyPair;
  readonly sealing: KeyPair;
}
interface KeyPair {
  readonly private: string;
  readonly public: string;
}

/** The folder's device. If there is none, one is made and stored. */
export async function openDevice(folder: string, reach: Reach = nobodyThere): Promise<Device> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const file = join(folder, 'device.json');
  await reach('device.read');
  const kept = await readFile(file, 'utf8').catch(unlessMissing);
  if (kept !== undefined) return deviceOf(kept, file);
  const text = JSON.stringify(await newDevice());
  await reach('device.made');
  await keepFile(file, text, reach);
  return deviceOf(text, file);
}

/** Whole or not at all. */
export function keepFile(file: string, text: string, reach: Reach = nobodyThere): Promise<void> {
  return writeDurably(file, `${file}.new`, text, point => reach(`device.${point}`));
}

async function newDevice(): Promise<DeviceFile> {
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

async function deviceOf(text: string, file: string): Promise<Device> {
  try {
    const { version, signing, sealing } = JSON.parse(text) as DeviceFile;
    if ((version as number) !== 1) throw new DeviceUnreadable(`${file} is of a later version`);
    const algorithm = 'Ed25519';
    const signingKey = await crypto.subtle.importKey('pkcs8', bytesOf(signing.private), algorithm, false, [
      'sign',
    ]);
    const unsealingKey = await crypto.subtle.importKey('pkcs8', bytesOf(sealing.private), 'X25519', false, [
      'deriveBits',
    ]);
    return {
      deviceKey: bytesOf(signing.public),
      sealingKey: bytesOf(sealing.public),
      signingKey,
      unsealingKey,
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
