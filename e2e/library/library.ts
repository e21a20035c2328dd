/** What somebody has who has installed the package: this folder, the package in its node_modules, any server for files. */
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join, normalize } from 'node:path';
import type { BrowserContext, Page } from '@playwright/test';
import { bundleLibraries } from '../../scripts/build-package.mjs';
import { copyOrBuild } from '../../scripts/test/libraries.mjs';
import type { Space } from '../../src/space/space.ts';
import { freePort } from '../../scripts/test/free-port.ts';
import type { AppServer } from '../support/server.ts';
import { expect, test } from '../support/test.ts';

interface Library {
  openSpace(options: object): Promise<Space>;
}

declare global {
  var space: Space | undefined;
}

const types: Readonly<Record<string, string>> = { '.html': 'text/html', '.js': 'text/javascript' };
const library = '/node_modules/peerloom/dist-lib/';

/** Sets the hooks of a file of tests. An error in a page fails its test. */
export function useLibrary(serverArgs: () => string[] = () => []) {
  let built: string;
  let files: Server;
  let app: AppServer;
  let sparePort: number;
  const errors: string[] = [];
  const origin = () => `http://localhost:${String((files.address() as AddressInfo).port)}`;
  const signaling = () => `ws://localhost:${String(app.port)}/signal`;

  test.beforeAll(async () => {
    built = await mkdtemp(join(tmpdir(), 'peerloom-library-'));
    await copyOrBuild(built, bundleLibraries);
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
    sparePort = await freePort();
    // Once any origin is named, the app's own has to be named too.
    const origins = [origin(), ...[port, sparePort].map(one => `http://localhost:${String(one)}`)];
    app = await startServer([...origins.flatMap(one => ['--origin', one]), ...serverArgs()], port);
  });
  test.afterEach(() => {
    expect(errors.splice(0)).toEqual([]);
  });
  test.afterAll(async () => {
    files.close();
    files.closeAllConnections();
    await rm(built, { recursive: true, force: true });
  });

  async function openPage(context: BrowserContext, url: string): Promise<Page> {
    const page = await context.newPage();
    page.on('pageerror', error => errors.push(error.message));
    await page.goto(url);
    return page;
  }
  // Any page of theirs will do.
  const blankUrl = () => `${origin()}/LICENSE`;
  const entry = `${library}space/index.js`;
  return {
    blankUrl,
    entry,
    signaling,
    app: () => app,
    /** Pages from this port may use the app's signaling server. */
    sparePort: () => sparePort,
    openPage,
    exampleUrl: (name: string) => `${origin()}/examples/${name}.html?signaling=${signaling()}`,
    /** A page whose `globalThis.space` was opened with these options. */
    openSpace: async (
      context: BrowserContext,
      options: { link?: string; store?: boolean; autoReopen?: boolean } = {},
    ): Promise<Page> => {
      const page = await openPage(context, blankUrl());
      await page.evaluate(
        async ([module, options]) => {
          globalThis.space = await ((await import(module)) as Library).openSpace(options);
        },
        [entry, { ...options, signaling: [signaling()] }] as const,
      );
      return page;
    },
  };
}
