import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { selfSigned } from '../../e2e/hosting/self-signed.ts';
import { whyMissing } from '../../scripts/programs.mjs';
import { connectTo } from './connect.ts';
import { NatsServer } from './nats-server.testing.ts';

test('an attempt that times out before the greeting closes its socket', async () => {
  const silent = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void silent.close());
  await once(silent, 'listening');
  const closed = once(silent, 'connection').then(([socket]) => once(socket.resume(), 'close'));
  const url = new URL(`nats://127.0.0.1:${(silent.address() as AddressInfo).port}`);
  await expect(connectTo(url, 1000)).rejects.toThrow(/timeout/i);
  await closed;
});

test.for([
  ['tls', 'IP:127.0.0.1', 'connected'],
  ['tls', 'DNS:localhost', 'does not match'],
  ['nats', 'IP:127.0.0.1', 'connected'],
  ['nats', 'DNS:localhost', 'does not match'],
] as const)(
  '%s://127.0.0.1 with a certificate for %s: %s',
  { tags: 'rest' },
  async ([scheme, names, outcome], { skip }) => {
    const missing = whyMissing('nats-server');
    if (missing !== undefined) skip(missing);
    const folder = mkdtempSync(join(tmpdir(), 'peerloom-nats-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const { cert, key } = selfSigned(folder, names) ?? skip('not installed: openssl');
    const nats = await NatsServer.start(['--tls', '--tlscert', cert, '--tlskey', key]);
    onTestFinished(() => nats.kill());
    // Node reads further authorities only when it starts.
    const script = `
    const { connectTo } = await import(${JSON.stringify(new URL('connect.ts', import.meta.url))});
    const connecting = connectTo(new URL('${nats.url.replace('nats', scheme)}'), 60000);
    console.log(await connecting.then(nats => nats.close().then(() => 'connected'), String));`;
    const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', script], {
      env: { ...process.env, NODE_EXTRA_CA_CERTS: cert },
      encoding: 'utf8',
    });
    expect(stdout).toContain(outcome);
  },
);
