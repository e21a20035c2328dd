/** Erasing history through the screens, and beside other tabs, an always-on copy and a released version. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { createSignalingServer } from '../signaling-server/server.ts';
import { button, come, notice } from './access-screens.ts';
import { axeSource, faultsOf } from './axe.ts';
import { deviceOf, linkOf, lockStateOf, lockWithout, worksUnder } from './locked.ts';
import { releasedPath } from './released/unpack.ts';
import { freePort } from './server.ts';
import { expect, test } from './test.ts';
import { PeerProcess } from './vault-process.ts';
import { Writer } from './writer.ts';

const secret = 'hunter2';
const soon = { timeout: 60_000 };

/** Searches every database of the profile, and its local and session storage. */
const hasSecret = ({ page }: Writer): Promise<boolean> =>
  page.evaluate(async word => {
    const resultOf = <T>(request: IDBRequest<T>) =>
      new Promise<T>(resolve => request.addEventListener('success', () => resolve(request.result)));
    const all: unknown[] = [localStorage, sessionStorage];
    for (const { name = '' } of await indexedDB.databases()) {
      const database = await resultOf(indexedDB.open(name));
      for (const store of database.objectStoreNames)
        all.push(await resultOf(database.transaction(store).objectStore(store).getAll()));
      database.close();
    }
    return JSON.stringify(all, (_, value: unknown) =>
      value instanceof Uint8Array ? new TextDecoder().decode(value) : value,
    ).includes(word);
  }, secret);

async function pasteAndDelete(writer: Writer, witness: Writer): Promise<void> {
  await writer.append(' ');
  await writer.page.keyboard.insertText(secret);
  await expect.poll(() => hasSecret(witness)).toBe(true);
  for (let keys = 0; keys <= secret.length; keys++) await writer.page.keyboard.press('Shift+ArrowLeft');
  await writer.page.keyboard.press('Backspace');
}
async function erase(admin: Writer): Promise<void> {
  const { page } = admin;
  const hash = await page.evaluate(() => location.hash);
  await page.evaluate(() => (location.hash = '#/settings'));
  await button(admin, 'Erase history…').click();
  await expect(page.getByRole('dialog')).toContainText(/backups.*removed devices.*mailbox/);
  await page.evaluate(axeSource);
  expect(await faultsOf(page, 'Erase history')).toEqual([]);
  await button(admin, 'Erase history').click();
  await expect(notice(admin)).toContainText('You erased the history', soon);
  await page.evaluate(to => (location.hash = to), hash);
  await expect(admin.editor).toBeVisible();
}

for (const [screen, width, tag] of [
  ['a laptop', 1280, ['@core']],
  ['a phone', 390, ['@slow']],
] as const)
  test(
    `on ${screen}, an admin erases a password, and a member who was away loses nothing`,
    { tag: [...tag] },
    async ({ browser, server }) => {
      const ana = await Writer.open(
        await browser.newContext({ viewport: { width, height: 800 } }),
        server.url,
        'Ana',
      );
      await ana.type('Choir');
      const bo = await come(browser, await linkOf(ana, 'edit'), 'Bo');
      await pasteAndDelete(ana, bo);
      await bo.switchNetwork(false);
      await bo.append(' on Friday');
      await bo.kept();
      await erase(ana);
      await ana.beside('People');
      const unmoved = ana.page.getByRole('tabpanel').getByText('May still have the erased history: Bo.');
      await expect(unmoved).toBeVisible();
      await bo.switchNetwork(true);
      await expect(notice(bo)).toContainText('Ana erased the history', soon);
      await expect(unmoved).toBeHidden();
      const reader = await Writer.open(await browser.newContext(), await linkOf(ana, 'read'));
      for (const one of [ana, bo, reader]) {
        await expect.poll(() => one.text()).toBe('Choir on Friday');
        await one.whole();
        expect(await hasSecret(one)).toBe(false);
      }
      await bo.beside('History');
      await bo.page.getByRole('slider').press('ArrowLeft');
      expect([ana, bo, reader].flatMap(({ errors }) => errors)).toEqual([]);
    },
  );

test('a comment and a picture stay, without the password that stood beside them', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const { keyboard } = ana.page;
  await ana.type(`Ferry ${secret}`);
  await keyboard.press('Home');
  await keyboard.press('Shift+F2');
  await ana.page.getByRole('textbox', { name: 'Your comment' }).fill('Which one?');
  await keyboard.press('ControlOrMeta+Enter');
  await expect.poll(() => hasSecret(ana)).toBe(true);
  await keyboard.press('End');
  for (let keys = 0; keys <= secret.length; keys++) await keyboard.press('Backspace');
  await keyboard.press('Enter');
  await ana.editor.evaluate(async editor => {
    const [canvas, clipboardData] = [new OffscreenCanvas(40, 30), new DataTransfer()];
    canvas.getContext('2d')?.fillRect(0, 0, 40, 30);
    clipboardData.items.add(new File([await canvas.convertToBlob()], 'Pier.png', { type: 'image/png' }));
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });
  await expect.poll(() => ana.text()).toContain('peerloom:');
  await erase(ana);
  const bo = await come(browser, await linkOf(ana, 'edit'), 'Bo');
  await expect(bo.page.getByRole('img', { name: 'Pier' })).toHaveJSProperty('naturalWidth', 40);
  await bo.page.locator('.cm-comment', { hasText: 'Ferry' }).click();
  await expect(bo.page.getByRole('tabpanel')).toContainText('Which one?');
  expect([await hasSecret(ana), await hasSecret(bo)]).toEqual([false, false]);
});

test(
  'a second tab and an always-on copy move too',
  { tag: '@slow' },
  async ({ browser, server }, { outputDir }) => {
    await mkdir(outputDir, { recursive: true });
    const ana = await come(browser, server.url, 'Ana');
    await ana.type('Choir');
    const link = await linkOf(ana, 'edit');
    const peer = new PeerProcess('--link', link, '--data', join(outputDir, 'peer'));
    try {
      const second = await Writer.open(ana.page.context(), link);
      await ana.connectedTo(2);
      await expect.poll(async () => (await ana.status()).devices).toHaveLength(1);
      await pasteAndDelete(ana, second);
      await second.switchNetwork(false);
      await second.append(' sings');
      await erase(ana);
      await peer.says('history was erased');
      await expect(notice(second)).toContainText('You erased the history', soon);
      await expect.poll(async () => (await lockStateOf(ana))?.lock?.erasure?.unmoved).toEqual([]);
      await ana.shows('Choir sings');
      await expect.poll(async () => (await ana.status()).pill, soon).toMatchObject({ holding: 2, known: 2 });
      expect([await hasSecret(ana), await hasSecret(second)]).toEqual([false, false]);
      const reading = await linkOf(ana, 'read');
      await ana.page.context().close();
      const reader = await Writer.open(await browser.newContext(), reading);
      await expect.poll(() => reader.text()).toBe('Choir sings');
      await reader.whole();
      expect(await hasSecret(reader)).toBe(false);
    } finally {
      await peer.end('SIGTERM');
    }
  },
);

for (const change of ['an erasure', 'a lock by another admin'])
  test(
    `after ${change}, a released tab asks to be reloaded, and loses nothing`,
    { tag: '@slow' },
    async ({ browser, startServer }) => {
      const [port, earlierPort] = [await freePort(), await freePort()];
      const [url, earlierUrl] = [
        `http://localhost:${String(port)}`,
        `http://localhost:${String(earlierPort)}`,
      ];
      await startServer(['--origin', url, '--origin', earlierUrl], port);
      const serve = (distDir: string) =>
        createSignalingServer({
          distDir,
          port: earlierPort,
          also: [url.replace('http', 'ws')],
        });
      let app = await serve(releasedPath('c81ba9bf', 'app'));
      try {
        const ana = await come(browser, url, 'Ana');
        await ana.type('Choir');
        const link = await linkOf(ana, 'edit');
        const before = await Writer.open(
          await browser.newContext({ serviceWorkers: 'block' }),
          `${earlierUrl}/s${new URL(link).hash}`,
          'Before',
        );
        await pasteAndDelete(ana, before);
        if (change === 'an erasure') await erase(ana);
        else {
          const bo = await come(browser, link, 'Bo');
          await expect.poll(async () => (await ana.status()).devices).toHaveLength(2);
          await worksUnder(bo, await lockWithout(ana, []));
          await bo.connectedTo(2);
          await ana.page.evaluate(
            async id => id && (await globalThis.peerloom?.session.locks())?.addAdmin(id),
            await deviceOf(bo),
          );
          await expect.poll(async () => (await lockStateOf(bo))?.admins?.length).toBe(2);
          await bo.connectedTo(2);
          await lockWithout(bo, []);
        }
        await expect(
          before.page.getByRole('link', { name: 'Reload: access to this space has changed' }),
        ).toBeVisible();
        await before.append(' on Friday');
        await before.kept();
        await app.close();
        app = await serve(join(import.meta.dirname, '..', 'dist'));
        await before.page.reload();
        await expect(ana.editor).toHaveText('Choir on Friday', soon);
        await expect(notice(before)).toContainText(change === 'an erasure' ? 'Ana erased' : 'Bo changed');
        expect(await hasSecret(before)).toBe(change !== 'an erasure');
      } finally {
        await app.close();
      }
    },
  );
