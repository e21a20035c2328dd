/**
 * What releases stored of a space with two locks opens whole: a profile, an always-on folder, a
 * sealed file, a vault and mailboxes. Each is opened alone, so that nothing can come from another.
 */
import { createHash } from 'node:crypto';
import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { findChromium, launchArgs } from '../scripts/chromium.mjs';
import of5d9ce444 from './released/5d9ce444/expected.json' with { type: 'json' };
import ofC81ba9bf from './released/c81ba9bf/expected.json' with { type: 'json' };
import { expect, test } from './test.ts';
import { PeerProcess } from './vault-process.ts';
import { Writer } from './writer.ts';

/** `origin`: under which the profile has stored its data. */
const releases = [
  { commit: '5d9ce444', origin: 'http://localhost:18190', expected: of5d9ce444, hasMailboxes: false },
  { commit: 'c81ba9bf', origin: 'http://localhost:18191', expected: ofC81ba9bf, hasMailboxes: true },
];
type Expected = (typeof releases)[number]['expected'];

const tall = { viewport: { width: 1440, height: 1200 } };
const open = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Documents' }).getByRole('link', { name }).click();

/** `bookings`: the files of 5d9ce444 hold who asked for a booking, but not that it was confirmed. */
async function showsDocuments(
  writer: Writer,
  expected: Expected,
  bookings: 'confirmed' | 'requested',
): Promise<void> {
  const { page, editor } = writer;
  const main = page.getByRole('main');
  if ('typed' in expected) await showsLaterFeatures(page, expected);
  await open(page, expected.board.name);
  for (const [column = '', card = ''] of expected.board.cards)
    await expect(main.getByRole('region', { name: column, exact: true })).toContainText(card);
  await open(page, expected.poll.name);
  for (const name of expected.poll.answers) await expect(main.getByRole('button', { name })).toBeVisible();
  const { sheet } = expected;
  await open(page, sheet.name);
  for (const [slot = '', says = ''] of 'requested' in sheet ? sheet[bookings] : sheet.confirmed) {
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

async function showsLaterFeatures(page: Page, { board, typed, folders }: typeof ofC81ba9bf): Promise<void> {
  await open(page, typed.name);
  await expect
    .poll(() => page.locator('.cm-line').allTextContents())
    .toEqual(expect.arrayContaining(typed.lines));
  await open(page, board.name);
  await page.getByRole('main').getByRole('button', { name: board.card.title }).first().click();
  const card = page.getByRole('dialog', { name: 'Card' });
  await expect(card.getByRole('textbox', { name: 'Note' })).toContainText(board.card.note);
  await expect(card).toContainText(board.card.comment);
  await expect(card.getByLabel('Due')).toHaveValue(board.card.due);
  await card.getByRole('button', { name: 'Close' }).click();
  const rows = page.getByRole('navigation', { name: 'Documents' }).getByRole('listitem');
  for (const [at, [level, name]] of folders.entries()) {
    await expect(rows.nth(at)).toContainText(String(name));
    await expect(rows.nth(at)).toHaveAttribute('aria-level', String(level));
  }
}

/** Only devices have the bytes of an attached file. */
async function downloadsFile(page: Page, expected: Expected): Promise<void> {
  if (!('file' in expected)) return;
  const { name, sha256 } = expected.file;
  const button = page.getByRole('group', { name, exact: true }).getByRole('button', { name: 'Download' });
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
  const bytes = await readFile(await download.path());
  expect(createHash('sha256').update(bytes).digest('hex')).toBe(sha256);
}

for (const { commit, origin, expected, hasMailboxes } of releases) {
  const released = join(import.meta.dirname, 'released', commit);
  const showsAll = (writer: Writer, bookings: 'confirmed' | 'requested') =>
    showsDocuments(writer, expected, bookings);
  async function linkOf(kind: 'edit' | 'read' | 'keep' | 'ended-edit', url: string): Promise<string> {
    const links = await readFile(join(released, 'links.txt'), 'utf8');
    return url + String(new RegExp(`^${kind} +${origin}(\\S+)`, 'm').exec(links)?.[1]);
  }
  async function copyOf(name: string): Promise<string> {
    const copy = test.info().outputPath(name);
    await cp(join(released, name), copy, { recursive: true });
    return copy;
  }

  test(`${commit}: the founder’s profile opens, gives the same reading link, and lets a guest in`, async ({
    browser,
    server,
  }) => {
    const context = await chromium.launchPersistentContext(await copyOf('browser-profile'), {
      executablePath: findChromium() ?? chromium.executablePath(),
      args: [
        ...launchArgs(),
        `--host-resolver-rules=MAP ${new URL(origin).host} 127.0.0.1:${String(server.port)}`,
      ],
      serviceWorkers: 'block',
      ...tall,
    });
    try {
      const ana = await Writer.open(context, origin);
      await showsAll(ana, 'confirmed');
      await downloadsFile(ana.page, expected);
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

  test(`${commit}: the always-on folder opens with the link from before both locks, and serves writers and readers`, async ({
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
      const writer = await Writer.open(await browser.newContext(tall), await linkOf('edit', server.url));
      await showsAll(writer, 'confirmed');
      await downloadsFile(writer.page, expected);
    } finally {
      await peer.end('SIGKILL');
    }
  });

  test(`${commit}: the sealed file opens with its link`, async ({ browser, server }) => {
    const writer = await Writer.open(await browser.newContext(tall), await linkOf('edit', server.url));
    await writer.page.goto(`${server.url}/#/settings`);
    await writer.page.getByLabel('Restore from a file').setInputFiles(join(released, 'space.peerloom'));
    await showsAll(writer, 'requested');
  });

  test(`${commit}: the vault’s folder opens, and a new device fetches everything from it`, async ({
    browser,
    server,
  }) => {
    const keepLink = await linkOf('keep', server.url);
    const vault = new PeerProcess('--vault', '--link', keepLink, '--data', await copyOf('vault'));
    try {
      const writer = await Writer.open(await browser.newContext(tall), await linkOf('edit', server.url));
      const { page } = writer;
      await page.getByText('I had this space before').click();
      await page.getByText('Fetch from a vault…').click();
      await page.getByRole('textbox', { name: 'Keep link of the vault' }).fill(keepLink);
      await page.getByRole('button', { name: 'Fetch', exact: true }).click();
      await showsAll(writer, 'requested');
    } finally {
      await vault.end('SIGKILL');
    }
  });

  if (hasMailboxes)
    test(`${commit}: a guest who is alone opens the space from the mailboxes`, async ({
      browser,
      startServer,
    }) => {
      const { url } = await startServer(['--mailboxes', await copyOf('mailboxes')]);
      await showsAll(
        await Writer.open(await browser.newContext(tall), await linkOf('edit', url)),
        'confirmed',
      );
    });
}
