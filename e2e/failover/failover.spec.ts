/**
 * Twenty leaders are killed, one after the other, each in the middle of a booking. What is printed
 * goes into docs/testing.md.
 */
import { bookers, leaderOf, type Booker } from '../bookings/booking.ts';
import { expect, test } from '../support/test.ts';

const kills = Number(process.env.PEERLOOM_KILLS ?? 20);
const electionTimeoutMs = 1250;

/** When this page first knows of a leader in a later term, on the machine's clock. */
const hearsOfLeader = ({ page }: Booker, term: number): Promise<number> =>
  page.evaluate(async before => {
    for (;;) {
      const view = globalThis.peerloom?.session.group.view();
      if (view !== undefined && view.term > before && view.leader !== undefined)
        return performance.timeOrigin + performance.now();
      await new Promise(resolve => setTimeout(resolve, 10));
    }
  }, term);

test(`${String(kills)} leaders are killed`, async ({ browser, server }) => {
  test.setTimeout(14 * 60_000);
  const slots = Array.from({ length: kills }, (_, n) => `Hour ${String(n + 1)} of the day`);
  const all = await bookers(browser, server.url, ['Ana', 'Bo', 'Cleo', 'Dev', 'Eli'], { voters: 3, slots });
  const tookMs: number[] = [];
  for (const slot of slots) {
    const leader = await leaderOf(all);
    const rest = all.filter(one => one !== leader);
    const [one, two] = rest as [Booker, Booker];
    const term = (await leader.group())?.term ?? 0;
    const heard = Promise.all(rest.map(other => hearsOfLeader(other, term)));
    const asked = [one.book(slot), two.book(slot)];
    const killedMs = Date.now();
    const { comeBack } = await leader.crash();
    await Promise.all(asked);
    tookMs.push(Math.min(...(await heard)) - killedMs);
    const words = async () =>
      (await Promise.all([one, two].map(by => by.wish(slot).innerText()))).map(text => text.split(' ')[0]);
    await expect.poll(async () => (await words()).toSorted()).toEqual(['Confirmed', 'Taken']);
    await comeBack();
    await Promise.all(all.map(by => by.decides(3)));
  }
  const sorted = tookMs.toSorted((a, b) => a - b);
  const at = (share: number) =>
    sorted[Math.min(sorted.length - 1, Math.ceil(share * sorted.length) - 1)] ?? NaN;
  const row = [0.5, 0.95, 1].map(share => (at(share) / electionTimeoutMs).toFixed(2));
  console.log(
    `election timeouts of ${String(electionTimeoutMs)} ms until there is a leader, of ${String(kills)} kills:`,
  );
  console.log(`p50 ${row[0] ?? ''}, p95 ${row[1] ?? ''}, longest ${row[2] ?? ''}`);
  console.log(sorted.map(ms => ms.toFixed(0)).join(' '));
});
