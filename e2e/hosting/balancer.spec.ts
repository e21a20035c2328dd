/** examples/hosting/balancer.Caddyfile in front of two servers. */
import { Harness, alice } from '../../signaling-server/harness.ts';
import { MailboxFolder } from '../../signaling-server/mailboxes/folder.ts';
import { Mailboxes } from '../../signaling-server/mailboxes/mailboxes.ts';
import { Proxy } from './proxies.ts';
import { expect, needs, test } from '../support/test.ts';

test.use({ ignoreHTTPSErrors: true });

test('the balancer serves while the shared disk is full, and avoids a process that drains or has gone @rest', async ({
  request,
}, info) => {
  needs('caddy');
  const folder = await MailboxFolder.open(info.outputPath('mailboxes'));
  let probes = 0;
  folder.probe = () => {
    probes++;
    return Promise.reject(Object.assign(new Error('full'), { code: 'ENOSPC' }));
  };
  const harness = new Harness({
    distDir: 'dist',
    trustedHops: 1,
    limits: { drainMs: 600_000 },
    openMailboxes: parts => Promise.resolve(new Mailboxes(folder, parts)),
  });
  const one = await harness.started();
  const two = await harness.started();
  const proxy = await Proxy.start('caddy', {
    behind: one.port,
    example: 'balancer.Caddyfile',
    change: text => text.replace(':8081', ':8080').replace(':8082', `:${String(two.port)}`),
  });
  const servesAll = () =>
    expect(async () => {
      for (let count = 0; count < 20; count++) await expect(await request.get(proxy.url)).toBeOK();
    }).toPass({ timeout: 20_000 });
  try {
    await expect.poll(() => probes).toBeGreaterThan(3);
    await servesAll();
    expect(await (await request.get(`${proxy.url}/readyz`)).text()).toContain('ENOSPC');
    // A peer that does not read keeps it draining.
    const { socket } = await harness.joined(one, alice);
    socket.pause();
    const closing = one.close();
    await servesAll();
    socket.terminate();
    await closing;
    await servesAll();
  } finally {
    await proxy.stop();
    await harness.stop();
  }
});
