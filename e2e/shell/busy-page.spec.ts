/** On a slow device, keys and frames leave a page no time to read what its Worker answers. */
import type { SpaceSession } from '../../src/app/session/space-session.ts';
import { expect, test } from '../support/test.ts';
import { Writer, allEqual } from '../support/writer.ts';

test('[SYNC132] each letter is stored and sent while the page receives no answer from its Worker @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('Plan: ');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await allEqual([ana, bo], text => text === 'Plan: ');
  await ana.append('a');
  await allEqual([ana, bo], text => text === 'Plan: a');

  // One task writes the letters, and a dialog keeps it from ending.
  const asked = ana.page.waitForEvent('dialog');
  const written = ana.page.evaluate(async () => {
    const { session } = (globalThis as unknown as { peerloom: { session: SpaceSession } }).peerloom;
    while (session.status().keeping.type !== 'kept') await new Promise(resolve => setTimeout(resolve, 10));
    for (const insert of ' ferry') {
      // Each letter changes the title, and the page begins to store it in the list of spaces.
      const name = session.page.text();
      session.storePosition({ lastDocument: session.firstPage, name, documents: 1, recent: [] });
      session.page.replace(name.length, name.length, insert);
      for (const untilMs = performance.now() + 60; performance.now() < untilMs;);
    }
    alert('busy');
  });
  const dialog = await asked;
  await expect(bo.editor).toHaveText('Plan: a ferry');
  await dialog.dismiss();
  await written;

  await bo.page.close();
  await ana.page.reload();
  await expect(ana.editor).toHaveText('Plan: a ferry');
});
