/** Meeting with little of a server, or none: through peers, and by texts that people carry. */
import type { Browser, BrowserContext } from '@playwright/test';
import { signalingPath } from '../../src/net/signaling.ts';
import { expect, test } from '../support/test.ts';
import { allEqual, Writer } from '../support/writer.ts';
import { Nearby } from './nearby.ts';
import { fromBase64Url } from '../../src/base/bytes.ts';

test.use({ serviceWorkers: 'allow' });

/** A browser whose way to the signaling server can be taken away. */
async function severable(browser: Browser): Promise<{ context: BrowserContext; sever: () => Promise<void> }> {
  const context = await browser.newContext();
  const closers: (() => Promise<void>)[] = [];
  let severed = false;
  await context.routeWebSocket(new RegExp(`${signalingPath}$`), async socket => {
    if (severed) {
      await socket.close();
      return;
    }
    const there = socket.connectToServer();
    closers.push(async () => {
      await there.close();
      await socket.close();
    });
  });
  const sever = async (): Promise<void> => {
    severed = true;
    for (const close of closers) await close();
  };
  return { context, sever };
}

test(
  'a newcomer whom the server shows one peer meets the other through it',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await ana.type('Ana.');
    const link = await ana.shareLink();
    const { context, sever } = await severable(browser);
    const bo = await Writer.open(context, link, 'Bo');
    await ana.connectedTo(1);
    await sever();
    await expect.poll(async () => (await bo.status()).signaling).toBe('unreachable');

    const cy = await Writer.open(await browser.newContext(), link, 'Cy');
    for (const writer of [ana, bo, cy]) await writer.connectedTo(2);
    await expect(cy.editor).toContainText('Ana.');
    await cy.append(' Cy.');
    await allEqual([ana, bo, cy], text => text === 'Ana. Cy.');
    // Not by way of Ana: she is gone, and the two still hear each other.
    await ana.page.close();
    await bo.append(' Bo.');
    await allEqual([bo, cy], text => text === 'Ana. Cy. Bo.');
    expect([...ana.errors, ...bo.errors, ...cy.errors]).toEqual([]);
  },
);

test('with the server killed somebody joins by an offer and an answer that are pasted, and meets the rest @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('Ana.');
  const link = await ana.shareLink();
  const cyContext = await browser.newContext();
  const before = await Writer.open(cyContext, link, 'Cy');
  await before.installed();
  await before.page.close();
  const bo = await Writer.open(await browser.newContext(), link, 'Bo');
  await bo.connectedTo(1);
  // What comes later of the app must come from the browser.
  for (const writer of [ana, bo]) await writer.installed();
  await server.stop();

  const cy = await Writer.open(cyContext, server.url);
  await expect.poll(async () => (await cy.status()).signaling).toBe('unreachable');
  const [atAna, atCy] = [new Nearby(ana), new Nearby(cy)];
  for (const at of [atAna, atCy]) await at.open();
  const offer = await atAna.copy();
  expect(fromBase64Url(offer)?.length).toBeLessThanOrEqual(300);
  await atCy.paste(offer.slice(0, 12));
  await expect(atCy.dialog).toContainText('That isn’t a code for syncing, or only a part of one.');
  await atCy.paste(`  ${offer.slice(0, 100)}\n${offer.slice(100)}`);
  await expect(atCy.dialog).toContainText('Now let them scan this code.');
  await atAna.paste(await atCy.copy());
  await expect(atAna.dialog).toContainText('Synced with Cy');

  for (const writer of [ana, bo, cy]) await writer.connectedTo(2);
  await cy.page.keyboard.press('Escape');
  await expect(cy.editor).toContainText('Ana.');
  await cy.append(' Cy, without a server.');
  await allEqual([ana, bo, cy], text => text === 'Ana. Cy, without a server.');
  expect([...ana.errors, ...bo.errors, ...cy.errors]).toEqual([]);
});
