/**
 * What releases stored of a space with two access lists opens whole: a profile, an always-on folder, an
 * encrypted file, a vault and mailboxes. Each is opened alone, so that nothing can come from another.
 */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { cp, readFile } from 'node:fs/promises';
import type { BrowserContext, Page } from '@playwright/test';
import { findChromium, launchArgs } from '../../scripts/chromium.mjs';
import { chromium } from '../support/browsers.ts';
import { releasedFragment, releasedPath, releasedText } from './unpack.ts';
import { expect, test } from '../support/test.ts';
import { PeerProcess } from '../storage/vault-process.ts';
import { Writer } from '../support/writer.ts';

/** `origin`: under which the profile has stored its data. */
const releases = [
  { commit: '5d9ce444', origin: 'http://localhost:18190' },
  { commit: 'c81ba9bf', origin: 'http://localhost:18191' },
  { commit: 'c55d35de', origin: 'http://localhost:18192' },
  { commit: 'a7ae960a', origin: 'http://localhost:18193' },
  { commit: 'faf9f73f', origin: 'http://localhost:18194' },
  { commit: '755f7a18', origin: 'http://localhost:18195' },
  { commit: 'ff654d2c', origin: 'http://localhost:18196' },
  { commit: '92b35a42', origin: 'http://localhost:18197' },
];

/** The `expected.json` of 5d9ce444. */
interface FirstFeatures {
  page: {
    name: string;
    words: string[];
    never: string[];
    picture: { name: string; width: number };
    comment: { on: string; says: string };
  };
  board: { name: string; cards: string[][] };
  poll: { name: string; answers: string[]; withWaiting?: string[] };
  sheet: { name: string; confirmed: string[][]; requested?: string[][]; recovered?: string[][] };
}
/** What later releases add to it. */
interface LaterFeatures {
  board: { name: string; card?: { title: string; note: string; comment: string; due: string } };
  typed: { name: string; lines: string[] };
  table?: { name: string; rows: string[] };
  folders?: [level: number, name: string][];
  file: { name: string; sha256: string };
}
type Expected = FirstFeatures | (FirstFeatures & LaterFeatures);
const expectedOf = (commit: string) => JSON.parse(releasedText(commit, 'expected.json')) as Expected;
/** A writer takes in the answers that wait in the mailboxes. */
const withGuests = (expected: Expected): Expected => ({
  ...expected,
  poll: { ...expected.poll, answers: expected.poll.withWaiting ?? expected.poll.answers },
});

const tall = { viewport: { width: 1440, height: 1200 } };
const open = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Documents' }).getByRole('link', { name }).click();

/**
 * 755f7a18 showed a reply last, after its author's name. Now it follows the owner's name, which stands once.
 * A free slot says so.
 */
const asOnTiles = (pattern: string): string =>
  pattern
    .replace(' Book$', ' Free · Book$')
    .replaceAll(/(Ana|Yours) Ana: “/g, '$1: “')
    .replace(String.raw`Leo \(guest\) Leo`, 'Leo')
    .replace(/( This was .*\.\*)Mia \\\(guest\\\)(: “.*”)/, '$2$1');

/** `bookings`: the files of 5d9ce444 hold who asked for a booking, but not that it was confirmed. */
async function showsDocuments(
  writer: Writer,
  expected: Expected,
  bookings: 'confirmed' | 'requested' | 'recovered',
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
  for (const [slot = '', says = ''] of sheet[bookings] ?? sheet.confirmed) {
    const row = main.locator('.bookable').filter({ hasText: slot }).first();
    // What a release stored says who has the place. The action that a taken slot offers is today's.
    await expect
      .poll(async () => (await row.innerText()).replace(/\s+/g, ' ').replace(' Join waiting list', '').trim())
      .toMatch(new RegExp(asOnTiles(says)));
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

async function showsLaterFeatures(
  page: Page,
  { board, typed, table, folders = [] }: LaterFeatures,
): Promise<void> {
  await open(page, typed.name);
  await expect
    .poll(() => page.locator('.cm-line').allTextContents())
    .toEqual(expect.arrayContaining(typed.lines));
  if (table !== undefined) {
    await open(page, table.name);
    const rows = page.getByRole('textbox', { name: 'Page' }).locator('tr');
    const cellsOf = (all: Element[]) =>
      all.map(row => [...row.children].map(cell => (cell as HTMLElement).innerText.trim()).join(', '));
    await expect.poll(() => rows.evaluateAll(cellsOf)).toEqual(table.rows);
  }
  if (board.card === undefined) return;
  await open(page, board.name);
  await page.getByRole('main').getByRole('button', { name: board.card.title }).first().click();
  const card = page.getByRole('dialog', { name: 'Card' });
  await expect(card.getByRole('textbox', { name: 'Note' })).toContainText(board.card.note);
  await expect(card).toContainText(board.card.comment);
  await expect(card.getByLabel('Due')).toHaveValue(board.card.due);
  await card.getByRole('button', { name: 'Close' }).click();
  const rows = page.getByRole('navigation', { name: 'Documents' }).getByRole('listitem');
  for (const [at, [level, name]] of folders.entries()) {
    await expect(rows.nth(at)).toContainText(name);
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

async function copyOf(commit: string, name: string): Promise<string> {
  const copy = test.info().outputPath(name);
  await cp(releasedPath(commit, name), copy, { recursive: true });
  return copy;
}

/** A browser in which `origin` leads to the server on `port`. */
const openProfile = (profile: string, origin: string, port: number): Promise<BrowserContext> =>
  chromium.launchPersistentContext(profile, {
    executablePath: findChromium() ?? chromium.executablePath(),
    args: [...launchArgs(), `--host-resolver-rules=MAP ${new URL(origin).host} 127.0.0.1:${String(port)}`],
    serviceWorkers: 'block',
    ...tall,
  });

for (const { commit, origin } of releases) {
  const expected = expectedOf(commit);
  const has = (name: string): boolean => existsSync(releasedPath(commit, name));
  const showsAll = (writer: Writer, bookings: 'confirmed' | 'requested') =>
    showsDocuments(writer, expected, bookings);
  const linkOf = (kind: 'edit' | 'read' | 'keep' | 'ended-edit', url: string): string =>
    `${url}/s${releasedFragment(commit, kind)}`;

  test(`${commit}: the founder’s profile opens, gives no reading link to its history, and lets a guest in @rest`, async ({
    browser,
    server,
  }) => {
    const context = await openProfile(await copyOf(commit, 'browser-profile'), origin, server.port);
    try {
      const ana = await Writer.open(context, origin);
      await showsAll(ana, 'confirmed');
      await downloadsFile(ana.page, expected);
      const readLink = await ana.page.evaluate(async () =>
        (await globalThis.peerloom?.session.locks())?.link('read'),
      );
      // Releases up to 1.5 gave readers the writers' secret.
      expect(readLink).toBe(['e5719082'].includes(commit) ? linkOf('read', origin) : undefined);
      await ana.append(' And on it goes.');
      const guest = await Writer.open(await browser.newContext(tall), linkOf('edit', server.url));
      // The link may name another document.
      await open(guest.page, expected.page.name);
      await expect(guest.editor).toContainText('And on it goes.');
      await guest.append(' So it does.');
      await expect(ana.editor).toContainText('So it does.');
    } finally {
      await context.close();
    }
  });

  if (has('always-on'))
    test(
      `${commit}: the always-on folder opens with the link from before both key rotations, and serves writers and readers`,
      { tag: '@rest' },
      async ({ browser, server }) => {
        const link = linkOf('ended-edit', server.url);
        const peer = new PeerProcess('--link', link, '--data', await copyOf(commit, 'always-on'), '--moved');
        try {
          const { page } = await Writer.open(await browser.newContext(tall), linkOf('read', server.url));
          for (const words of expected.page.words)
            await expect(page.getByRole('article')).toContainText(words);
          // No writer's tab has been here, so the always-on copy has recorded what it had decided.
          await open(page, expected.sheet.name);
          await expect(page.getByRole('main')).toContainText(
            /Ana, confirmed[^]*(Bo|Pia \(guest\)), confirmed/,
          );
          const writer = await Writer.open(await browser.newContext(tall), linkOf('edit', server.url));
          await showsAll(writer, 'confirmed');
          await downloadsFile(writer.page, expected);
        } finally {
          await peer.end('SIGKILL');
        }
      },
    );

  test(`${commit}: the encrypted backup opens with its link @rest`, async ({ browser, server }) => {
    const writer = await Writer.open(await browser.newContext(tall), linkOf('edit', server.url));
    await writer.page.goto(`${server.url}/#/settings`);
    await writer.page.getByLabel('Restore from a file').setInputFiles(releasedPath(commit, 'space.peerloom'));
    await showsAll(writer, 'requested');
  });

  if (has('vault'))
    test(`${commit}: the vault’s folder opens, and a new device fetches everything from it @rest`, async ({
      browser,
      server,
    }) => {
      const keepLink = linkOf('keep', server.url);
      const vault = new PeerProcess('--vault', '--link', keepLink, '--data', await copyOf(commit, 'vault'));
      try {
        const writer = await Writer.open(await browser.newContext(tall), linkOf('edit', server.url));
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

  if (has('mailboxes'))
    test(`${commit}: a guest who is alone opens the space from the mailboxes @rest`, async ({
      browser,
      startServer,
    }) => {
      const { url } = await startServer(['--mailboxes', await copyOf(commit, 'mailboxes')]);
      await showsDocuments(
        await Writer.open(await browser.newContext(tall), linkOf('edit', url)),
        withGuests(expected),
        'confirmed',
      );
    });
}

for (const source of ['mailboxes', 'sealed file'])
  test(`c55d35de: the recovery code and the ${source} bring back the founder’s space, booking and rights @rest`, async ({
    browser,
    startServer,
  }) => {
    const expected = expectedOf('c55d35de');
    const { url } = await startServer(
      source === 'mailboxes' ? ['--mailboxes', await copyOf('c55d35de', 'mailboxes')] : [],
    );
    const writer = await Writer.open(await browser.newContext(tall), url);
    const { page } = writer;
    await page.goto(`${url}/#/settings/add/`);
    await page
      .getByRole('textbox', { name: 'Recovery code or link' })
      .fill(releasedText('c55d35de', 'recovery-code.txt').trim());
    if (source === 'sealed file')
      await page.getByLabel('Backup file').setInputFiles(releasedPath('c55d35de', 'space.peerloom'));
    await page.getByRole('button', { name: 'Find my spaces', exact: true }).click();
    await page.getByRole('dialog').getByRole('link').click();
    await showsDocuments(writer, expected, 'recovered');
    if (source === 'mailboxes') await downloadsFile(page, expected);
    await writer.beside('People');
    await page.getByRole('button', { name: 'Cy: more' }).click();
    await expect(page.getByRole('menuitem', { name: 'Make an admin…' })).toBeVisible();
  });

test('faf9f73f: waiting guests keep their order, and a personal link shows its booking @rest', async ({
  browser,
  startServer,
}) => {
  const { url } = await startServer(['--mailboxes', await copyOf('faf9f73f', 'mailboxes')]);
  const link = `${url}/s${releasedFragment('faf9f73f', 'edit')}`;
  const { page } = await Writer.open(await browser.newContext(tall), link);
  await open(page, 'Boat and cabins');
  const canoe = page.getByRole('main').getByRole('listitem').filter({ hasText: 'Canoe' }).first();
  await expect(canoe).toContainText(/Tom \(guest\) asked first[^]*Quin \(guest\) asked/);
  const mia = await browser.newPage();
  await mia.goto(`${url}/guest.html${releasedFragment('faf9f73f', 'mia-sheet')}`);
  await expect(mia.getByRole('main')).toContainText(/Confirmed[^]*“Hut” has been changed to “Cabin”/);
});

test('755f7a18: a waiting guest’s request arrives with its reply, and a closed sheet stays closed @rest', async ({
  browser,
  startServer,
}) => {
  const { url } = await startServer(['--mailboxes', await copyOf('755f7a18', 'mailboxes')]);
  const link = `${url}/s${releasedFragment('755f7a18', 'edit')}`;
  const { page } = await Writer.open(await browser.newContext(tall), link);
  await open(page, 'Boat and cabins');
  const raft = page.getByRole('main').getByRole('listitem').filter({ hasText: 'Raft' }).first();
  await expect(raft).toContainText(/Quin \(guest\) asked first.*: “A dog”/);
  await expect(page.getByRole('main')).toContainText(
    'New bookings are confirmed when Bo next opens Peerloom.',
  );
  const quin = await browser.newPage();
  await quin.goto(`${url}/guest.html${releasedFragment('755f7a18', 'quin-sheet')}`);
  await expect(quin.getByRole('region', { name: 'Your bookings' })).toContainText(
    /Raft[^]*Requested, not confirmed yet[^]*A dog/,
  );
  const visitor = await browser.newPage();
  await visitor.goto(`${url}/guest.html${releasedFragment('755f7a18', 'guest-closed')}`);
  await expect(visitor.getByRole('main')).toContainText(
    /Bring a cap\.[^]*Sign-up is closed\.[^]*1 of 12 free/,
  );
});

test('755f7a18: a reader’s profile keeps its chosen language @slow', async ({ server }) => {
  const origin = 'http://localhost:18195';
  const context = await openProfile(await copyOf('755f7a18', 'german-profile'), origin, server.port);
  try {
    const { name, words } = expectedOf('755f7a18').page;
    const page = await context.newPage();
    await page.goto(origin);
    await page.getByRole('navigation', { name: 'Dokumente' }).getByRole('link', { name }).click();
    for (const some of words) await expect(page.getByRole('article')).toContainText(some);
  } finally {
    await context.close();
  }
});
