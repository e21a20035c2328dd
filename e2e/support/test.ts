/** Playwright's `test`, with fixtures that start the server, check pages for errors, and clean up. */
import { test as base } from '@playwright/test';
import { watchBrowser } from './browsers.ts';
import { takeUnexpectedErrors } from './page-errors.ts';
import { AppServer } from './server.ts';
import { whyMissing, type Program } from '../../scripts/programs.mjs';
import { providePeers } from '../../src/playwright/fixture.ts';
import type { Peers } from '../../src/playwright/peers.ts';

export { expect } from '@playwright/test';

export type StartServer = (args?: readonly string[], port?: number) => Promise<AppServer>;

interface Fixtures {
  /** A server with default options, for this test alone. */
  server: AppServer;
  /** Starts a server with command-line `args`, on a free port by default. It stops with the test. */
  startServer: StartServer;
  /** The server of a plain `npm start`, which offers mailboxes. */
  plainServer: AppServer;
  /** The package's fixture, on `server`. The app does not call `openSpace`, so open a link for further peers. */
  peers: Peers;
  closeContexts: undefined;
  noPageErrors: undefined;
}

export const test = base.extend<Fixtures>({
  browser: [({ browser }, use) => use(watchBrowser(browser)), { scope: 'worker' }],
  // It is set up first, and so checks last, when all pages have closed.
  noPageErrors: [
    async ({}, use) => {
      await use(undefined);
      base.expect(takeUnexpectedErrors(), 'uncaught errors in pages').toEqual([]);
    },
    { auto: true },
  ],
  startServer: async ({}, use) => {
    const servers: AppServer[] = [];
    await use(async (args, port) => {
      const server = await AppServer.start(args, port);
      servers.push(server);
      return server;
    });
    await Promise.all(servers.map(server => server.stop()));
  },
  server: async ({ startServer }, use) => use(await startServer()),
  peers: ({ browser, server }, use, info) => providePeers({ browser, server, timeoutMs: 60_000 }, use, info),
  plainServer: async ({}, use, info) => {
    const server = await AppServer.plain(info.outputPath('mailboxes'));
    await use(server);
    await server.stop();
  },
  // Playwright closes only the context that it made. The pages of the others would keep dialling a
  // server that is gone, and slow down every later test.
  closeContexts: [
    async ({ browser }, use) => {
      await use(undefined);
      await Promise.all(browser.contexts().map(context => context.close()));
    },
    { auto: true },
  ],
});

/** Skips the running test, with the reason, unless these programs are installed. */
export function needs(...programs: readonly Program[]): void {
  const reason = whyMissing(...programs);
  test.skip(reason !== undefined, reason);
}
