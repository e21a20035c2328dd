/**
 * The pictures of the README and the guides, as a plain `npm start` shows them.
 */
import type { Page } from '@playwright/test';
import sharp from 'sharp';
import { atRest } from '../../src/app/testing/at-rest.ts';
import { Booker } from '../bookings/booking.ts';
import { ask, button, choose, main, makeLink, phone } from '../guests/guest-screens.ts';
import { expect, test } from '../support/test.ts';
import { allEqual, type Writer } from '../support/writer.ts';
import { fourPeople, open, plan, typeBehind, type Look } from './people.ts';

const folder = 'docs/pictures';
const wide = { viewport: { width: 1280, height: 800 } };

async function picture({ page }: Writer, name: string): Promise<void> {
  // What just happened is said for a moment.
  await expect(page.locator('ws-space .status')).toBeEmpty();
  await expect(page.locator('ws-pill')).not.toContainText('Saving');
  // A slow machine takes long enough for the offer of a recovery code.
  for (const no of await page.getByRole('button', { name: 'No thanks' }).all()) await no.click();
  await save(page, name);
}
async function save(page: Page, name: string): Promise<void> {
  await page.evaluate(atRest);
  await sharp(await page.screenshot())
    .webp({ quality: 75, effort: 6 })
    .toFile(`${folder}/${name}.webp`);
}

test('the Lab, when both sides have booked', async ({ browser, plainServer: server }) => {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(`${server.url}/lab#/ten-o-clock/5`);
  await expect(page.locator('lab-map')).toContainText('Confirmed');
  await save(page, 'lab');
});

test('a page that four people write; offline, in the dark', async ({ browser, plainServer: server }) => {
  const light: Look = { ...wide, colorScheme: 'light' };
  const { yoko, ana } = await fourPeople(browser, server.url, light, { ...wide, colorScheme: 'dark' });
  await picture(yoko, 'page');

  await ana.openNetworkView();
  await ana.switchNetwork(false);
  await typeBehind(ana, 'lose an hour', ' or two');
  await ana.connectedTo(0);
  await expect(ana.pill).toContainText('Offline');
  await picture(ana, 'offline');
});

test('a page after time away', async ({ browser, plainServer: server }) => {
  const look: Look = { viewport: { width: 1100, height: 620 }, deviceScaleFactor: 1.5, colorScheme: 'light' };
  const yoko = await open(browser, server.url, 'Yoko', look);
  await yoko.page.keyboard.insertText(plan);
  const ana = await open(browser, await yoko.shareLink(), 'Ana');
  await allEqual([yoko, ana], text => text === plan);
  await yoko.switchNetwork(false);
  await ana.page.evaluate(() => {
    const { page } = globalThis.peerloom!.session;
    for (const [old = '', insert = ''] of [
      ['north', 'south'],
      [/If the wind.*\n\n/.exec(page.text())?.[0], ''],
      ['radios', 'radios and the lamp'],
    ]) {
      const from = page.text().indexOf(old);
      const kept = insert.startsWith(old) ? old.length : 0;
      page.replace(from + kept, from + old.length, insert.slice(kept));
    }
  });
  await yoko.switchNetwork(true);
  await expect(yoko.editor.locator('del')).toHaveCount(2);
  await picture(yoko, 'returning');
});

test('a booking sheet on a phone, a board beside it', async ({ browser, plainServer: server }) => {
  const ana = new Booker(
    await open(browser, server.url, 'Ana', { viewport: { width: 1400, height: 760 } }),
    'Ana',
  );
  const onPhone: Look = { viewport: { width: 390, height: 780 }, deviceScaleFactor: 2, hasTouch: true };
  const yoko = new Booker(await open(browser, await ana.writer.shareLink(), 'Yoko', onPhone), 'Yoko');
  await ana.writer.connectedTo(1);
  await ana.page.keyboard.insertText(plan);
  await ana.makeSheet('Boat house');
  for (const slot of ['Saturday 10:00', 'Saturday 12:00', 'Sunday 09:00']) await ana.offer(slot);
  await ana.page.getByRole('combobox', { name: 'How it is booked' }).selectOption('seats');
  await ana.offer('Supper');
  await ana.book('Saturday 12:00');
  await ana.page.getByRole('button', { name: 'Seat 3, free' }).click();
  await yoko.page.getByRole('button', { name: 'Documents' }).click();
  await yoko.go('Boat house');
  await expect(yoko.page.getByRole('button', { name: 'Seat 3, Ana’s' })).toBeVisible();
  await yoko.book('Saturday 10:00');
  await expect(yoko.wish('Saturday 10:00')).toHaveText(/^Confirmed/);
  await picture(yoko.writer, 'bookings-phone');

  const { page } = ana;
  await page.getByRole('button', { name: 'New document' }).click();
  await page.getByRole('menuitem', { name: 'Board' }).click();
  await page.getByRole('textbox', { name: 'Name of the board' }).fill('Who brings what');
  await page.keyboard.press('Enter');
  for (const [column, titles] of [
    ['To do', ['Long table cloth', 'Two lanterns', 'Smoked fish for eight']],
    ['Doing', ['Charts and tide table']],
    ['Done', ['Radios', 'Life vests']],
  ] as const)
    for (const title of titles) {
      await page.getByRole('textbox', { name: `Add a card to ${column}` }).fill(title);
      await page.keyboard.press('Enter');
    }
  for (const [card, tags] of [
    ['Smoked fish for eight', 'food'],
    ['Life vests', 'safety, boat'],
  ] as const) {
    await page.getByRole('button', { name: card, exact: true }).click();
    await page.getByRole('textbox', { name: 'Tags' }).fill(tags);
    await page.getByRole('checkbox', { name: 'Assign to me' }).check();
    await page.keyboard.press('Escape');
  }
  await page.getByRole('textbox', { name: 'Name of the space' }).fill('Harbour weekend');
  await page.keyboard.press('Enter');
  await picture(ana.writer, 'board');
});

test('the guests’ page of a rota, on a phone', async ({ browser, plainServer: server }) => {
  const { page } = await open(browser, server.url, 'Ana', {
    ...wide,
    locale: 'en-GB',
    timezoneId: 'Europe/Berlin',
  });
  await choose(page, 'New document', 'Bookings');
  await page.getByRole('textbox', { name: 'Name of the booking sheet' }).fill('Harbour festival');
  await page.getByRole('textbox', { name: 'Description' }).fill('Each shift earns you a warm meal.');
  await button(page, 'Dates…').click();
  const date = `${String(new Date().getFullYear() + 1)}-07-08`;
  const shifts = {
    Date$: date,
    Names: 'Bar, Gate',
    Places: '2',
    From$: '10:00',
    To$: '18:00',
    Length: '240',
  };
  for (const [label, value] of Object.entries(shifts))
    await page
      .getByRole('dialog')
      .getByLabel(new RegExp(`^${label}`))
      .fill(value);
  await button(page, 'Add 4 dates').click();

  const guest = await phone(browser, await makeLink(page, 'Harbour festival'));
  await ask(guest, 'Pia', 'Bar.*14:00.*18:00');
  await expect(main(guest)).toContainText('Confirmed');
  await guest.evaluate('scrollTo(0, 0)');
  await save(guest, 'guest-sheet');
});

test('a split, and its healing', async ({ browser, plainServer: server }) => {
  const [width, height] = [640, 440];
  const look: Look = { viewport: { width, height }, deviceScaleFactor: 1, colorScheme: 'light' };
  const ana = await open(browser, server.url, 'Ana', look);
  const start = '# Supper\n\nThe long table.\n\n- [ ] Bread\n- [ ] Fish\n';
  await ana.page.keyboard.insertText(start);
  const bo = await open(browser, await ana.shareLink(), 'Bo', look);
  await allEqual([ana, bo], text => text === start);
  await ana.connectedTo(1);
  await expect(ana.page.getByText(/ is here\.$/)).toHaveCount(0, { timeout: 15_000 });

  const frames: { readonly image: Buffer; readonly ms: number }[] = [];
  const frame = async (ms: number): Promise<void> => {
    const [left, right] = [await ana.page.screenshot(), await bo.page.screenshot()];
    const gap = 8;
    const both = await sharp({
      create: { width: 2 * width + gap, height, channels: 3, background: '#8a8378' },
    })
      .composite([
        { input: left, left: 0, top: 0 },
        { input: right, left: width + gap, top: 0 },
      ])
      .png()
      .toBuffer();
    // A joined sheet cannot be resized any more: each frame is.
    const image = await sharp(both)
      .resize({ width: width + width / 2 })
      .png()
      .toBuffer();
    frames.push({ image, ms });
  };
  const write = async (writer: Writer, behind: string, words: readonly string[]): Promise<void> => {
    let before = behind;
    for (const word of words) {
      await typeBehind(writer, before, word);
      before = word.trimStart();
      await frame(350);
    }
  };

  await frame(1200);
  await write(ana, 'The long table', [' by', ' the', ' window']);
  await expect(bo.editor).toContainText('by the window');
  await frame(900);
  await ana.switchNetwork(false);
  await ana.connectedTo(0);
  await frame(1200);
  await write(ana, 'Bread', [', dark', ' and', ' light']);
  await write(bo, 'Fish', [', smoked', ' at', ' the pier']);
  await expect(ana.pill).toContainText('Offline');
  await frame(1600);
  // Longer than a hiccup: what comes together then is told as a merge.
  await ana.page.waitForTimeout(4000);
  await ana.switchNetwork(true);
  await frame(600);
  await allEqual([ana, bo], text => text.includes('dark and light') && text.includes('at the pier'));
  await expect(ana.page.getByRole('button', { name: 'Review' })).toBeVisible();
  await frame(3500);

  await sharp(
    frames.map(({ image }) => image),
    { join: { animated: true } },
  )
    .webp({ quality: 75, effort: 6, loop: 0, delay: frames.map(({ ms }) => ms) })
    .toFile(`${folder}/healing.webp`);
});

test('for the groups’ guide: Share, a table, a poll, and its guest link on a phone', async ({
  browser,
  plainServer: server,
}) => {
  const look: Look = { viewport: { width: 1200, height: 720 }, deviceScaleFactor: 1.5, locale: 'en-GB' };
  const ana = await open(browser, server.url, 'Ana', look);
  const { page } = ana;
  await page.keyboard.insertText(
    [
      'Summer party\n\nWe meet at the **boat house**. Please add what you bring.\n\n## Who brings what\n',
      '| What | Who | Cost |\n| --- | --- | ---: |\n| Smoked fish | Ana | 45 |\n| Lanterns | Bo | 18 |\n| Cake | Yoko | 12 |',
      '\n- [x] Ask the harbour master\n- [ ] Borrow ten chairs\n',
    ].join('\n'),
  );
  await button(page, 'Share').click();
  await expect(page.getByText('Copying turns this on')).toBeVisible();
  await picture(ana, 'share');
  await page.keyboard.press('Escape');
  const bo = await open(browser, await ana.shareLink(), 'Bo', look);
  await ana.connectedTo(1);
  await ana.editor.getByText('Lanterns').click();
  await expect(page.getByRole('toolbar')).toBeVisible();
  await picture(ana, 'table');

  await button(page, 'New document').click();
  await page.getByRole('menuitem', { name: 'Poll' }).click();
  await page.getByRole('textbox', { name: 'Name of the poll' }).fill('Which evening?');
  for (const day of [5, 12, 19]) {
    await page
      .getByRole('textbox', { name: 'Add an answer' })
      .fill(`${String(day)} June ${String(new Date().getFullYear() + 1)} 18:00-22:00`);
    await page.keyboard.press('Enter');
    await button(page, 'Add 1 date').click();
  }
  await bo.page.getByRole('link', { name: 'Which evening?' }).click();
  for (const [voter, replies] of [
    [ana, [/^Yes: /, /^Yes: /, /^No: /]],
    [bo, [/^No: /, /^Yes: /, /^If need be: /]],
  ] as const)
    for (const [date, reply] of replies.entries()) await button(voter.page, reply).nth(date).click();
  await expect(page.getByRole('main')).toContainText('1 if need be');
  await picture(ana, 'poll');

  await button(page, 'Which evening?: more').click();
  await page.getByRole('menuitem', { name: 'Guest link…' }).click();
  await button(page, 'Copy guest link').click();
  await expect(page.getByRole('dialog')).toContainText('Guests see the latest version');
  const guest = await browser.newPage({
    ...look,
    viewport: { width: 390, height: 780 },
    deviceScaleFactor: 2,
    hasTouch: true,
  });
  await guest.goto(await page.getByRole('textbox', { name: 'Guest link' }).inputValue());
  await guest.getByLabel('Your name').fill('Pia');
  await guest.getByLabel('Yes').nth(1).check();
  await save(guest, 'guest');
});
