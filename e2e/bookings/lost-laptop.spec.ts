/**
 * A booking belongs to a person, not to a browser: what a lost laptop had booked can be had by
 * others.
 */
import type { Route } from '@playwright/test';
import { Booker, bookers, errorsOf } from './booking.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import type { DocumentId } from '../../src/base/ids.ts';
import { linkOf, lockWithout, worksUnder } from '../access/rotation.ts';

/** Both say that they are one person's. */
async function sayTheSame(phone: Booker, laptop: Booker): Promise<void> {
  await people(phone)
    .getByRole('button', { name: `${laptop.name}: more` })
    .click();
  await phone.page.getByRole('menuitem', { name: 'This is my other device…' }).click();
  await phone.page.getByRole('button', { name: 'Add it to my devices' }).click();
  await laptop.page.getByRole('button', { name: 'Add it to my devices' }).click();
  await expect(phone.page.getByText('Both devices are yours now.')).toBeVisible();
  await phone.page.getByRole('button', { name: 'Close', exact: true }).last().click();
}
const people = ({ page }: Booker) => page.getByRole('region', { name: 'People' });

test('a person’s phone releases the booking of their lost laptop, and the sheet says so @rest', async ({
  browser,
  server,
}) => {
  const all = await bookers(browser, server.url, ['Fay', 'Ana', 'Ana'], { voters: 3, slots: ['Monday'] });
  const [fay, laptop, phone] = all as [Booker, Booker, Booker];
  await laptop.book('Monday');
  await expect(phone.slot('Monday').locator('.owner')).toHaveText(/Ana \(\w{4}\)$/);

  await sayTheSame(phone, laptop);
  await expect(people(fay).getByText('Another device')).toBeVisible();
  await expect(people(fay).locator('.name').filter({ hasText: 'Ana' })).toHaveCount(1);

  await laptop.page.context().close();
  await expect(phone.slot('Monday').locator('.owner')).toHaveText(/Yours$/);
  await phone.page.getByRole('button', { name: 'Cancel: Monday' }).click();
  await expect(fay.slot('Monday')).toContainText('Ana had it. Released by Ana, today');
  await fay.book('Monday');
  await expect(fay.wish('Monday')).toHaveText(/^Confirmed/);
  expect(errorsOf([fay, phone])).toEqual([]);
});

test('two devices of one person have one vote, also for a reader, and a later name shows on it @slow', async ({
  browser,
  server,
}) => {
  const laptop = await Writer.open(await browser.newContext(), server.url, 'Laptop');
  await laptop.type('Mine.');
  const phone = await Writer.open(await browser.newContext(), await laptop.shareLink(), 'Phone');
  await sayTheSame(new Booker(phone, 'Phone'), new Booker(laptop, 'Laptop'));
  await laptop.page.keyboard.press('Escape');
  await laptop.page.getByRole('button', { name: 'New document' }).click();
  await laptop.page.getByRole('menuitem', { name: 'Poll' }).click();
  await laptop.page.getByRole('textbox', { name: 'Add an answer' }).fill('Green');
  await laptop.page.keyboard.press('Enter');
  await phone.page.getByRole('link', { name: 'Untitled poll' }).click();
  await phone.switchNetwork(false);
  for (const { page } of [laptop, phone]) await page.getByRole('button', { name: 'Green, 0 votes' }).click();
  await phone.switchNetwork(true);
  for (const writer of [laptop, phone]) await writer.rename('Ana');
  await worksUnder(phone, await lockWithout(laptop, [], true));
  await expect(laptop.page.getByRole('button', { name: 'Green, 1 vote: Ana', exact: true })).toBeVisible();

  const reader = await Writer.open(await browser.newContext(), await linkOf(laptop, 'read'));
  await reader.page.getByRole('link', { name: 'Untitled poll' }).click();
  await expect(reader.page.getByRole('button', { name: 'Green, 1 vote: Ana', exact: true })).toBeVisible();
  const ballots = await reader.page.evaluate(
    id => globalThis.peerloom?.session.valuesOf(id).document.map('ballots').keys().length,
    reader.page.url().slice(-32) as DocumentId,
  );
  expect(ballots).toBe(2);
});

test('renaming a booked slot asks first, tells its owner wherever they are, and leaves a trace @slow', async ({
  browser,
  server,
}) => {
  const [ana, ben] = (await bookers(browser, server.url, ['Ana', 'Ben'], {
    voters: 1,
    slots: ['Monday'],
  })) as [Booker, Booker];
  await ben.book('Monday');
  await expect(ana.slot('Monday').locator('.owner')).toHaveText(/Ben$/);
  await ben.page.getByRole('navigation', { name: 'Documents' }).getByRole('link').first().click();
  await ana.page.getByRole('button', { name: 'Monday: more' }).click();
  await ana.page.getByRole('menuitem', { name: 'Rename' }).click();
  await ana.page.getByRole('textbox', { name: 'What can be booked', exact: true }).fill('Friday');
  await ana.page.keyboard.press('Enter');
  await expect(ana.page.getByRole('dialog')).toContainText('Ben has booked it.');
  await ana.page.getByRole('button', { name: 'Rename it' }).click();
  await ben.page.getByRole('button', { name: /^What’s new/ }).click();
  await ben.page
    .getByRole('button', { name: 'Ana renamed “Monday”, which you booked. It is now “Friday”.' })
    .click();
  await expect(ben.slot('Friday')).toContainText('This was “Monday” when you booked it. Ana renamed it.');
  expect(errorsOf([ana, ben])).toEqual([]);
});

test('a pairing request made before the device has joined the Raft group still arrives @rest', async ({
  browser,
  server,
}) => {
  const laptop = await Writer.open(await browser.newContext(), server.url, 'Laptop');
  await laptop.type('Mine.');
  // A slow network: the code that joins the group arrives only after the question was asked.
  const context = await browser.newContext();
  const held: Route[] = [];
  await context.route('**/assets/raft-group-*.js', route => void held.push(route));
  const phone = await Writer.open(context, await laptop.shareLink(), 'Phone');
  await phone.page.getByRole('button', { name: 'Laptop: more' }).click();
  await phone.page.getByRole('menuitem', { name: 'This is my other device…' }).click();
  await phone.page.getByRole('button', { name: 'Add it to my devices' }).click();
  await expect.poll(() => held.length).toBe(1);
  await held[0]?.continue();
  await laptop.page.getByRole('button', { name: 'Add it to my devices' }).click();
  await expect(phone.page.getByText('Both devices are yours now.')).toBeVisible();
});

test('the founder releases the booking of a person’s only device, and the sheet keeps a record of that @slow', async ({
  browser,
  server,
}) => {
  const all = await bookers(browser, server.url, ['Fay', 'Ana'], { voters: 1, slots: ['Monday'] });
  const [fay, laptop] = all as [Booker, Booker];
  await laptop.book('Monday');
  await expect(fay.slot('Monday').locator('.owner')).toHaveText(/Ana$/);
  await laptop.page.context().close();
  await fay.page.getByRole('button', { name: 'Monday: more' }).click();
  await fay.page.getByRole('menuitem', { name: 'Release…' }).click();
  await fay.page.getByRole('button', { name: 'Release it' }).click();
  const trace = 'Ana had it. Released by Fay, today';
  await expect(fay.slot('Monday')).toContainText(trace);
  await fay.book('Monday');
  await expect(fay.wish('Monday')).toHaveText(/^Confirmed/);
  await fay.page.reload();
  await expect(fay.slot('Monday')).toContainText(trace);
  expect(errorsOf([fay])).toEqual([]);
});
