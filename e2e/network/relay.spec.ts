/** Links go through the server until a direct one stands. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { startLeashedPeer } from '../../headless/leashed.testing.ts';
import { Cables, whyNoFirewall } from './cables.ts';
import type { AppServer } from '../support/server.ts';
import { expect, test } from '../support/test.ts';
import { withoutWebRtc } from './without-webrtc.ts';
import { allEqual, Writer } from '../support/writer.ts';

async function doctorOf(writer: Writer): Promise<(title: string) => Locator> {
  await writer.openPill();
  await writer.page.getByRole('link', { name: 'Check the connection' }).click();
  const doctor = writer.page.getByRole('region', { name: 'Connection doctor' });
  return title => doctor.getByRole('listitem').filter({ hasText: title });
}

const routesOf = (writer: Writer): Promise<string[]> =>
  writer.page.evaluate(() =>
    [...(globalThis.peerloom?.session.network.read().links.values() ?? [])].map(
      link => link.relayed ?? 'direct',
    ),
  );

async function metric(server: AppServer, name: string): Promise<number> {
  const text = await (await fetch(`${server.url}/metrics`)).text();
  return Number(new RegExp(`^peerloom_signaling_${name} (\\d+)$`, 'm').exec(text)?.[1]);
}

test('a guest without WebRTC writes through the server, is shown so, and a cut link stays cut @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('Together.');
  const link = await ana.shareLink();
  const bo = await Writer.open(await withoutWebRtc(browser), link, 'Bo');
  await expect(bo.editor).toContainText('Together.');
  await bo.append(' Even here.');
  await allEqual([ana, bo], text => text === 'Together. Even here.');

  await ana.openNetworkView();
  await expect(ana.networkView.getByRole('rowheader', { name: 'Bo Relayed' })).toBeVisible();
  await expect(ana.networkView).toContainText('1 of 1 links connected, 1 relayed by the server.');
  await ana.switchLinks(['Bo'], false);
  await ana.append(' Unheard.');
  await bo.connectedTo(0);
  expect(await bo.text()).not.toContain('Unheard.');
  await ana.switchLinks(['Bo'], true);
  await allEqual([ana, bo], text => text === 'Together. Even here. Unheard.');

  const step = await doctorOf(bo);
  await expect(step('Ana is connected through the server: works')).toContainText('encrypted from end to end');
  await expect(step('The server can relay: works')).toBeVisible();
  expect([...ana.errors, ...bo.errors]).toEqual([]);
  await bo.page.close();
  await expect.poll(() => ana.peerStates()).toEqual([]);
});

test(
  'with the relay switched off there is no link, and the connection check says why',
  { tag: '@slow' },
  async ({ browser, startServer }) => {
    const server = await startServer(['--no-relay']);
    const ana = await Writer.open(await withoutWebRtc(browser), server.url, 'Ana');
    const bo = await (await browser.newContext()).newPage();
    await bo.goto(await ana.shareLink());
    await expect((await doctorOf(ana))('The server relays nothing')).toContainText('--no-relay');
    expect([await ana.peerStates(), await metric(server, 'frames_total')]).toEqual([[], 0]);
  },
);

test(
  'changes above the relay’s rate limit are reported as slowed, and arrive',
  { tag: '@slow' },
  async ({ browser, startServer }) => {
    const limits = ['frameBytesPerRoomBurst=800000', 'frameBytesPerRoomPerSecond=30000'];
    const server = await startServer(limits.flatMap(limit => ['--limit', limit]));
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    const bo = await Writer.open(await withoutWebRtc(browser), await ana.shareLink(), 'Bo');
    await ana.connectedTo(1);
    const step = await doctorOf(ana);
    const slowed = expect(step('The server slows the link to Bo')).toContainText('limit');
    const notice = ana.page.getByText('Changes take longer right now.');
    const noticed = expect(notice).toBeVisible();
    await ana.page.evaluate(() => {
      const words = Array.from({ length: 22_000 }, () => crypto.randomUUID());
      globalThis.peerloom?.session.page.edit([{ from: 0, to: 0, insert: words.join('\n') }]);
    });
    await Promise.all([slowed, noticed]);
    await allEqual([ana, bo], text => text.length > 800_000);
  },
);

test(
  'a browser that may make no connection gets a space from the always-on replica',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const first = await browser.newContext();
    const ana = await Writer.open(first, server.url, 'Ana');
    const link = await ana.shareLink();
    const dataDir = await mkdtemp(join(tmpdir(), 'peerloom-e2e-relay-'));
    const peer = await startLeashedPeer(link, dataDir);
    try {
      await ana.append('Kept for the office.');
      await expect
        .poll(async () => (await ana.status()).pill)
        .toMatchObject({ type: 'together', holding: 2 });
      await first.close();
      const bo = await Writer.open(await withoutWebRtc(browser, 'forbidden'), link, 'Bo');
      await expect(bo.editor).toContainText('Kept for the office.');
      await bo.append(' Read.');
      await expect.poll(async () => (await bo.status()).pill).toMatchObject({ type: 'together', holding: 2 });
      expect([await routesOf(bo), bo.errors]).toEqual([['relayed'], []]);
      expect(await peer.end('SIGTERM')).toBe(0);
    } finally {
      await peer.end('SIGKILL');
      await rm(dataDir, { recursive: true, force: true });
    }
  },
);

for (const [how, moves] of [
  ['moves to an open network', true],
  ['has its firewall opened', false],
] as const) {
  test(
    `with UDP dropped two peers write over the relay; one ${how}, the link becomes direct, and nothing is lost or doubled`,
    { tag: '@slow', lock: '-exclusive-' },
    async ({ server }) => {
      const without = whyNoFirewall();
      test.skip(without !== undefined, without);
      const cables = new Cables();
      try {
        const origin = `http://${cables.address}:${String(server.port)}`;
        const [home, office] = [await cables.host(origin), await cables.host(origin)];
        office.dropUdp();
        const ana = await Writer.open(await home.browser.newContext(), origin, 'Ana');
        await ana.type('|');
        const bo = await Writer.open(await office.browser.newContext(), await ana.shareLink(), 'Bo');
        await expect(bo.editor).toContainText('|');
        await bo.editor.focus();
        await bo.page.keyboard.press('ControlOrMeta+Home');
        await ana.append('');

        // Both type all the time, each on one side of the bar.
        let rounds = 0;
        const write = async (): Promise<string> => {
          rounds++;
          await Promise.all([ana.type(` a${String(rounds)}`), bo.type(`b${String(rounds)} `)]);
          return [await routesOf(ana), await routesOf(bo)].join();
        };
        const written = (text: string): boolean => {
          const numbers = Array.from({ length: rounds }, (_, at) => String(at + 1));
          return text === `${numbers.map(n => `b${n} `).join('')}|${numbers.map(n => ` a${n}`).join('')}`;
        };
        for (let round = 0; round < 5; round++) expect(await write()).toBe('relayed,relayed');
        await allEqual([ana, bo], written);

        office.passUdp();
        if (moves) office.move();
        await expect.poll(write, { intervals: [20], timeout: 120_000 }).toBe('direct,direct');
        const frames = await metric(server, 'frames_total');
        await write();
        await allEqual([ana, bo], written);
        expect(await metric(server, 'frames_total')).toBe(frames);
        test.info().annotations.push({ type: 'written', description: `${String(rounds)} words each` });
      } finally {
        await cables.close();
      }
    },
  );
}

test('a browser with WebRTC switched off founds a space, and joins one @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await withoutWebRtc(browser, 'absent'), server.url, 'Ana');
  await ana.type('Club notes.');
  const bo = await Writer.open(await withoutWebRtc(browser, 'absent'), await ana.shareLink(), 'Bo');
  await expect(bo.editor).toContainText('Club notes.');
  await bo.append(' Read.');
  await allEqual([ana, bo], text => text === 'Club notes. Read.');
});
