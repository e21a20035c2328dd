/** TLS, `--lan` and health checks, on real sockets and files. */
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { connect as connectPlain } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { publicAddressHeader } from '../../src/net/signaling.ts';
import { greeting, lanAddresses } from '../greeting.ts';
import { ask, Harness } from '../harness.ts';
import { lanCertificate } from '../lan/lan.ts';
import { Mailboxes } from '../mailboxes/mailboxes.ts';
import { Uploader } from '../mailboxes/uploader.testing.ts';
import { readOptions } from '../options.mjs';
import { renewalOf } from './renewal.ts';
import type { KeyPair } from './tls-port.ts';

const folder = mkdtempSync(join(tmpdir(), 'peerloom-hosting-'));
const harness = new Harness({ withoutStun: true });
const tls = await lanCertificate(folder, '127.0.0.2');
afterEach(() => {
  vi.useRealTimers();
  return harness.stop();
});
afterAll(() => rmSync(folder, { recursive: true }));

const fingerprintOf = ({ cert }: KeyPair) => new X509Certificate(cert).fingerprint256;
function optionsOf(...args: string[]) {
  const read = readOptions(args, {});
  if (!read.ok) throw new Error(read.reason);
  return read.value;
}

test('--lan reuses its certificate until it is about to expire, and keeps the key private', async () => {
  expect(new X509Certificate(tls.cert).checkIP('127.0.0.2')).toBe('127.0.0.2');
  expect(fingerprintOf(await lanCertificate(folder, '127.0.0.2'))).toBe(fingerprintOf(tls));
  if (process.platform !== 'win32') expect(statSync(join(folder, '127.0.0.2.pem')).mode & 0o77).toBe(0);
  vi.setSystemTime(Date.parse(new X509Certificate(tls.cert).validTo) - 1000);
  expect(fingerprintOf(await lanCertificate(folder, '127.0.0.2'))).not.toBe(fingerprintOf(tls));
});

test('--lan offers small mailboxes unless another option decides', () => {
  expect(optionsOf('--lan', '--data', 'd')).toMatchObject({
    mailboxLocation: join('d', 'mailboxes'),
    limits: { mailboxMegabytesInAll: 128 },
  });
  expect(optionsOf('--no-mailboxes', '--lan').mailboxLocation).toBeUndefined();
  expect(optionsOf('--lan', '--mailboxes', 'm').limits).toEqual({});
});

test('--lan prefers the Wi-Fi to a container’s bridge', () => {
  const at = (address: string) => [
    { address, family: 'IPv4' as const, internal: false, netmask: '', mac: '', cidr: null },
  ];
  expect(lanAddresses({ docker0: at('bridge'), wlan0: at('wifi') })).toEqual(['wifi', 'bridge']);
});

test('with --lan, localhost keeps plain http and learns the phones’ address', async () => {
  const server = await harness.started({ tls, lanAddress: '127.0.0.2' });
  expect((await ask(server, '/')).headers[publicAddressHeader]).toBe(
    `https://127.0.0.2:${String(server.port)}/`,
  );
  await harness.connected(server);
  expect((await ask(server, '/', { headers: { host: 'laptop.test' } })).status).toBe(307);
  const printed = await greeting(server, optionsOf('--lan'), { address: '127.0.0.2', tls });
  for (const words of [
    fingerprintOf(tls),
    '█',
    'will warn',
    'depend on this address',
    'trusted certificate',
    '--mailboxes DIR turns them on',
  ])
    expect(printed).toContain(words);
});

test('with --tls, plain http is redirected but for health checks, and a silent connection is ended', async () => {
  const server = await harness.started({ tls, limits: { headersMs: 1000 } });
  expect((await ask(server, '/s?a=b', { headers: { host: 'club.test:8' } })).headers.location).toBe(
    'https://club.test:8/s?a=b',
  );
  expect((await ask(server, '/', { headers: { host: 'a/b' } })).status).toBe(400);
  expect((await ask(server, '/readyz')).status).toBe(200);
  await expect(harness.connected(server)).rejects.toThrow('400');
  await once(connectPlain(server.port, '127.0.0.1').resume(), 'close');
});

test('a renewed pair is used, and a half-written or expired one is reported once and left alone', async () => {
  const server = await harness.started({ tls });
  const files = [join(folder, 'cert'), join(folder, 'key')] as const;
  const warn = vi.fn();
  const check = renewalOf(files, tls, { use: pair => server.useCertificate(pair), warn });
  const servedAfter = async ({ cert, key }: KeyPair) => {
    writeFileSync(files[0], cert);
    writeFileSync(files[1], key);
    check();
    check();
    const socket = connect({ host: '127.0.0.1', port: server.port, rejectUnauthorized: false });
    await once(socket, 'secureConnect');
    const { fingerprint256 } = socket.getPeerCertificate();
    socket.destroy();
    return fingerprint256;
  };
  vi.setSystemTime(Date.UTC(2001, 0));
  const expired = await lanCertificate(folder, 'expired.test');
  vi.useRealTimers();
  const renewed = await lanCertificate(folder, 'renewed.test');
  for (const pair of [{ ...renewed, key: tls.key }, { ...renewed, cert: '' }, expired])
    expect(await servedAfter(pair)).toBe(fingerprintOf(tls));
  expect(await servedAfter(renewed)).toBe(fingerprintOf(renewed));
  expect(warn).toHaveBeenCalledTimes(3);
});

test('health checks notice an unusable mailbox folder and its repair, and metrics show its size', async () => {
  const root = join(folder, 'mailboxes');
  let nowMs = 0;
  const server = await harness.started({
    openMailboxes: parts => Mailboxes.open(root, { ...parts, nowMs: () => (nowMs += 1000) }),
  });
  const textOf = async (path: string) => (await ask(server, path)).body.toString();
  await new Uploader(server.port, new Uint8Array(32)).put(new Uint8Array(5000));
  expect(await textOf('/metrics')).toMatch(/_mailbox_bytes 5\d{4}\n/);
  rmSync(root, { recursive: true });
  writeFileSync(root, '');
  expect((await ask(server, '/readyz')).status).toBe(503);
  expect(await textOf('/healthz')).toContain('"ok":false');
  rmSync(root);
  expect(await textOf('/readyz')).toBe('ready\n');
});
