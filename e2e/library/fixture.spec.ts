/** `peerloom/playwright` on a page that names a server and a link of its own. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { mergeTests, type Page } from '@playwright/test';
import { build, preview, type PreviewServer } from 'vite';
import { ROOT } from '../../scripts/run.mjs';
import { freePort } from '../../scripts/test/free-port.ts';
import { test as withPeers } from '../../src/playwright/index.ts';
import { expect, test as base } from '../support/test.ts';
import { providePeers } from '../../src/playwright/fixture.ts';
import { TestServer } from '../../src/playwright/server.ts';
import { allowPageError } from '../support/page-errors.ts';

const test = mergeTests(base, withPeers);
test.use({ peersTimeout: 60_000 });

const script = `
  import { openSpace } from ${JSON.stringify(join(ROOT, 'src/space/index.ts'))};
  const query = new URLSearchParams(location.search);
  if (query.has('relayed')) globalThis.RTCPeerConnection = globalThis.webkitRTCPeerConnection = undefined;
  const options = { signaling: ['wss://loom.invalid/signal'], mailbox: query.has('mailbox') };
  const open = name => openSpace({ ...options, name }).then(space => (globalThis[name] = space));
  if (query.has('login')) document.onclick = () => open('space');
  else open('space').then(() => query.has('second') && open('second'));`;

let site: PreviewServer;
let root: string;
let url: string;
test.beforeAll(async () => {
  root = mkdtempSync(join(tmpdir(), 'peerloom-fixture-'));
  // Its name would make a global of the element, if the hook's key were a string.
  const form = '<form id="peerloom.testHook" name="peerloom.testHook"><input name="openSpace"></form>';
  writeFileSync(join(root, 'index.html'), `${form}<script type="module">${script}</script>`);
  const config = { root, configFile: false as const, logLevel: 'error' as const };
  await build(config);
  const port = await freePort();
  site = await preview({ ...config, preview: { port } });
  url = `http://localhost:${String(port)}/`;
});
test.afterAll(async () => {
  await site.close();
  rmSync(root, { recursive: true });
  // Vite sets it, and other files' builds expect it unset.
  delete process.env.NODE_ENV;
});

const write = (page: Page, word: string, space = 'space') =>
  page.evaluate(`${space}.document('words').list('all').push('${word}'), ${space}.token()`);
const words = (page: Page, space = 'space') =>
  page.evaluate<string>(`${space}.document('words').list('all').toArray().sort().join(' ')`);
const routes = (page: Page) =>
  page.evaluate<string>('space.inspect().links.map(({ route }) => route).join()');
const syncMailbox = (page: Page) =>
  page.evaluate<string | undefined>('space.mailbox.sync().then(s => s.failure)');

test('a partition holds through a reload and a crash, and for the mailbox', async ({ peers }) => {
  const [a, b, c] = await peers.open(3, `${url}?mailbox`);
  await peers.partition([a]);
  await write(a, 'a1');
  await peers.reload(a);
  await write(a, 'a2');
  await (await peers.crash(b)).end();
  await write(b, 'b');
  expect([await syncMailbox(a), await syncMailbox(b), await syncMailbox(c)]).toEqual([
    'unreachable',
    undefined,
    undefined,
  ]);
  await peers.sync(b, c);
  expect([await words(a), await words(c)]).toEqual(['a1 a2', 'b']);
  await peers.heal();
  await peers.sync();
  for (const page of [a, b, c]) expect(await words(page)).toBe('a1 a2 b');
});

for (const route of ['direct', 'relayed'])
  test(`every fault of the network holds on ${route} links @rest`, async ({ peers }) => {
    const [a, b, c] = await peers.open(3, `${url}?${route}`);
    await expect.poll(() => routes(a)).toBe(`${route},${route}`);
    const oneWay = await peers.oneWay(a);
    await write(a, 'a');
    await write(b, 'b');
    await expect.poll(() => words(a)).toBe('a b');
    await expect.poll(() => b.evaluate('space.members.map(({ state }) => state)')).toContain('silent');
    expect(await words(b)).toBe('b');

    await peers.offline(b);
    await oneWay.end();
    await peers.reload(b);
    expect(await b.evaluate('[navigator.onLine, space.inspect().online]')).toEqual([false, false]);
    await peers.sync(a, c);
    expect(await words(b)).toBe('b');

    await peers.heal();
    await peers.partition([a, b], [b, c]);
    await write(c, 'c');
    await peers.sync();
    await peers.heal();
    await peers.slow(a, { delayMs: 300 });
    await expect
      .poll(() => a.evaluate('Math.min(...space.members.map(({ roundTripMs }) => roundTripMs ?? 0))'))
      .toBeGreaterThan(550);
  });

test('the mailbox outlives the server, and a frozen page catches up @rest', async ({ peers }) => {
  const [a, b] = await peers.open(2, `${url}?mailbox`);
  const frozen = await peers.freeze(b);
  await write(a, 'first');
  await expect.poll(() => a.evaluate('space.members[0].state')).not.toBe('connected');
  await frozen.end();
  await peers.sync();
  const offline = await peers.offline(b);
  await write(a, 'second');
  await a.evaluate('space.whenDelivered({ mailbox: true })');
  await peers.crash(a);
  const dead = await peers.killServer();
  await offline.end();
  expect([await syncMailbox(b), await words(b)]).toEqual(['unreachable', 'first']);
  await dead.end();
  await expect.poll(() => words(b)).toBe('first second');
});

test('an app may log in first, or open two spaces @rest', async ({ peers }) => {
  const [a, b] = await peers.open(2, `${url}?second`, {
    onLoad: page => page.waitForFunction('globalThis.second'),
  });
  const [c] = await peers.open(1, `${url}?login`, { onLoad: page => page.mouse.click(5, 5) });
  await write(a, 'one');
  await write(a, 'two', 'second');
  await peers.sync();
  expect([await words(c), await words(b, 'second')]).toEqual(['one', 'two']);
});

test('a timeout says who lacks what from whom, and what is waiting @rest', async ({ browser }, info) => {
  const server = new TestServer();
  const timeout = { browser, server, timeoutMs: 15_000 };
  await providePeers(
    timeout,
    async peers => {
      const [a, b] = await peers.open(2, url);
      await peers.partition([a], [b]);
      await write(a, 'unseen');
      await a.evaluate('void space.whenDelivered().catch(() => {})');
      const failure = await peers.sync().then(String, String);
      expect(failure).toContain('Fault: partition (Peer 1 | Peer 2)\nPeer 2 lacks 1 change from Peer 1');
      expect(failure).toContain('whenDelivered() waits for 1 more device');
      await expect(peers.partition(a as never)).rejects.toThrow('takes arrays of pages');
      await expect(peers.offline([a] as never)).rejects.toThrow('no array of them');
    },
    info,
  ).finally(() => server.close());
});

test('Playwright’s own offline switch and storageState do what the guide says @rest', async ({
  peers,
  browser,
}) => {
  const [a, b] = await peers.open(2, url);
  await expect.poll(() => routes(a)).toBe('direct');
  await a.context().setOffline(true);
  await expect.poll(() => a.evaluate('space.inspect().online')).toBe(false);
  await write(a, 'offline');
  await expect.poll(() => b.evaluate('space.members[0].state')).not.toBe('connected');
  expect(await words(b)).toBe('');
  await expect(a.reload()).rejects.toThrow('ERR_INTERNET_DISCONNECTED');
  await write(b, 'stored');

  const opened = async (indexedDB: boolean) => {
    const page = await (
      await browser.newContext({ storageState: await b.context().storageState({ indexedDB }) })
    ).newPage();
    await page.routeWebSocket(/./, socket => socket.close());
    const failed = page.waitForEvent('pageerror').then(String, String);
    await page.goto(url);
    return Promise.race([failed, page.waitForFunction('globalThis.space').then(() => words(page))]);
  };
  allowPageError(/OpenFailure/);
  expect([await opened(false), await opened(true)]).toEqual(['', expect.stringContaining('OpenFailure')]);
});
