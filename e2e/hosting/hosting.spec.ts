/** The app where people host it: under a path, behind real proxies, and as plain files. */
import { execFile } from 'node:child_process';
import { createHash, X509Certificate } from 'node:crypto';
import { chmod, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Browser } from '@playwright/test';
import { startLeashedPeer } from '../../headless/leashed.testing.ts';
import { findChromium, launchArgs } from '../../scripts/chromium.mjs';
import { narrowScreen, PlaygroundPage } from '../playground/playground-page.ts';
import { chromium } from '../support/browsers.ts';
import { Proxy, type Certificate, type ProxyOptions } from './proxies.ts';
import { selfSigned } from './self-signed.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import type { AppServer } from '../support/server.ts';
import { expect, needs, test } from '../support/test.ts';
import { allEqual, Writer } from '../support/writer.ts';
import { whyMissing } from '../../scripts/programs.mjs';
import { watchingText } from '../../src/services/mailbox/announcements.ts';
import { spaceKeysOf } from '../../src/base/space-keys.ts';
import { nobleCrypto } from '../../src/base/crypto.ts';
import { invitationOf } from '../../src/space/link.ts';
import { mailboxKeysOf } from '../../src/services/mailbox/keys.ts';
import { Uploader } from '../../signaling-server/mailboxes/uploader.testing.ts';

const slow = { tag: '@slow' };
const behindProxy = ['--trusted-hops', '1'];
let folder: string;
/** The browser trusts this one, and no other. */
let certificate: Certificate;
let browser: Browser;
const running: { stop(): Promise<unknown> }[] = [];

async function newFolder(): Promise<string> {
  return mkdtemp(join(folder, 'one-'));
}
async function newCertificate(): Promise<Certificate> {
  const files = selfSigned(await newFolder());
  if (files === undefined) throw new Error('These tests need openssl.');
  return files;
}

test.skip(() => whyMissing('openssl') !== undefined, whyMissing('openssl'));
test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'peerloom-hosting-'));
  await chmod(folder, 0o755);
  certificate = await newCertificate();
  const { publicKey } = new X509Certificate(await readFile(certificate.cert));
  const spki = createHash('sha256')
    .update(publicKey.export({ type: 'spki', format: 'der' }))
    .digest('base64');
  browser = await chromium.launch({
    executablePath: findChromium() ?? chromium.executablePath(),
    args: [...launchArgs(), `--ignore-certificate-errors-spki-list=${spki}`],
  });
});
test.afterEach(async () => {
  await Promise.all(browser.contexts().map(context => context.close()));
  for (const one of running.splice(0).reverse()) await one.stop();
});
test.afterAll(async () => {
  await browser.close();
  await rm(folder, { recursive: true, force: true });
});

const device = (serviceWorkers: 'allow' | 'block' = 'block') => browser.newContext({ serviceWorkers });
async function before(name: 'nginx' | 'caddy', { port }: AppServer, options: Partial<ProxyOptions> = {}) {
  needs(name);
  const proxy = await Proxy.start(name, { behind: port, certificate, ...options });
  running.push(proxy);
  return proxy;
}
/** nginx as a host of plain files and nothing else, with the app that `--static` has written. */
async function staticFiles(server: string, port: number): Promise<Proxy> {
  needs('nginx');
  const site = join(folder, `site-${String(port)}`);
  const command = ['signaling-server/main.ts', '--static', site, '--also', server];
  await promisify(execFile)(process.execPath, command);
  const change = (example: string) =>
    example.replace(/location \/loom\/ \{[^}]*\}/, `location /a/b/ { alias ${site}/; }`);
  const host = await Proxy.start('nginx', { behind: 0, certificate, port, change });
  running.push(host);
  return host;
}

/** Ana writes and comes back, Bo is invited, and nothing is asked for outside of `root` but `mailbox`. */
async function firstTest(root: string, serviceWorkers?: 'allow', mailbox?: string) {
  const [anas, bos] = [await device(serviceWorkers), await device()];
  const asked: string[] = [];
  for (const context of [anas, bos]) {
    context.on('request', request => {
      const url = request.url();
      if (!url.startsWith(root) && url !== mailbox) asked.push(url);
    });
    context.on('response', answer => answer.status() < 400 || asked.push(answer.url()));
  }
  const ana = await Writer.open(anas, root, 'Ana');
  await ana.type('The north pier.');
  await ana.kept();
  await ana.page.goto('about:blank');
  await ana.page.goto(root);
  await ana.shows('The north pier.');
  const link = await ana.shareLink();
  const bo = await Writer.open(bos, link, 'Bo');
  await bo.shows('The north pier.');
  await bo.append(' At nine.');
  await allEqual([ana, bo], text => text === 'The north pier. At nine.');
  await expect(ana.pill).toContainText('on 2 of 2 devices');
  expect(bo.page.url().split('#')[0]).toBe(root);
  expect([...asked, ...ana.errors, ...bo.errors]).toEqual([]);
  return { ana, bo, link };
}

async function doctorOf({ page, pill }: Writer) {
  await pill.getByRole('button').click();
  await page.getByRole('link', { name: 'Check the connection' }).click();
  return page.getByRole('region', { name: 'Connection doctor' }).locator('[data-step=meeting]');
}

test('the app works under a path behind nginx, as in the example @rest', async ({ startServer }) => {
  const server = await startServer(behindProxy);
  const { url } = await before('nginx', server);
  const { link } = await firstTest(`${url}/loom/`);
  expect(link.split('#')[0]).toBe(`${url}/loom/s`);
  const narrow = await browser.newContext({ ...narrowScreen, serviceWorkers: 'block' });
  const playground = await PlaygroundPage.open(narrow, `${url}/loom/`);
  await expect(playground.editor('Cleo')).toContainText('Tent');
  expect(server.warned).toBe('');
});

for (const proxy of ['nginx', 'caddy'] as const)
  test(`[MAIL25] behind ${proxy}, a waiting tab is notified of a new upload to the mailbox @slow`, async ({
    startServer,
  }, info) => {
    const server = await startServer([...behindProxy, '--mailboxes', info.outputPath('mailboxes')]);
    const ana = await Writer.open(await device(), `${(await before(proxy, server)).url}/loom/`, 'Ana');
    const heard: string[] = [];
    ana.page.on('websocket', socket =>
      socket.on('framereceived', ({ payload }) => heard.push(String(payload))),
    );
    await ana.page.evaluate(
      'peerloom.session.loadMailbox().then(() => peerloom.session.mailbox.setOn(true))',
    );
    await expect.poll(() => heard).toContain(watchingText);
    const { storage } = spaceKeysOf(nobleCrypto, invitationOf(await ana.shareLink()).secret);
    const uploader = new Uploader(server.port, mailboxKeysOf(nobleCrypto, storage).token);
    const bytes = new Uint8Array(200);
    const id = uploader.idOf(bytes);
    await uploader.put(bytes);
    const storedMs = performance.now();
    await ana.page.waitForFunction(
      part =>
        (globalThis.peerloom?.session.mailbox as unknown as { partIds: string[] }).partIds.includes(part),
      id,
    );
    info.annotations.push({
      type: 'fetched after ms',
      description: (performance.now() - storedMs).toFixed(),
    });
    await expect.poll(() => heard).toContain(`part ${id}`);
  });

test('the app works as static files under a path, with the server and its mailboxes elsewhere @slow', async ({
  startServer,
}) => {
  const port = await freePort();
  const offers = ['--origin', `https://localhost:${String(port)}`, '--mailboxes', await newFolder()];
  const server = await startServer([...behindProxy, ...offers]);
  const address = `${(await before('nginx', server)).url.replace('http', 'ws')}/loom`;
  const { url } = await staticFiles(address, port);
  const { ana, bo, link } = await firstTest(
    `${url}/a/b/`,
    undefined,
    `${address.replace('ws', 'http')}/mailbox?protocol=3`,
  );
  expect(link.split('#')[0]).toBe(`${url}/a/b/?via=${address}/signal`);
  await ana.page.getByRole('button', { name: 'Share' }).click();
  // It is on already if the server's offer arrived before the link was copied.
  await ana.page.getByRole('switch', { name: 'Keep an encrypted copy on the server' }).check();
  await expect(ana.page.getByText('You can close this device')).toBeVisible();
  for (const { page } of [ana, bo]) await page.close();
  await (await Writer.open(await device(), link)).shows('The north pier. At nine.');
});

test(
  'the app works at the root behind nginx, even if an invitation has an extra "/"',
  slow,
  async ({ startServer }) => {
    const change = (example: string) => example.replace('location /loom/', 'location /');
    const { url } = await before('nginx', await startServer(behindProxy), { change });
    const { link } = await firstTest(`${url}/`);
    const cleo = await Writer.open(await device(), link.replace('/s#', '/s/#'));
    await cleo.shows('The north pier. At nine.');
  },
);

test(
  'under a path behind Caddy, as in the example; app, invitation and Lab open when it is gone',
  slow,
  async ({ startServer }) => {
    const server = await startServer(behindProxy);
    const proxy = await before('caddy', server);
    const root = `${proxy.url}/loom/`;
    const { ana, link } = await firstTest(root, 'allow');
    await ana.installed();
    const lab = await ana.page.context().newPage();
    await lab.goto(`${proxy.url}/loom#/lab`);
    await expect(lab.locator('lab-map')).toBeVisible();
    const scopes = () =>
      lab.evaluate(async () =>
        (await navigator.serviceWorker.getRegistrations())
          .filter(({ active }) => active?.state === 'activated')
          .map(({ scope }) => scope)
          .sort(),
      );
    await expect.poll(scopes).toEqual([root, `${root}lab`]);
    await server.stop();
    await expect(await doctorOf(ana)).toContainText('The proxy in front of it answers, but can’t reach it.');
    await proxy.stop();
    for (const address of [root, link]) {
      await ana.page.goto('about:blank');
      await ana.page.goto(address);
      await ana.shows('The north pier. At nine.');
    }
    await lab.goto(`${root}lab#/bugs/siblings-by-arrival`);
    await expect(lab.locator('lab-map')).toBeVisible();
    expect(server.warned).toBe('');
  },
);

test(
  'the always-on replica finds a server under a path from the link of plain files',
  slow,
  async ({ startServer }) => {
    const port = await freePort();
    const server = await startServer([...behindProxy, '--origin', `https://localhost:${String(port)}`]);
    const { url } = await staticFiles(
      `${(await before('caddy', server)).url.replace('http', 'ws')}/loom`,
      port,
    );
    const ana = await Writer.open(await device('allow'), `${url}/a/b/`, 'Ana');
    await ana.type('Kept for later.');
    const link = await ana.shareLink();
    const peer = await startLeashedPeer(link, await newFolder(), { NODE_EXTRA_CA_CERTS: certificate.cert });
    running.push({ stop: () => peer.end('SIGKILL') });
    await expect(ana.pill).toContainText('on 2 of 2 devices');
    await ana.installed();
    await ana.page.context().close();
    await (await Writer.open(await device(), link)).shows('Kept for later.');
  },
);

for (const [fault, left, log, page] of [
  [
    'nginx’s default Host',
    /proxy_set_header Host .*/,
    /has the Host header 127\.0\.0\.1:\d+/,
    'changes the Host header',
  ],
  [
    'no Upgrade header',
    /proxy_set_header Upgrade .*/,
    /without its Upgrade header/,
    'drops its Upgrade header',
  ],
] as const)
  test(
    `with ${fault} the log, the connection check and a guest’s page name the cause`,
    slow,
    async ({ startServer }) => {
      const server = await startServer(behindProxy);
      const { url } = await before('nginx', server, { change: example => example.replace(left, '') });
      const ana = await Writer.open(await device(), `${url}/loom/`);
      const link = await ana.shareLink();
      await expect(await doctorOf(ana)).toContainText(page);
      const guest = await (await device()).newPage();
      await guest.goto(link);
      await expect(guest.getByRole('region', { name: 'Joining' })).toContainText(page);
      expect(server.warned.trim().split('\n')).toEqual([expect.stringMatching(log)]);
    },
  );

test(
  'plain files whose server lacks --origin, and then a certificate that fits, say so',
  slow,
  async ({ startServer }) => {
    const first = await startServer(['--tls', certificate.cert, certificate.key]);
    const { url } = await staticFiles(`wss://localhost:${String(first.port)}`, await freePort());
    const refused = await doctorOf(await Writer.open(await device(), `${url}/a/b/`));
    await expect(refused).toContainText(`Start it with --origin ${url}`);
    await expect.poll(() => first.warned).toContain(`--origin ${url}`);

    await first.stop();
    const { cert, key } = await newCertificate();
    const second = await startServer(['--tls', cert, key, '--origin', url], first.port);
    await expect
      .poll(() => second.warned)
      .toContain('A browser refused the certificate. It is for DNS:localhost');
    const untrusted = await doctorOf(await Writer.open(await device(), `${url}/a/b/`));
    await expect(untrusted).toContainText('or its certificate doesn’t fit');
  },
);

test(
  'an installed page whose proxy has got a certificate that does not fit says so',
  slow,
  async ({ startServer }) => {
    const server = await startServer(behindProxy);
    const proxy = await before('nginx', server);
    const ana = await Writer.open(await device('allow'), `${proxy.url}/loom/`);
    await ana.installed();
    await proxy.stop();
    await before('nginx', server, { port: proxy.port, certificate: await newCertificate() });
    await ana.page.reload();
    await ana.ready();
    await expect(await doctorOf(ana)).toContainText('The server has a certificate that doesn’t fit');
  },
);
