/**
 * What 5d9ce444 stored of a space with two locks opens whole: a profile, an always-on folder, a
 * sealed file and a vault. Each is opened alone, so that nothing can come from another.
 */
import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { findChromium, launchArgs } from '../scripts/chromium.mjs';
import expected from './released/5d9ce444/expected.json' with { type: 'json' };
import { expect, test } from './test.ts';
import { PeerProcess } from './vault-process.ts';
import { Writer } from './writer.ts';

const released = join(import.meta.dirname, 'released', '5d9ce444');
/** The origin under which the profile has stored its data. */
const origin = 'http://localhost:18190';
const tall = { viewport: { width: 1440, height: 1200 } };

async function linkOf(kind: 'edit' | 'read' | 'keep' | 'ended-edit', url: string): Promise<string> {
  const links = await readFile(join(released, 'links.txt'), 'utf8');
  return url + String(new RegExp(`^${kind} +${origin}(\\S+)`, 'm').exec(links)?.[1]);
}
async function copyOf(name: string): Promise<string> {
  const copy = test.info().outputPath(name);
  await cp(join(released, name), copy, { recursive: true });
  return copy;
}
const open = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Documents' }).getByRole('link', { name }).click();

/** `bookings`: that version's files hold who asked for a booking, but not that it was confirmed. */
async function showsAll(writer: Writer, bookings: 'confirmed' | 'requested'): Promise<void> {
  const { page, editor } = writer;
  const main = page.getByRole('main');
  await open(page, expected.board.name);
  for (const [column = '', card = ''] of expected.board.cards)
    await expect(main.getByRole('region', { name: column, exact: true })).toContainText(card);
  await open(page, expected.poll.name);
  for (const name of expected.poll.answers) await expect(main.getByRole('button', { name })).toBeVisible();
  await open(page, expected.sheet.name);
  for (const [slot = '', says = ''] of expected.sheet[bookings]) {
    const row = main.getByRole('listitem').filter({ hasText: slot }).first();
    await expect
      .poll(async () => (await row.innerText()).replace(/\s+/g, ' ').trim())
      .toMatch(new RegExp(says));
  }
  await open(page, expected.page.name);
  const { words, never, picture, comment } = expected.page;
  for (const some of words) await expect(editor).toContainText(some);
  for (const some of never) await expect(editor).not.toContainText(some);
  await expect(editor.getByRole('img', { name: picture.name })).toHaveJSProperty(
    'naturalWidth',
    picture.width,
  );
  await expect(page.locator('.cm-comment')).toHaveText(comment.on);
  await writer.beside('Comments');
  await expect(page.getByRole('tabpanel').getByText(comment.says)).toBeVisible();
  expect(writer.errors).toEqual([]);
}

test('the founder’s profile opens, gives the same reading link, and lets a guest in', async ({
  browser,
  server,
}) => {
  const context = await chromium.launchPersistentContext(await copyOf('browser-profile'), {
    executablePath: findChromium() ?? chromium.executablePath(),
    args: [...launchArgs(), `--host-resolver-rules=MAP localhost:18190 127.0.0.1:${String(server.port)}`],
    serviceWorkers: 'block',
    ...tall,
  });
  try {
    const ana = await Writer.open(context, origin);
    await showsAll(ana, 'confirmed');
    const readLink = await ana.page.evaluate(async () =>
      (await globalThis.peerloom?.session.locks())?.link('read'),
    );
    expect(readLink).toBe(await linkOf('read', origin));
    await ana.append(' And on it goes.');
    const guest = await Writer.open(await browser.newContext(tall), await linkOf('edit', server.url));
    await expect(guest.editor).toContainText('And on it goes.');
    await guest.append(' So it does.');
    await expect(ana.editor).toContainText('So it does.');
  } finally {
    await context.close();
  }
});

test('the always-on folder opens with the link from before both locks, and serves writers and readers', async ({
  browser,
  server,
}) => {
  const link = await linkOf('ended-edit', server.url);
  const peer = new PeerProcess('--link', link, '--data', await copyOf('always-on'), '--moved');
  try {
    const { page } = await Writer.open(await browser.newContext(tall), await linkOf('read', server.url));
    for (const words of expected.page.words) await expect(page.getByRole('article')).toContainText(words);
    // No writer's tab has been here, so the always-on copy has recorded what it had decided.
    await open(page, expected.sheet.name);
    await expect(page.getByRole('main')).toContainText(/Ana, confirmed[^]*Bo, confirmed/);
    await showsAll(
      await Writer.open(await browser.newContext(tall), await linkOf('edit', server.url)),
      'confirmed',
    );
  } finally {
    await peer.end('SIGKILL');
  }
});

test('the sealed file opens with its link', async ({ browser, server }) => {
  const writer = await Writer.open(await browser.newContext(tall), await linkOf('edit', server.url));
  await writer.page.goto(`${server.url}/#/settings`);
  await writer.page.getByLabel('Restore from a file').setInputFiles(join(released, 'space.peerloom'));
  await showsAll(writer, 'requested');
});

test('the vault’s folder opens, and a new device fetches everything from it', async ({ browser, server }) => {
  const keepLink = await linkOf('keep', server.url);
  const vault = new PeerProcess('--vault', '--link', keepLink, '--data', await copyOf('vault'));
  try {
    const writer = await Writer.open(await browser.newContext(tall), await linkOf('edit', server.url));
    const { page } = writer;
    await page.getByText('Fetch from a vault…').click();
    await page.getByRole('textbox', { name: 'Keep link of the vault' }).fill(keepLink);
    await page.getByRole('button', { name: 'Fetch', exact: true }).click();
    await showsAll(writer, 'requested');
  } finally {
    await vault.end('SIGKILL');
  }
});
