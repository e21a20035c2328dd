/** The life of the fixture `peers`, on any server. */
import type { Browser, TestInfo } from '@playwright/test';
import { Peers } from './peers.ts';
import type { Server } from './server.ts';
import { Testbed } from './testbed.ts';

export async function providePeers(
  {
    browser,
    server,
    timeoutMs,
  }: { readonly browser: Browser; readonly server: Server; readonly timeoutMs: number },
  use: (peers: Peers) => Promise<void>,
  info: TestInfo,
): Promise<void> {
  if (!(timeoutMs > 0)) throw new RangeError(`peersTimeout must be above 0; got ${String(timeoutMs)}`);
  const testbed = new Testbed(browser, server, timeoutMs);
  try {
    await use(new Peers(testbed, info));
    // An assertion that has timed out does not say why something never came.
    if (info.status !== info.expectedStatus && testbed.peers.length > 0)
      await info.attach('peers', { body: await testbed.report(), contentType: 'text/plain' });
  } finally {
    await testbed.close();
  }
}
