/**
 * Two who are never there together, with an always-on replica between them: the real command, and
 * real browsers.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startLeashedPeer } from '../../headless/leashed.testing.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

let dataDir: string;
test.beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'peerloom-e2e-peer-'));
});
test.afterEach(async () => {
  await rm(dataDir, { recursive: true, force: true });
});

const pillOf = async (writer: Writer) => (await writer.status()).pill;

test('a later visitor gets an absent author’s edits from an always-on replica that was killed in between @slow', async ({
  browser,
  server,
}) => {
  const first = await browser.newContext();
  const ana = await Writer.open(first, server.url, 'Ana');
  const link = await ana.shareLink();
  let peer = await startLeashedPeer(link, dataDir);
  try {
    await ana.append('Written while nobody else was there.');
    // Counted in devices: hers, and the one that stays.
    await expect.poll(() => pillOf(ana)).toMatchObject({ type: 'together', holding: 2, known: 2 });
    // A process keeps what it has; a browser makes no promise unless it is asked.
    await ana.openPill();
    await expect(ana.page.getByRole('dialog', { name: 'Where your work is' })).toContainText(
      'One other copy is protected from being cleared.',
    );
    const wrote = await ana.text();
    expect(wrote).toContain('Written while nobody else was there.');
    await first.close();
    // What it has acknowledged is on its disk.
    await peer.end('SIGKILL');

    peer = await startLeashedPeer(link, dataDir);
    const second = await browser.newContext();
    const bo = await Writer.open(second, link, 'Bo');
    await expect.poll(() => bo.text()).toBe(wrote);
    await bo.append(' And read.');
    // Ana's device is known of, and away.
    await expect.poll(() => pillOf(bo)).toMatchObject({ type: 'together', holding: 2, known: 3 });
    expect(bo.errors).toEqual([]);
    const both = await bo.text();
    await second.close();
    expect(await peer.end('SIGTERM')).toBe(0);

    peer = await startLeashedPeer(link, dataDir);
    const eve = await Writer.open(await browser.newContext(), link, 'Eve');
    await expect.poll(() => eve.text()).toBe(both);
  } finally {
    await peer.end('SIGKILL');
  }
});
