/** Replies and questions change beside a tab of 1.4.0, which knows neither changed replies nor their questions. */
import type { Page } from '@playwright/test';
import {
  ask,
  askQuestion,
  button,
  choose,
  comesToSay,
  invitationOf,
  main,
  makeLink,
  member,
  ownBookings,
  phone,
  releasedMember,
  slot,
} from '../guests/guest-screens.ts';
import { expect, test } from '../support/test.ts';

const question = 'What will you bring?';
const anyReply = /Peanuts|Walnuts|Lentils|Beans|Bread|Rolls|Olives|Figs/;

async function changeGuestReply(guest: Page, reply: string): Promise<void> {
  await guest.locator('.booking').tap();
  await button(guest, 'Change your reply').tap();
  await guest.getByLabel(question).fill(reply);
  await button(guest, 'Save').tap();
  await expect(ownBookings(guest)).toContainText(reply);
  await expect(guest.locator('[aria-busy=true]')).toHaveCount(0);
}
async function reply(page: Page, text: string): Promise<void> {
  await page.getByLabel(question).fill(text);
  await page.keyboard.press('Enter');
  await expect(main(page)).toContainText(text);
}

test('[GUEST29] a tab of 1.4.0 cancels no booking whose reply has changed, and publishes no reply under another question @slow', async ({
  browser,
  plainServer,
}) => {
  test.slow();
  const organiser = await member(browser, plainServer.url, 'Ana');
  let ana = organiser.page;
  await organiser.makeSheet('Potluck');
  for (const title of ['Salad', 'Soup', 'Cake']) await organiser.offer(title);
  await askQuestion(ana, question, true);
  const link = await makeLink(ana, 'Potluck');
  const pia = await phone(browser, link);
  await ask(pia, 'Pia', 'Salad', 'Peanuts');
  await comesToSay(pia, 'Confirmed');
  const una = await phone(browser, link);
  await ask(una, 'Una', 'Salad', 'Bread');
  await comesToSay(una, 'On the waiting list');
  await organiser.book('Soup');
  await reply(ana, 'Lentils');
  await button(ana, 'Join waiting list: Salad').click();
  await reply(ana, 'Olives');
  const stranger = await phone(browser, link);
  await comesToSay(stranger, 'Lentils');
  await expect(slot(stranger, 'Salad')).toContainText('Peanuts');

  const old = await releasedMember(browser, 'ff654d2c', await invitationOf(organiser), 'Bo');
  await old.go('Potluck');
  await button(old.page, 'Edit').click();
  const address = ana.url();
  const anaReturns = async (): Promise<void> => {
    ana = await ana.context().newPage();
    await ana.goto(address);
  };
  /** The description shows that the view is `publisher`'s, who is the only member online. */
  const expectNoReplyUnder = async (asked: string, publisher: Page, description: string): Promise<void> => {
    await publisher.getByRole('textbox', { name: 'Description' }).fill(description);
    await publisher.getByRole('textbox', { name: 'Description' }).blur();
    await comesToSay(stranger, description);
    await expect(main(stranger)).not.toContainText(anyReply);
    await slot(stranger, 'Cake').tap();
    await expect(stranger.getByLabel(asked)).toBeVisible();
  };

  // The old tab sees a member's changes, and then takes in the guests' alone.
  await choose(ana, 'Salad: more', 'Change your reply…');
  await reply(ana, 'Figs');
  await choose(ana, 'Soup: more', 'Change your reply…');
  await reply(ana, 'Beans');
  await expect(old.slot('Soup')).toContainText('Beans');
  await ana.close();
  await changeGuestReply(una, 'Rolls');
  await changeGuestReply(pia, 'Walnuts');
  // It shows no reply of those who wait, but has taken in Una's before Pia's.
  await expect(old.slot('Salad')).toContainText('Walnuts', { timeout: 90_000 });
  await expect(old.slot('Salad').locator('.owner')).toContainText('Pia');
  await expect(old.slot('Salad')).toContainText('Waiting list: 1. Una (guest), 2. Ana');

  // Today's version asks a new question, and the old tab publishes it.
  await anaReturns();
  await expect(main(ana)).toContainText('Walnuts');
  await askQuestion(ana, 'Any allergies?', true);
  await expect(main(ana)).toContainText(`“Walnuts” (to “${question}”)`);
  await ana.getByRole('textbox', { name: 'Description' }).fill('Asked anew');
  await ana.getByRole('textbox', { name: 'Description' }).blur();
  await expect(old.page.getByRole('textbox', { name: 'Description' })).toHaveValue('Asked anew');
  await ana.close();
  await expectNoReplyUnder('Any allergies?', old.page, 'Published by the old tab');

  // The old tab asks a new question, and both versions publish it.
  await askQuestion(old.page, 'Your phone number?', true);
  await expectNoReplyUnder('Your phone number?', old.page, 'Asked by the old tab');
  await anaReturns();
  await expect(ana.getByRole('textbox', { name: 'Description' })).toHaveValue('Asked by the old tab');
  expect(old.writer.errors).toEqual([]);
  await old.page.close();
  await expectNoReplyUnder('Your phone number?', ana, 'Published by today’s tab');

  await expect(main(ana)).toContainText('2 bookings');
  await expect(main(ana)).toContainText(
    /Pia \(guest\): “Walnuts”[^]*1\. Una \(guest\): “Rolls”[^]*2\. you: “Figs”/,
  );
  await expect(main(ana)).toContainText(/Yours: “Beans”[^]*Confirmed/);
  await comesToSay(pia, 'Confirmed');
  await comesToSay(una, 'On the waiting list');
});
