/** Admins, adding a device and recovery codes, through the screens. New devices have a phone's screen. */
import { mkdir } from 'node:fs/promises';
import type { Browser, Page } from '@playwright/test';
import { askToRemove, button, come, notice, person, pressAndFollow, takeLink } from './access-screens.ts';
import { lockWithout } from './locked.ts';
import { expect, test } from './test.ts';
import { Writer } from './writer.ts';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const toSettings = (page: Page) => page.evaluate(() => (location.hash = '#/settings'));
const newPhone = async (browser: Browser) =>
  (await browser.newContext({ viewport: { width: 390, height: 800 } })).newPage();

async function found(browser: Browser, url: string, name: string, text: string): Promise<[Writer, string]> {
  const founder = await come(browser, url, name);
  await founder.type(text);
  await button(founder, 'Share').click();
  return [founder, await takeLink(founder)];
}
/** Follows the link to a space in the open dialog. */
async function enter(page: Page, name: string): Promise<Writer> {
  await page.getByRole('dialog').getByRole('link', { name }).click();
  await expect(page.getByRole('textbox', { name: 'Page' })).toContainText(name);
  const url = page.url();
  await page.close();
  const writer = await Writer.open(page.context(), url);
  // It is the same person as the first device.
  await expect.poll(() => writer.page.evaluate(() => globalThis.peerloom?.session.group.ours.length)).toBe(2);
  return writer;
}
async function removes(admin: Writer, removed: Writer, name: string): Promise<void> {
  await admin.beside('People');
  await expect(person(admin, name)).toContainText('Here');
  await askToRemove(admin, name);
  await pressAndFollow(admin, `Remove ${name}`);
  await expect(notice(removed)).toContainText('no longer in the space');
}

test('[LOCK25] the founder makes an admin, who removes somebody', async ({ browser, server }) => {
  const [ana, link] = await found(browser, server.url, 'Ana', 'Choir');
  const [bo, eli] = [await come(browser, link, 'Bo'), await come(browser, link, 'Eli')];
  for (const { page } of [ana, bo]) await page.setViewportSize({ width: 390, height: 800 });
  await ana.beside('People');
  await button(ana, 'Bo: more').click();
  await ana.page.getByRole('menuitem', { name: 'Make an admin…' }).click();
  await button(ana, 'Make an admin').click();
  await eli.beside('People');
  await expect(person(eli, 'Bo')).toContainText('Admin');
  await removes(bo, eli, 'Eli');
  await expect(notice(ana)).toContainText('Bo changed who has access');
});

test('[LOCK29] one link adds a phone, with two spaces, the name and the right to remove', async ({
  browser,
  server,
}) => {
  const [first, link] = await found(browser, server.url, 'Ana', 'Choir');
  const eli = await come(browser, link, 'Eli');
  const [bo, garden] = await found(browser, server.url, 'Bo', 'Garden');
  const ana = await Writer.open(first.page.context(), garden);
  await ana.shows('Garden');
  await Promise.all([first, bo, eli].map(({ page }) => page.close()));
  await toSettings(ana.page);
  await press(ana.page, 'Add a device…');
  await press(ana.page, 'Continue');
  const page = await newPhone(browser);
  const added = await ana.page.getByRole('textbox', { name: 'Link for the new device' }).inputValue();
  await page.goto(added);
  const question = await page.getByRole('heading', { name: /Do both devices show \d{3} \d{3}/ }).innerText();
  await expect(ana.page.getByRole('heading', { name: question })).toBeVisible();
  for (const one of [page, ana.page]) await press(one, 'Yes, both are mine');
  await expect(page.getByRole('dialog').getByRole('link')).toHaveCount(2);
  await expect(ana.page.getByText('The device is added.')).toBeVisible();
  await press(ana.page, 'Close');
  await expect(ana.page.getByText('You would get this space back.')).toBeVisible();
  await ana.page.close();
  const back = await Writer.open(eli.page.context(), server.url);
  await removes(await enter(page, 'Choir'), back, 'Eli');
  await expect(notice(back)).toContainText('Ana changed');
});

test('[LOCK31] five locks after printing a code, a founder recovers, also a later space, and removes somebody @core', async ({
  browser,
  startServer,
}, { outputDir }) => {
  await mkdir(outputDir, { recursive: true });
  const { url } = await startServer(['--mailboxes', `${outputDir}/mailboxes`]);
  const useMailbox = ({ page }: Writer) =>
    expect
      .poll(() =>
        page.evaluate(async () => {
          globalThis.peerloom?.session.mailbox?.setOn(true);
          return (await globalThis.peerloom?.session.mailbox?.sync())?.isCurrent;
        }),
      )
      .toBe(true);
  const [ana, link] = await found(browser, url, 'Ana', 'Choir');
  await useMailbox(ana);
  const eli = await come(browser, link, 'Eli');
  await toSettings(ana.page);
  await expect(ana.page.getByText('come back as a stranger')).toBeVisible();
  await press(ana.page, 'Make a recovery code');
  const code = await ana.page.getByRole('status', { name: 'Your recovery code' }).innerText();
  await press(ana.page, 'Close');
  await eli.page.close();
  await ana.page.getByRole('link', { name: 'Choir' }).click();
  for (let locks = 0; locks < 5; locks++) await lockWithout(ana, []);
  const [bo, garden] = await found(browser, url, 'Bo', 'Garden');
  await useMailbox(bo);
  const later = await Writer.open(ana.page.context(), garden);
  for (const { page } of [ana, later]) await toSettings(page);
  for (const { page } of [ana, later])
    await expect(page.getByText('Brings it back from the mailbox')).toBeVisible();
  await Promise.all([ana, bo].map(({ page }) => page.context().close()));

  const page = await newPhone(browser);
  await page.goto(`${url}#/settings/add/`);
  await page.getByRole('textbox', { name: 'Recovery code or link' }).fill(code);
  await press(page, 'Continue');
  await expect(page.getByRole('dialog').getByRole('link')).toHaveCount(2);
  const back = await Writer.open(eli.page.context(), url);
  await removes(await enter(page, 'Choir'), back, 'Eli');
  await expect(notice(back)).toContainText('Ana changed');
});

test('a recovery code is offered once, when a space has something to lose', async ({ browser, server }) => {
  const context = await browser.newContext();
  await context.clock.install();
  const ana = await Writer.open(context, server.url, 'Ana');
  const offer = ana.page.getByRole('region', { name: 'What if you lose this device?' });
  await ana.loaded();
  await ana.append('Minutes. '.repeat(100));
  await context.clock.fastForward(61_000);
  await offer.getByRole('button', { name: 'Show me' }).click();
  await expect(ana.page.getByText('You would lose this space.')).toBeVisible();
  await ana.page.reload();
  await expect(ana.page.getByText('You would lose this space.')).toBeVisible();
  await context.clock.fastForward(61_000);
  await expect(offer).toBeHidden();
});

/** Ana makes a code and then a backup, while Eli is away. */
async function backUp(browser: Browser, url: string) {
  const [ana, link] = await found(browser, url, 'Ana', 'Choir');
  const eli = await come(browser, link, 'Eli');
  await expect.poll(async () => (await ana.status()).devices).toHaveLength(1);
  await lockWithout(ana, []);
  await eli.page.close();
  await toSettings(ana.page);
  await press(ana.page, 'Make a recovery code');
  const code = await ana.page.getByRole('status', { name: 'Your recovery code' }).innerText();
  await expect(ana.page.getByRole('dialog')).toContainText('Brings it back');
  await ana.page.keyboard.press('Escape');
  const [backup] = await Promise.all([
    ana.page.waitForEvent('download'),
    ana.page.getByRole('button', { name: /^Back up/ }).click(),
  ]);
  const path = await backup.path();
  const recover = async () => {
    await ana.page.close();
    const page = await newPhone(browser);
    await page.goto(`${url}#/settings/add/`);
    await page.getByRole('textbox', { name: 'Recovery code or link' }).fill(code);
    await page.getByLabel('Backup file').setInputFiles(path);
    await press(page, 'Continue');
    return enter(page, 'Choir');
  };
  return { ana, eli, recover };
}

test('[LOCK31] without a mailbox or a member, a code opens a backup, with the right to remove', async ({
  browser,
  server,
}) => {
  const { eli, recover } = await backUp(browser, server.url);
  await removes(await recover(), await Writer.open(eli.page.context(), server.url), 'Eli');
});

test('[LOCK31] a code opens a backup from before an erasure, and follows a member @slow', async ({
  browser,
  server,
}) => {
  const { ana, eli, recover } = await backUp(browser, server.url);
  const member = await Writer.open(eli.page.context(), server.url);
  await Promise.all([
    ...[ana, member].map(({ page }) => page.waitForEvent('load')),
    ana.page.evaluate("void peerloom.session.runtime.locks.eraseHistory('Ana')"),
  ]);
  await expect
    .poll(() => ana.page.evaluate('globalThis.peerloom?.session.runtime.locks.state.lock?.erasure?.unmoved'))
    .toEqual([]);
  await removes(await recover(), member, 'Eli');
});
