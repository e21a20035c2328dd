/**
 * A guest of a page with a long history reads it before that is here: somebody's words, on which
 * nobody writes until the log bears them out.
 */
import { expect, test } from './test.ts';
import { Writer } from './writer.ts';

/** What the guest's page showed while it was somebody's words, sampled as it opens. */
interface Looked {
  readonly text: string;
  readonly pill: string;
}
declare global {
  var looked: Looked[] | undefined;
}

test('a guest reads a long page before its history is here, and writes on it after', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  // Each of them a batch: the disk has one before the next is written.
  await ana.page.evaluate(async () => {
    const session = globalThis.peerloom?.session;
    if (session === undefined) throw new Error('the space is not open');
    for (let n = 0; n < 400; n++) {
      session.page.replace(0, 0, `Line ${String(n)} of the log.\n`);
      while (session.status().keeping.type !== 'kept') await new Promise(resolve => setTimeout(resolve, 1));
    }
  });
  const written = await ana.text();
  const link = await ana.shareLink();

  const context = await browser.newContext();
  await context.addInitScript(() => {
    globalThis.looked = [];
    const sample = () => {
      const page = globalThis.peerloom?.session.page;
      const pill = document.querySelector('ws-space')?.shadowRoot?.querySelector('ws-topbar')?.shadowRoot;
      if (page?.isPreview === true)
        globalThis.looked?.push({
          text: page.text(),
          pill: pill?.querySelector('ws-pill')?.shadowRoot?.textContent ?? '',
        });
      requestAnimationFrame(sample);
    };
    requestAnimationFrame(sample);
  });
  const bo = await Writer.open(context, link);
  await expect.poll(() => bo.text()).toBe(written);
  await expect.poll(() => bo.page.evaluate(() => globalThis.peerloom?.session.page.isPreview)).toBe(false);
  await bo.append('And Bo.');
  await expect.poll(() => ana.text()).toBe(`${written}And Bo.`);
  await expect.poll(() => bo.text()).toBe(`${written}And Bo.`);
  const looked = await bo.page.evaluate(() => globalThis.looked ?? []);
  expect(looked.length).toBeGreaterThan(0);
  expect(new Set(looked.map(({ text }) => text))).toEqual(new Set([written]));
  expect(looked.at(-1)?.pill).toMatch(/Reading.*not yet verified/s);
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});
