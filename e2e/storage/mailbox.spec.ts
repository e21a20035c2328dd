/** Mailboxes: people who are never online together. Each visit closes its tab before the next begins. */
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContext } from '@playwright/test';
import type { ReplicaId } from '../../src/base/ids.ts';
import { SeededRandom } from '../../src/base/random.ts';
import { askToRemove, button, come, person, pressAndFollow, takeLink } from '../access/access-screens.ts';
import { attach, downloads, sample } from '../documents/attached.ts';
import { Booker } from '../bookings/booking.ts';
import { accessStateOf, lockWithout } from '../access/rotation.ts';
import { look } from '../guests/guest-screens.ts';
import { expect, test as base } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const test = base.extend<{ folder: string }>({
  // An automatic fixture is set up first, so the folder is removed after the servers have stopped.
  folder: [
    async ({}, use) => {
      const folder = await mkdtemp(join(tmpdir(), 'peerloom-mailboxes-'));
      await use(folder);
      await rm(folder, { recursive: true, force: true });
    },
    { auto: true },
  ],
});

const delivery = ({ page }: Writer) => page.locator('ws-delivery');
const rail = ({ page }: Writer) => page.getByRole('navigation', { name: 'Documents' });

/** Through Share. Returns the link once the dialog says that the device can be closed. */
async function shareWithMailbox(writer: Writer): Promise<string> {
  const { page } = writer;
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(delivery(writer)).toContainText('Copying turns this on');
  await button(writer, 'Copy link').click();
  await expect(delivery(writer)).toContainText('You can close this device');
  const link = await page.getByRole('textbox', { name: 'Invitation link' }).inputValue();
  await page.keyboard.press('Escape');
  return link;
}

/** Closes the tab once the mailbox has all that it has, with the name in its log. */
async function leave(writer: Writer, saved = 'and on the server'): Promise<void> {
  const isSent = () =>
    writer.page.evaluate(async () => {
      const session = globalThis.peerloom?.session;
      const isNamed =
        session?.isReader === true ||
        session?.named().names.get(session.deviceId)?.name === session?.profile().name;
      return isNamed && (await session?.mailbox?.sync())?.isCurrent;
    });
  await expect.poll(isSent).toBe(true);
  await expect(writer.pill).toContainText(saved);
  expect(writer.errors).toEqual([]);
  await writer.page.close();
}

test('a link that is copied before the server has answered turns on the server’s copy @rest', async ({
  context,
  startServer,
  folder,
}) => {
  const server = await startServer(['--mailboxes', folder]);
  const copied = Promise.withResolvers<undefined>();
  await context.route(
    ({ pathname }) => pathname.startsWith('/mailbox'),
    route => copied.promise.then(() => route.continue()),
  );
  const ana = await Writer.open(context, server.url, 'Ana');
  const status = () => ana.page.evaluate(() => globalThis.peerloom?.session.mailbox?.status);
  await ana.type('Notes');
  await ana.shareLink();
  expect((await status())?.isOffered).toBeUndefined();
  copied.resolve(undefined);
  await expect.poll(status).toMatchObject({ isOn: true, isCurrent: true });
});

test('with no two browsers open at once, a guest reads, votes and books, and later sees the confirmation @rest', async ({
  browser,
  startServer,
  folder,
}) => {
  const server = await startServer(['--mailboxes', folder]);
  const [anas, bos, cleos] = [
    await browser.newContext(),
    await browser.newContext(),
    await browser.newContext(),
  ];
  const visit = async (context: BrowserContext, url = server.url, name?: string) =>
    new Booker(await Writer.open(context, url, name), name ?? '');

  let ana = await visit(anas, server.url, 'Ana');
  await ana.writer.append('Summer party');
  await rail(ana.writer).getByRole('button', { name: 'New document' }).click();
  await ana.page.getByRole('menuitem', { name: 'Poll' }).click();
  await ana.page.getByRole('textbox', { name: 'Name of the poll' }).fill('Which day?');
  await ana.page.getByRole('textbox', { name: 'Add an answer' }).fill('Saturday');
  await ana.page.keyboard.press('Enter');
  await ana.makeSheet('Hall');
  for (const slot of ['Boat', 'Cabin']) await ana.offer(slot);
  await ana.book('Cabin');
  await expect(ana.wish('Cabin')).toHaveText('Confirmed');
  // A link opens the document that it was copied from.
  await ana.go('Summer party');
  const link = await shareWithMailbox(ana.writer);
  await ana.go('Hall');
  await leave(ana.writer);
  // What was acknowledged survives kill -9.
  await server.stop();
  await server.start();

  // If the mailbox answers before the page is drawn, there are no steps to show.
  await bos.route(
    '**/mailbox?*',
    async route => {
      await route.request().frame().getByRole('region', { name: 'Joining' }).waitFor();
      await route.continue();
    },
    { times: 1 },
  );
  let bo = await visit(bos, link, 'Bo');
  await bo.writer.shows('Summer party');
  await expect(bo.page.getByRole('region', { name: 'Joining' })).toContainText('Opened the server’s copy');
  await bo.writer.append(', and I bring cake');
  await bo.go('Which day?');
  await bo.page.locator('ws-poll .ballot').filter({ hasText: 'Saturday' }).click();
  await bo.go('Hall');
  await expect(bo.slot('Cabin').locator('.owner')).toHaveText(/Ana\s*$/);
  await expect(bo.page.getByRole('button', { name: 'Join waiting list: Cabin' })).toBeVisible();
  await bo.book('Boat');
  await expect(bo.wish('Boat')).toHaveText(/^Requested\. Waiting for/);
  await bo.page.getByText('How bookings work').click();
  await expect(bo.page.getByText('Requests and answers wait on the server')).toBeVisible();
  await leave(bo.writer);

  ana = await visit(anas);
  await expect(ana.slot('Boat').locator('.owner')).toHaveText(/Bo\s*$/);
  await ana.page.getByRole('button', { name: 'Cancel: Cabin' }).click();
  await expect(ana.page.getByRole('button', { name: 'Book Cabin' })).toBeVisible();
  await ana.go('Which day?');
  await expect(ana.page.getByRole('button', { name: 'Saturday, 1 vote: Bo' })).toBeVisible();
  expect(await ana.writer.text()).toBe('Summer party, and I bring cake');
  // Nobody asks for this upload.
  await expect(ana.writer.pill).toContainText('on 1 of 2 devices, and on the server');
  await leave(ana.writer);

  bo = await visit(bos);
  await expect(bo.wish('Boat')).toHaveText('Confirmed');
  await expect(bo.page.getByRole('button', { name: 'Book Cabin' })).toBeVisible();
  await leave(bo.writer);

  const cleo = await visit(cleos, link, 'Cleo');
  await cleo.go('Hall');
  await expect(cleo.slot('Boat').locator('.owner')).toHaveText(/Bo\s*$/);
  await expect(cleo.page.getByRole('button', { name: 'Book Cabin' })).toBeVisible();
});

for (const [limits, rule] of [
  [[], 'only if it needs the room, after at least 60 days without a visit'],
  [['--limit', 'mailboxDays=14'], 'deletes its copy after 14 days without a visit'],
] as const)
  test(`[MAIL5] Share says that the server ${limits.length === 0 ? 'keeps its copy until it is full' : 'has a fixed expiry'} @rest`, async ({
    context,
    startServer,
    folder,
  }) => {
    const server = await startServer(['--mailboxes', folder, ...limits]);
    const ana = await Writer.open(context, server.url, 'Ana');
    await ana.append('Rota');
    await shareWithMailbox(ana);
    await button(ana, 'Share').click();
    await expect(delivery(ana)).toContainText(rule);
    await look(ana.page, `share-retention-${String(limits.length)}`);
  });

test('without a mailbox, Share says that somebody must be online, and who has a copy @slow', async ({
  browser,
  server,
}) => {
  const ana = await come(browser, server.url, 'Ana');
  await ana.type('Hello');
  await button(ana, 'Share').click();
  await expect(delivery(ana)).toContainText('only while you or another member has this space open');
  await expect(delivery(ana)).toContainText('Nobody else has a copy yet.');
  await come(browser, await ana.page.getByRole('textbox', { name: 'Invitation link' }).inputValue(), 'Bo');
  await expect(delivery(ana)).toContainText('Bo has a copy.');
  await expect(ana.page.getByRole('switch', { name: 'Keep an encrypted copy on the server' })).toBeHidden();
});

test('reading links, the kept link and a removal all work through the mailbox @slow', async ({
  browser,
  startServer,
  folder,
}) => {
  const { url } = await startServer(['--mailboxes', folder]);
  const back = (writer: Writer) => Writer.open(writer.page.context(), url);
  let ana = await come(browser, url, 'Ana');
  await ana.type('Before. ');
  const first = await shareWithMailbox(ana);
  await button(ana, 'Share').click();
  await ana.page.getByRole('radio', { name: 'Can read' }).check();
  await pressAndFollow(ana, 'Turn on reading links');
  await expect(delivery(ana)).toContainText('You can close this device');
  const reading = await takeLink(ana);
  await leave(ana);

  const rae = await come(browser, reading, 'Rae');
  await expect(rae.page.getByRole('article')).toContainText('Before.');
  await leave(rae);
  // The link from before the key rotation leads to the first mailbox, where the access list waits.
  let bo = await come(browser, first, 'Bo');
  await bo.shows('Before. ');
  await bo.append('Bo. ');
  await leave(bo);
  let eli = await come(browser, first, 'Eli');
  await eli.shows('Before. Bo. ');
  await eli.append('Eli. ');
  await leave(eli);

  ana = await back(ana);
  await ana.shows('Before. Bo. Eli. ');
  await askToRemove(ana, 'Eli');
  await expect(ana.page.getByRole('checkbox', { name: /^Bo / })).toBeChecked();
  await pressAndFollow(ana, 'Remove Eli');
  await ana.page.keyboard.press('Escape');
  await ana.append('After. ');
  const second = await ana.shareLink();
  await leave(ana);

  bo = await back(bo);
  await bo.shows('Before. Bo. Eli. After. ');
  await bo.append('Bo again. ');
  await leave(bo);
  eli = await back(eli);
  await expect(eli.pill).toContainText('No access');
  expect(await eli.text()).toBe('Before. Bo. Eli. ');
  await eli.page.close();
  const late = await come(browser, reading, 'Late');
  await expect(late.page.locator('ws-old-link')).toContainText('Ana');
  expect(await late.text()).toBe('');
  await late.page.close();

  const dev = await come(browser, second, 'Dev');
  await dev.shows('Before. Bo. Eli. After. Bo again. ');
  await expect.poll(async () => (await accessStateOf(dev))?.role).toBe('writer');
  await dev.append('Dev.');
  await leave(dev);
  await (await back(ana)).shows('Before. Bo. Eli. After. Bo again. Dev.');
});

test('another space of the device gets its news and sends its changes, also across a key rotation @slow', async ({
  browser,
  startServer,
  folder,
}) => {
  const { url } = await startServer(['--mailboxes', folder]);
  let ana = await come(browser, url, 'Ana');
  await ana.type('One. ');
  const link = await shareWithMailbox(ana);
  await leave(ana);
  let bo = await come(browser, link, 'Bo');
  await bo.shows('One. ');
  await expect(bo.pill).toContainText('and on the server');
  await bo.switchNetwork(false);
  await bo.append('Offline. ');
  await bo.kept();
  await bo.page.evaluate(() => globalThis.peerloom?.session.spaceList.create());
  await expect.poll(() => bo.text().catch(() => 'reloading')).toBe('');
  await bo.page.close();

  ana = await Writer.open(ana.page.context(), url);
  await lockWithout(ana, []);
  await ana.page.evaluate(() =>
    globalThis.peerloom?.session.page.edit([{ from: 0, to: 0, insert: 'Two. ' }]),
  );
  await leave(ana);

  bo = await Writer.open(bo.page.context(), url);
  await bo.page.evaluate(() => (location.hash = '#/home'));
  await expect(bo.page.getByRole('link', { name: /New changes/ })).toHaveCount(1);
  const isVisiting = () =>
    navigator.locks
      .query()
      .then(({ held = [] }) => held.some(({ name }) => name === 'peerloom other spaces'));
  await expect.poll(() => bo.page.evaluate(isVisiting)).toBe(false);
  expect(bo.errors).toEqual([]);
  await bo.page.close();

  ana = await Writer.open(ana.page.context(), url);
  await ana.shows('Two. One. Offline. ');
  await leave(ana);
  bo = await Writer.open(bo.page.context(), url);
  await bo.page.evaluate(() => (location.hash = '#/home'));
  await bo.page.getByRole('link', { name: /New changes/ }).click();
  await expect.poll(() => bo.text().catch(() => 'reloading')).toBe('Two. One. Offline. ');
});

test('a second tab, a reload, a host that is away or loses everything, and a full mailbox @slow', async ({
  browser,
  startServer,
  folder,
}) => {
  const server = await startServer(['--mailboxes', folder, '--limit', 'mailboxMegabytes=1']);
  const ana = await come(browser, server.url, 'Ana');
  await ana.type('One. ');
  const link = await shareWithMailbox(ana);
  const second = await Writer.open(ana.page.context(), server.url);
  await second.append('Two. ');
  await ana.shows('One. Two. ');
  await leave(second);
  // The upload is cut off by the reload.
  await ana.page.route('**/mailbox?*', () => undefined);
  await ana.append('Three. ');
  await expect(ana.pill).toContainText('not yet on the server');
  await ana.kept();
  await ana.page.reload();
  await ana.page.unrouteAll({ behavior: 'ignoreErrors' });
  await ana.page.reload();
  await ana.ready();
  await expect(ana.pill).toContainText('and on the server');

  await server.stop();
  await rm(folder, { recursive: true });
  await ana.append('Four.');
  await expect(ana.pill).toContainText('the server doesn’t answer');
  await server.start();
  await leave(ana);
  const bo = await come(browser, link, 'Bo');
  await bo.shows('One. Two. Three. Four.');

  const random = new SeededRandom('incompressible');
  const noise = Array.from({ length: 120_000 }, () => random.fraction().toString(36).slice(2)).join(' ');
  await bo.page.evaluate(insert => {
    globalThis.peerloom?.session.page.edit([{ from: 0, to: 0, insert }]);
  }, noise);
  await expect(bo.pill).toContainText('no room on the server');
  await button(bo, 'Share').click();
  await expect(delivery(bo)).toContainText('This space has used up its room on the server.');
  await expect(delivery(bo)).toContainText('The limit is 1.0 MB.');
  await expect(delivery(bo)).not.toContainText('You can close');
});

test('closing asks until the mailbox has what was typed, and Share names the files that it lacks @slow', async ({
  browser,
  startServer,
  folder,
}) => {
  const server = await startServer(['--mailboxes', folder, '--limit', 'mailboxFileMegabytes=1']);
  const ana = await come(browser, server.url, 'Ana');
  const { page } = ana;
  await ana.type('One. ');
  const link = await shareWithMailbox(ana);
  let release = (): void => undefined;
  const released = new Promise<void>(resolve => (release = resolve));
  await page.route('**/mailbox?*', route => released.then(() => route.continue()));
  await ana.append('Two.');
  await ana.kept();
  const [dialog] = await Promise.all([page.waitForEvent('dialog'), page.close({ runBeforeUnload: true })]);
  expect(dialog.type()).toBe('beforeunload');
  await dialog.dismiss();
  release();
  await expect.poll(() => ana.asksBeforeClosing()).toBe(false);

  const plan = sample('plan.pdf', 900_000);
  await attach(ana, plan, sample('film.mp4', 1_100_000));
  await button(ana, 'Share').click();
  await expect(delivery(ana)).toContainText(
    'Others get “film.mp4” (too large) only while a device that has it is online',
  );
  await expect(delivery(ana)).not.toContainText('You can close');
  await leave(ana);
  await downloads(await come(browser, link, 'Bo'), plan);
});

test('the first Share asks about the mailbox: copying the link means yes, and no is remembered @slow', async ({
  browser,
  startServer,
  folder,
}) => {
  const { url } = await startServer(['--mailboxes', folder]);
  for (const declines of [false, true]) {
    const ana = await come(browser, url, 'Ana');
    await button(ana, 'Share').click();
    await expect(delivery(ana)).toContainText('Copying turns this on');
    await expect(delivery(ana).getByRole('switch')).not.toBeChecked();
    if (declines) await button(ana, 'Leave it off').click();
    await takeLink(ana);
    await button(ana, 'Share').click();
    await expect(delivery(ana)).toContainText(declines ? 'only while you or another' : 'You can close');
    await expect(delivery(ana).getByRole('switch')).toBeChecked({ checked: !declines });
  }
});

test('[LOCK24] Review shows what a removed device wrote later, and undoes it @slow', async ({
  browser,
  server,
}) => {
  const ana = await come(browser, server.url, 'Ana');
  await ana.type('Club notes');
  await button(ana, 'Share').click();
  const link = await takeLink(ana);
  const [bo, eli] = [await come(browser, link, 'Bo'), await come(browser, link, 'Eli')];
  for (const one of [bo, eli]) await one.shows('Club notes');
  await askToRemove(ana, 'Eli');
  const setOnline = (on: boolean) =>
    ana.page.evaluate(isOn => globalThis.peerloom?.session.setNetwork(isOn), on);
  await setOnline(false);
  await pressAndFollow(ana, 'Remove Eli');
  await eli.page.evaluate(() => globalThis.peerloom?.session.page.replace(0, 10, 'Milk'));
  await bo.shows('Milk');
  await bo.append('!');
  await setOnline(true);
  await ana.shows('Milk!');
  await button(ana, 'Review').click();
  const entry = ana.page.getByRole('listitem').filter({ hasText: 'Eli was removed' });
  await expect(entry).toContainText('Club notes Milk');
  await entry.getByRole('button', { name: 'Undo' }).click();
  await expect.poll(() => bo.text()).toMatch(/^(!Club notes|Club notes!)$/);
});

test('[MAIL14] removing the only copy of a space empties its mailbox, or says that it could not @slow', async ({
  browser,
  startServer,
  folder,
}) => {
  const ana = await come(browser, (await startServer(['--mailboxes', folder])).url, 'Ana');
  const { page } = ana;
  await ana.type('Private.');
  const link = await shareWithMailbox(ana);
  await page.getByRole('link', { name: 'Settings' }).click();
  const remove = async (): Promise<void> => {
    await button(ana, 'Remove this space from this device…').click();
    await button(ana, 'Remove it').click();
  };
  await page.route('**/mailbox?*', route => route.abort());
  await remove();
  await expect(page.getByText('The server still has this space')).toBeVisible();
  await button(ana, 'Keep it').click();
  await page.unrouteAll();
  await remove();
  await expect(page.getByRole('region', { name: 'Getting started' })).toBeVisible();

  const bo = await come(browser, link, 'Bo');
  const fetch = () => bo.page.evaluate(() => globalThis.peerloom?.session.mailbox?.sync());
  await expect.poll(fetch).toMatchObject({ isFetched: true });
  expect(await bo.text()).toBe('');
});

test('what is typed just before the page is hidden is uploaded at once @slow', async ({
  browser,
  startServer,
  folder,
}) => {
  const { url } = await startServer(['--mailboxes', folder]);
  const ana = await come(browser, url, 'Ana');
  await ana.type('One. ');
  const link = await shareWithMailbox(ana);
  await ana.append('Two.');
  await ana.kept();
  // No timer of seconds fires from here on, so only the hiding can start an upload.
  await ana.page.evaluate(() => {
    for (let id = window.setTimeout(() => undefined); id > 0; id--) clearTimeout(id);
    Object.defineProperty(document, 'hidden', { value: true });
    document.dispatchEvent(new Event('visibilitychange'));
  });
  await expect
    .poll(() => ana.page.evaluate(() => globalThis.peerloom?.session.mailbox?.status.isCurrent))
    .toBe(true);
  await ana.page.close();
  await (await come(browser, link, 'Bo')).shows('One. Two.');
});

test('a device restored from an older backup gets the rest from the mailbox @slow', async ({
  browser,
  startServer,
  folder,
}) => {
  const { url } = await startServer(['--mailboxes', folder]);
  const ana = await come(browser, url, 'Ana');
  await ana.type('Saved. ');
  await shareWithMailbox(ana);
  await ana.page.evaluate(() => (location.hash = '#/settings'));
  const files = [];
  for (const label of ['Back up this space', 'Save the link, too']) {
    const [download] = await Promise.all([ana.page.waitForEvent('download'), button(ana, label).click()]);
    const buffer = await readFile(await download.path());
    files.push({ name: download.suggestedFilename(), mimeType: 'application/octet-stream', buffer });
  }
  await ana.page.evaluate(() =>
    globalThis.peerloom?.session.page.edit([{ from: 7, to: 7, insert: 'Later.' }]),
  );
  await leave(ana);

  const fresh = await come(browser, url, 'Ana');
  await fresh.page.evaluate(() => (location.hash = '#/settings'));
  await fresh.page.getByLabel('Restore from a file').setInputFiles(files);
  await expect.poll(() => fresh.text().catch(() => 'reloading')).toBe('Saved. Later.');
  await leave(fresh);
});

test('an absent member has their latest name, from a meeting or from the server @slow', async ({
  browser,
  context,
  startServer,
  folder,
}) => {
  const server = await startServer(['--mailboxes', folder]);
  const ana = await Writer.open(context, server.url, 'Ana');
  await ana.type('Choir');
  const bo = await come(browser, await shareWithMailbox(ana), 'B');
  await bo.append(' on Friday');
  const author = await bo.replicaId();
  const names = () =>
    ana.page.evaluate(author => {
      const { session } = globalThis.peerloom!;
      const deviceId = session.replica.deviceOf(author as ReplicaId)!;
      return {
        logged: session.named().names.get(deviceId)?.name,
        met: session.met().get(deviceId)?.profile.name,
        author: session.writerOf(author as ReplicaId).profile.name,
      };
    }, author);
  await expect.poll(names).toMatchObject({ logged: 'B' });

  // While the name is being edited, only presence carries it.
  const editing = await bo.page.evaluate(() => {
    const { session } = globalThis.peerloom!;
    return window.setInterval(() => session.setProfile({ ...session.profile(), name: 'Bo' }), 100);
  });
  await expect.poll(names).toMatchObject({ met: 'Bo' });
  await bo.switchNetwork(false);
  await ana.connectedTo(0);
  await ana.page.reload();
  await ana.beside('People');
  await expect(person(ana, 'Bo')).toBeVisible();
  await expect.poll(names).toEqual({ logged: 'B', met: 'Bo', author: 'Bo' });

  const url = ana.page.url();
  await ana.page.goto('about:blank');
  await bo.page.evaluate(timer => clearInterval(timer), editing);
  await bo.rename('Bodil');
  await bo.switchNetwork(true);
  await leave(bo);
  await ana.page.goto(url);
  await ana.beside('People');
  await expect(person(ana, 'Bodil')).toBeVisible();
  await expect.poll(names).toEqual({ logged: 'Bodil', met: 'Bo', author: 'Bodil' });
});
