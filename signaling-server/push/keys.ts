/** The server's two P-256 keys for push. They are in the mailboxes' store, so that all processes share them. */
import { createPrivateKey, generateKeyPairSync, sign, type webcrypto } from 'node:crypto';
import { keyAlgorithm } from '../../src/services/push/encryption.ts';
import type { StoreSettings } from '../server.ts';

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

const newKey = (): webcrypto.JsonWebKey =>
  generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ format: 'jwk' });
const pointOf = ({ x = '', y = '' }: webcrypto.JsonWebKey): Buffer =>
  Buffer.concat([Buffer.of(4), Buffer.from(x, 'base64url'), Buffer.from(y, 'base64url')]);
const encode = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');

/** `onNew`: called if the store had none, so that subscriptions to earlier keys have ended. */
export async function openKeys(settings: StoreSettings, onNew: () => void): Promise<ServerKeys> {
  let made: Buffer | undefined;
  const stored = await settings.once('push-keys.json', () => {
    made = Buffer.from(JSON.stringify({ version: 1, vapid: newKey(), sealing: newKey() }));
    return made;
  });
  if (made?.equals(stored) === true) onNew();
  const { vapid, sealing } = JSON.parse(new TextDecoder().decode(stored)) as Record<
    'vapid' | 'sealing',
    webcrypto.JsonWebKey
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
