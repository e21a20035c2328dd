/** On a slow device, keys and frames leave a page no time to read what its Worker answers. */
import type { SpaceSession } from '../../src/app/session/space-session.ts';
import type { Mesh } from '../../src/net/webrtc/mesh.ts';
import { expect, test } from '../support/test.ts';
import { Writer, allEqual } from '../support/writer.ts';

/**
 * A link begins as a tunnel, whose socket belongs to the page. This types and deletes a letter until the Worker
 * has sent one on a direct connection.
 */
async function untilWorkerSends(writer: Writer): Promise<void> {
  const sent = await writer.page.evaluateHandle(() => {
    const { mesh } = (globalThis as unknown as { peerloom: { session: { mesh: Mesh } } }).peerloom.session;
    const count = { frames: 0 };
    const leftOnOutbox = mesh.leftOnOutbox.bind(mesh);
    mesh.leftOnOutbox = (linkId, frame) => {
      count.frames++;
      leftOnOutbox(linkId, frame);
    };
    return count;
  });
  await expect
    .poll(async () => {
      await writer.append('x');
      await writer.page.keyboard.press('Backspace');
      return sent.evaluate(({ frames }) => frames);
    })
    .toBeGreaterThan(0);
}

test('[SYNC132] each letter is stored and sent while the page receives no answer from its Worker @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('Plan: ');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await allEqual([ana, bo], text => text === 'Plan: ');
  await untilWorkerSends(ana);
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
