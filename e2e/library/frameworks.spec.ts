/** The packed library in Next.js, in Vue, under hot reloads and over plain http, without configuration. */
import { execFile, spawn } from 'node:child_process';
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { promisify } from 'node:util';
import type { Page } from '@playwright/test';
import { createServer } from 'vite';
import { killTree } from '../../scripts/kill-tree.mjs';
import { FRAMEWORKS } from '../../scripts/programs.mjs';
import { packedProject } from './packed-project.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import { expect, needs, test } from '../support/test.ts';

const runFile = promisify(execFile);
let project: Awaited<ReturnType<typeof packedProject>>;

test.describe.configure({ timeout: 600_000 });
test.beforeAll(async () => {
  test.setTimeout(600_000);
  project = await packedProject(undefined, ['classic-level', 'node-datachannel']);
  rmSync(join(project.root, 'tsconfig.json'));
});
test.afterAll(() => {
  rmSync(project.folder, { recursive: true, force: true });
  // Vite sets it. Other files' builds expect it unset.
  delete process.env.NODE_ENV;
});

function write(name: string, text: string): void {
  mkdirSync(dirname(join(project.root, name)), { recursive: true });
  writeFileSync(join(project.root, name), text);
}

for (const bundler of ['turbopack', 'webpack'])
  test(
    `Next.js builds with ${bundler}, and opens a space in a client component and in a route`,
    { tag: '@slow' },
    async ({ page }) => {
      needs('frameworks');
      // Copied, since Turbopack follows no link out of the project.
      cpSync(join(FRAMEWORKS, 'node_modules'), join(project.root, 'node_modules'), {
        recursive: true,
        filter: path => !/\.(?:bin|map|d\.ts|md)$/.test(path),
      });
      write('app/layout.jsx', 'export default ({ children }) => <html><body>{children}</body></html>;');
      write(
        'app/page.jsx',
        `'use client';
      import { useEffect, useState } from 'react';
      import { joinCluster } from 'peerloom/cluster';
      import { useDocument } from 'peerloom/react';
      import { openSpace } from 'peerloom/space';
      import { openWorkspace } from 'peerloom/workspace';
      function Likes({ trip }) {
        return <button onClick={() => trip.counter('likes').add(1)}>{useDocument(trip).likes ?? 0} likes</button>;
      }
      export default function Page() {
        const [space, setSpace] = useState();
        useEffect(() => void openSpace({ instance: 'main' }).then(setSpace), []);
        Object.assign(globalThis, { joinCluster, openWorkspace });
        return space && <Likes trip={space.document('trip')} />;
      }`,
      );
      write(
        'app/seat/route.js',
        `import { openSpace } from 'peerloom/space';
      export async function GET() {
        const space = await openSpace({ folder: 'data' });
        space.page.set('Ana');
        const text = space.page.toString();
        await space.close();
        return new Response(text);
      }`,
      );
      const next = join(project.root, 'node_modules/next/dist/bin/next');
      const options = {
        cwd: project.root,
        env: { ...process.env, NODE_ENV: 'production', NEXT_TELEMETRY_DISABLED: '1' },
      };
      const { stdout, stderr } = await runFile(process.execPath, [next, 'build', `--${bundler}`], options);
      expect(stdout + stderr).not.toContain('dist-lib');

      const port = String(await freePort());
      const server = spawn(process.execPath, [next, 'start', '-H', '127.0.0.1', '-p', port], {
        ...options,
        detached: true,
        stdio: 'ignore',
      });
      try {
        await expect(() => page.goto(`http://127.0.0.1:${port}`)).toPass({ timeout: 120_000 });
        await page.getByRole('button', { name: '0 likes' }).click();
        await expect(page.getByRole('button', { name: '1 likes' })).toBeVisible();
        expect(await (await fetch(`http://127.0.0.1:${port}/seat`)).text()).toBe('Ana');
        expect(await page.pageErrors()).toEqual([]);
      } finally {
        killTree(server);
      }
    },
  );

test('a space and all that it hands out work in a ref of Vue @slow', async () => {
  needs('frameworks');
  write(
    'main.js',
    `import { createRequire } from 'node:module';
    import { joinCluster } from 'peerloom/cluster';
    import { openSpace } from 'peerloom/space';
    import { openWorkspace } from 'peerloom/workspace';
    const { isProxy, ref } = createRequire(${JSON.stringify(join(FRAMEWORKS, 'package.json'))})('vue');
    const space = ref(await openSpace({ folder: 'data', store: true, mailbox: 'if-on' })).value;
    const trip = space.document('trip');
    const workspace = await openWorkspace(space);
    const parts = [
      space, trip, workspace,
      ...['presence', 'messages', 'network', 'page', 'locks', 'files', 'store', 'mailbox'].map(name => space[name]),
      ...['list', 'map', 'counter', 'tree', 'text'].map(type => space.document('all')[type](type)),
      ...['page', 'board', 'poll', 'bookings'].map(kind => workspace.create(kind, kind)),
    ];
    ref(trip.list('items')).value.push(ref({ tags: ['tent'] }).value);
    const cluster = ref(await joinCluster(space, { name: 'a', protocol: 'raft', size: 1, member: 1 })).value;
    await cluster.put('seat', 'Ana');
    const wrapped = parts.filter(part => isProxy(ref(part).value)).map(part => part.constructor.name);
    console.log(JSON.stringify([wrapped, ref(trip.toJSON()).value, await cluster.get('seat')]));
    await space.close();`,
  );
  const { stdout } = await runFile(process.execPath, ['main.js'], { cwd: project.root });
  expect(JSON.parse(stdout)).toEqual([[], { items: [{ tags: ['tent'] }] }, 'Ana']);
});

const othersOf = (page: Page) => page.evaluate('space.presence.others().length');

test('hot reloads leave no ghost peer, and a page can still open a space twice @slow', async ({
  page,
  startServer,
}) => {
  const port = await freePort();
  const origin = `http://localhost:${String(port)}`;
  const signaling = `ws://localhost:${String((await startServer(['--origin', origin])).port)}/signal`;
  const save = (version: number): void =>
    write(
      'main.js',
      `import { openSpace } from 'peerloom/space';
      import.meta.hot.accept();
      globalThis.join = instance => openSpace({ link: globalThis.space?.link, signaling: ['${signaling}'], instance });
      globalThis.space = await join('main');
      if (!space.page.toString().includes('${String(version)}')) space.page.insert(0, '${String(version)}');
      document.body.textContent = space.page.toString();`,
    );
  write('index.html', '<!doctype html><body><script type="module" src="/main.js"></script>');
  save(1);
  const warnings: string[] = [];
  page.on('console', message => {
    if (message.text().startsWith('Peerloom:')) warnings.push(message.text());
  });
  const site = await createServer({
    root: project.root,
    configFile: false,
    logLevel: 'error',
    server: { port },
  });
  try {
    await site.listen();
    await page.goto(origin);
    await expect(page.locator('body')).toHaveText('1', { timeout: 60_000 });
    for (const text of ['21', '321', '4321'])
      // The watcher can miss a save that follows another at once.
      await expect(async () => {
        save(text.length);
        await expect(page.locator('body')).toHaveText(text, { timeout: 10_000 });
      }).toPass({ timeout: 60_000 });
    // Each opening holds a lock, so this counts ghosts without waiting for them to connect.
    const { held = [] } = await page.evaluate(() => navigator.locks.query());
    expect(held.filter(({ name = '' }) => /^peerloom\/\w+\/\d+$/.test(name))).toHaveLength(1);

    await page.evaluate(`Promise.all([join('second'), join('second'), join()]).then(() => {})`);
    await expect.poll(() => othersOf(page), { timeout: 60_000 }).toBe(2);
    expect(warnings).toEqual([]);
    await page.evaluate('join().then(() => {})');
    await expect.poll(() => othersOf(page), { timeout: 60_000 }).toBe(3);
    expect(warnings).toEqual([expect.stringContaining("instance: 'main'")]);
  } finally {
    await site.close();
  }
});

test('over plain http, the error names https @slow', async ({ page }) => {
  // Every request is answered here, and none is sent.
  await page.route('**', route => {
    const { pathname } = new URL(route.request().url());
    return pathname.endsWith('.js')
      ? route.fulfill({ path: join(project.root, 'node_modules/peerloom/dist-lib', pathname) })
      : route.fulfill({ contentType: 'text/html', body: '<!doctype html>' });
  });
  await page.goto('http://laptop.test/');
  const failure = await page.evaluate(
    `import('/space/index.js').then(({ openSpace }) => openSpace()).catch(error => error.reason + ': ' + error.message)`,
  );
  expect(failure).toMatch(/^unsupported: .*serve this page over https/);
});
