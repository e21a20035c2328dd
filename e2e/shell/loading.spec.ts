/** The page itself: what it loads, and where it cannot work. */
import { once } from 'node:events';
import { WebSocket } from 'ws';
import { findChromium, launchArgs } from '../../scripts/chromium.mjs';
import { defaultLimits } from '../../signaling-server/limits/limits.mjs';
import { joinOf } from '../../src/net/join.ts';
import { chromium } from '../support/browsers.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test.use({ serviceWorkers: 'allow' });

test('a cold load asks no other origin, and its fonts stay within their size @rest', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext();
  const requests: string[] = [];
  context.on('request', request => requests.push(request.url()));
  const ana = await Writer.open(context, server.url);
  await ana.installed();
  await ana.page.waitForLoadState('networkidle');
  expect(requests.length).toBeGreaterThan(3);
  expect(requests.filter(url => new URL(url).origin !== server.url)).toEqual([]);
  const loaded = await ana.page.evaluate(() =>
    performance
      .getEntriesByType('resource')
      .concat(performance.getEntriesByType('navigation'))
      .map(entry => entry as PerformanceResourceTiming)
      .map(({ name, encodedBodySize }) => ({ name, bytes: encodedBodySize })),
  );
  const bytesOf = (isWanted: (name: string) => boolean): number => {
    const found = loaded.filter(({ name }) => isWanted(name));
    expect(found.length).toBeGreaterThan(0);
    return found.reduce((sum, { bytes }) => sum + bytes, 0);
  };
  // The faces of the interface and of figures; the reading face is the editor's.
  expect(bytesOf(name => name.endsWith('.woff2') && !name.includes('source-serif'))).toBeLessThan(75_000);
});

test('a visitor who comes back asks for the scripts that the browser has compiled, once @slow', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext();
  const ana = await Writer.open(context, server.url);
  /** How each of them was asked for. */
  const askedBy = (): Promise<string[]> =>
    ana.page.evaluate(() =>
      (performance.getEntriesByType('resource') as PerformanceResourceTiming[])
        .filter(({ name }) => /\/assets\/(?:first|document-engine|editor)-.*\.js$/.test(name))
        .map(({ initiatorType }) => initiatorType),
    );
  expect(await askedBy()).toEqual(['script', 'script', 'script']);
  await ana.installed();
  await ana.page.reload();
  await ana.ready();
  expect(await askedBy()).toEqual(['link', 'link', 'link']);
  await context.close();
});

test('a hundred first visits from one address fit into its limit of requests @slow', async ({
  context,
  page,
  server,
}) => {
  let requests = 0;
  context.on('request', request => (requests += Number(request.serviceWorker() === null)));
  await page.goto(server.url);
  await page.evaluate(() => navigator.serviceWorker.ready);
  const precached = (await (await page.request.get(new URL('sw.js', server.url).href)).text()).match(
    /url:"/g,
  )!.length;
  expect(100 * (requests + precached)).toBeLessThanOrEqual(defaultLimits.requestsBurst);
});

test('a hundred people behind one address get every file and a place in one room @slow', async ({
  server,
}) => {
  const list = await (await fetch(`${server.url}/sw.js`)).text();
  const paths = [...list.matchAll(/url:"([^"]+)"/g)].map(([, path]) => path);
  expect(paths.length).toBeGreaterThan(100);
  const sockets: WebSocket[] = [];
  const visit = async (n: number): Promise<string[]> => {
    const socket = new WebSocket(`${server.url.replace('http', 'ws')}/signal`, { origin: server.url });
    sockets.push(socket);
    await once(socket, 'open');
    let heard = '';
    socket.on('message', (data: Buffer) => (heard += data.toString()));
    socket.send(joinOf('ab'.repeat(32), n.toString(16).padStart(32, '0')));
    const refused: string[] = [];
    for (const path of paths) {
      const { ok, status } = await fetch(`${server.url}/${String(path)}`, { method: 'HEAD' });
      if (!ok) refused.push(`${String(path)}: ${String(status)}`);
    }
    await expect.poll(() => heard).toContain('"welcome"');
    return refused;
  };
  try {
    expect((await Promise.all(Array.from({ length: 100 }, (_, n) => visit(n)))).flat()).toEqual([]);
  } finally {
    for (const socket of sockets) socket.terminate();
  }
});

test('the strict policy is in force and the page runs under it without a complaint @rest', async ({
  context,
  server,
}) => {
  const complaints: string[] = [];
  context.on('console', message => {
    if (/Content Security Policy|Trusted/i.test(message.text())) complaints.push(message.text());
  });
  const ana = await Writer.open(context, server.url);
  await ana.type('# Heading\n`code` and *words*');
  await ana.shareLink();
  const policy = (await ana.page.request.get(server.url)).headers()['content-security-policy'] ?? '';
  expect(policy).toContain("require-trusted-types-for 'script'");
  expect(policy).toContain("default-src 'none'");
  expect(complaints).toEqual([]);
});

test('an address that is no secure context says why it cannot work and what to do @rest', async ({
  server,
}) => {
  // A name that the browser finds on this machine but does not trust as it trusts localhost.
  const browser = await chromium.launch({
    executablePath: findChromium() ?? chromium.executablePath(),
    args: [...launchArgs(), '--host-resolver-rules=MAP peerloom.test 127.0.0.1'],
  });
  try {
    const page = await browser.newPage();
    await page.goto(`http://peerloom.test:${String(server.port)}/`);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('This address isn’t secure enough');
    await expect(page.locator('body')).toContainText('npm start -- --lan');
    await expect(page.getByRole('textbox', { name: 'Page' })).toHaveCount(0);
  } finally {
    await browser.close();
  }
});
