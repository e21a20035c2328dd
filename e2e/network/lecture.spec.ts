/**
 * Lecture mode: the lecturer partitions the room before a row, both sides write and book, and the partition
 * heals by itself.
 *
 * Three of the devices are pages, the others run in processes of their own (phones.ts). `PEERLOOM_HALL=40 npm
 * run e2e -- lecture` fills the room.
 */
import { bookers, errorsOf, type Booker } from '../bookings/booking.ts';
import type { PhoneState } from './phone.ts';
import { Phones } from './phones.ts';
import { expect, test } from '../support/test.ts';

const devices = Number(process.env.PEERLOOM_HALL ?? 6);
const rows = devices > 8 ? 8 : 4;
/** The first row behind the cut. */
const cutRow = rows / 2 + 1;
/** So many sit down together, and the next once all know them. */
const waveMax = 4;
/** Longer than the parting lasts. */
const patience = { timeout: devices > 8 ? 420_000 : 240_000 };

let phones: Phones;
test.beforeEach(() => {
  phones = new Phones(devices - 3);
});
test.afterEach(async () => {
  await phones.close();
});

const lecture = ({ page }: Booker) => page.getByRole('region', { name: 'A lecture' });
const textOf = ({ writer }: Booker) => writer.text();
/** In the text, while the booking sheet is shown. */
const write = ({ page }: Booker, words: string) =>
  page.evaluate(insert => globalThis.peerloom?.session.page.edit([{ from: 0, to: 0, insert }]), words);

const every = async (isSo: (phone: PhoneState) => boolean) => (await phones.states()).every(isSo);

async function sit({ page }: Booker, row: number): Promise<void> {
  const question = page.getByRole('form', { name: 'A lecture' });
  await question.getByRole('spinbutton', { name: 'I sit in row' }).fill(String(row));
  await question.getByRole('button', { name: 'Yes, in this lecture' }).click();
}

test(`a lecture of ${String(devices)} devices is partitioned by rows, both sides write and book, and it heals @rest`, async ({
  browser,
  server,
}) => {
  test.setTimeout(devices > 8 ? 3_600_000 : 600_000);
  const all = await bookers(browser, server.url, ['Ana', 'Bo', 'Cleo'], {
    voters: 3,
    slots: ['Ten o’clock'],
  });
  const [ana, bo, cleo] = all as [Booker, Booker, Booker];
  const link = await ana.page.evaluate(() => globalThis.peerloom?.session.shareLink() ?? '');
  while (phones.count < devices - all.length) {
    const wave = Math.min(waveMax, devices - all.length - phones.count);
    await Promise.all(
      Array.from({ length: wave }, () => phones.open(link, server.port, 1 + ((phones.count + 1) % rows))),
    );
    const others = all.length + phones.count - 1;
    await expect.poll(() => every(phone => phone.others === others), patience).toBe(true);
  }

  await ana.writer.openNetworkView();
  await ana.page.getByRole('button', { name: 'Hold a lecture here' }).click();
  const wall = ana.page.getByRole('dialog', { name: 'The room' });
  await sit(bo, 1);
  await sit(cleo, rows);
  await expect(wall.getByRole('heading', { name: `${String(devices)} devices in this room` })).toBeVisible(
    patience,
  );
  await expect(wall).toContainText(`${String(devices - 1)} of them let you part it`, patience);

  await wall.getByRole('combobox', { name: 'Part before row' }).selectOption(String(cutRow));
  await wall
    .getByRole('combobox', { name: 'For how long' })
    .selectOption(devices > 8 ? '5 minutes' : '30 seconds');
  await wall.getByRole('button', { name: 'Part the room' }).click();
  await expect(wall).toContainText('Nothing passes here');
  await expect(lecture(cleo)).toContainText(`You hear only those from row ${String(cutRow)} on.`);
  const isBehind = ({ row }: PhoneState) => row >= cutRow;
  await expect.poll(() => every(phone => (phone.hall === 'apart') === isBehind(phone)), patience).toBe(true);

  await write(bo, 'front ');
  await write(cleo, 'back ');
  const words = (await phones.states()).map(
    (phone, n) => [isBehind(phone), `${isBehind(phone) ? 'b' : 'f'}${String(n)} `] as const,
  );
  await Promise.all(words.map(([, word], n) => phones.write(n, word)));
  await bo.book('Ten o’clock');
  await cleo.book('Ten o’clock');
  const ofSide = (side: boolean) => words.flatMap(([isBack, word]) => (isBack === side ? [word] : []));
  const front = ['front ', ...ofSide(false)];
  const back = ['back ', ...ofSide(true)];
  const hasAll = (text: string, words: readonly string[]) => words.every(word => text.includes(word));
  const isHeard = (phone: PhoneState) => hasAll(phone.text, isBehind(phone) ? back : front);
  await expect.poll(() => every(isHeard), patience).toBe(true);
  await expect.poll(async () => hasAll(await textOf(ana), front), patience).toBe(true);
  await expect.poll(async () => hasAll(await textOf(cleo), back), patience).toBe(true);
  const [here, there] = await Promise.all([textOf(ana), textOf(cleo)]);
  // Read while it was parted.
  await expect(lecture(cleo)).toContainText('You hear only those');
  expect(back.filter(word => here.includes(word))).toEqual([]);
  expect(front.filter(word => there.includes(word))).toEqual([]);
  await expect(bo.wish('Ten o’clock')).toHaveText(/^Confirmed/);
  await expect(cleo.wish('Ten o’clock')).not.toHaveText(/^Confirmed/);

  await expect(wall).toContainText('all are together again', patience);
  await expect(lecture(cleo)).toContainText('Ana may part the room.');
  const healed = async () => {
    const [pages, others] = await Promise.all([Promise.all(all.map(textOf)), phones.states()]);
    const texts = [...pages, ...others.map(({ text }) => text)];
    return new Set(texts).size === 1 && hasAll(texts[0] ?? '', [...front, ...back]);
  };
  await expect.poll(healed, patience).toBe(true);
  await expect(cleo.slot('Ten o’clock')).toContainText('Bo');
  await expect(cleo.wish('Ten o’clock')).not.toHaveText(/^Confirmed/);

  await lecture(cleo).getByRole('button', { name: 'Take it back' }).click();
  await expect(wall).toContainText(`${String(devices - 2)} of them let you part it`);
  await wall.getByRole('button', { name: 'End the lecture' }).click();
  await expect(lecture(bo)).toBeHidden();
  await expect.poll(() => every(({ hall }) => hall === 'no lecture'), patience).toBe(true);
  expect(errorsOf(all)).toEqual([]);
});
