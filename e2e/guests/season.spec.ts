/** A sheet with more slots than guests are offered. */
import type { Page } from '@playwright/test';
import { randomBytes } from 'node:crypto';
import { GuestClient } from '../../src/guests/client.ts';
import { decodeFragment } from '../../src/services/guest-links/keys.ts';
import { aesGcm } from '../../src/space/web/aes-gcm.ts';
import { requestOf } from '../../src/space/web/mailbox-http.ts';
import { nobleCurves } from '../../src/sync/access/noble-curves.ts';
import { button, comesToSay, look, main, makeLink, member, phone } from './guest-screens.ts';
import { expect, test } from '../support/test.ts';

/** Four times a day. */
async function addDays(page: Page, firstDay: string, lastDay: string, count: number): Promise<void> {
  await button(page, 'Dates…').click();
  const form = page.getByRole('dialog');
  await form.getByLabel(/^Date$/).fill(firstDay);
  await form.getByLabel(/^Until/).fill(lastDay);
  await form.getByLabel(/^From$/).fill('08:00');
  await form.getByLabel(/^To$/).fill('20:00');
  await form.getByLabel(/^Length/).fill('180');
  await button(page, `Add ${String(count)} dates`).click();
}

async function scripted(link: string): Promise<GuestClient> {
  const { signal } = new AbortController();
  const client = new GuestClient(
    {
      curves: nobleCurves,
      cipher: aesGcm,
      randomBytes,
      storage: new Map(),
      wallMs: Date.now,
      host: request => requestOf(link, request, signal),
    },
    decodeFragment(new URL(link).hash.slice(1))!,
  );
  await client.refresh();
  return client;
}
async function statesOf(guest: GuestClient): Promise<string[]> {
  await guest.refresh();
  return guest.requests.map(({ state }) => state);
}

test('[GUEST22] on a sheet with more slots than are published, a booking outlasts the window of offered slots @rest', async ({
  browser,
  plainServer,
}) => {
  test.slow();
  const ana = await member(browser, plainServer.url, 'Ana');
  await ana.makeSheet('Boat');
  await addDays(ana.page, '2038-03-20', '2038-07-31', 536);
  const link = await makeLink(ana.page, 'Boat');
  await expect(ana.page.getByRole('region', { name: 'Shared with guests.' })).toContainText(
    /Guests can book up to .*22.*2038/,
  );

  const booker = await scripted(link);
  const last = booker.view?.content.kind === 'sheet' ? booker.view.content.items.at(-1) : undefined;
  await booker.book('Pia', last!.id);
  const pia = await phone(browser, `${link.split('#')[0]!}#${booker.personalFragment}`);
  await comesToSay(pia, 'Confirmed');
  // An earlier day pushes her slot out of the window.
  await addDays(ana.page, '2038-03-18', '2038-03-19', 8);
  await comesToSay(pia, '18 Mar');

  const quin = await scripted(link);
  const [first, second] = quin.view?.content.kind === 'sheet' ? quin.view.content.items.slice(1) : [];
  await quin.book('Quin', first!.id);
  quin.person.remember({ ...quin.person.own, revision: 100 });
  await quin.book('Quin', second!.id);
  await expect.poll(() => statesOf(quin), { timeout: 30_000 }).toEqual(['confirmed', 'confirmed']);
  expect(quin.answer.revision).toBe(101);

  await expect(ana.page.getByText('3 bookings')).toBeVisible();
  await comesToSay(pia, 'You can book up to');
  await expect(main(pia)).toContainText('Confirmed');
  await look(pia, 'season-guest');
  // No member may come online for months, so the window's last day can pass.
  const late = await phone(browser, 'about:blank');
  await late.clock.setFixedTime(new Date('2038-07-20T23:00+02:00'));
  await late.goto(link);
  await expect(main(late)).toContainText(/You can book up to Tue,? 20 Jul/);
  await late.clock.setFixedTime(new Date('2038-07-21T00:01+02:00'));
  await comesToSay(late, 'Ask the organiser about them.');
  await expect(main(late)).not.toContainText('You can book up to');
  await late.close();

  await button(ana.page, /18 Mar.*11:00.*14:00.*: more|Mar 18.*11:00.*2:00.*: more/).click();
  const cancel = ana.page.getByRole('menuitem', { name: 'Cancel for them…' });
  await expect(cancel).toBeVisible();
  await expect(ana.page.getByRole('menuitem', { name: 'Release…' })).toHaveCount(0);
  await cancel.click();
  await look(ana.page, 'season-cancel-for-them');
  await button(ana.page, 'Cancel booking').click();
  await expect.poll(() => statesOf(quin), { timeout: 30_000 }).toEqual(['cancelled', 'confirmed']);
});
