import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { encryptBell } from '../../src/services/push/bell.ts';
import { pushKeysOf, type PushKeys } from '../../src/services/push/client.ts';
import { Harness, until } from '../harness.ts';
import { Mailboxes } from '../mailboxes/mailboxes.ts';
import { readOptions } from '../options.mjs';
import { startPushService } from './push-service.testing.ts';
import { isPushService, Ringer } from './ringer.ts';

const contact = 'mailto:ana@club.test';
const bytesOf = (text = '') => Buffer.from(text, 'base64url');

async function setUp(listsMock: boolean, address = contact) {
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-push-'));
  const service = await startPushService();
  const clock = { ms: 0 };
  const lines: string[] = [];
  const harness = new Harness({
    warn: line => lines.push(line),
    openMailboxes: parts => Mailboxes.open(folder, parts),
    openPush: parts =>
      Ringer.open({
        ...parts,
        contact: address,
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
    post(
      await encryptBell(bytesOf(keys.sealingKey), { endpoint, expiresMs, message: Buffer.from(endpoint) }),
    );
  return { lines, service, clock, harness, metrics, keys, post, ring };
}

test('[PUSH1] [PUSH4] a push notification is forwarded with a valid VAPID header, once in ten minutes, and its keys outlast the process', async () => {
  const { service, clock, harness, keys, metrics, ring } = await setUp(true);
  const endpoint = `${service.origin}/a`;
  for (const ms of [0, 599_000]) {
    clock.ms = ms;
    expect(await ring(endpoint)).toBe(202);
    await until(() => metrics.get('rings', 'forwarded') > 0);
  }
  expect(service.received).toHaveLength(1);
  clock.ms = 600_000;
  await until(() => metrics.get('rings', 'forwarded') === 2);
  expect(service.received[1]!.headers).toMatchObject({
    urgency: 'high',
    authorization: service.received[0]!.headers.authorization,
  });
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

test('the allowlist has only https endpoints on the browser vendors’ own hosts', () => {
  const allowed = [
    'https://jmt17.google.com/a',
    'https://fcm.googleapis.com/a',
    'https://web.push.apple.com/a',
  ];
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

test('junk and expired push notifications are refused, and a redirect is not followed', async () => {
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

test('[PUSH2] a busy service is tried again when it says, one that refuses is not, and the log names no device', async () => {
  const { lines, service, clock, metrics, ring } = await setUp(true);
  const answers: typeof service.answers = [
    [429, { 'retry-after': '60' }],
    [406],
    [503, { 'retry-after': new Date(Date.now() + 3e6).toUTCString() }],
    [403],
    [410],
  ];
  for (const answer of answers) {
    service.answers.push(answer);
    await ring(`${service.origin}/device-${answer[0]}`);
    await until(() => lines.some(line => line.includes(`said ${answer[0]}`)));
  }
  clock.ms = 60_000;
  await until(() => metrics.get('rings', 'forwarded') === 2);
  expect(
    service.received
      .slice(answers.length)
      .map(({ path }) => path)
      .sort(),
  ).toEqual(['/device-406', '/device-429']);
  expect(lines.join()).not.toContain('device-');
});

test('[PUSH1] a server that stops sends what it has postponed, and logs what is lost', async () => {
  const { lines, service, harness, ring } = await setUp(true);
  service.answers.push([503]);
  await ring(`${service.origin}/busy`);
  await until(() => lines.length === 1);
  for (let count = 0; count < 2; count++) await ring(`${service.origin}/a`);
  await harness.stop();
  expect(service.received.map(({ path }) => path)).toEqual(['/busy', '/a', '/a']);
  expect(lines.at(-1)).toContain('are lost: 1');
});

test.each(['mailto:ana@localhost', 'mailto:ana@laptop.local'])(
  'the start warns that Apple refuses %s',
  async address => {
    expect((await setUp(true, address)).lines).toEqual([
      expect.stringContaining('Apple refuses'),
      expect.stringContaining('the store had no keys'),
    ]);
  },
);
