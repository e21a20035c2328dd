/** People who type at the same time (docs/testing.md), in browsers of their own and in real time. */
import { runScenario } from '../src/app/testing/random-user/run-scenario.ts';
import { realPeers } from './random-user/real-peers.ts';
import { expect, test } from './test.ts';
import { createSignalingServer } from '../signaling-server/server.ts';
import { releasedPath } from './released/unpack.ts';
import { freePort } from './server.ts';
import { Writer, allEqual } from './writer.ts';

for (let seed = 1; seed <= 20; seed++)
  test(
    `what people type at the same time stays whole, with seed ${String(seed)}`,
    { tag: '@slow' },
    async ({ browser, server }) => {
      test.setTimeout(600_000);
      expect(await runScenario(realPeers(browser, server.url), seed)).toBeUndefined();
    },
  );

test(
  'beside a tab of 1.2.0, copies converge and repairs come to rest',
  { tag: '@slow' },
  async ({ browser, startServer }) => {
    const port = await freePort();
    const oldPort = await freePort();
    const url = `http://localhost:${String(port)}`;
    const oldUrl = `http://localhost:${String(oldPort)}`;
    await startServer(['--origin', url, '--origin', oldUrl], port);
    const app = await createSignalingServer({
      distDir: releasedPath('faf9f73f', 'app'),
      port: oldPort,
      also: [url.replace('http', 'ws')],
    });
    try {
      const text = 'Pay 120\n\nWho: tbd\n\n- Food';
      const old = await Writer.open(await browser.newContext(), oldUrl, 'Ana');
      await old.page.keyboard.insertText(text);
      const { hash } = new URL(await old.shareLink());
      const today = await Writer.open(await browser.newContext(), `${url}/s${hash}`, 'Bo');
      const writers = [old, today];
      await allEqual(writers, now => now === text);
      await today.switchNetwork(false);
      for (const [{ page, editor }, amount, who, end] of [
        [old, '150', 'Ana calls', '\nRope'],
        [today, '180', 'ask Bo', ' for ten'],
      ] as const) {
        for (const [line, words] of [
          ['Pay', amount],
          ['Who', who],
        ] as const) {
          await editor.getByText(line).click();
          for (const key of ['End', 'Backspace', 'Backspace', 'Backspace']) await page.keyboard.press(key);
          await page.keyboard.type(words);
        }
        await page.keyboard.press('ControlOrMeta+End');
        await page.keyboard.type(end);
      }
      await today.switchNetwork(true);
      const lengths = () =>
        Promise.all(
          writers.map(({ page }) => page.evaluate(() => peerloom?.session.replica.delivered.length)),
        );
      await allEqual(writers, now => /^Pay 1[58]0\n/.test(now));
      await expect(async () => {
        const before = await lengths();
        await today.page.waitForTimeout(5000);
        expect(new Set([...before, ...(await lengths())]).size).toBe(1);
      }).toPass();
      expect(await old.text()).toBe(await today.text());
      for (const words of ['150', '180', 'Ana calls', 'ask Bo', 'for ten', 'Rope'])
        await expect(today.editor).toContainText(words);
      expect(writers.flatMap(({ errors }) => errors)).toEqual([]);
    } finally {
      await app.close();
    }
  },
);
