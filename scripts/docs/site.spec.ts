/** The manual's site in dist-docs/, as its readers use it. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { PreviewServer } from 'vite';
import { freePort } from '../test/free-port.ts';
import { expect, test } from '../../e2e/support/test.ts';
import manifest from '../../package.json' with { type: 'json' };
import { ROOT } from '../run.mjs';
import { serveSite } from './serve.mjs';

const SITE = join(ROOT, 'dist-docs');
const base = process.env.PEERLOOM_DOCS_BASE ?? '/';
const htmlByPage = new Map(
  readdirSync(SITE, { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.html'))
    .map(name => [name.replaceAll('\\', '/'), readFileSync(join(SITE, name), 'utf8')]),
);

let server: PreviewServer;
let home: string;
test.beforeAll(async () => {
  const port = await freePort();
  server = await serveSite(base, port);
  home = `http://localhost:${String(port)}${base}`;
});
test.afterAll(() => server.close());

test('every link, anchor and picture exists, and no page loads from another origin', () => {
  const broken = new Set<string>();
  for (const [page, html] of htmlByPage)
    for (const [, tag, address = ''] of html.matchAll(/<(\w+)[^<>]*? (?:href|src)="([^"]*)"/g)) {
      if (address.startsWith('data:') || (tag === 'a' && /^\w+:/.test(address))) continue;
      const url = new URL(address, home + page);
      const file = decodeURI(url.pathname.slice(base.length)) || 'index.html';
      const anchor = decodeURI(url.hash.slice(1));
      const exists =
        anchor === '' ? existsSync(join(SITE, file)) : htmlByPage.get(file)?.includes(` id="${anchor}"`);
      if (!url.href.startsWith(home) || exists !== true) broken.add(`${page}: ${address}`);
    }
  expect(htmlByPage.size).toBeGreaterThan(100);
  expect([...broken]).toEqual([]);
});

test('the reference has the public methods of every entry point, and no internal ones', () => {
  for (const entry of Object.keys(manifest.exports).filter(path => path !== './package.json'))
    expect(
      [...htmlByPage].some(
        ([page, html]) => page.includes(`/peerloom.${entry.slice(2)}.`) && html.includes('id="example"'),
      ),
      entry,
    ).toBe(true);
  const reference = [...htmlByPage].filter(([page]) => page.startsWith('dist-lib/')).join();
  const has = (part: string): boolean => reference.includes(part);
  const wanted = ['id="documentlist"', 'whenSynced(', 'tryTransact(', 'Undoes the last step'];
  expect(wanted.filter(has)).toEqual(wanted);
  expect(['#private', '.Edits.html', '.ReplicaDriver.html'].filter(has)).toEqual([]);
  // The text of a heading, since the public property `edits` has the same id.
  expect(reference.match(/<h\d[^>]*>(?:Edits|ReplicaDriver)\b/g)).toBeNull();
});

test('each reader has a sidebar, and search and the dark theme need no other origin', async ({ page }) => {
  const faults: string[] = [];
  await page.route(
    url => !url.href.startsWith(home),
    route => {
      faults.push(route.request().url());
      return route.abort();
    },
  );
  await page.goto(home);
  for (const reader of ['Groups', 'Developers', 'Hosts', 'Teachers']) {
    await page.getByRole('link', { name: reader, exact: true }).click();
    await expect(page.locator('.VPSidebar').getByRole('link', { name: 'A guide for' })).toHaveText([
      `A guide for ${reader.toLowerCase()}`,
    ]);
  }
  await page.getByRole('switch').click();
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
  for (const [query, address] of [
    ['recovery code', /keeping-safe\.html#recovery-code/],
    ['whenDelivered', /peerloom\.space\.Class\.Space\.html#whendelivered/],
  ] as const) {
    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByRole('searchbox').fill(query);
    await page.getByRole('listbox').getByRole('link', { name: query }).first().click();
    await expect(page).toHaveURL(address);
  }
  expect(faults).toEqual([]);
});

test('everyday searches find the right page among the first three', async ({ page }) => {
  await page.goto(home);
  await page.getByRole('button', { name: 'Search' }).click();
  const results = page.getByRole('listbox').getByRole('link');
  const firstThree = () =>
    results.evaluateAll(links => links.slice(0, 3).map(link => link.getAttribute('href')));
  for (const [query, address] of Object.entries({
    export: 'export.html',
    comments: 'writing.html#comments',
    find: 'writing.html#find',
    docker: 'hosts.html#docker',
    upgrade: 'upgrading.html',
    backup: 'keeping-safe.html#backups',
    'lost phone': 'keeping-safe.html#if-you',
    'remove member': 'access.html',
    print: 'export.html',
    offline: 'groups.html#saving',
  })) {
    await page.getByRole('searchbox').fill(query);
    await expect.poll(firstThree, query).toContainEqual(expect.stringContaining(address));
  }
});

test('on a phone, pages fit the screen and the menu opens the sidebar', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  for (const path of ['', 'docs/guides/developers.html', 'docs/guides/groups.html']) {
    await page.goto(home + path, { waitUntil: 'networkidle' });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  }
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.locator('.VPSidebar').getByRole('link', { name: 'Guest links' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Guest links');
});
