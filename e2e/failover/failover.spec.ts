/**
 * Twenty leaders are killed, one after the other, and two peers ask for one place at once. It prints the
 * times until a new leader and a confirmed booking.
 */
import type { DocumentId } from '../../src/base/ids.ts';
import { bookers, leaderOf, type Booker } from '../bookings/booking.ts';
import { expect, test } from '../support/test.ts';

const kills = Number(process.env.PEERLOOM_KILLS ?? 20);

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

/** When this page first knows of `count` confirmed bookings. */
const hearsOfBookings = ({ page }: Booker, count: number): Promise<number> =>
  page.evaluate(async wanted => {
    const session = globalThis.peerloom?.session;
    if (session === undefined) throw new Error('no session');
    const requests = session.valuesOf(location.hash.slice(-32) as DocumentId).document.map('wishes');
    while (requests.keys().filter(id => session.group.decisionOf(id)?.type === 'confirmed').length < wanted)
      await new Promise(resolve => setTimeout(resolve, 10));
    return performance.timeOrigin + performance.now();
  }, count);

function summaryOf(tookMs: readonly number[]): string {
  const sorted = tookMs.toSorted((a, b) => a - b);
  const at = (share: number): string =>
    ((sorted[Math.ceil(share * sorted.length) - 1] ?? NaN) / 1000).toFixed(2);
  return `median ${at(0.5)} s, p95 ${at(0.95)} s, longest ${at(1)} s`;
}

for (const peers of [3, 8])
  test(`${String(kills)} leaders are killed among ${String(peers)} peers`, async ({ browser, server }) => {
    test.setTimeout(14 * 60_000);
    const slots = Array.from({ length: kills }, (_, n) => `Hour ${String(n + 1)} of the day`);
    const names = ['Ana', 'Bo', 'Cleo', 'Dev', 'Eli', 'Fay', 'Gus', 'Hal'].slice(0, peers);
    const all = await bookers(browser, server.url, names, { voters: 3, slots });
    const electedMs: number[] = [];
    const confirmedMs: number[] = [];
    for (const [booked, slot] of slots.entries()) {
      const leader = await leaderOf(all);
      const rest = all.filter(one => one !== leader);
      const askers = rest.slice(0, 2);
      const term = (await leader.group())?.term ?? 0;
      const elected = Promise.all(rest.map(other => hearsOfLeader(other, term)));
      const confirmed = Promise.all(askers.map(asker => hearsOfBookings(asker, booked + 1)));
      const killedMs = Date.now();
      const { comeBack } = await leader.crash();
      await Promise.all(askers.map(asker => asker.book(slot)));
      electedMs.push(Math.min(...(await elected)) - killedMs);
      confirmedMs.push(Math.max(...(await confirmed)) - killedMs);
      const words = async () =>
        (await Promise.all(askers.map(by => by.wish(slot).innerText()))).map(text => text.split(' ')[0]);
      await expect.poll(async () => (await words()).toSorted()).toEqual(['Confirmed', 'Taken']);
      await comeBack();
      await Promise.all(all.map(by => by.decides(3)));
    }
    console.log(`${String(peers)} peers, from the kill to a new leader: ${summaryOf(electedMs)}`);
    console.log(`${String(peers)} peers, from the kill to a confirmed booking: ${summaryOf(confirmedMs)}`);
  });
