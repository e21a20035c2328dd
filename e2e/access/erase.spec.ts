/** Erasing history through the screens, and beside other tabs and an always-on copy. */
import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { spaceKeysOf } from '../../src/base/space-keys.ts';
import { mailboxKeysOf, fileMailboxKeysOf } from '../../src/services/mailbox/keys.ts';
import { markedIn, markedInFolder } from '../../src/space/erasure/marked.testing.ts';
import { invitationOf } from '../../src/space/link.ts';
import { nobleCrypto } from '../../src/base/crypto.ts';
import { button, come, notice, unfold } from './access-screens.ts';
import { axeSource, faultsOf } from '../support/axe.ts';
import { linkOf, lockWithout, accessStateOf } from './rotation.ts';
import { expect, test } from '../support/test.ts';
import { PeerProcess } from '../storage/vault-process.ts';
import { Writer } from '../support/writer.ts';

const secret = 'hunter2';
const soon = { timeout: 60_000 };

/** Every database of the profile, and its local and session storage. */
const storageOf = ({ page }: Writer): Promise<string> =>
  page.evaluate(async () => {
    const resultOf = <T>(request: IDBRequest<T>) =>
      new Promise<T>(resolve => request.addEventListener('success', () => resolve(request.result)));
    const all: unknown[] = [localStorage, sessionStorage];
    for (const { name = '' } of await indexedDB.databases()) {
      const database = await resultOf(indexedDB.open(name));
      for (const store of database.objectStoreNames)
        all.push(await resultOf(database.transaction(store).objectStore(store).getAll()));
      database.close();
    }
    const blobs: Promise<string>[] = [];
    const json = JSON.stringify(all, (_, value: unknown) => {
      if (value instanceof Blob) return blobs.push(value.text());
      return value instanceof Uint8Array || value instanceof ArrayBuffer
        ? new TextDecoder().decode(value)
        : value;
    });
    return json + (await Promise.all(blobs)).join();
  });
const hasSecret = async (writer: Writer): Promise<boolean> => (await storageOf(writer)).includes(secret);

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
  await unfold(admin.page, 'Advanced');
  await button(admin, 'Erase history…').click();
  await expect(page.getByRole('dialog')).toContainText(/backups.*removed devices.*server/);
  await page.evaluate(axeSource);
  expect(await faultsOf(page, 'Erase history')).toEqual([]);
  await button(admin, 'Erase history').click();
  await expect(notice(admin)).toContainText('You erased the history', soon);
  await page.evaluate(to => (location.hash = to), hash);
  await expect(admin.editor).toBeVisible();
}

for (const [screen, width, tag] of [
  ['a laptop', 1280, ['@rest']],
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

test('a comment and a picture stay, without the password that stood beside them @slow', async ({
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
  'a second tab and an always-on copy also follow an erasure of history',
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
      await expect.poll(async () => (await accessStateOf(ana))?.lock?.erasure?.unmoved).toEqual([]);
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

test('[ERASE20] [ERASE21] what was quoted, cached or attached leaves every screen, browser, folder and mailbox @slow', async ({
  browser,
  startServer,
}, { outputDir }) => {
  test.slow();
  await mkdir(outputDir, { recursive: true });
  const mailboxes = join(outputDir, 'mailboxes');
  const ana = await come(browser, (await startServer(['--mailboxes', mailboxes])).url, 'Ana');
  await ana.page.evaluate('peerloom.session.loadMailbox().then(() => peerloom.session.mailbox.setOn(true))');
  await ana.append('zebraTITL');
  const link = await linkOf(ana, 'edit');
  const peer = new PeerProcess('--link', link, '--data', join(outputDir, 'peer'));
  const comment = async ({ page, editor }: Writer, text: string, isSent = true): Promise<void> => {
    await editor.press('ControlOrMeta+a');
    await page.keyboard.press('Shift+F2');
    await page.getByRole('textbox', { name: 'Your comment' }).fill(text);
    if (isSent) await page.keyboard.press('ControlOrMeta+Enter');
  };
  try {
    const bo = await come(browser, link, 'Bo');
    await bo.shows('zebraTITL');
    await bo.beside('People');
    await ana.page.keyboard.insertText('\nThe door opens with zebraDOOR.');
    await comment(ana, '@Bo zebraNEWS');
    await ana.page.evaluate(async () => {
      const files = await globalThis.peerloom?.session.files();
      await files?.add(new Blob(['zebraFILE']), { name: 'zebraNAME.txt' });
    });
    await expect
      .poll(() => bo.page.evaluate(() => JSON.stringify(localStorage)), soon)
      .toContain('zebraNEWS');
    await expect.poll(async () => markedIn(await storageOf(bo)), soon).toHaveLength(5);
    await expect.poll(() => markedInFolder(join(outputDir, 'peer')), soon).toHaveLength(5);
    await bo.switchNetwork(false);
    await comment(bo, 'Should this be here?');
    await comment(bo, 'Unsent', false);
    await bo.kept();

    await ana.beside('Comments');
    await ana.page
      .getByRole('tabpanel')
      .getByRole('button', { name: /^Delete/ })
      .click();
    await ana.page.evaluate(async () => (await globalThis.peerloom?.session.files())?.list()[0]?.delete());
    await ana.editor.press('ControlOrMeta+a');
    await ana.page.keyboard.insertText('Choir');
    await erase(ana);
    await bo.switchNetwork(true);
    await expect(notice(bo)).toContainText('Ana erased the history', soon);
    await expect.poll(async () => (await accessStateOf(ana))?.lock?.erasure?.unmoved, soon).toEqual([]);
    const reader = await Writer.open(await browser.newContext(), await linkOf(ana, 'read'));
    await reader.beside('Comments');
    await expect(reader.page.getByRole('tabpanel')).toContainText('Should this be here?');
    for (const one of [ana, bo, reader]) {
      const shown = async () => markedIn(await one.page.locator('body').ariaSnapshot());
      await one.beside('People');
      for (const tab of await one.page.getByRole('tab').all()) {
        await tab.click();
        expect(await shown()).toEqual([]);
      }
      for (const [hash, name] of [
        ['#/home', 'Spaces'],
        ['#/settings', 'Settings'],
      ] as const) {
        await one.page.evaluate(to => (location.hash = to), hash);
        await expect(one.page.getByRole('heading', { name, exact: true }).first()).toBeVisible();
        expect(await shown()).toEqual([]);
      }
      await expect.poll(async () => markedIn(await storageOf(one))).toEqual([]);
    }
    await expect.poll(() => markedInFolder(outputDir)).toEqual([]);
    // The host's files are encrypted, and the old link opens these. Only access lists, the keeper's
    // empty part and one-byte placeholders may be left.
    const old = mailboxKeysOf(nobleCrypto, spaceKeysOf(nobleCrypto, invitationOf(link).secret).storage);
    for (const { name } of [old, fileMailboxKeysOf(nobleCrypto, old)])
      await expect
        .poll(
          async () =>
            (await readdir(join(mailboxes, name))).filter(part => !/(\.lock|-[01]\.part)$/.test(part)),
          soon,
        )
        .toEqual([]);
  } finally {
    await peer.end('SIGTERM');
  }
});

test('[READER3] [READER7] a reader’s disk has nothing that was reworded or deleted on the screens, without an erasure @rest', async ({
  browser,
  server,
}) => {
  const ana = await come(browser, server.url, 'Ana');
  const { page, editor } = ana;
  await lockWithout(ana, [], true);
  await linkOf(ana, 'read');
  await editor.press('ControlOrMeta+a');
  await page.keyboard.type('Minutes\n## zebraHEAD');
  await page.keyboard.press('Shift+Home');
  await page.keyboard.press('Shift+F2');
  await page.getByRole('textbox', { name: 'Your comment' }).fill('Reword it');
  await page.keyboard.press('ControlOrMeta+Enter');
  await editor.press('ControlOrMeta+End');
  await page.keyboard.type('\nThe fee stays.');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('End');
  for (const _ of 'zebraHEAD') await page.keyboard.press('Backspace');
  await page.keyboard.type('Finances');
  await editor.press('ControlOrMeta+End');
  const formerSlugs = () =>
    page.evaluate(() => {
      const { session } = globalThis.peerloom!;
      return session.valuesOf(session.firstPage).document.map('former-slugs').keys();
    });
  await expect.poll(formerSlugs).not.toEqual([]);
  expect(await storageOf(ana)).toContain('zebraHEAD');
  await button(ana, 'Share').click();
  await page.getByRole('radio', { name: 'Can read' }).click();
  const link = await page.getByRole('textbox', { name: 'Invitation link' }).inputValue();
  const reader = await Writer.open(await browser.newContext(), link);
  await expect(reader.page.getByRole('article')).toContainText('Finances');
  await expect.poll(() => storageOf(reader)).toContain('Reword it');
  expect(await storageOf(reader)).not.toMatch(/zebra/i);
});

test('[ERASE22] erasing lists the files that no document links, and takes only the ticked ones @slow', async ({
  browser,
  server,
}, { outputDir }) => {
  const ana = await Writer.open(
    await browser.newContext({ viewport: { width: 390, height: 800 } }),
    server.url,
    'Ana',
  );
  const { page } = ana;
  await page.evaluate(async () => {
    const { session } = globalThis.peerloom!;
    const files = await session.files();
    const { id } = await files.add(new Blob(['map']), { name: 'Map.txt' });
    await files.add(new Blob(['zebraFILE']), { name: 'zebraNAME.txt' });
    await files.add(new Blob(['rules']), { name: 'Rules.txt' });
    session.page.edit([{ from: 0, to: 0, insert: `Choir\n\n[Map.txt](peerloom:file/${id})` }]);
    location.hash = '#/settings';
  });
  await unfold(ana.page, 'Advanced');
  await button(ana, 'Erase history…').click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('These files stay');
  await expect(dialog.locator('label')).toHaveText(['Erase Rules.txt', 'Erase zebraNAME.txt']);
  await dialog.getByLabel('Erase zebraNAME.txt').check();
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: join(outputDir, `${colorScheme}.png`), animations: 'disabled' });
  }
  await button(ana, 'Erase history').click();
  await expect(notice(ana)).toContainText('You erased the history', soon);
  const names = await page.evaluate(async () =>
    (await globalThis.peerloom!.session.files()).list().map(({ name }) => name),
  );
  expect(names.sort()).toEqual(['Map.txt', 'Rules.txt']);
  await expect.poll(async () => markedIn(await storageOf(ana))).toEqual([]);
});
