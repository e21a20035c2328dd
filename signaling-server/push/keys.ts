/** The server's two P-256 keys for push. They lie beside the mailboxes, so that all processes share them. */
import { createPrivateKey, generateKeyPairSync, randomUUID, sign, type JsonWebKey } from 'node:crypto';
import { link, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { keyAlgorithm } from '../../src/push/encryption.ts';
import { writeDurably } from '../../src/space/process/durable-files.ts';

export interface ServerKeys {
  readonly vapidKey: Buffer;
  readonly sealingKey: Buffer;
  readonly unsealingKey: CryptoKey;
  /** The header that identifies this server to the push service at `origin` (RFC 8292). */
  authorization(origin: string, contact: string, nowMs: number): string;
}

const tokenSeconds = 12 * 3600;

const newKey = (): JsonWebKey =>
  generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ format: 'jwk' });
const pointOf = ({ x = '', y = '' }: JsonWebKey): Buffer =>
  Buffer.concat([Buffer.of(4), Buffer.from(x, 'base64url'), Buffer.from(y, 'base64url')]);
const encode = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');

export async function openKeys(mailboxDir: string): Promise<ServerKeys> {
  const file = join(mailboxDir, 'push-keys.json');
  const made = join(mailboxDir, 'incoming', randomUUID());
  await writeDurably(
    made,
    `${made}.new`,
    Buffer.from(JSON.stringify({ version: 1, vapid: newKey(), sealing: newKey() })),
  );
  try {
    await link(made, file);
  } catch (error) {
    // Keys that exist already count.
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  } finally {
    await rm(made);
  }
  const { vapid, sealing } = JSON.parse(await readFile(file, 'utf8')) as Record<
    'vapid' | 'sealing',
    JsonWebKey
  >;
  const key = createPrivateKey({ key: vapid, format: 'jwk' });
  return {
    vapidKey: pointOf(vapid),
    sealingKey: pointOf(sealing),
    unsealingKey: await crypto.subtle.importKey('jwk', sealing, keyAlgorithm, false, ['deriveBits']),
    authorization: (aud, sub, nowMs) => {
      const token = `${encode({ typ: 'JWT', alg: 'ES256' })}.${encode({ aud, sub, exp: Math.floor(nowMs / 1000) + tokenSeconds })}`;
      const signature = sign('sha256', Buffer.from(token), { key, dsaEncoding: 'ieee-p1363' });
      return `vapid t=${token}.${signature.toString('base64url')}, k=${pointOf(vapid).toString('base64url')}`;
    },
  };
}
