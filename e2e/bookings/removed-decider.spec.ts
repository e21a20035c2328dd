/** Bookings go on when the device that decides them is removed. */
import { Booker, bookers, errorsOf } from './booking.ts';
import { linkOf, lockWithout } from '../access/rotation.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test('[AGREE28] the device that confirms bookings is removed: confirmed bookings stay, and new ones are confirmed @slow', async ({
  browser,
  server,
}) => {
  const [ana, eli] = (await bookers(browser, server.url, ['Ana', 'Eli'], {
    voters: 1,
    slots: ['Table 4', 'Table 5'],
  })) as [Booker, Booker];
  // A tab that is hidden hands the right on. Pages of a headless browser are always seen.
  const hide = (isHidden: boolean) =>
    ana.page.evaluate(value => {
      Object.defineProperty(document, 'hidden', { value, configurable: true });
      Object.defineProperty(document, 'visibilityState', {
        value: value ? 'hidden' : 'visible',
        configurable: true,
      });
      document.dispatchEvent(new Event('visibilitychange'));
    }, isHidden);
  await hide(true);
  await expect.poll(() => eli.leads()).toBe(true);
  await hide(false);
  await expect(ana.deciding).toContainText('Eli confirms bookings.');
  await ana.book('Table 4');
  await expect(ana.wish('Table 4')).toHaveText(/^Confirmed/);

  await lockWithout(ana.writer, [eli.writer]);
  await expect(ana.wish('Table 4')).toHaveText(/^Confirmed/);
  await expect(ana.deciding).toContainText('You confirm bookings.');
  await expect(ana.wish('Table 4')).toHaveText(/^Confirmed/);

  const link = await linkOf(ana.writer, 'edit');
  const bo = new Booker(await Writer.open(await browser.newContext(), link, 'Bo'), 'Bo');
  await bo.go('Hall');
  await expect(bo.slot('Table 4').locator('.owner')).toContainText('Ana');
  await bo.book('Table 5');
  await expect(bo.wish('Table 5')).toHaveText(/^Confirmed/);
  await expect(ana.slot('Table 5').locator('.owner')).toContainText('Bo');
  for (const one of [ana, bo]) expect((await one.group())?.conflicts).toEqual([]);
  expect(errorsOf([ana, bo])).toEqual([]);
});

test('the ticket that was reserved for a removed device becomes available again @slow', async ({
  browser,
  server,
}) => {
  const [ana, eli] = (await bookers(browser, server.url, ['Ana', 'Eli'], { voters: 1 })) as [Booker, Booker];
  await ana.page.getByRole('combobox', { name: 'How it is booked' }).selectOption('tickets');
  await ana.offer('Lantern');
  await ana.allowOfflineSignUp();
  const left = ana.slot('Lantern').locator('.left');
  await expect(left).toHaveText('11 of 12 free, 1 on other devices');
  await lockWithout(ana.writer, [eli.writer]);
  await expect(left).toHaveText('12 of 12 free');
  expect(errorsOf([ana])).toEqual([]);
});
