/**
 * What five real tabs asked and were told, while the network was cut and the leader killed, checked
 * as a history.
 */
import { check } from '../../src/toolkit/consistency/linearizability/check.ts';
import { casModel } from '../../src/toolkit/consistency/linearizability/models/compare-and-set.ts';
import { bookers, errorsOf, five, sidesOf, split } from './booking.ts';
import { historyOf, stop, toldTo, work } from './recorded.ts';
import { expect, test } from '../support/test.ts';

test(
  'five tabs’ bookings and swaps are linearizable through a partition and a leader crash; with a double confirmation they are not',
  { tag: '@slow', lock: '-exclusive-' },
  async ({ browser, server }) => {
    const all = await bookers(browser, server.url, five, { voters: 3 });
    const [[ana, bo], [cleo, dev, eli]] = await sidesOf(all);
    const working = [bo, cleo, dev, eli].map((one, n) => work(one, 'bcde'.charAt(n)));
    await split([ana, bo], [cleo, dev, eli], true);
    await expect
      .poll(() => cleo.leads().then(async leads => leads || (await dev.leads()) || eli.leads()))
      .toBe(true);
    await split([ana, bo], [cleo, dev, eli], false);
    await ana.page.context().close();
    await bo.decides(3);
    // Some machines do more in that time than others.
    await expect
      .poll(async () => {
        const { swapped, confirmed, taken } = await toldTo([bo, cleo, dev, eli]);
        return swapped > 20 && confirmed > 5 && taken > 5;
      })
      .toBe(true);
    await Promise.all([bo, cleo, dev, eli].map(stop));
    const history = historyOf(await Promise.all(working));
    const told = (key: RegExp, type: string): number[] =>
      history.flatMap(({ input, output }, at) => (key.test(input.key) && output?.type === type ? [at] : []));
    const [swapped, confirmed] = [told(/^r$/, 'swapped'), told(/^slot/, 'swapped')];
    const taken = told(/^slot/, 'refused');
    test.info().annotations.push({
      type: 'history',
      description: `${String(history.length)} operations, ${String(swapped.length)} swaps, ${String(confirmed.length)} confirmed, ${String(taken.length)} taken`,
    });
    expect(check(casModel, history).type).toBe('linearizable');

    // Were any of those who were told *taken* told *confirmed* instead, the slot would have two
    // owners.
    for (const at of [taken[0], taken.at(-1)]) {
      const twice = history.map((operation, n) =>
        n === at ? { ...operation, output: { type: 'swapped' } as const } : operation,
      );
      expect(check(casModel, twice)).toMatchObject({
        type: 'not-linearizable',
        object: history[at ?? 0]?.input.key,
      });
    }
    expect(errorsOf([bo, cleo, dev, eli])).toEqual([]);
  },
);
