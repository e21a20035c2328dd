import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { sealBell } from '../../src/push/bell.ts';
import { pushKeysOf, type PushKeys } from '../../src/push/client.ts';
import { Harness, until } from '../harness.ts';
import { Mailboxes } from '../mailboxes/mailboxes.ts';
import { readOptions } from '../options.mjs';
import { startPushService } from './push-service.testing.ts';
import { isPushService, Ringer } from './ringer.ts';

const contact = 'mailto:ana@club.test';
const bytesOf = (text = '') => Buffer.from(text, 'base64url');

async function setUp(listsMock: boolean) {
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-push-'));
  const service = await startPushService();
  const clock = { ms: 0 };
  const harness = new Harness({
    openMailboxes: parts => Mailboxes.open(folder, parts),
    openPush: parts =>
      Ringer.open(folder, {
        ...parts,
        contact,
        nowMs: () => clock.ms,
        ...(listsMock && { isAllowed: ({ origin }) => origin === service.origin }),
      }),
  });
  onTestFinished(async () => {
    service.close();
    await harness.stop();
    rmSync(folder, { recursive: true });
  });
  const { port, metrics } = await harness.started();
  const url = `http://127.0.0.1:${String(port)}/ring`;
  const keys = (await pushKeysOf(url)) as PushKeys;
  const post = async (body: string) => (await fetch(url, { method: 'POST', body })).status;
  const ring = async (endpoint: string, expiresMs = Date.now() + 1e6) =>
    post(await sealBell(bytesOf(keys.sealingKey), { endpoint, expiresMs, message: Buffer.from(endpoint) }));
  return { service, clock, harness, metrics, keys, post, ring };
}

test('a bell is forwarded with a valid VAPID header, once in ten minutes, and its keys outlast the process', async () => {
  const { service, clock, harness, keys, metrics, ring } = await setUp(true);
  const endpoint = `${service.origin}/a`;
  for (const ms of [0, 599_000, 600_000]) {
    clock.ms = ms;
    expect(await ring(endpoint)).toBe(202);
  }
  await until(() => metrics.get('rings', 'forwarded') === 2);
  expect([service.received.map(({ body }) => String(body)), metrics.get('rings', 'repeated')]).toEqual([
    [endpoint, endpoint],
    1,
  ]);
  const [, signed = '', claims, signature, k] = /^vapid t=(.+\.(.+))\.(.+), k=(.+)$/.exec(
    service.received[0]!.headers.authorization!,
  )!;
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const key = await crypto.subtle.importKey('raw', bytesOf(k), algorithm, false, ['verify']);
  expect([k, await crypto.subtle.verify(algorithm, key, bytesOf(signature), Buffer.from(signed))]).toEqual([
    keys.vapidKey,
    true,
  ]);
  expect(JSON.parse(String(bytesOf(claims)))).toMatchObject({ aud: service.origin, sub: contact });
  expect(await pushKeysOf(`http://127.0.0.1:${String((await harness.started()).port)}/`)).toEqual(keys);
});

test('an endpoint that is not on the list is refused without a connection', async () => {
  const { service, ring } = await setUp(false);
  for (const endpoint of [service.origin, service.origin.replace('http', 'https'), 'no address'])
    expect(await ring(endpoint)).toBe(403);
  expect(service.connections()).toBe(0);
});

test('the list has only https to the makers’ own hosts', () => {
  const allowed = ['https://fcm.googleapis.com/a', 'https://web.push.apple.com/a'];
  const others = [
    'http://fcm.googleapis.com',
    'https://fcm.googleapis.com:8443',
    'https://fcm.googleapis.com.club.test',
    'https://fcm.googleapis.com@club.test',
    'https://a@web.push.apple.com',
    'https://webpush.apple.com',
  ];
  expect([...allowed, ...others].filter(url => isPushService(new URL(url)))).toEqual(allowed);
});

test('junk and expired bells are refused, and a redirect is not followed', async () => {
  const { service, metrics, post, ring } = await setUp(true);
  expect([
    await post(''),
    await post('A'.repeat(400)),
    await ring(service.origin, 1),
    await ring(`${service.origin}/moved`),
  ]).toEqual([400, 400, 410, 202]);
  await until(() => metrics.get('rings', 'service said 307') === 1);
  expect(service.received.map(({ path }) => path)).toEqual(['/moved']);
});

test('--push needs an address and mailboxes', () => {
  const commands = [
    ['--push', contact],
    ['--push', 'ana', '--mailboxes', 'm'],
    ['--push', contact, '--mailboxes', 'm'],
  ];
  expect(commands.map(args => readOptions(args, {}).ok)).toEqual([false, false, true]);
});
