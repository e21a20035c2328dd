/** Every device is lost, and what was saved brings the space back: its words, its access and its bookings. */
import { readFile } from 'node:fs/promises';
import type { Browser, Page } from '@playwright/test';
import { Booker, bookers } from '../bookings/booking.ts';
import { linkOf, accessStateOf, lockWithout } from '../access/rotation.ts';
import { expect, test } from '../support/test.ts';
import { PeerProcess } from './vault-process.ts';
import { Writer } from '../support/writer.ts';
import { makeLink } from '../guests/guest-screens.ts';

interface Saved {
  readonly name: string;
  readonly mimeType: string;
  readonly buffer: Buffer;
}
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function settings({ page }: Writer): Promise<void> {
  // A space that has just got its first words writes its page's address over this one.
  await expect(async () => {
    await page.evaluate(() => (location.hash = '#/settings'));
    await expect(button(page, 'Back up this space')).toBeVisible({ timeout: 2000 });
  }).toPass();
}
async function save({ page }: Writer, label: string): Promise<Saved> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, label).click()]);
  const buffer = await readFile(await download.path());
  return { name: download.suggestedFilename(), mimeType: 'application/octet-stream', buffer };
}
async function backUp(writer: Writer): Promise<[backup: Saved, link: Saved]> {
  await settings(writer);
  return [await save(writer, 'Back up this space'), await save(writer, 'Save the link, too')];
}
async function restore(writer: Writer, files: Saved[], link?: string): Promise<void> {
  await settings(writer);
  await writer.page.getByLabel('Restore from a file').setInputFiles(files);
  if (link === undefined) return;
  await writer.page.getByRole('textbox', { name: 'Link of that space' }).fill(link);
  await button(writer.page, 'Open the backup').click();
}
const loseAll = (browser: Browser) => Promise.all(browser.contexts().map(context => context.close()));
const device = async (browser: Browser, url: string, name: string) =>
  Writer.open(await browser.newContext(), url, name);
const roleOf = async (writer: Writer) => (await accessStateOf(writer))?.role;

async function writeTogether(browser: Browser, host: Writer, name: string): Promise<Writer> {
  const guest = await device(browser, await linkOf(host, 'edit'), name);
  await expect(guest.editor).toContainText('Dig first.');
  await guest.append(` ${name} is here.`);
  await expect(host.editor).toContainText(`${name} is here.`);
  await host.append(` Hello, ${name}.`);
  await expect(guest.editor).toContainText(`Hello, ${name}.`);
  return guest;
}

test('remove someone, back up, lose every device: a fresh one has the bookings, invites, and removes @rest', async ({
  browser,
  server,
}) => {
  const slots = ['Monday', 'Tuesday', 'Friday'];
  const [ana, eli] = (await bookers(browser, server.url, ['Ana', 'Eli'], { voters: 1, slots })) as [
    Booker,
    Booker,
  ];
  await eli.book('Tuesday');
  await expect(eli.wish('Tuesday')).toHaveText('Confirmed');
  await expect(ana.slot('Tuesday')).toContainText('Eli');
  await lockWithout(ana.writer, [eli.writer]);
  for (const slot of ['Monday', 'Friday']) {
    await ana.book(slot);
    await expect(ana.wish(slot)).toHaveText('Confirmed');
  }
  await button(ana.page, 'Cancel: Friday').click();
  await expect(button(ana.page, 'Book Friday')).toBeVisible();
  await ana.go('Untitled');
  await ana.writer.append('Dig first.');
  const epoch = (await ana.group())?.epoch ?? NaN;
  const files = await backUp(ana.writer);
  await loseAll(browser);

  const fresh = new Booker(await device(browser, server.url, 'Anna'), 'Anna');
  await restore(fresh.writer, [files[1]]);
  await expect(fresh.page.getByText('That file has only the link.')).toBeVisible();
  await restore(fresh.writer, files);
  await expect(fresh.writer.editor).toContainText('Dig first.');
  await expect.poll(() => roleOf(fresh.writer)).toBe('writer');
  const bo = new Booker(await writeTogether(browser, fresh.writer, 'Bo'), 'Bo');
  const reader = new Booker(await device(browser, await linkOf(fresh.writer, 'read'), 'Rae'), 'Rae');
  for (const one of [fresh, bo, reader]) await one.go('Hall');
  for (const one of [fresh, bo]) {
    await expect(one.slot('Monday').locator('.owner')).toHaveText('Ana');
    await expect(one.slot('Tuesday').locator('.owner')).toHaveText('Eli');
    await expect(one.page.getByRole('button', { name: /^Book / })).toHaveAccessibleName('Book Friday');
  }
  await expect(reader.slot('Monday')).toContainText('Ana, confirmed');
  await expect(fresh.deciding).toContainText('Restored from a backup');

  await bo.book('Friday');
  await expect(bo.wish('Friday')).toContainText('Requested');
  await button(fresh.page, 'They’re gone for good…').click();
  await expect(fresh.page.getByRole('dialog')).toContainText('This device becomes the admin');
  await button(fresh.page, 'Confirm here from now on').click();
  await button(bo.page, 'Make Anna the admin').click();
  await expect(bo.wish('Friday')).toHaveText('Confirmed');
  await expect(fresh.deciding).toContainText('You confirm bookings.');
  expect((await fresh.group())?.epoch).toBeGreaterThan(epoch);
  // The offer has ended the reading link.
  const later = new Booker(await device(browser, await linkOf(fresh.writer, 'read'), 'Rae'), 'Rae');
  await later.go('Hall');
  await expect(later.slot('Friday')).toContainText('Bo, confirmed');
  await button(bo.page, 'Cancel: Friday').click();
  await expect(later.slot('Friday')).toContainText('No requests');

  await lockWithout(fresh.writer, [bo.writer]);
  expect(await accessStateOf(fresh.writer)).toMatchObject({ isFounder: true });
  await fresh.book('Friday');
  await expect(fresh.wish('Friday')).toHaveText('Confirmed');
  await expect(fresh.slot('Monday').locator('.owner')).toHaveText('Ana');
  expect([fresh, bo, reader].flatMap(({ writer }) => writer.errors)).toEqual([]);
});

test('taking over a restored space asks for a name, removes the lost device, and names the guest links that end @rest', async ({
  browser,
  plainServer,
}) => {
  const [ana] = (await bookers(browser, plainServer.url, ['Ana'], { voters: 1, slots: ['Monday'] })) as [
    Booker,
  ];
  await makeLink(ana.page, 'Hall');
  const files = await backUp(ana.writer);
  await loseAll(browser);

  const fresh = new Booker(await Writer.open(await browser.newContext(), plainServer.url), 'Anna');
  await restore(fresh.writer, files);
  await fresh.go('Hall');
  await button(fresh.page, 'They’re gone for good…').click();
  const dialog = fresh.page.getByRole('dialog');
  await expect(dialog).toContainText('This ends the guest link of “Hall”.');
  await expect(dialog.getByRole('checkbox', { name: 'Remove the lost device of Ana' })).toBeChecked();
  await dialog.getByLabel('Your name, for the others to see').fill('Anna');
  await button(fresh.page, 'Confirm here from now on').click();
  await expect(fresh.deciding).toContainText('You confirm bookings.');
  await expect(fresh.page.getByText('You are now the admin.')).toBeVisible();
  expect((await accessStateOf(fresh.writer))?.lock?.devices).toHaveLength(1);
  expect(await fresh.page.evaluate(() => globalThis.peerloom?.session.profile().name)).toBe('Anna');
});

test('a device restored from a backup that lacks the current invitation link continues with a new link @slow', async ({
  browser,
  server,
}) => {
  const ana = await device(browser, server.url, 'Ana');
  await ana.type('Dig first.');
  const bo = await device(browser, await ana.shareLink(), 'Bo');
  await expect(bo.editor).toContainText('Dig first.');
  await expect.poll(async () => (await ana.status()).copies.holding).toBe(2);
  await lockWithout(ana, []);
  await expect.poll(async () => (await accessStateOf(bo))?.lock).toBeDefined();
  const [backup] = await backUp(ana);
  const laterLink = await linkOf(bo, 'edit');
  await loseAll(browser);

  const fresh = await device(browser, server.url, 'Anna');
  await restore(fresh, [backup], laterLink);
  await button(fresh.page, 'Take over this space…').click();
  const dialog = fresh.page.getByRole('dialog');
  await expect(dialog).toContainText('Bo');
  await dialog.getByRole('button', { name: 'Ask the others to agree' }).click();
  await expect.poll(() => roleOf(fresh)).toBe('writer');
  await writeTogether(browser, fresh, 'Cleo');
  expect(fresh.errors).toEqual([]);
});

test('a file from the other side of a key rotation opens for a member, and others learn which link it needs @slow', async ({
  browser,
  server,
}) => {
  const ana = await device(browser, server.url, 'Ana');
  await ana.type('Dig first.');
  const bo = await device(browser, await ana.shareLink(), 'Bo');
  await expect(bo.editor).toContainText('Dig first.');
  await expect.poll(async () => (await ana.status()).copies.holding).toBe(2);
  const bos = bo.page.context();
  await bo.page.close();
  const [before, oldLink] = await backUp(ana);
  await ana.page.goBack();
  await lockWithout(ana, []);
  await ana.append(' Then sow.');
  const after = await backUp(ana);
  const newLink = await linkOf(ana, 'edit');
  await restore(ana, [before]);
  await expect(ana.page.getByText('You already have everything in that file.')).toBeVisible();
  await ana.page.context().close();

  const fresh = await device(browser, server.url, 'Anna');
  await restore(fresh, [before], newLink);
  await expect(
    fresh.page.getByText('It needs the link that its space had on the day it was made.'),
  ).toBeVisible();
  await restore(fresh, [before, oldLink]);
  await expect(fresh.editor).toContainText('Dig first.');
  await fresh.page.context().close();

  // Bo was away during the key rotation, and gets the access list from the file.
  const back = await Writer.open(bos, server.url);
  await restore(back, after);
  await expect(back.editor).toContainText('Dig first. Then sow.');
  await expect.poll(() => roleOf(back)).toBe('writer');
  expect(back.errors).toEqual([]);
});

test('[VAULT13] the saved links of a vault survive turning on reading links, and not a new link @slow', async ({
  browser,
  server,
}) => {
  const ana = await device(browser, server.url, 'Ana');
  await ana.type('Dig first.');
  await settings(ana);
  await ana.page.getByText('Advanced').click();
  await button(ana.page, 'Set up a vault').click();
  const saved = (await save(ana, 'Save both links')).buffer.toString();
  const [spaceLink = '', keepLink = ''] = saved.match(/^http\S+/gm) ?? [];
  const vault = new PeerProcess('--vault', '--link', keepLink, '--data', test.info().outputPath('vault'));
  try {
    const said = ana.page.locator('ws-vault');
    await expect(said).toContainText('The vault has 1 file');
    await ana.page.goBack();
    await lockWithout(ana, [], true);
    await ana.append(' Then sow.');
    await settings(ana);
    const readLink = await linkOf(ana, 'read');
    await ana.page.getByText('Advanced').click();
    await button(ana.page, 'Bring up to date').click();
    await expect(said).toContainText('The vault is up to date.');
    await expect(said).not.toContainText(/has changed|new key/);
    const anas = ana.page.context();
    await ana.page.close();

    const fetchWith = async (link: string): Promise<Writer> => {
      const fresh = await Writer.open(await browser.newContext(), link);
      await fresh.page.getByText('I had this space before').click();
      await fresh.page.getByText('Fetch from a vault…').click();
      await fresh.page.getByRole('textbox', { name: 'Keep link of the vault' }).fill(saved);
      await button(fresh.page, 'Fetch').click();
      return fresh;
    };
    // The files hold the history, which is not for readers (READER1).
    const reader = await fetchWith(readLink);
    await expect(reader.page.getByText('The vault’s files don’t open with this link')).toBeVisible();
    await reader.page.context().close();
    const writer = await fetchWith(spaceLink);
    await expect(writer.editor).toContainText('Dig first. Then sow.');
    await expect.poll(() => roleOf(writer)).toBe('writer');
    await expect(writer.page.getByText(/added from the vault\. Its newest/)).toBeVisible();
    expect([...reader.errors, ...writer.errors]).toEqual([]);
    await writer.page.context().close();
    expect(vault.said).not.toContain('new key');

    // While the vault waits for a new key, it says one thing about the saved links.
    await vault.end('SIGKILL');
    const back = await Writer.open(anas, server.url);
    await lockWithout(back, []);
    await settings(back);
    await expect(back.page.locator('ws-vault')).toContainText(
      'only the links you saved before bring the space back',
    );
    await expect(back.page.locator('ws-vault')).not.toContainText('won’t bring the space back');
  } finally {
    await vault.end('SIGKILL');
  }
});
