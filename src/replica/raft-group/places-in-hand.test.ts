/**
 * Places that devices have in hand: nothing is sold twice, whatever comes and goes, and none is
 * lost.
 */
import { expect, test } from 'vitest';
import { equalBytes } from '../../base/bytes.ts';
import { SeededRandom } from '../../base/random.ts';
import { Groups, stepMs, type Tab } from '../../sim/raft-group/groups.ts';
import { inHandKeyOf } from './rows.ts';

const raffle = 'raffle';
async function sellers(devices: number, places: number) {
  const world = new Groups();
  const tabs: Tab[] = [];
  for (let n = 0; n < devices; n++) tabs.push(await world.add({ isFounder: n === 0 }));
  const offer = () => tabs.forEach(tab => tab.isUp && tab.client.setAlike(new Map([[raffle, places]])));
  world.until(() => tabs.every(tab => tab.group.view().decides));
  offer();
  return { world, tabs, offer };
}
function take(world: Groups, tab: Tab): string | undefined {
  const taken: { wish?: string | undefined } = {};
  tab.client.claim(raffle, requestId => (taken.wish = requestId));
  world.until(() => 'wish' in taken);
  return taken.wish;
}

test(
  '[AGREE21] each device reserves some tickets ahead and hands them out alone while the Raft leader is offline',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await sellers(2, 40);
    const [ana, bo] = tabs as [Tab, Tab];
    world.until(() => tabs.every(tab => tab.client.inHand(raffle) === 3));
    ana.kill();
    world.pass(5000);
    const taken = [take(world, bo), take(world, bo), take(world, bo)];
    expect(new Set(taken).size).toBe(3);
    expect(taken.map(requestId => bo.client.decisionOf(requestId!)?.type)).toEqual([
      'confirmed',
      'confirmed',
      'confirmed',
    ]);
    expect(take(world, bo)).toBeUndefined();
    await ana.open();
    world.until(() => bo.client.inHand(raffle) === 3);
    expect(taken.map(requestId => ana.client.decisionOf(requestId!)?.type)).toEqual([
      'confirmed',
      'confirmed',
      'confirmed',
    ]);
  },
);

test(
  '[AGREE21] when few tickets are left, all devices return their reserves and nobody reserves again',
  { tags: 'rest' },
  async () => {
    const { world, tabs } = await sellers(3, 60);
    world.until(() => tabs.every(tab => tab.client.inHand(raffle) === 3));
    const [ana] = tabs as [Tab];
    const book = (n: number) =>
      ana.client.book(`w${n}`, { resource: raffle, places: 60, place: 0 }, () => undefined);
    for (let n = 0; n < 49; n++) book(n);
    world.until(() => tabs.every(tab => tab.client.inHand(raffle) === 0));
    world.pass(10_000);
    expect(tabs.map(tab => tab.client.inHand(raffle))).toEqual([0, 0, 0]);
    expect(ana.client.owners(raffle).size).toBe(49);
    for (let n = 49; n < 60; n++) book(n);
    world.until(() => ana.client.decisionOf('w59') !== undefined);
    expect(ana.client.decisionOf('w59')?.type).toBe('confirmed');
  },
);

test('[AGREE21] reservations prepared while many tickets were free do not take the last ones', async () => {
  const { world, tabs, offer } = await sellers(2, 40);
  const [ana, bo] = tabs as [Tab, Tab];
  const hasDrawn = async () =>
    (await bo.store.load()).agreement.some(({ key }) => equalBytes(key, inHandKeyOf(0)));
  while (!(await hasDrawn())) world.pass(stepMs);
  bo.kill();
  for (let n = 0; n < 35; n++)
    ana.client.book(`w${n}`, { resource: raffle, places: 40, place: 0 }, () => undefined);
  world.until(() => ana.client.owners(raffle).size === 38);
  await bo.open();
  world.until(() => bo.client.decisionOf('w34') !== undefined);
  offer();
  for (let ms = 0; ms < 10_000; ms += stepMs) {
    world.pass(stepMs);
    expect(ana.client.owners(raffle).size).toBe(38);
  }
  expect(bo.group.view().decides).toBe(true);
});

test('[AGREE21] a device whose disk fails hands out no ticket; one claimed during a crash is returned', async () => {
  const { world, tabs } = await sellers(2, 40);
  const [ana, bo] = tabs as [Tab, Tab];
  world.until(() => bo.client.inHand(raffle) === 3);
  bo.diskFails = true;
  expect(take(world, bo)).toBeUndefined();
  bo.diskFails = false;
  const requestId = take(world, bo)!;
  bo.kill();
  await bo.open();
  const lost = bo.client.unsettled().filter(one => one !== requestId);
  expect(lost).toHaveLength(1);
  bo.client.settle(requestId, true);
  bo.client.settle(lost[0]!, false);
  world.until(() => ana.client.decisionOf(lost[0]!)?.type === 'cancelled');
  expect(bo.client.unsettled()).toEqual([]);
  expect(ana.client.decisionOf(requestId)?.type).toBe('confirmed');
});

test(
  '[AGREE21] through crashes and partitions every ticket has one owner, and one that was handed out stays so',
  { tags: 'slow' },
  async () => {
    for (let seed = 0; seed < 4; seed++) {
      const random = new SeededRandom(`in hand ${seed}`);
      const { world, tabs, offer } = await sellers(4, 60);
      const given = new Set<string>();
      for (let turn = 0; turn < 30; turn++) {
        const tab = tabs[random.below(tabs.length)]!;
        const what = random.below(6);
        if (!tab.isUp) await tab.open();
        else if (what === 0) tab.kill();
        else if (what === 1) world.split(...tabs.filter(() => random.below(2) === 0));
        else if (what === 2) world.heal();
        else if (what === 3)
          tab.client.book(`asked ${turn}`, { resource: raffle, places: 60, place: 0 }, () => undefined);
        else
          tab.client.claim(raffle, requestId => {
            if (requestId === undefined) return;
            expect(given.has(requestId), `seed ${seed}`).toBe(false);
            given.add(requestId);
          });
        offer();
        world.pass(300 * (1 + random.below(8)));
      }
      world.heal();
      for (const tab of tabs) if (!tab.isUp) await tab.open();
      world.until(() => tabs.every(tab => tab.group.view().decides));
      world.pass(5000);
      const owners = tabs.map(tab => [...tab.client.owners(raffle)].toSorted(([a], [b]) => a - b));
      expect(owners).toEqual(tabs.map(() => owners[0]));
      const owning = owners[0]!.map(([, requestId]) => requestId);
      expect(new Set(owning).size).toBe(owning.length);
      for (const requestId of given) expect(owning).toContain(requestId);
      expect(given.size).toBeGreaterThan(2);
    }
  },
);
