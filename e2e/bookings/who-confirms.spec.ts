/** The setting for who confirms, with the server's and the group's default settings. */
import { five, leaderOf, type Booker } from './booking.ts';
import {
  ask,
  button,
  choose,
  invitationOf,
  look,
  main,
  makeLink,
  member,
  releasedMember,
  phone,
} from '../guests/guest-screens.ts';
import { expect, test } from '../support/test.ts';

async function hallOf(ana: Booker): Promise<string> {
  await ana.makeSheet('Hall');
  for (const slot of ['Monday', 'Tuesday', 'Friday']) await ana.offer(slot);
  return invitationOf(ana);
}

test('[VOTE12] five tabs switch to confirming bookings by majority, and continue when the leader is cut off @slow', async ({
  browser,
  plainServer,
}) => {
  test.slow();
  const ana = await member(browser, plainServer.url, 'Ana');
  const link = await hallOf(ana);
  const all = [ana];
  for (const name of five.slice(1)) all.push(await member(browser, link, name));
  await ana.writer.openNetworkView();
  await ana.writer.networkView.getByRole('button', { name: 'Who confirms…' }).click();
  await expect(ana.page.getByRole('radio', { name: /^One person/ })).toBeChecked();
  await ana.page.getByRole('radio', { name: /^A majority/ }).check();
  await look(ana.page, 'who-confirms');
  await button(ana.page, 'Save').click();
  await expect.poll(async () => (await ana.group())?.voters.length, { timeout: 120_000 }).toBe(3);
  for (const one of all) await one.decides(3);
  await expect(ana.page.getByText('takes over once')).toHaveCount(0);

  const cut = await leaderOf(all);
  const others = all.filter(one => one !== cut);
  await cut.writer.switchNetwork(false);
  await cut.book('Monday');
  const leader = await leaderOf(others);
  await leader.book('Monday');
  await expect(leader.wish('Monday')).toHaveText('Confirmed');
  await expect(cut.wish('Monday')).toContainText('Request');
  await cut.writer.switchNetwork(true);
  await expect(cut.wish('Monday')).toHaveText(`Taken by ${leader.name}`);
});

test('[VOTE12] with a tab of release faf9f73f: a leader handover, a pending choice of leader, a reply, a late request, and a takeover @slow', async ({
  browser,
  plainServer,
}) => {
  test.slow();
  const ana = await member(browser, plainServer.url, 'Ana');
  const { page } = ana;
  const old = await releasedMember(browser, 'faf9f73f', await hallOf(ana), 'Old');
  await old.decides(1);
  await choose(page, 'Sheet options', 'Ask a question…');
  await page.getByLabel('Question', { exact: true }).fill('What for?');
  await button(page, 'Save').click();
  await choose(page, 'Sheet options', 'Who confirms…');
  await page.getByLabel('Person', { exact: true }).selectOption({ label: 'Old' });
  await button(page, 'Save').click();
  await expect.poll(() => old.leads()).toBe(true);
  await expect(main(page)).toContainText(
    'Old confirms bookings now. The new choice applies once Old is online with the latest version',
  );

  // Only the older writer takes the answer in.
  await old.writer.switchNetwork(false);
  const pia = await phone(browser, await makeLink(page, 'Hall'));
  await ana.writer.switchNetwork(false);
  await ask(pia, 'Pia', 'Friday', 'Chor 🎶');
  await old.writer.switchNetwork(true);
  await expect(old.slot('Friday').locator('.owner')).toContainText('Pia');
  await ana.writer.switchNetwork(true);
  await expect(ana.slot('Friday')).toContainText('Pia (guest): “Chor 🎶”');

  await choose(page, 'Sheet options', 'Close sign-up');
  await old.book('Tuesday');
  await expect(ana.slot('Tuesday')).toContainText('Late: the request of Old');
  await choose(page, 'Sheet options', 'Reopen sign-up');

  await old.writer.switchNetwork(false);
  await old.book('Monday');
  await expect(old.wish('Monday')).toHaveText('Confirmed');
  await ana.book('Monday');
  await button(page, 'Book').click();
  await expect(ana.slot('Monday')).toContainText(
    'You are first in line for a place. It is not confirmed yet.',
  );
  await page.getByText('Can’t wait?').click();
  await look(page, 'handover');
  await button(page, 'Hand over to me').click();
  await expect(main(page)).toContainText(
    'Old confirms bookings now. Ana takes over after being online together with Old',
  );
  await expect(ana.wish('Monday')).toContainText('Requested');
  await button(page, 'Take over…').click();
  await button(page, 'Confirm here from now on').click();
  await expect(ana.wish('Monday')).toHaveText('Confirmed');
  await old.writer.switchNetwork(true);
  for (const one of [ana, old]) await expect(main(one.page)).toContainText('Old had it. Ana has it now.');
});
