/** A sheet with more slots than guests are offered, also beside released versions. */
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { randomBytes } from 'node:crypto';
import { GuestClient } from '../../src/guests/client.ts';
import { decodeFragment } from '../../src/services/guest-links/keys.ts';
import { aesGcm } from '../../src/space/web/aes-gcm.ts';
import { requestOf } from '../../src/space/web/mailbox-http.ts';
import { nobleCurves } from '../../src/sync/access/noble-curves.ts';
import {
  askOnReleasedPage,
  button,
  comesToSay,
  invitationOf,
  look,
  main,
  makeLink,
  member,
  releasedMember,
  phone,
} from './guest-screens.ts';
import { releasedPath } from '../released/unpack.ts';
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

test('[GUEST22] on a sheet with more slots than are published, a guest page of release 755f7a18 books and cancels, and a tab of faf9f73f cancels nothing @rest', async ({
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

  const pia = await phone(browser, 'about:blank');
  await pia.route(/guest\.html|assets/, route =>
    route.fulfill({
      path: join(releasedPath('755f7a18', 'app'), new URL(route.request().url()).pathname),
    }),
  );
  await pia.goto(link);
  await askOnReleasedPage(pia, 'Pia', '.*22 Jul.*17:00.*20:00');
  await comesToSay(pia, 'Confirmed.');
  await expect(main(pia)).not.toContainText('You can book up to');
  // An earlier day pushes her slot out of the window.
  await addDays(ana.page, '2038-03-18', '2038-03-19', 8);
  await comesToSay(pia, '18 Mar');
  await askOnReleasedPage(pia, 'Pia', '.*18 Mar.*08:00');
  await expect(pia.getByText('The place is yours')).toHaveCount(2, { timeout: 30_000 });
  await button(pia, /^Cancel: .*18 Mar/).tap();
  await button(pia, 'Cancel booking').tap();
  await expect(button(pia, /^Book: .*18 Mar.*08:00/)).toBeVisible({ timeout: 30_000 });

  // Released versions cannot read an answer past its hundredth revision.
  const quin = await scripted(link);
  const [first, second] = quin.view?.content.kind === 'sheet' ? quin.view.content.items.slice(1) : [];
  await quin.book('Quin', first!.id);
  quin.person.remember({ ...quin.person.own, revision: 100 });
  await quin.book('Quin', second!.id);
  await expect.poll(() => statesOf(quin), { timeout: 30_000 }).toEqual(['confirmed', 'confirmed']);
  expect(quin.answer.revision).toBe(101);

  const old = await releasedMember(browser, 'faf9f73f', await invitationOf(ana), 'Bo');
  await old.page.getByRole('link', { name: 'Boat' }).first().click();
  await expect(old.page.getByText('3 bookings')).toBeVisible({ timeout: 30_000 });
  const laptop = ana.page.context();
  const sheetUrl = ana.page.url();
  await ana.page.close();
  // It has reconciled every answer before it publishes.
  await comesToSay(pia, 'This can’t be shown at the moment');
  await expect(old.page.getByText('3 bookings')).toBeVisible();
  const back = await laptop.newPage();
  await back.goto(sheetUrl);
  await expect(back.getByText('3 bookings')).toBeVisible();
  await old.page.close();
  await expect.poll(() => statesOf(quin), { timeout: 60_000 }).toEqual(['confirmed', 'confirmed']);
  await pia.unrouteAll();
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

  await button(back, /18 Mar.*11:00.*14:00.*: more|Mar 18.*11:00.*2:00.*: more/).click();
  const cancel = back.getByRole('menuitem', { name: 'Cancel for them…' });
  await expect(cancel).toBeVisible();
  await expect(back.getByRole('menuitem', { name: 'Release…' })).toHaveCount(0);
  await cancel.click();
  await look(back, 'season-cancel-for-them');
  await button(back, 'Cancel booking').click();
  await expect.poll(() => statesOf(quin), { timeout: 30_000 }).toEqual(['cancelled', 'confirmed']);
});
