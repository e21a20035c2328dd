/**
 * The examples as people find them, each in two browsers, and one page that the library and the app
 * both write.
 */
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join, normalize } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { bundleLibraries } from '../scripts/build-package.mjs';
import type { Space } from '../src/space/space.ts';
import { freePort, type AppServer } from './server.ts';
import { expect, test } from './test.ts';
import { Writer } from './writer.ts';

interface Library {
  openSpace(options: { readonly link?: string; readonly signaling: readonly string[] }): Promise<Space>;
}

declare global {
  var space: Space | undefined;
}

const types: Readonly<Record<string, string>> = { '.html': 'text/html', '.js': 'text/javascript' };
const library = '/node_modules/peerloom/dist-lib/';

let built: string;
let files: Server;
let app: AppServer;

/**
 * What somebody has who has installed the package: this folder, the package in its node_modules,
 * any server for files.
 */
test.beforeAll(async () => {
  built = await mkdtemp(join(tmpdir(), 'peerloom-library-'));
  await bundleLibraries(built);
  files = createServer((request, response) => {
    const path = normalize(new URL(request.url ?? '/', 'http://localhost').pathname);
    const file = path.startsWith(library) ? join(built, path.slice(library.length)) : join('.', path);
    readFile(file).then(
      bytes => response.setHeader('content-type', types[extname(file)] ?? 'text/plain').end(bytes),
      () => response.writeHead(404).end(),
    );
  });
  await new Promise<void>(resolve => files.listen(0, '127.0.0.1', resolve));
});
test.beforeEach(async ({ startServer }) => {
  const port = await freePort();
  // Once any origin is named, the app's own has to be named too.
  app = await startServer(['--origin', origin(), '--origin', `http://localhost:${String(port)}`], port);
});
test.afterAll(async () => {
  files.close();
  files.closeAllConnections();
  await rm(built, { recursive: true, force: true });
});

const origin = () => `http://localhost:${String((files.address() as AddressInfo).port)}`;
const signaling = () => `ws://localhost:${String(app.port)}/signal`;

const wrong: string[] = [];
test.afterEach(() => {
  expect(wrong.splice(0)).toEqual([]);
});

async function openPage(browser: Browser, url: string): Promise<Page> {
  const page = await (await browser.newContext()).newPage();
  page.on('pageerror', error => wrong.push(error.message));
  await page.goto(url);
  return page;
}

/** The example in one browser, and what it has in its address in another. */
async function two(browser: Browser, example: string): Promise<[Page, Page]> {
  const ana = await openPage(browser, `${origin()}/examples/${example}.html?signaling=${signaling()}`);
  await ana.waitForURL(/#./);
  return [ana, await openPage(browser, ana.url())];
}

test('a to-do list, an editor and a drawing: what one does, the other sees', async ({ browser }) => {
  const play = {
    'to-do': async ([ana, bo]: [Page, Page]) => {
      await ana.getByLabel('What is to be done').fill('Buy milk');
      await ana.getByRole('button', { name: 'Add' }).click();
      await bo.getByLabel('Buy milk').check();
      await expect(ana.getByLabel('Buy milk')).toBeChecked();
      await expect(ana.getByRole('status')).toHaveText('Kept, on 2 of 2 devices. Others here: 1.');
      // It is kept here: nobody need be there.
      await bo.context().close();
      await ana.reload();
      await expect(ana.getByLabel('Buy milk')).toBeChecked();
    },
    editor: async ([ana, bo]: [Page, Page]) => {
      await ana.getByLabel('Your name').fill('Ana');
      await ana.getByRole('textbox').last().click();
      await ana.keyboard.type('Written by two.');
      await expect(bo.getByRole('textbox').last()).toHaveText('Written by two.');
      await expect(bo.getByRole('status')).toHaveText('With Ana');
      await expect(bo.locator('.cm-peer-caret')).toContainText('Ana');
      await bo.getByRole('textbox').last().click();
      await bo.keyboard.press('ControlOrMeta+Home');
      await bo.keyboard.type('Well! ');
      await expect(ana.getByRole('textbox').last()).toHaveText('Well! Written by two.');
      // Once for each stretch that she typed without a pause.
      await expect(async () => {
        await ana.keyboard.press('ControlOrMeta+z');
        expect(await bo.getByRole('textbox').last().innerText()).toBe('Well! ');
      }).toPass();
    },
    drawing: async ([ana, bo]: [Page, Page]) => {
      for (const [at, page] of [ana, bo].entries()) {
        await page.getByLabel('Drawing').hover({ position: { x: 50, y: 50 + 100 * at } });
        await page.mouse.down();
        await page.mouse.move(300, 200, { steps: 4 });
        await page.mouse.up();
      }
      for (const page of [ana, bo]) await expect(page.getByRole('status')).toHaveText('Strokes: 2');
      const picture = (page: Page) =>
        page.getByLabel('Drawing').evaluate(canvas => (canvas as HTMLCanvasElement).toDataURL());
      expect(await picture(ana)).toBe(await picture(bo));
    },
  };
  await Promise.all(Object.entries(play).map(async ([name, run]) => run(await two(browser, name))));
});

test('the library and the app write one page, from a link of either', async ({ browser }) => {
  const inLibrary = async (link: string | undefined): Promise<Page> => {
    // Any page of theirs will do.
    const page = await openPage(browser, `${origin()}/LICENSE`);
    await page.evaluate(
      async ([module, link, signaling]) => {
        const { openSpace } = (await import(module)) as Library;
        globalThis.space = await openSpace({ ...(link === '' ? {} : { link }), signaling: [signaling] });
      },
      [`${library}space/index.js`, link ?? '', signaling()] as const,
    );
    return page;
  };
  const text = (page: Page) => page.evaluate(() => globalThis.space?.page.toString());
  const append = (page: Page, words: string) =>
    page.evaluate(words => globalThis.space?.page.insert(globalThis.space.page.length, words), words);

  const first = await inLibrary(undefined);
  await append(first, 'Begun in the library. ');
  const link = await first.evaluate(() => globalThis.space?.link ?? '');
  expect(link.startsWith(`${app.url}/s#`)).toBe(true);
  const ana = await Writer.open(await browser.newContext(), link, 'Ana');
  await expect.poll(() => ana.text()).toBe('Begun in the library. ');
  await ana.append('Gone on with in the app.');
  await expect.poll(() => text(first)).toBe('Begun in the library. Gone on with in the app.');

  // And the other way round, with a document of the library's that the app knows nothing of and
  // passes on.
  await first.evaluate(() => globalThis.space?.document('todo').map('items').set('milk', true));
  await first.evaluate(() => globalThis.space?.close());
  await first.context().close();
  const second = await inLibrary(await ana.shareLink());
  await expect.poll(() => text(second)).toBe('Begun in the library. Gone on with in the app.');
  const milk = () => second.evaluate(() => globalThis.space?.document('todo').map('items').get('milk'));
  await expect.poll(milk).toBe(true);
  await append(second, ' And on.');
  await ana.shows('Begun in the library. Gone on with in the app. And on.');
  expect(ana.errors).toEqual([]);
});
