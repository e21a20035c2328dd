/** What organisers and guests see of waiting lists, of entries for others, and of a closed poll. */
import {
  ask,
  button,
  choose,
  comesToSay,
  invitationOf,
  look,
  main,
  makeLink,
  member,
  phone,
} from './guest-screens.ts';
import { expect, test } from '../support/test.ts';

test('[BOOK9] [BOOK10] a request beyond the limit names its reason, an admin takes a member off a list, and a guest leaves it @rest', async ({
  browser,
  plainServer,
}) => {
  const ana = await member(browser, plainServer.url, 'Ana');
  await ana.makeSheet('Court');
  for (const title of ['Nine', 'Ten', 'Noon']) await ana.offer(title);
  const link = await makeLink(ana.page, 'Court');
  const bo = await member(browser, await invitationOf(ana), 'Bo');
  await bo.go('Court');
  await choose(ana.page, 'Nine: more', 'Book for someone…');
  await ana.page.getByRole('dialog').getByRole('textbox').fill('Gran');
  await button(ana.page, 'Book').click();
  await expect(main(bo.page)).toContainText(/Gran \(guest\).*Entered by Ana: Gran/s);
  await button(bo.page, 'Join waiting list: Nine').click();
  await expect(ana.slot('Nine')).toContainText('1. Bo');
  const una = await phone(browser, link);
  await ask(una, 'Una', 'Nine');
  await expect(ana.slot('Nine')).toContainText('1. Bo, 2. Una (guest)');

  await bo.writer.openPill();
  const network = bo.page.getByRole('switch', { name: 'Network', exact: true });
  await network.click();
  await bo.page.keyboard.press('Escape');
  await choose(ana.page, 'Sheet options', 'Limit per person…');
  await ana.page.getByRole('dialog').getByRole('spinbutton').fill('1');
  await ana.page.keyboard.press('Enter');
  for (const title of ['Ten', 'Noon']) await bo.book(title);
  await bo.writer.openPill();
  await network.click();
  await bo.page.keyboard.press('Escape');
  await expect(bo.wish('Ten')).toHaveText('Confirmed');
  await expect(bo.wish('Noon')).toHaveText('Not booked: you have reached the limit per person');
  await look(bo.page, 'rules-refused');

  await choose(ana.page, 'Nine: more', 'Take off the waiting list…');
  await look(ana.page, 'rules-take-off');
  await button(ana.page, 'Take off').click();
  await expect(bo.slot('Nine')).toContainText('Waiting list: 1. Una (guest)');
  await comesToSay(una, 'On the waiting list');
  await una.locator('.booking').tap();
  await button(una, 'Leave waiting list…').tap();
  await expect(una.getByRole('dialog')).toContainText('Leave the waiting list?');
  await button(una, 'Leave waiting list').tap();
  await expect(ana.slot('Nine')).not.toContainText('Waiting list:');
  await ana.page
    .getByRole('button', { name: /What’s new/ })
    .first()
    .click();
  await expect(ana.page.getByText('Una (guest) left the waiting list').first()).toBeVisible();
});

test('[GUEST6] guests are told of a tie, and see the answer that counts @rest', async ({
  browser,
  plainServer,
}) => {
  const { page: ana } = await member(browser, plainServer.url, 'Ana');
  await choose(ana, 'New document', 'Poll');
  await ana.getByRole('textbox', { name: 'Name of the poll' }).fill('Outing');
  for (const title of ['Zoo', 'Lake']) {
    await ana.getByRole('textbox', { name: /^Add an answer/ }).fill(title);
    await ana.keyboard.press('Enter');
  }
  const pia = await phone(browser, await makeLink(ana, 'Outing'));
  await ana
    .getByRole('button', { name: /^Lake.*vote/ })
    .first()
    .click();
  await pia.getByRole('radio', { name: /Zoo/ }).check();
  await pia.getByLabel('Your name').fill('Pia');
  await button(pia, 'Send').tap();
  await expect(main(pia)).toContainText('The organisers have your answer');
  await pia.context().setOffline(true);
  await pia.getByRole('radio', { name: /Lake/ }).check();
  await button(pia, 'Send').tap();
  await choose(ana, 'Poll options', 'Close poll');
  await expect(main(ana)).toContainText('It’s a tie');
  await pia.context().setOffline(false);
  await comesToSay(pia, 'It’s a tie');
  await expect(main(pia)).toContainText('Not counted');
  await expect(pia.getByRole('radio', { name: /Zoo/ })).toBeChecked();
  await look(pia, 'rules-tie');
});
