/** `peerloom/playwright`: many pages in one space, on a network that a test can break (docs/playwright.md). */
import {
  expect as playwrightExpect,
  test as base,
  type PlaywrightTestArgs,
  type PlaywrightTestOptions,
  type PlaywrightWorkerArgs,
  type PlaywrightWorkerOptions,
  type TestType,
} from '@playwright/test';
import { providePeers } from './fixture.ts';
import type { Peers } from './peers.ts';
import { TestServer } from './server.ts';

export type { Action, ChaosOptions } from './chaos/chaos.ts';
export type { FaultKind } from './chaos/schedule.ts';
export type { Fault, OpenPeersOptions, Pages, Peers } from './peers.ts';

/** What `test` adds to Playwright's fixtures and options. */
export interface PeersFixtures {
  peers: Peers;
  /** How long `peers` waits without any progress, in milliseconds. By default 15,000. */
  peersTimeout: number;
}

/**
 * Playwright's `test` with the fixture `peers`. Playwright's `mergeTests` combines it with fixtures of your own.
 *
 * @group Start here
 * @example
 * ```ts
 * import { expect, test } from 'peerloom/playwright';
 *
 * test('merges', async ({ peers }) => {
 *   const [a, b, c, d] = await peers.open(4, '/');
 *   await peers.partition([a, b], [c, d]);
 *   await a.getByRole('textbox').fill('tea');
 *   await peers.heal();
 *   await peers.sync();
 *   await expect(d.getByRole('textbox')).toHaveValue('tea');
 * });
 * ```
 */
export const test: TestType<
  PlaywrightTestArgs & PlaywrightTestOptions & PeersFixtures,
  PlaywrightWorkerArgs & PlaywrightWorkerOptions
> = base.extend<PeersFixtures>({
  peersTimeout: [15_000, { option: true }],
  peers: async ({ browser, peersTimeout }, use, info) => {
    const server = new TestServer();
    await providePeers({ browser, server, timeoutMs: peersTimeout }, use, info).finally(() => server.close());
  },
});

/** Playwright's own, so that a test needs one import. */
export const expect: typeof playwrightExpect = playwrightExpect;
