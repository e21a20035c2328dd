import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test, type TestContext } from 'vitest';
import { selfSigned } from '../../e2e/hosting/self-signed.ts';
import { faultOf } from '../../src/net/webrtc/server-check.ts';
import { Admission } from '../admission.ts';
import { alice, ask, Harness } from '../harness.ts';
import { HostingFaults } from './hosting-faults.ts';
import { defaultLimits } from '../limits/limits.mjs';
import type { SignalingServer } from '../server.ts';

const lines: string[] = [];
const warn = (line: string): void => void lines.push(line);
const harness = new Harness({ withoutStun: true, warn });
afterEach(async () => {
  await harness.stop();
  lines.length = 0;
});

const { signal } = new AbortController();
const faultAt = ({ port, tls }: SignalingServer, origin?: string) =>
  faultOf(`${tls ? 'wss' : 'ws'}://127.0.0.1:${String(port)}/signal`, origin, signal);

function certificate({ skip }: TestContext): { cert: Buffer; key: Buffer } {
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-faults-'));
  try {
    const files = selfSigned(folder);
    if (files === undefined) return skip('not installed: openssl');
    return { cert: readFileSync(files.cert), key: readFileSync(files.key) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test('a page whose host is not the request’s is told so when it asks, and the log says it once', async () => {
  const server = await harness.started();
  for (let n = 0; n < 3; n++)
    await expect(harness.connected(server, { origin: 'https://example.org' })).rejects.toThrow('403');
  expect(lines).toEqual([expect.stringMatching(/https:\/\/example\.org .* Host header 127\.0\.0\.1:\d+\./)]);
  expect(await faultAt(server, 'https://example.org')).toBe('host');
  expect(await faultAt(server, `http://127.0.0.1:${String(server.port)}`)).toBe('upgrade');
});

test('a forwarded header that is too short for the trusted proxies is logged once', async () => {
  const server = await harness.started({ trustedHops: 2 });
  await ask(server, '/', { headers: { 'x-forwarded-for': '192.0.2.1:51234, 10.0.0.1' } });
  await ask(server, '/healthz');
  expect(lines).toEqual([]);
  for (let n = 0; n < 2; n++) await ask(server, '/', { headers: { 'x-forwarded-for': '192.0.2.1' } });
  expect(lines).toEqual([expect.stringMatching(/X-Forwarded-For.*--trusted-hops 2.*trusted_proxies/)]);
});

test('an origin that is not listed is named, unless it is not fit for a terminal', async () => {
  for (const origin of ['https://other.example', 'https://\u009b31m']) {
    const server = await harness.started({ origins: ['https://example.org'] });
    await expect(harness.connected(server, { origin })).rejects.toThrow('403');
    expect(await faultAt(server, origin)).toBe('origin');
  }
  expect(lines.map(line => /--origin (\S+) as well/.exec(line)?.[1])).toEqual([
    'https://other.example',
    '(unreadable)',
  ]);
});

test('a proxy that passes on neither Upgrade nor Host gets both faults reported together', async () => {
  const headers = { 'sec-websocket-key': 'a', origin: 'https://example.org' };
  expect((await ask(await harness.started(), '/signal', { headers })).status).toBe(400);
  expect(lines).toEqual([expect.stringContaining('Upgrade header'), expect.stringContaining('Host header')]);
});

test('a path prefix that the proxy did not strip is reported, and an invitation with an extra "/" is not', async () => {
  const server = await harness.started();
  const headers = { 'sec-fetch-mode': 'navigate' };
  for (const path of ['/', '/s', '/s/', '/lab/']) await ask(server, path, { headers });
  expect(lines).toEqual([]);
  await ask(server, '/loom/', { headers });
  expect(lines).toEqual([expect.stringContaining('take that path off')]);
});

test('a full server, an unreachable one and one with an untrusted certificate are distinguished', async context => {
  const full = await harness.started({ limits: { sockets: 1 } });
  await harness.joined(full, alice);
  expect(await faultAt(full)).toBe('full');
  const untrusted = await harness.started({ tls: certificate(context) });
  expect(await faultAt(untrusted)).toBe('certificate');
  await harness.stop();
  expect(await faultAt(full)).toBe('silent');
});

test('a certificate is said to be expired, early, for another name, or just refused', context => {
  const { cert } = certificate(context);
  const admission = new Admission({ limits: defaultLimits, origins: [], trustedHops: 0 });
  const inDays = (days: number) =>
    new HostingFaults({ admission, hasOrigins: false, cert, warn, wallMs: () => Date.now() + days * 864e5 });
  inDays(2);
  inDays(-2);
  inDays(0).handshakeFailed('ECONNRESET', 'example.org');
  for (const name of ['example.org', 'localhost'])
    inDays(0).handshakeFailed('ERR_SSL_SSLV3_ALERT_CERTIFICATE_UNKNOWN', name);
  expect(lines).toEqual([
    expect.stringContaining('expired on'),
    expect.stringContaining('not valid before'),
    expect.stringContaining('it came to example.org, and the certificate is for DNS:localhost'),
    expect.stringContaining('have to trust its issuer'),
  ]);
});
