/** The setting for who confirms, with the server's and the group's default settings. */
import { five, leaderOf, type Booker } from './booking.ts';
import { button, invitationOf, look, member } from '../guests/guest-screens.ts';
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
