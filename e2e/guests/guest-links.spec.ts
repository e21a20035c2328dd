/** Guest links, with the real server, ciphers and limits. */
import { randomBytes } from 'node:crypto';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { GuestClient } from '../../src/guests/client.ts';
import { decodeFragment } from '../../src/services/guest-links/keys.ts';
import { aesGcm } from '../../src/space/web/aes-gcm.ts';
import { requestOf } from '../../src/space/web/mailbox-http.ts';
import { nobleCurves } from '../../src/sync/access/noble-curves.ts';
import { askToRemove, pressAndFollow, unfold } from '../access/access-screens.ts';
import { Booker } from '../bookings/booking.ts';
import {
  ask,
  button,
  cancel,
  choose,
  comesToSay,
  invitationOf,
  look,
  main,
  makeLink,
  member,
  phone,
} from './guest-screens.ts';
import { expect, test as base } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import type { PollContent } from '../../src/services/guest-links/view.ts';

const test = base.extend<{ folder: string }>({
  // An automatic fixture is set up first, so the folder is removed after the servers have stopped.
  folder: [
    async ({}, use) => {
      const folder = await mkdtemp(join(tmpdir(), 'peerloom-guests-'));
      await use(folder);
      await rm(folder, { recursive: true, force: true });
    },
    { auto: true },
  ],
});

const markup = '=1+1 <b>**Ravi**</b>';

async function addDate(page: Page, text: string): Promise<void> {
  await page.getByRole('textbox', { name: /^Add (an answer|what can)/ }).fill(text);
  await page.keyboard.press('Enter');
  await button(page, 'Add 1 date').click();
}
async function makePoll({ page }: Booker): Promise<void> {
  await choose(page, 'New document', 'Poll');
  await page.getByRole('textbox', { name: 'Name of the poll' }).fill('Party');
  for (const day of [3, 10]) await addDate(page, `${String(day)} April 2038 18:00-20:00`);
}
async function makeShifts(ana: Booker): Promise<string> {
  await ana.makeSheet('Shifts');
  for (const slot of ['Grill', 'Cakes']) await addDate(ana.page, `${slot} 3 April 2038 18:00-20:00`);
  return makeLink(ana.page, 'Shifts');
}
async function scripted(link: string): Promise<GuestClient> {
  const { signal } = new AbortController();
  const client = new GuestClient(
    {
      curves: nobleCurves,
      cipher: aesGcm,
      randomBytes,
      storage: new Map(),
      host: request => requestOf(link, request, signal),
    },
    decodeFragment(new URL(link).hash.slice(1))!,
  );
  await expect
    .poll(async () => {
      await client.refresh();
      return client.failure;
    })
    .not.toBe('unreachable');
  return client;
}

/** Refreshes as the guests' pages do, also after a dropped connection. A refusal is not tried again, and fails. */
async function expectAll(guests: GuestClient[], expected: GuestClient['delivery']): Promise<void> {
  const isWaiting = ({ failure, delivery }: GuestClient) =>
    failure === undefined ? delivery !== expected : failure === 'unreachable';
  await expect
    .poll(async () => {
      await Promise.all(guests.filter(isWaiting).map(guest => guest.refresh()));
      return new Set(guests.map(({ failure, delivery }) => failure ?? delivery));
    })
    .toEqual(new Set([expected]));
}

test('three guests answer on phones while the organiser is away, two of them for the last place @slow', async ({
  browser,
  startServer,
  folder,
}) => {
  const server = await startServer(['--mailboxes', folder]);
  const ana = await member(browser, server.url, 'Anastasia');
  await ana.writer.type('Minutes of the committee');
  const link = await makeShifts(ana);
  const laptop = ana.page.context();
  await ana.page.close();

  const pia = await phone(browser, link);
  const quin = await phone(browser, link, 'de-DE', 'dark');
  const ravi = await phone(browser, link, 'fr-FR');
  await ask(pia, 'Philippa', 'Grill');
  await ask(quin, 'Quentin', 'Grill');
  await expect(main(quin)).toContainText('Antworten anderer: 1');
  await ask(ravi, markup, 'Cakes');
  await expect(main(pia)).toContainText(/Requested, not confirmed yet[^]*Updated /);
  await look(ravi, 'guest-sent');

  const back = new Booker(await Writer.open(laptop, server.url), ana.name);
  const { page } = back;
  await expect(main(pia)).toContainText('Confirmed');
  await expect(main(quin)).toContainText('Vergeben');
  await expect(main(ravi)).toContainText('Confirmé');
  await look(quin, 'guest-taken');
  await back.go('Shifts Has a guest link');
  await expect(back.slot('Grill')).toContainText('Philippa (guest)');
  await expect(back.slot('Cakes')).toContainText(markup);
  await look(page, 'sheet');
  await button(page, /^What’s new/).click();
  await expect(page.getByRole('dialog')).toContainText(
    /Quentin \(guest\) got no place.*Philippa \(guest\) booked/s,
  );
  await page.keyboard.press('Escape');
  const paper = () =>
    page.evaluate(() => {
      dispatchEvent(new Event('beforeprint'));
      const text = document.querySelector('.print-sheet')?.textContent;
      dispatchEvent(new Event('afterprint'));
      return text ?? '';
    });
  await expect.poll(paper).toContain(`${markup} (guest)`);
  await choose(page, 'Shifts: more', 'Export');
  await page.getByRole('radio', { name: /CSV/ }).check();
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Save').click()]);
  expect(await readFile(await file.path(), 'utf8')).toContain(`"'${markup} (guest)"`);
  await page.keyboard.press('Escape');

  // GUEST1, GUEST2: all that the link decrypts, and all that the host has.
  const ids = await page.evaluate(() => {
    const { session } = globalThis.peerloom!;
    return [
      session.spaceId,
      session.deviceId,
      ...session.replica.clock.keys(),
      ...session.catalogue.document.map('documents').keys(),
    ];
  });
  const hidden = ['Minutes', 'Philippa', 'Quentin', '*Ravi*', ...ids];
  const view = JSON.stringify((await scripted(link)).view);
  expect(['Grill', ...hidden].filter(word => view.includes(word))).toEqual(['Grill']);
  expect(view.match(/Anastasia[^"]*/g)).toEqual(['Anastasia invites you', 'Anastasia']);
  const files = await readdir(folder, { recursive: true });
  const disk = (
    await Promise.all(files.map(name => readFile(join(folder, name), 'latin1').catch(() => '')))
  ).join();
  expect(disk.length).toBeGreaterThan(view.length);
  expect(['Grill', 'Shifts', 'Anastasia', ...hidden].filter(word => disk.includes(word))).toEqual([]);

  await button(pia, 'Copy my link').tap();
  const tablet = await phone(browser, await pia.getByLabel('Your personal link').inputValue(), 'es-MX');
  await expect(button(tablet, 'Cambiar el nombre: Philippa')).toBeVisible();
  await cancel(tablet, 'Grill');
  await expect(back.slot('Grill')).not.toContainText('Philippa');

  await page.setViewportSize({ width: 375, height: 800 });
  await look(page, 'sheet-phone');
  await button(page, 'Guest link…').click();
  await button(page, 'Copy a reminder').click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toContain(`“Shifts”. No account is needed.\n${link}`);
  await page.getByLabel('Select all').check();
  await page.emulateMedia({ colorScheme: 'dark' });
  await look(page, 'dialog');
  await button(page, 'Remove selected…').click();
  await button(page, 'Remove').click();
  await comesToSay(ravi, 'Supprimé');
  await expect(back.slot('Cakes')).not.toContainText('Ravi');
  await button(page, 'End link…').click();
  await button(page, 'End link').click();
  await comesToSay(pia, 'This link has ended');
  expect(back.writer.errors).toEqual([]);
});

test('with an always-on copy the last place is decided without the organiser @slow', async ({
  browser,
  startServer,
  folder,
}) => {
  const args = ['--mailboxes', join(folder, 'mailboxes')];
  const first = await startServer(args);
  const ana = await member(browser, first.url, 'Ana');
  const link = await makeShifts(ana);
  await first.stop();
  await startServer([...args, '--keep', await invitationOf(ana), '--data', join(folder, 'copy')], first.port);
  const deciders = async () => {
    const view = await ana.group();
    return view?.isChanging === false && view.voters.map(({ isAlwaysOn }) => isAlwaysOn);
  };
  await expect.poll(deciders, { timeout: 150_000 }).toEqual([true]);
  await ana.page.close();
  const pia = await phone(browser, link);
  const quin = await phone(browser, link);
  await expect(button(quin, /^Book: Grill/)).toBeVisible();
  // Quin's page keeps showing the place as free.
  await quin.context().setOffline(true);
  await ask(pia, 'Pia', 'Grill');
  await ask(quin, 'Quin', 'Grill');
  await expect(main(quin)).toContainText('Not sent yet');
  await quin.context().setOffline(false);
  await expect(main(pia)).toContainText('Confirmed');
  await expect(main(quin)).toContainText('Taken');
});

test('200 guests behind one address count once, for two members @slow', async ({
  browser,
  startServer,
  folder,
}) => {
  const server = await startServer(['--mailboxes', folder]);
  const ana = await member(browser, server.url, 'Ana');
  await makePoll(ana);
  const link = await makeLink(ana.page, 'Party');
  const invitation = await invitationOf(ana);
  const bo = await member(browser, invitation, 'Bo');
  await bo.go('Party');
  // A cut link stops the mailbox too. Both then find all answers at the same moment.
  await ana.writer.switchLinks(['Bo'], false);
  await bo.page.context().setOffline(true);
  const guests = await Promise.all(
    Array.from({ length: 200 }, async (_, n) => {
      const html = await (await fetch(link)).text();
      for (const [asset] of html.matchAll(/assets\/[\w.-]+/g)) {
        const response = await fetch(new URL(asset, link));
        await response.arrayBuffer();
        expect(response.status).toBe(200);
      }
      const guest = await scripted(link);
      const [first, second] = guest.view?.content.kind === 'poll' ? guest.view.content.items : [];
      await guest.reply(`Parent ${String(n)}`, {
        [first!.id]: 'y',
        [second!.id]: n < 50 ? 'y' : n < 80 ? 'm' : 'n',
      });
      return guest;
    }),
  );
  await expectAll(guests, 'sent');
  await bo.page.context().setOffline(false);
  await ana.writer.switchLinks(['Bo'], true);
  await Promise.all(
    [ana, bo].map(({ page }) =>
      page.evaluate(async () => (await globalThis.peerloom!.session.guests()).sync()),
    ),
  );
  const totals = [/\b200 yes/, /\b50 yes.*\b30 if/];
  for (const { page } of [ana, bo]) await expect(page.locator('ws-poll .sum')).toHaveText(totals);
  await expect.poll(async () => Object.keys((await scripted(link)).view?.receipts ?? {}).length).toBe(200);
  await expectAll(guests, 'received');
  expect(JSON.stringify(guests[0]?.view)).not.toContain('Parent');
  expect(server.warned).toBe('');
});

test('a moved date asks members and guests again, a cut connection stays a partition, and a new access list names the guest links that it revokes @slow', async ({
  browser,
  startServer,
  folder,
}) => {
  const server = await startServer(['--mailboxes', folder]);
  const ana = await member(browser, server.url, 'Ana');
  const { page } = ana;
  await makePoll(ana);
  const link = await makeLink(page, 'Party', true);
  const bo = await member(browser, await invitationOf(ana), 'Bo');
  await bo.go('Party');
  await button(bo.page, /^Yes: /)
    .first()
    .click();
  await button(bo.page, /^No: /).last().click();
  const pia = await phone(browser, link);
  await pia.getByLabel('Your name').fill(markup);
  await pia.getByLabel('Yes').first().check();
  await pia.getByLabel('No', { exact: true }).last().check();
  await button(pia, 'Send').tap();
  await expect(main(pia)).toContainText('2 yes');
  await expect(main(pia)).toContainText(`Yes ${markup}, Bo`);
  await look(pia, 'guest-poll');

  await choose(page, /^Sat 3 Apr.*more/, 'Edit…');
  await page.getByLabel('Date', { exact: true }).fill('2038-04-30');
  await button(page, 'Save').click();
  await button(page, 'Move it').click();
  await expect(main(bo.page)).toContainText('Moved from Sat 3 Apr 2038');
  await expect(bo.page.locator('ws-poll .sum', { hasText: 'yes' })).toHaveCount(0);
  await button(bo.page, /^What’s new/).click();
  await expect(bo.page.getByRole('dialog')).toContainText('Ana asks about a new date');
  await expect(bo.page.getByRole('dialog')).toContainText('moved “Sat 3 Apr');
  await bo.page.keyboard.press('Escape');
  await button(bo.page, 'Coming up').click();
  await expect(bo.page.getByRole('dialog')).toContainText('Party');
  await bo.page.keyboard.press('Escape');
  await comesToSay(pia, 'Not answered yet');
  await look(page, 'moved');
  await page.keyboard.press('ControlOrMeta+z');
  await expect(bo.page.locator('ws-poll .sum', { hasText: 'yes' })).toHaveText([/2 yes/]);
  await expect(button(bo.page, /^Yes: /)).toHaveCount(2);

  await ana.writer.switchLinks(['Bo'], false);
  await button(bo.page, /^Yes: /)
    .last()
    .click();
  await expect
    .poll(() => bo.page.evaluate(async () => (await globalThis.peerloom?.session.mailbox?.sync())?.isCurrent))
    .toBe(true);
  await page.evaluate(() => globalThis.peerloom?.session.mailbox?.sync());
  await expect(page.locator('ws-poll .sum', { hasText: 'yes' })).toHaveCount(1);
  await ana.writer.switchLinks(['Bo'], true);
  await expect(page.locator('ws-poll .sum', { hasText: 'yes' })).toHaveCount(2);

  await askToRemove(ana.writer, 'Bo');
  await expect(page.getByRole('dialog')).toContainText('This ends the guest link of “Party”');
  await pressAndFollow(ana.writer, 'Remove Bo');
  await comesToSay(pia, 'This link has ended');
});

test('a page is published on request, refused by name if too large, and withdrawn by erasing @slow', async ({
  browser,
  startServer,
  folder,
}) => {
  const server = await startServer(['--mailboxes', folder]);
  const { page, writer } = await member(browser, server.url, 'Ana');
  const other = 'ab'.repeat(16);
  await writer.editor.click();
  await page.keyboard.insertText(
    `# Trip\n\nBring **boots**, see [the map](https://example.org/) and [this](peerloom:${other}). ![Hut](peerloom:${other})\n\n<!-- private -->\n\n<img src=x>\n\n- [x] Bus\n\n| Day | Place |\n| --- | --- |\n| Sat | Hut |\n\nEnd`,
  );
  const link = await makeLink(page, 'Trip');
  const pia = await phone(browser, link);
  await expect(pia.getByRole('cell', { name: 'Hut' })).toBeVisible();
  await expect(pia.getByRole('link')).toHaveText(['the map']);
  await expect(main(pia)).toContainText('<img src=x>');
  await look(pia, 'guest-page');
  expect(JSON.stringify((await scripted(link)).view)).not.toMatch(/private|abababab/);

  await writer.append(' and rain');
  await expect(page.locator('ws-guest-bar')).toContainText('Guests see an earlier version');
  await button(page, 'Share').click();
  await look(page, 'share');
  await page.getByRole('radio', { name: 'This page' }).check();
  await button(page, 'Publish changes').click();
  await comesToSay(pia, 'End and rain');
  await page.keyboard.press('Escape');
  await writer.append(' ');
  await page.keyboard.insertText(
    randomBytes(60_000)
      .toString('hex')
      .replace(/.{200}/g, '$&\n\n'),
  );
  await button(page, 'Guest link…').click();
  await button(page, 'Publish changes').click();
  await expect(page.getByRole('dialog')).toContainText('“Trip” is too large for a guest link');
  await page.keyboard.press('Escape');

  await page.getByRole('link', { name: 'Settings' }).click();
  await unfold(page, 'Advanced');
  await button(page, 'Erase history…').click();
  await expect(page.getByRole('dialog')).toContainText('This ends the guest link of “Trip”');
  await button(page, 'Erase history').click();
  await comesToSay(pia, 'This link has ended');
  await pia.goto(link.slice(0, -9));
  await expect(main(pia)).toContainText('This link is incomplete');
  await look(pia, 'guest-broken');
});

test('a father answers for two, a member is led to the app, and the chosen date goes into a calendar @rest', async ({
  browser,
  startServer,
  folder,
}) => {
  const ana = await member(browser, (await startServer(['--mailboxes', folder])).url, 'Ana');
  const { page } = ana;
  await makePoll(ana);
  await page.getByRole('textbox', { name: 'Description' }).fill('Meet here (https://club.test/map).');
  await button(page, 'Share').click();
  await expect(page.getByRole('radio', { name: 'This poll' })).toBeChecked();
  await look(page, 'share-poll');
  await page.keyboard.press('Escape');
  const link = await makeLink(page, 'Party');
  const dad = await phone(browser, `${link}).`, 'en-GB', 'dark');
  await expect(dad.getByRole('link')).toHaveAttribute('href', 'https://club.test/map');
  await dad.getByLabel('Yes').first().check();
  await expect(main(dad)).toContainText('This link doesn’t show it to others');
  await page.locator('.result').first().click();
  for (const [name, meaning] of [['Mia'], ['Tim', /^Another person/], ['Tom', /^A correction/]] as const) {
    await dad.getByLabel('Your name').fill(name);
    await button(dad, 'Send').tap();
    if (name === 'Tim') await look(dad, 'guest-question');
    if (meaning) await button(dad, meaning).tap();
    await expect(main(page)).toContainText(`${name} (guest)`);
  }
  await expect(page.getByRole('definition')).toHaveText(
    /^(Mia \(guest\), Tom \(guest\)|Tom \(guest\), Mia \(guest\))$/,
  );
  await dad.getByLabel('Yes').last().check();
  await expect(main(dad)).toContainText('Not sent yet 2 of 2 dates answered');
  await button(dad, 'Mia').tap();
  await expect(dad.getByLabel('Yes').last()).not.toBeChecked();
  await button(dad, 'Withdraw my answer').tap();
  await expect(page.getByRole('definition')).toHaveText('Tom (guest)');
  await button(page, /^What’s new/).click();
  await expect(page.getByRole('dialog')).toContainText('Mia (withdrawn)');
  await page.keyboard.press('Escape');

  const own = await page.context().newPage();
  await own.goto(link);
  await own.getByRole('link', { name: 'Open in the app' }).click();
  await expect(own).toHaveURL(page.url());
  await own.close();

  for (const name of ['Tom', ...Array.from({ length: 8 }, (_, n) => `Alexandra Miller ${String(n)}`)]) {
    const guest = await scripted(link);
    await guest.reply(
      name,
      Object.fromEntries((guest.view!.content as PollContent).items.map(({ id }) => [id, 'm'])),
    );
  }
  await ana.writer.beside('People');
  await expect
    .poll(async () => (await page.locator('.dates dd').allInnerTexts()).join().split(',').length)
    .toBe(10);
  await expect(page.locator('ws-guest-bar')).toContainText('More than one person is called “Tom”');
  await look(page, 'ten-guests');
  await button(page, 'Guest link…').click();
  await expect(page.getByRole('dialog')).toContainText(/for 60 days.*10 guests answered/s);
  await page.keyboard.press('Escape');

  await choose(page, /^Sat 10 Apr.*more/, 'Choose as the result');
  await comesToSay(dad, 'Add to calendar');
  await look(dad, 'guest-chosen');
  const [file] = await Promise.all([dad.waitForEvent('download'), button(dad, 'Add to calendar').tap()]);
  expect(await readFile(await file.path(), 'utf8')).toContain('DTSTART:20380410T160000Z');
  await choose(page, 'Party: more', 'Delete');
  await button(page, 'Delete and end link').click();
  await comesToSay(dad, 'This link has ended');
});

test('a guest whose booked slot is deleted is told so, with its title @rest', async ({
  browser,
  plainServer,
}) => {
  const ana = await member(browser, plainServer.url, 'Ana');
  const pia = await phone(browser, await makeShifts(ana));
  await ask(pia, 'Pia', 'Grill');
  await expect(main(pia)).toContainText('Confirmed');
  await choose(ana.page, /Grill.*: more/, 'Delete');
  await expect(ana.page.getByRole('dialog')).toContainText('Guests see it only when they open their link');
  await button(ana.page, 'Delete it').click();
  await comesToSay(pia, 'is no longer offered');
  await expect(main(pia)).toContainText('Grill');
  await look(pia, 'guest-deleted');
});
