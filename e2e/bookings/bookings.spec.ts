/** Bookings: what must be decided once, by a group of devices that come and go. */
import { atRest } from '../../src/app/testing/at-rest.ts';
import { askToRemove, button, pressAndFollow } from '../access/access-screens.ts';
import { Booker, bookers, errorsOf, five, leaderOf, sidesOf, split } from './booking.ts';
import { soonStable } from './group-tuning.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test('five devices, three of which decide, are split: the same slot booked on both sides is confirmed once, where two of the three are; the others keep a request', async ({
  browser,
  server,
}) => {
  const all = await bookers(browser, server.url, five, { voters: 3, slots: ['Saturday 10:00'] });
  await expect(all[0]!.deciding).toContainText(
    /^\w+, \w+ and \w+ confirm bookings together\. Any one of them can be offline\./,
  );
  const [[ana, bo], [cleo, dev, eli]] = await sidesOf(all);
  const winner = cleo.name;
  await split([ana, bo], [cleo, dev, eli], true);
  await ana.book('Saturday 10:00');
  await cleo.book('Saturday 10:00');
  await expect(cleo.wish('Saturday 10:00')).toHaveText('Confirmed');
  await expect(ana.wish('Saturday 10:00')).toHaveText(/^Requested\. Waiting for /);
  await expect(ana.deciding).toContainText('offline, so new bookings wait.');
  for (const one of [dev, eli])
    await expect(one.slot('Saturday 10:00').locator('.owner')).toContainText(winner);
  for (const one of [ana, bo]) await expect(one.slot('Saturday 10:00').locator('.owner')).toHaveCount(0);

  await split([ana, bo], [cleo, dev, eli], false);
  await expect(ana.wish('Saturday 10:00')).toHaveText(`Taken by ${winner}`);
  for (const one of [ana, bo, dev, eli])
    await expect(one.slot('Saturday 10:00').locator('.owner')).toContainText(winner);
  await expect(cleo.wish('Saturday 10:00')).toHaveText(/^Confirmed/);
  // Given up, it is free for the next one.
  await cleo.page.getByRole('button', { name: 'Cancel: Saturday 10:00' }).click();
  await bo.book('Saturday 10:00');
  await expect(bo.wish('Saturday 10:00')).toHaveText(/^Confirmed/);
  expect(errorsOf(all)).toEqual([]);
});

test('the leader is killed in the middle of a booking: one owner, and asking again changes nothing @slow', async ({
  browser,
  server,
}) => {
  const slots = ['Room 1', 'Room 2', 'Room 3'];
  const all = await bookers(browser, server.url, five, { voters: 3, slots });
  let up = [...all];
  for (const [round, slot] of slots.slice(0, 2).entries()) {
    // The voter that was killed before has been replaced. During joint consensus it still counts, and
    // a second loss would leave the earlier voters without a majority.
    for (const one of up)
      await expect.poll(() => one.group()).toMatchObject({ reachable: 3, isChanging: false });
    const leader = await leaderOf(up);
    up = up.filter(one => one !== leader);
    const [one, two] = up.slice(round) as [Booker, Booker];
    // All at one moment: a person who asks later may have been told already that it is taken, and
    // has no button.
    const atMs = Date.now() + 500;
    const ask = ({ page }: Booker) =>
      page.getByRole('button', { name: `Book ${slot}` }).evaluate((button, atMs) => {
        setTimeout(() => (button as HTMLElement).click(), atMs - Date.now());
      }, atMs);
    const fall = async (): Promise<void> => {
      await leader.page.waitForTimeout(atMs - Date.now());
      await leader.page.context().close();
    };
    await Promise.all([ask(one), ask(two), fall()]);
    const words = async () =>
      (await Promise.all([one, two].map(by => by.wish(slot).innerText()))).map(text => text.split(' ')[0]);
    await expect.poll(async () => (await words()).toSorted()).toEqual(['Confirmed', 'Taken']);
    // Its owner is the same on every screen; a page that is opened anew asks again, under the
    // same name.
    const winner = (await words())[0] === 'Confirmed' ? one : two;
    await winner.page.reload();
    await expect(winner.wish(slot)).toHaveText(/^Confirmed/);
    for (const by of up) await expect(by.slot(slot).locator('.owner')).toHaveCount(1);
    for (const by of up.filter(by => by !== winner))
      await expect(by.slot(slot).locator('.owner')).toHaveText(new RegExp(winner.name));
  }
  expect(errorsOf(up)).toEqual([]);
});

test(
  'a booking request survives closing its tab; both devices show who confirms bookings, and who waits',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const [ana, bo] = (await bookers(browser, server.url, ['Ana', 'Bo'], {
      voters: 1,
      slots: ['Table 4', 'Table 5'],
    })) as [Booker, Booker];
    await expect(ana.deciding).toContainText('You confirm bookings.');
    await expect(bo.deciding).toContainText(
      'Ana confirms bookings. It happens by itself while Ana is online',
    );
    await bo.writer.switchNetwork(false);
    await bo.book('Table 4');
    await expect(bo.wish('Table 4')).toHaveText('Requested. Waiting for Ana');
    await bo.writer.kept();
    const link = bo.page.url();
    const context = bo.page.context();
    await bo.page.close();
    expect(await ana.slot('Table 4').locator('.owner').count()).toBe(0);
    // Another tab of the same device, which nobody tells of the request.
    const writer = await Writer.open(context, link);
    const again = writer.page;
    await expect(ana.slot('Table 4').locator('.owner')).toHaveText(/Bo/);
    await expect(again.locator('ws-bookings .wish .words')).toHaveText('Confirmed');

    // The one that decides is lost for good: the other goes on with what was agreed, once its
    // person has made themselves the admin.
    await ana.page.context().close();
    await expect(again.locator('ws-bookings .deciding')).toContainText('so new bookings wait');
    await again.getByText('Is a device lost?').click();
    await expect(again.locator('ws-bookings .take-over')).toContainText('Only an admin');
    await askToRemove(writer, 'Ana');
    await button(writer, 'Take over this space…').click();
    await pressAndFollow(writer, 'Ask the others to agree');
    await again.keyboard.press('Escape');
    await expect(again.locator('ws-bookings .deciding')).toContainText('You confirm bookings.');
    await expect(again.locator('ws-bookings .wish .words')).toHaveText(/^Confirmed/);
    await again.getByRole('button', { name: 'Book Table 5' }).click();
    await expect(again.locator('ws-bookings .wish .words').last()).toHaveText(/^Confirmed/);
  },
);

test(
  'when the first of the Raft leader’s two tabs is closed, the second confirms bookings',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const slots = ['Court 1', 'Court 2'];
    const [ana, bo] = (await bookers(browser, server.url, ['Ana', 'Bo'], { voters: 1, slots })) as [
      Booker,
      Booker,
    ];
    const second = await ana.page.context().newPage();
    await second.goto(ana.page.url());
    await bo.book('Court 1');
    await expect(second.locator('ws-bookings .owner')).toHaveText(/Bo/);
    await ana.page.close();
    await second.getByRole('button', { name: 'Book Court 2' }).click();
    await expect(second.locator('ws-bookings .wish .words')).toHaveText('Confirmed');
    await expect(bo.slot('Court 2').locator('.owner')).toHaveText(/Ana/);
    await expect(second.locator('ws-bookings .deciding')).toContainText('You confirm bookings.');
    expect(errorsOf([bo])).toEqual([]);
  },
);

test('nobody else can book a held slot until the hold is confirmed, released or expired @slow', async ({
  browser,
  server,
}) => {
  const slots = ['Boat', 'Bike', 'Tent'];
  const [ana, bo] = (await bookers(browser, server.url, ['Ana', 'Bo'], { voters: 1, slots })) as [
    Booker,
    Booker,
  ];
  await bo.hold('Boat');
  await expect(bo.wish('Boat')).toHaveText(/^Held until \d\d:\d\d:\d\d$/);
  await expect(ana.slot('Boat').locator('.owner')).toHaveText(/Bo holds it/);
  await bo.page.getByRole('button', { name: 'Confirm: Boat' }).click();
  await expect(bo.wish('Boat')).toHaveText('Confirmed');
  await expect(ana.slot('Boat').locator('.owner')).toHaveText(/Bo$/);

  await bo.hold('Bike');
  await expect(ana.slot('Bike').locator('.owner')).toHaveText(/Bo holds it/);
  await bo.page.getByRole('button', { name: 'Release: Bike' }).click();
  await ana.book('Bike');
  await expect(ana.wish('Bike')).toHaveText(/^Confirmed/);

  // Forgotten: its holder has closed the tab, and the time is up.
  await bo.hold('Tent');
  await expect(ana.slot('Tent').locator('.owner')).toHaveText(/Bo holds it/);
  const link = bo.page.url();
  const context = bo.page.context();
  await bo.page.close();
  await ana.book('Tent');
  await expect(ana.wish('Tent')).toHaveText(/^Confirmed/);
  const again = await context.newPage();
  await again.goto(link);
  await expect(again.locator('ws-bookings .wish .words').last()).toHaveText(/^No longer held/);
  await expect(ana.slot('Boat').locator('.owner')).toHaveText(/Bo$/);
  expect(errorsOf([ana])).toEqual([]);
});

test('seats and tickets, by keyboard, on a phone as well @slow', async ({ browser, server }) => {
  const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
  const ana = new Booker(
    await Writer.open(await soonStable(await browser.newContext()), server.url, 'Ana'),
    'Ana',
  );
  await ana.makeSheet('Concert');
  const { page } = ana;
  for (const [title, kind, places] of [
    ['Balcony', 'seats', '5'],
    ['Raffle', 'tickets', '2'],
  ] as const) {
    await page.getByRole('combobox', { name: 'How it is booked' }).selectOption(kind);
    await page.getByRole('spinbutton', { name: 'How many' }).fill(places);
    await ana.offer(title);
  }
  await page.getByRole('button', { name: 'Seat 3, free' }).focus();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: 'Seat 3, yours' })).toBeVisible();
  await expect(ana.wish('Balcony')).toHaveText('Seat 3: Confirmed');
  const bo = new Booker(
    await Writer.open(await soonStable(await browser.newContext(phone)), await linkOf(ana), 'Bo'),
    'Bo',
  );
  await bo.page.getByRole('button', { name: 'Documents' }).first().click();
  await bo.go('Concert');
  await expect(bo.page.getByRole('button', { name: 'Seat 3, Ana’s' })).toBeVisible();
  for (let n = 1; n <= 2; n++) {
    await bo.page.getByRole('button', { name: 'Sign up: Raffle' }).tap();
    if (n > 1) await bo.bookAnyway();
    await expect(bo.wish('Raffle').filter({ hasText: /^Confirmed/ })).toHaveCount(n);
  }
  await expect(page.getByRole('button', { name: 'Join waiting list: Raffle' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Sign up: Raffle' })).toHaveCount(0);
  await bo.page.evaluate(atRest);
  const width = await bo.page.evaluate(() => document.documentElement.scrollWidth);
  expect(width).toBeLessThanOrEqual(390);
  expect(errorsOf([ana, bo])).toEqual([]);
});

async function linkOf({ page }: Booker): Promise<string> {
  return page.evaluate(() => globalThis.peerloom?.session.shareLink() ?? '');
}

test('a ticket reserved for a device is confirmed at once while nobody else is online; the next request waits @slow', async ({
  browser,
  server,
}) => {
  const [ana, bo] = (await bookers(browser, server.url, ['Ana', 'Bo'], { voters: 1 })) as [Booker, Booker];
  await ana.page.getByRole('combobox', { name: 'How it is booked' }).selectOption('tickets');
  await ana.offer('Lantern');
  await ana.allowOfflineSignUp();
  // Each has one ready for itself.
  for (const one of [ana, bo])
    await expect(one.slot('Lantern').locator('.left')).toHaveText('11 of 12 free, 1 on other devices');
  await bo.writer.switchNetwork(false);
  const take = bo.page.getByRole('button', { name: 'Sign up: Lantern' });
  await take.click();
  await expect(bo.wish('Lantern')).toHaveText(/Confirmed/);
  await take.click();
  await bo.bookAnyway();
  await expect(bo.wish('Lantern').last()).toHaveText(/^Requested\. Waiting for Ana/);
  await bo.writer.switchNetwork(true);
  await expect(bo.wish('Lantern')).toHaveText([/Confirmed/, /Confirmed/]);
  await expect(ana.slot('Lantern').locator('.left')).toHaveText(/^10 of 12 free/);
  expect(errorsOf([ana, bo])).toEqual([]);
});

test('a guest on a phone comes to the sheet, not to an empty page, and books under a name @slow', async ({
  browser,
  server,
}) => {
  const [ana] = (await bookers(browser, server.url, ['Ana'], { voters: 1, slots: ['Monday'] })) as [Booker];
  const phone = await (await browser.newContext({ viewport: { width: 390, height: 780 } })).newPage();
  await phone.goto(await linkOf(ana));
  await phone.getByRole('button', { name: 'Book Monday' }).click();
  await phone.getByRole('textbox', { name: 'What should others call you?' }).fill('Bo');
  await phone.keyboard.press('Enter');
  await expect(ana.slot('Monday').locator('.owner')).toHaveText(/Bo$/);
});

test('[BOOK4] the last place waits for the device that holds it, until the organiser releases it @rest', async ({
  browser,
  server,
}) => {
  const [ana, bo] = (await bookers(browser, server.url, ['Ana', 'Bo'], { voters: 1 })) as [Booker, Booker];
  await ana.page.getByRole('combobox', { name: 'How it is booked' }).selectOption('tickets');
  await ana.offer('Lantern');
  await ana.allowOfflineSignUp();
  for (const one of [ana, bo])
    await expect(one.slot('Lantern').locator('.left')).toHaveText('11 of 12 free, 1 on other devices');
  await bo.writer.switchNetwork(false);
  const signUp = ({ page }: Booker) => page.getByRole('button', { name: 'Sign up: Lantern' }).click();
  await signUp(bo);
  await expect(bo.wish('Lantern')).toHaveText(/Confirmed/);
  for (let n = 0; n < 12; n++) {
    await signUp(ana);
    if (n > 0) await ana.bookAnyway();
  }
  const confirmed = ana.wish('Lantern').filter({ hasText: 'Confirmed' });
  await expect(confirmed).toHaveCount(11);
  await expect(ana.wish('Lantern').last()).toHaveText(/set aside for offline sign-up by Bo/);
  await ana.page.getByRole('button', { name: 'Lantern: more' }).click();
  await ana.page.getByRole('menuitem', { name: 'Release places set aside…' }).click();
  await expect(ana.page.getByRole('dialog')).toContainText('may have been used offline');
  await ana.page.getByRole('button', { name: 'Release', exact: true }).click();
  await expect(confirmed).toHaveCount(12);
  await bo.writer.switchNetwork(true);
  await expect(bo.wish('Lantern')).toHaveText('No longer confirmed');
});
