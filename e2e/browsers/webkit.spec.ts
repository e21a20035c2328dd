/** Safari's engine beside Chromium. */
import { expect, needs, test } from '../support/test.ts';
import { WebKit } from './webkit.ts';
import { Writer } from '../support/writer.ts';

test('WebKit opens a space, writes, reloads, and syncs over the relay @slow', async ({ browser, server }) => {
  needs('webkit2gtk-driver', 'xvfb');
  const bo = new WebKit();
  try {
    await bo.start();
    await bo.goto(server.url);
    await bo.append('from webkit');
    await expect.poll(() => bo.text()).toBe('from webkit');
    await bo.kept();
    await bo.reload();
    await expect.poll(() => bo.text()).toBe('from webkit');
    const link = await bo.evaluate(() => globalThis.peerloom?.session.shareLink() ?? '');
    const ana = await Writer.open(await browser.newContext(), link, 'Ana');
    await ana.shows('from webkit');
    await ana.append(' and chromium');
    await expect.poll(() => bo.text()).toBe('from webkit and chromium');
    await bo.append(' and back');
    await ana.shows('from webkit and chromium and back');
    expect(ana.errors).toEqual([]);
  } finally {
    await bo.stop();
  }
});
