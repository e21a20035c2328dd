/** Writing on a phone, whose keyboard takes half of the window. */
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test('above the keyboard, the status bar makes way and the whole toolbar fits @rest', async ({
  browser,
  server,
}) => {
  const viewport = { width: 360, height: 740 };
  const ana = await Writer.open(
    await browser.newContext({ viewport, hasTouch: true, isMobile: true }),
    server.url,
  );
  await ana.type('Party\n');
  await expect(ana.pill).toBeVisible();
  await ana.page.setViewportSize({ ...viewport, height: 420 });
  await expect(ana.pill).toBeHidden();
  const toolbar = ana.page.getByRole('toolbar');
  await expect(toolbar.getByRole('button', { name: 'Redo' })).toBeVisible();
  for (const button of await toolbar.getByRole('button').all())
    await expect(button).toBeInViewport({ ratio: 0.99 });
  await ana.page.setViewportSize(viewport);
  await expect(ana.pill).toBeVisible();
});
