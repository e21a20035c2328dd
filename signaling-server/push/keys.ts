/** The server's two P-256 keys for push. They lie beside the mailboxes, so that all processes share them. */
import { createPrivateKey, generateKeyPairSync, sign, type JsonWebKey } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { keyAlgorithm } from '../../src/services/push/encryption.ts';
import { createDurably } from '../../src/space/process/durable-files.ts';

export interface ServerKeys {
  readonly vapidKey: Buffer;
  readonly sealingKey: Buffer;
  readonly unsealingKey: CryptoKey;
  /** The header that identifies this server to the push service at `origin` (RFC 8292). */
  authorization(origin: string, contact: string, nowMs: number): string;
}

const tokenSeconds = 12 * 3600;
/** Apple asks senders to renew a token at most once an hour. */
const tokenReusedMs = 6 * 3_600_000;
/** Strangers name the origins. */
const tokensMax = 1024;

const newKey = (): JsonWebKey =>
  generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ format: 'jwk' });
const pointOf = ({ x = '', y = '' }: JsonWebKey): Buffer =>
  Buffer.concat([Buffer.of(4), Buffer.from(x, 'base64url'), Buffer.from(y, 'base64url')]);
const encode = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');

export async function openKeys(mailboxDir: string): Promise<ServerKeys> {
  const file = join(mailboxDir, 'push-keys.json');
  if (!existsSync(file)) {
    await mkdir(mailboxDir, { recursive: true, mode: 0o700 });
    await createDurably(file, JSON.stringify({ version: 1, vapid: newKey(), sealing: newKey() }));
  }
  const { vapid, sealing } = JSON.parse(await readFile(file, 'utf8')) as Record<
    'vapid' | 'sealing',
    JsonWebKey
  >;
  const key = createPrivateKey({ key: vapid, format: 'jwk' });
  /** By origin, the last used last. */
  const headers = new Map<string, { readonly text: string; readonly madeMs: number }>();
  const newHeader: ServerKeys['authorization'] = (aud, sub, nowMs) => {
    const token = `${encode({ typ: 'JWT', alg: 'ES256' })}.${encode({ aud, sub, exp: Math.floor(nowMs / 1000) + tokenSeconds })}`;
    const signature = sign('sha256', Buffer.from(token), { key, dsaEncoding: 'ieee-p1363' });
    return `vapid t=${token}.${signature.toString('base64url')}, k=${pointOf(vapid).toString('base64url')}`;
  };
  return {
    vapidKey: pointOf(vapid),
    sealingKey: pointOf(sealing),
    unsealingKey: await crypto.subtle.importKey('jwk', sealing, keyAlgorithm, false, ['deriveBits']),
    authorization: (aud, sub, nowMs) => {
      const known = headers.get(aud);
      const isFresh = known !== undefined && Math.abs(nowMs - known.madeMs) < tokenReusedMs;
      const header = isFresh ? known : { text: newHeader(aud, sub, nowMs), madeMs: nowMs };
      headers.delete(aud);
      headers.set(aud, header);
      const [unused = ''] = headers.keys();
      if (headers.size > tokensMax) headers.delete(unused);
      return header.text;
    },
  };
}
