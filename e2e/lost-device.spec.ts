/** Admins, adding a device and recovery codes, through the screens. New devices have a phone's screen. */
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import type { Browser, Page } from '@playwright/test';
import { decodeRequest } from '../src/mailbox/messages.ts';
import { askToRemove, button, come, notice, person, pressAndFollow, takeLink } from './access-screens.ts';
import { axeSource, faultsOf } from './axe.ts';
import { lockWithout } from './locked.ts';
import { releasedPath } from './released/unpack.ts';
import { expect, test } from './test.ts';
import { Writer } from './writer.ts';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const closeDialog = (page: Page) =>
  page.getByRole('dialog').getByRole('button', { name: 'Close', exact: true }).click();
const toSettings = (page: Page) => page.evaluate(() => (location.hash = '#/settings'));
const newPhone = async (browser: Browser) =>
  (await browser.newContext({ viewport: { width: 390, height: 800 } })).newPage();
const switchMailboxOn = ({ page }: Writer) =>
  page.evaluate('peerloom.session.loadMailbox().then(() => peerloom.session.mailbox.setOn(true))');

async function enterCode(page: Page, code: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Recovery code or link' }).fill(code);
  await press(page, 'Continue');
}
async function phoneWithCode(browser: Browser, url: string, code: string): Promise<Page> {
  const page = await newPhone(browser);
  await page.goto(`${url}#/settings/add/`);
  await enterCode(page, code);
  return page;
}
async function makeCode(page: Page, ...buttons: string[]) {
  for (const name of buttons) await press(page, name);
  const code = await page.getByRole('status', { name: 'Your recovery code' }).innerText();
  const line = await page.getByRole('dialog').getByText('Fingerprint:').innerText();
  await expect(page.getByRole('dialog').getByText(/from the mailbox until \d/)).toBeVisible();
  await closeDialog(page);
  return { code, fingerprint: /Fingerprint: ([^.]+)/.exec(line)![1]! };
}
const replace = ['Replace the recovery code…', 'Replace it'];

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
  await expect(notice(bo)).toContainText('You’re now an admin');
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

  const page = await phoneWithCode(browser, url, code);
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

test('[LOCK37] [LOCK40] a stolen founder’s device leaves two spaces in one step', async ({
  browser,
  startServer,
}, { outputDir }) => {
  test.slow();
  await mkdir(outputDir, { recursive: true });
  const { url } = await startServer(['--mailboxes', `${outputDir}/mailboxes`]);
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
  await expect(ana.page.getByRole('dialog').getByText(/from the mailbox until \d/)).toHaveCount(2);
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
  await press(page, 'Close');
  await press(page, 'I lost a device…');
  await page.getByRole('checkbox', { name: /^Your computer/ }).check();
  await reads(page, 'Which device did you lose?');
  await press(page, 'Remove it everywhere');
  await reads(page, 'Bo joined');
  await press(page, 'Continue');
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
  await press(bo.page, 'Not me');
  await reads(bo.page, 'Whoever has the lost device');
  await bo.connectedTo(1);
  await thief.shows('Choir first');
  await pressAndFollow(bo, 'Go along after all');
  await reads(garden.page, 'can read this space until an admin removes it');
  await press(garden.page, 'Remove it…');
  await reads(garden.page, 'Came by the recovery code');
  await pressAndFollow(garden, 'Remove the device');
  await expect(page.getByText('Removed for everyone.')).toHaveCount(2, { timeout: 40_000 });

  await askToRemove(garden, 'Ana');
  await garden.page.getByRole('checkbox', { name: /Keep Ana’s recovery code/ }).check();
  await reads(garden.page, 'A thief can make a code too');
  await garden.page.context().route('**/mailbox', route => route.abort());
  await pressAndFollow(garden, 'Remove Ana');
  const asked = garden.page.waitForEvent('dialog');
  await garden.page.close({ runBeforeUnload: true });
  expect((await asked).type()).toBe('beforeunload');
});

test('[LOCK33] [LOCK40] a tablet that hears of a thief’s code first ends up with the owner’s', async ({
  browser,
  startServer,
}, { outputDir }) => {
  test.slow();
  await mkdir(outputDir, { recursive: true });
  const { url } = await startServer(['--mailboxes', `${outputDir}/mailboxes`]);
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
  await press(next, 'Continue');
  await expect(next.getByText(/^Removed/)).toBeVisible();
  await closeDialog(next);
  await toSettings(next);
  const latest = await makeCode(next, ...replace);
  await next.close();
  const thief = await Writer.open(stolen.page.context(), url);
  await toSettings(thief.page);
  await makeCode(thief.page, ...replace);
  await thief.page.close();

  const tablet = await Writer.open(away.context(), url);
  await pressAndFollow(tablet, 'Go along');
  await press(tablet.page, 'That wasn’t me');
  await report(tablet.page);
  await tablet.page.getByRole('radio', { name: latest.fingerprint }).check();
  await tablet.page.screenshot({ path: `${outputDir}/check.png` });
  await press(tablet.page, 'Continue');
  await expect(tablet.page.getByText(`No longer in it: Ana’s computer ${label}.`)).toBeAttached();
  await expect(tablet.page.getByText('Removed for everyone.')).toBeVisible();
  await closeDialog(tablet.page);
  await expect(tablet.page.getByText(latest.fingerprint)).toBeVisible();
  await recover(latest.code);
});

test('[LOCK34] a new code outlives a lock by an open tab of version 1.0', async ({ browser, startServer }, {
  outputDir,
}) => {
  await mkdir(outputDir, { recursive: true });
  const { url } = await startServer(['--mailboxes', `${outputDir}/mailboxes`]);
  const context = await browser.newContext({ permissions: ['local-network-access'] });
  await context.route('**/*', route => {
    const request = route.request();
    const file = request.isNavigationRequest() ? '/index.html' : new URL(request.url()).pathname;
    const path = releasedPath('c55d35de', `app${file}`);
    return existsSync(path) ? route.fulfill({ path }) : route.continue();
  });
  const old = await Writer.open(context, url, 'Bo');
  await old.type('Choir');
  await switchMailboxOn(old);
  const ana = await come(browser, await old.shareLink(), 'Ana');
  await ana.shows('Choir');
  await toSettings(ana.page);
  await press(ana.page, 'Make a recovery code');
  const code = await ana.page.getByRole('status', { name: 'Your recovery code' }).innerText();
  await expect(ana.page.getByRole('dialog').getByText(/from the mailbox until \d/)).toBeVisible();
  await closeDialog(ana.page);
  await lockWithout(old, []);
  await expect(notice(ana)).toContainText('Bo changed who has access');
  await expect(ana.page.getByText('Brings it back from the mailbox')).toBeVisible();
  await ana.page.context().close();

  const page = await phoneWithCode(browser, url, code);
  await (await enter(page, 'Choir')).append(' again');
  await old.shows('Choir again');
});

test('[LOCK40] a report that a reload interrupts is finished in a second tab', async ({
  browser,
  server,
}) => {
  const [ana, link] = await found(browser, server.url, 'Ana', 'Choir');
  const second = await Writer.open(ana.page.context(), link);
  await toSettings(ana.page);
  await press(ana.page, 'Make a recovery code');
  const code = await ana.page.getByRole('status', { name: 'Your recovery code' }).innerText();
  await expect(ana.page.getByRole('dialog')).toContainText('Needs a mailbox, another device');
  await closeDialog(ana.page);
  const lost = await enter(await phoneWithCode(browser, server.url, code), 'Choir');
  await lost.append(' sings');
  await second.shows('Choir sings');
  await lost.page.close();

  await press(ana.page, 'I lost a device…');
  await ana.page.getByRole('checkbox', { name: /^Your / }).check();
  // The loss is recorded, and the removal never gets as far as its lock.
  await ana.page.evaluate('void (peerloom.session.runtime.locks.loaded.lock = () => new Promise(() => {}))');
  await press(ana.page, 'Remove it everywhere');
  await expect(ana.page.getByText('Not yet: removing it…')).toBeVisible();
  await ana.page.reload();
  const warningOn = ({ page }: Writer) => page.getByRole('region', { name: /is still in/ });
  await expect(warningOn(ana)).toBeVisible();
  await warningOn(second).getByRole('button').click();
  await press(second.page, 'Remove it everywhere');
  await expect(second.page.getByText('Removed for everyone.')).toBeVisible();
  await expect(notice(ana)).toContainText('No longer in it');
  await expect(warningOn(ana)).toBeHidden();
  await expect(notice(await Writer.open(lost.page.context(), server.url))).toContainText(
    'no longer in the space',
  );
});

test('[LOCK33] denying a thief’s code says that it has ended the printed one', async ({
  browser,
  startServer,
}, { outputDir }) => {
  await mkdir(outputDir, { recursive: true });
  const { url } = await startServer(['--mailboxes', `${outputDir}/mailboxes`]);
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
  await makeCode(thief.page, ...replace);
  await expect.poll(codesInGarden).toBe(0);
  await page.setViewportSize({ width: 390, height: 800 });
  await press(page, 'That wasn’t me');
  await page.getByRole('checkbox', { name: /^Your / }).check();
  await press(page, 'Remove it everywhere');
  await page.getByRole('radio', { name: printed.fingerprint }).check();
  await press(page, 'Continue');
  await expect(page.getByText('Removed for everyone.')).toBeVisible();
  await page.screenshot({ path: `${outputDir}/ended.png` });
  await expect(page.getByText('Your recovery code was ended here, so replace it.').first()).toBeVisible();
});

test('[MAIL22] a device with a fast clock is lost during a new link, and its owner goes on from a copy', async ({
  browser,
  startServer,
}, { outputDir }) => {
  await mkdir(outputDir, { recursive: true });
  const { url } = await startServer(['--mailboxes', `${outputDir}/mailboxes`]);
  const context = await browser.newContext();
  await context.clock.install({ time: Date.now() + 10 * 60_000 });
  const lost = await Writer.open(context, url, 'Ana');
  await lost.type('Choir');
  await switchMailboxOn(lost);
  await toSettings(lost.page);
  const { code } = await makeCode(lost.page, 'Make a recovery code');
  await lost.page.getByRole('link', { name: 'Choir' }).click();
  // The lock reaches the old mailbox, and nothing reaches the new one.
  await context.route('**/mailbox', route => {
    const request = decodeRequest(route.request().postDataBuffer()!);
    const isContent = request.ok && request.value.type === 'put' && !request.value.isLock;
    return isContent ? route.abort() : route.continue();
  });
  await lockWithout(lost, []);
  await expect(notice(lost)).toContainText('Earlier links still open what was in the mailbox');
  await context.close();

  const page = await phoneWithCode(browser, url, code);
  await expect(page.getByText('Saved as it was before access last changed')).toBeVisible();
  await page.getByRole('dialog').getByRole('link', { name: 'Choir' }).click();
  await expect(page.getByText('This is an older copy')).toBeVisible();
  await page.screenshot({ path: `${outputDir}/copy.png` });
  await page.close();
  const ana = await Writer.open(page.context(), page.url());
  await press(ana.page, 'Go on from this copy…');
  await pressAndFollow(ana, 'Ask the others to go along');
  await ana.append(' sings');
  await button(ana, 'Share').click();
  const bo = await come(browser, await takeLink(ana), 'Bo');
  await bo.shows('Choir sings');
});
