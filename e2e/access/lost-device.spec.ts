/** Reporting a lost or stolen device, and going on without it, through the screens. */
import type { Page } from '@playwright/test';
import { decodeRequest } from '../../src/services/mailbox/messages.ts';
import { askToRemove, button, come, notice, pressAndFollow, takeLink } from './access-screens.ts';
import { axeSource, faultsOf } from '../support/axe.ts';
import { lockWithout } from './rotation.ts';
import {
  closeDialog,
  enter,
  enterCode,
  found,
  makeCode,
  phoneWithCode,
  press,
  replaceCode,
  serveMailboxes,
  switchMailboxOn,
  toSettings,
} from './recovery-screens.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test('[LOCK37] [LOCK40] a founder’s stolen device is removed from two spaces in one step @slow', async ({
  browser,
  startServer,
}, { outputDir }) => {
  test.slow();
  const url = await serveMailboxes(startServer);
  /** Checks a phone's screen, and leaves a picture of it. */
  const reads = async (page: Page, text: string): Promise<void> => {
    await expect(page.getByText(text).first()).toBeVisible({ timeout: 40_000 });
    await page.evaluate(axeSource);
    expect(await faultsOf(page, text)).toEqual([]);
    await page.screenshot({ path: `${outputDir}/${text.replace(/\W+/g, '-')}.png` });
  };
  const [stolen, choir] = await found(browser, url, 'Ana', 'Choir');
  const [garden, link] = await found(browser, url, 'Bo', 'Garden');
  for (const one of [stolen, garden]) await switchMailboxOn(one);
  const bo = await Writer.open(garden.page.context(), choir);
  const ana = await Writer.open(stolen.page.context(), link);
  await ana.shows('Garden');
  await bo.shows('Choir');
  await stolen.page.close();
  for (const one of [ana, bo, garden]) await one.page.setViewportSize({ width: 390, height: 800 });
  await toSettings(ana.page);
  await press(ana.page, 'Make a recovery code');
  const code = await ana.page.getByRole('status', { name: 'Your recovery code' }).innerText();
  await expect(ana.page.getByRole('dialog').getByText(/from the server at least until \d/)).toHaveCount(2);
  await reads(ana.page, 'Fingerprint:');
  expect((await ana.page.pdf()).includes('/Font')).toBe(true);
  await ana.page.close();

  const gardenUrl = garden.page.url();
  await garden.page.evaluate(() => (location.hash = '#/settings/add/'));
  await enterCode(garden.page, code);
  await reads(garden.page, 'This browser is already in use');
  await press(garden.page, 'Cancel');
  await garden.page.goto(gardenUrl);

  const page = await (
    await browser.newContext({
      viewport: { width: 390, height: 800 },
      isMobile: true,
      hasTouch: true,
      colorScheme: 'dark',
      reducedMotion: 'reduce',
    })
  ).newPage();
  await page.goto(url);
  await reads(page, 'Bring them here');
  await page.getByRole('link', { name: 'Bring them here' }).click();
  await enterCode(page, code.slice(1));
  await reads(page, 'a character is wrong');
  await enterCode(page, code);
  await expect(page.getByRole('dialog').getByRole('link')).toHaveCount(2, { timeout: 40_000 });
  await reads(page, 'Did you lose your old device?');
  await press(page, 'Remove my lost device…');
  await page.getByRole('checkbox', { name: /^Your computer/ }).check();
  await reads(page, 'Which device did you lose?');
  await press(page, 'Remove it everywhere');
  await reads(page, 'Bo joined');
  await press(page, 'Keep only these');
  await reads(page, 'Still in until an admin removes it');

  await reads(bo.page, 'Ana says that their computer was lost.');
  const thief = await Writer.open(stolen.page.context(), choir);
  await bo.page.getByRole('tab', { name: 'People' }).press('Escape');
  await bo.append(' first');
  await bo.kept();
  expect([
    (await bo.status()).peers.filter(({ state }) => state === 'connected'),
    await thief.text(),
  ]).toEqual([[], 'Choir']);
  await press(bo.page, 'Keep Ana’s computer');
  await reads(bo.page, 'Anyone with the lost device');
  await bo.connectedTo(1);
  await thief.shows('Choir first');
  await pressAndFollow(bo, 'Accept Ana’s change');
  await reads(garden.page, 'can read this space until an admin removes it');
  await press(garden.page, 'Remove Ana’s computer…');
  await reads(garden.page, 'Came by the recovery code');
  await pressAndFollow(garden, 'Remove the device');
  await expect(page.getByText('Removed for everyone.')).toHaveCount(2, { timeout: 40_000 });

  await askToRemove(garden, 'Ana');
  await garden.page.getByRole('checkbox', { name: /Keep Ana’s recovery code/ }).check();
  await reads(garden.page, 'A thief can make a code too');
  await garden.page.context().route('**/mailbox?*', route => route.abort());
  await pressAndFollow(garden, 'Remove Ana');
  const asked = garden.page.waitForEvent('dialog');
  await garden.page.close({ runBeforeUnload: true });
  expect((await asked).type()).toBe('beforeunload');
});

test('[LOCK33] [LOCK40] a tablet that receives a thief’s recovery code first ends up with the owner’s @slow', async ({
  browser,
  startServer,
}, { outputDir }) => {
  test.slow();
  const url = await serveMailboxes(startServer);
  const recover = async (code: string): Promise<Page> => {
    const page = await phoneWithCode(browser, url, code);
    await page.getByRole('dialog').getByRole('link', { name: 'Choir' }).click();
    await expect(page.getByRole('textbox', { name: 'Page' })).toContainText('Choir');
    return page;
  };
  const [stolen] = await found(browser, url, 'Ana', 'Choir');
  await switchMailboxOn(stolen);
  const label = (await stolen.page.evaluate<string>('peerloom.session.deviceId')).slice(0, 4).toUpperCase();
  const report = async (page: Page): Promise<void> => {
    await page.getByRole('checkbox', { name: label }).check();
    await press(page, 'Remove it everywhere');
    await expect(page.getByText('Devices that act as you')).toBeVisible();
    await page.getByRole('checkbox', { name: /^Your / }).check();
  };
  const recordOn = (page: Page) => page.evaluate(() => localStorage.getItem('peerloom person 1') ?? '');
  await toSettings(stolen.page);
  const first = await makeCode(stolen.page, 'Make a recovery code');
  const away = await recover(first.code);
  for (const page of [stolen.page, away])
    await expect.poll(async () => (await recordOn(page)).match(/inbox/g)).toHaveLength(2);
  await away.close();

  await stolen.page.close();
  const next = await recover(first.code);
  await toSettings(next);
  await press(next, 'I lost a device…');
  await report(next);
  await press(next, 'Keep only these');
  await expect(next.getByText(/^Removed/)).toBeVisible();
  await closeDialog(next);
  await toSettings(next);
  const latest = await makeCode(next, ...replaceCode);
  await next.close();
  const thief = await Writer.open(stolen.page.context(), url);
  await toSettings(thief.page);
  await makeCode(thief.page, ...replaceCode);
  await thief.page.close();

  const tablet = await Writer.open(away.context(), url);
  await pressAndFollow(tablet, 'Remove Ana’s computer');
  await press(tablet.page, 'Report a lost device…');
  await report(tablet.page);
  await tablet.page.getByRole('radio', { name: latest.fingerprint }).check();
  await tablet.page.screenshot({ path: `${outputDir}/check.png` });
  await press(tablet.page, 'Keep only these');
  await expect(tablet.page.getByText(`removed Ana’s computer ${label}.`)).toBeAttached();
  await expect(tablet.page.getByText('Removed for everyone.')).toBeVisible();
  await closeDialog(tablet.page);
  await tablet.page.getByText('Where this space is kept').click();
  await expect(tablet.page.getByText(latest.fingerprint)).toBeVisible();
  await recover(latest.code);
});

test('[LOCK40] a lost-device report that a reload interrupts is finished in a second tab @slow', async ({
  browser,
  server,
}) => {
  const [ana, link] = await found(browser, server.url, 'Ana', 'Choir');
  const second = await Writer.open(ana.page.context(), link);
  await toSettings(ana.page);
  await press(ana.page, 'Make a recovery code');
  const code = await ana.page.getByRole('status', { name: 'Your recovery code' }).innerText();
  await expect(ana.page.getByRole('dialog')).toContainText('Needs a copy on the server, another device');
  await closeDialog(ana.page);
  const lost = await enter(await phoneWithCode(browser, server.url, code), 'Choir');
  await lost.append(' sings');
  await second.shows('Choir sings');
  await lost.page.close();

  await press(ana.page, 'I lost a device…');
  await ana.page.getByRole('checkbox', { name: /^Your / }).check();
  // The loss is recorded, and the removal never gets as far as its key rotation.
  await ana.page.evaluate('void (peerloom.session.runtime.locks.loaded.lock = () => new Promise(() => {}))');
  await press(ana.page, 'Remove it everywhere');
  await expect(ana.page.getByText('Not yet: removing it…')).toBeVisible();
  await ana.page.reload();
  const warningOn = ({ page }: Writer) => page.getByRole('region', { name: /is still in/ });
  await expect(warningOn(ana)).toBeVisible();
  await warningOn(second).getByRole('button').click();
  await press(second.page, 'Remove it everywhere');
  await expect(second.page.getByText('Removed for everyone.')).toBeVisible();
  await expect(notice(ana)).toContainText('You removed');
  await expect(warningOn(ana)).toBeHidden();
  await expect(notice(await Writer.open(lost.page.context(), server.url))).toContainText(
    'no longer in the space',
  );
});

test('[LOCK33] rejecting a thief’s recovery code says that it has revoked the printed one @slow', async ({
  browser,
  startServer,
}, { outputDir }) => {
  const url = await serveMailboxes(startServer);
  const [ana] = await found(browser, url, 'Ana', 'Choir');
  const { page } = ana;
  await switchMailboxOn(ana);
  await toSettings(page);
  const printed = await makeCode(page, 'Make a recovery code');
  const thief = await enter(await phoneWithCode(browser, url, printed.code), 'Choir');
  const [bo, link] = await found(browser, url, 'Bo', 'Garden');
  const garden = await Writer.open(page.context(), link);
  await garden.shows('Garden');
  const codesInGarden = () =>
    bo.page.evaluate('peerloom.session.runtime.locks.load().then(({ codes }) => codes.all().length)');
  await expect.poll(codesInGarden).toBe(1);
  await toSettings(thief.page);
  await makeCode(thief.page, ...replaceCode);
  await expect.poll(codesInGarden).toBe(0);
  await page.setViewportSize({ width: 390, height: 800 });
  // Ending the printed code is a key rotation without one of the admins, so it comes as an offer (LOCK26).
  await press(page, 'Keep access as it is');
  await press(page, 'Report a lost device…');
  await page.getByRole('checkbox', { name: /^Your / }).check();
  await press(page, 'Remove it everywhere');
  await page.getByRole('radio', { name: printed.fingerprint }).check();
  await press(page, 'Keep only these');
  await expect(page.getByText('Removed for everyone.')).toBeVisible();
  await page.screenshot({ path: `${outputDir}/ended.png` });
  await expect(page.getByText('Your recovery code was ended here, so replace it.').first()).toBeVisible();
});

test('[MAIL22] a device with a fast clock is lost while the invitation link is renewed, and its owner continues from a copy @rest', async ({
  browser,
  startServer,
}, { outputDir }) => {
  const url = await serveMailboxes(startServer);
  const context = await browser.newContext();
  await context.clock.install({ time: Date.now() + 10 * 60_000 });
  const lost = await Writer.open(context, url, 'Ana');
  await lost.type('Choir');
  await switchMailboxOn(lost);
  await toSettings(lost.page);
  const { code } = await makeCode(lost.page, 'Make a recovery code');
  await lost.page.getByRole('link', { name: 'Choir' }).click();
  // The access list reaches the old mailbox, and nothing reaches the new one.
  await context.route('**/mailbox?*', route => {
    const request = decodeRequest(route.request().postDataBuffer()!);
    const isContent = request.ok && request.value.type === 'put' && !request.value.isLock;
    return isContent ? route.abort() : route.continue();
  });
  await lockWithout(lost, []);
  await expect(notice(lost)).toContainText('Earlier links still open the server’s old copy');
  await context.close();

  const page = await phoneWithCode(browser, url, code);
  await expect(page.getByText('Saved as it was before access last changed')).toBeVisible();
  await page.getByRole('dialog').getByRole('link', { name: 'Choir' }).click();
  await expect(page.getByText('This is an older copy')).toBeVisible();
  await page.screenshot({ path: `${outputDir}/copy.png` });
  await page.close();
  const ana = await Writer.open(page.context(), page.url());
  await press(ana.page, 'Take over this space…');
  await expect(ana.page.getByRole('dialog')).toContainText('Access has changed since this copy was made');
  await pressAndFollow(ana, 'Ask the others to agree');
  await ana.append(' sings');
  await button(ana, 'Share').click();
  const bo = await come(browser, await takeLink(ana), 'Bo');
  await bo.shows('Choir sings');
});
