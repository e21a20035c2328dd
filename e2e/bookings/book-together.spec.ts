/** Booking several slots together: all or none. */
import { bookers, errorsOf, leaderOf, split, type Booker } from './booking.ts';
import { expect, test } from '../support/test.ts';

async function choose({ page }: Booker, slots: readonly string[]): Promise<void> {
  await page.getByRole('button', { name: 'Choose several…' }).click();
  for (const slot of slots) await page.getByRole('checkbox', { name: `Select ${slot}` }).check();
}
const submit = ({ page }: Booker) => page.getByRole('button', { name: 'Book together' }).click();
/** By position: the line of one slot also names the slots that are booked with it. */
const lineOf = ({ page }: Booker, at: number) => page.locator('ws-bookings .bookable').nth(at);
const wordsOf = (one: Booker, at: number) => lineOf(one, at).locator('.wish .words');

test('two people who book the same two slots in opposite order never get one each, at once or across a partition @slow', async ({
  browser,
  server,
}) => {
  const slots = ['Boat', 'Cabin', 'Kayak', 'Tent'];
  const all = await bookers(browser, server.url, ['Ana', 'Bo', 'Cleo'], { voters: 3, slots });
  const ownedBy = async (winner: Booker, lines: readonly number[]): Promise<void> => {
    for (const at of lines) {
      await expect(wordsOf(winner, at)).toHaveText('Confirmed');
      for (const other of all.filter(one => one !== winner))
        await expect(lineOf(other, at).locator('.owner')).toHaveText(new RegExp(`${winner.name}\\s*$`));
    }
  };
  const leader = await leaderOf(all);
  const [one, two] = all.filter(booker => booker !== leader) as [Booker, Booker];

  await choose(one, ['Boat', 'Cabin']);
  await choose(two, ['Cabin', 'Boat']);
  await Promise.all([submit(one), submit(two)]);
  const isConfirmed = async (by: Booker) => (await wordsOf(by, 0).allInnerTexts()).includes('Confirmed');
  await expect.poll(async () => (await isConfirmed(one)) || isConfirmed(two)).toBe(true);
  const [winner, loser] = (await isConfirmed(one)) ? [one, two] : [two, one];
  await ownedBy(winner, [0, 1]);
  await expect(loser.page.locator('ws-bookings .wish')).toHaveText([
    new RegExp(`Taken by ${winner.name}\\s*Not booked either: (Boat|Cabin)`),
  ]);

  await split([one], [leader, two], true);
  await choose(one, ['Kayak', 'Tent']);
  await submit(one);
  await expect(wordsOf(one, 2)).toHaveText(/^Requested\. Waiting for /);
  await choose(two, ['Tent', 'Kayak']);
  await submit(two);
  await expect(wordsOf(two, 3)).toHaveText('Confirmed');
  await split([one], [leader, two], false);
  await ownedBy(two, [2, 3]);
  await expect(one.page.getByText(/Not booked either: (Kayak|Tent)/)).toBeVisible();

  await two.page.getByRole('button', { name: 'Cancel all: Tent' }).click();
  for (const slot of ['Kayak', 'Tent'])
    await expect(leader.page.getByRole('button', { name: `Book ${slot}` })).toBeVisible();
  expect(errorsOf(all)).toEqual([]);
});

test('a joint booking made offline goes on in the next tab, and frees its first slot if the second is taken @rest', async ({
  browser,
  server,
}) => {
  const slots = ['Boat', 'Cabin', 'Kayak', 'Tent'];
  const [ana, bo] = (await bookers(browser, server.url, ['Ana', 'Bo'], { voters: 1, slots })) as [
    Booker,
    Booker,
  ];
  await expect(lineOf(bo, 3)).toBeVisible();
  await bo.writer.switchNetwork(false);
  for (const pair of [slots.slice(0, 2), slots.slice(2)]) {
    await choose(bo, pair);
    await submit(bo);
  }
  await bo.writer.kept();
  await ana.book('Tent');
  await expect(wordsOf(ana, 3)).toHaveText('Confirmed');
  const [link, context] = [bo.page.url(), bo.page.context()];
  await bo.page.close();
  const again = await context.newPage();
  await again.goto(link);
  await expect(again.locator('ws-bookings .wish .words')).toHaveText([
    'Confirmed',
    'Confirmed',
    'Taken by Ana',
  ]);
  await expect(ana.page.getByRole('button', { name: 'Book Kayak' })).toBeVisible();
  expect(errorsOf([ana])).toEqual([]);
});
