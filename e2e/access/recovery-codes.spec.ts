/** Admins, adding a device and recovery codes, through the screens. */
import type { Browser } from '@playwright/test';
import { button, come, notice, person } from './access-screens.ts';
import { lockWithout } from './rotation.ts';
import {
  enter,
  found,
  newPhone,
  phoneWithCode,
  press,
  removes,
  serveMailboxes,
  toSettings,
} from './recovery-screens.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test('[LOCK25] the founder makes an admin, who removes somebody @slow', async ({ browser, server }) => {
  const [ana, link] = await found(browser, server.url, 'Ana', 'Choir');
  const [bo, eli] = [await come(browser, link, 'Bo'), await come(browser, link, 'Eli')];
  for (const { page } of [ana, bo]) await page.setViewportSize({ width: 390, height: 800 });
  await ana.beside('People');
  await button(ana, 'Bo: more').click();
  await ana.page.getByRole('menuitem', { name: 'Make an admin…' }).click();
  await button(ana, 'Make an admin').click();
  await eli.beside('People');
  await expect(person(eli, 'Bo')).toContainText('Admin');
  await expect(notice(bo)).toContainText('You’re now an admin');
  await removes(bo, eli, 'Eli');
  await expect(notice(ana)).toContainText('Bo removed Eli');
});

test('[LOCK29] one pairing link adds a phone, with two spaces, the user’s name and admin rights @slow', async ({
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
  await press(ana.page, 'Show the link');
  const page = await newPhone(browser);
  const added = await ana.page.getByRole('textbox', { name: 'Link for the new device' }).inputValue();
  await page.goto(added);
  const question = await page.getByRole('heading', { name: /Do both devices show \d{3} \d{3}/ }).innerText();
  await expect(ana.page.getByRole('heading', { name: question })).toBeVisible();
  for (const one of [page, ana.page]) await press(one, 'Connect my two devices');
  await expect(page.getByRole('dialog').getByRole('link')).toHaveCount(2);
  await expect(ana.page.getByText('The device is added.')).toBeVisible();
  await press(ana.page, 'Close');
  await expect(ana.page.getByText('You would get this space back.')).toBeVisible();
  await ana.page.close();
  const back = await Writer.open(eli.page.context(), server.url);
  await removes(await enter(page, 'Choir'), back, 'Eli');
  await expect(notice(back)).toContainText('Ana changed');
});

test('[LOCK31] five key rotations after printing a code, a founder recovers, also a later space, and removes somebody @rest', async ({
  browser,
  startServer,
}) => {
  const url = await serveMailboxes(startServer);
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
    await expect(page.getByText('Brings it back from the server')).toBeVisible();
  await Promise.all([ana, bo].map(({ page }) => page.context().close()));

  const page = await phoneWithCode(browser, url, code);
  await expect(page.getByRole('dialog').getByRole('link')).toHaveCount(2);
  await press(page, 'Keep my old device');
  await expect(page.getByText('Did you lose your old device?')).toHaveCount(0);
  const back = await Writer.open(eli.page.context(), url);
  await removes(await enter(page, 'Choir'), back, 'Eli');
  await expect(notice(back)).toContainText('Ana changed');
});

test('a recovery code is offered once, when a space has something to lose @slow', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext();
  await context.clock.install();
  const ana = await Writer.open(context, server.url, 'Ana');
  const offer = ana.page.getByRole('region', { name: 'What if you lose this device?' });
  await ana.loaded();
  await ana.append('Minutes. '.repeat(100));
  await context.clock.fastForward(61_000);
  await offer.getByRole('button', { name: 'Set up recovery' }).click();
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
    await press(page, 'Find my spaces');
    return enter(page, 'Choir');
  };
  return { ana, eli, recover };
}

test('[LOCK31] without a mailbox or a member, a recovery code opens a backup, with admin rights @slow', async ({
  browser,
  server,
}) => {
  const { eli, recover } = await backUp(browser, server.url);
  await removes(await recover(), await Writer.open(eli.page.context(), server.url), 'Eli');
});

test('[LOCK31] a recovery code opens a backup from before history was erased, and catches up with a member @slow', async ({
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
