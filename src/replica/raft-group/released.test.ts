/**
 * Groups of which some members are of a released version: its policy of voters, its machine, its
 * reading of what is stored.
 */
import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { RaftGroup } from './raft-group.ts';
import { Groups, type Tab } from './groups.testing.ts';
import { Released } from './released.testing.ts';

const memberState = (place: number) => ({ resource: 'hall', places: 6, place });
const stateOf = (tab: Tab, requestId: string): string | undefined => tab.client.decisionOf(requestId)?.type;
const book = (tab: Tab, requestId: string, place: number): void =>
  tab.client.book(requestId, memberState(place), () => undefined);

test('what a released version confirmed stays confirmed, whichever of both decides next', async () => {
  const world = new Groups();
  const old = await world.add({ isFounder: true, Group: Released });
  const tab = await world.add();
  world.until(() => tab.group.view().decides);
  book(old, 'of the old one', 1);
  book(tab, 'of the new one', 1);
  world.until(() => [old, tab].every(one => stateOf(one, 'of the new one') !== undefined));
  const decided = ['of the old one', 'of the new one'].map(requestId => stateOf(old, requestId));
  expect(decided.toSorted()).toEqual(['confirmed', 'taken']);
  // The same store in the new version, and then the new one's in the old.
  for (const [one, Next] of [
    [old, RaftGroup],
    [tab, Released],
  ] as const) {
    one.kill();
    one.options = { ...one.options, Group: Next };
    await one.open();
    world.until(() => [old, tab].every(each => each.group.view().decides));
    expect(['of the old one', 'of the new one'].map(requestId => stateOf(tab, requestId))).toEqual(decided);
    expect(one.refusals.entries().size).toBe(0);
  }
});

test(
  'whichever version leads, no place has two owners, and all go on when they meet',
  { tags: 'rest' },
  async () => {
    let ledByReleased = 0;
    for (let seed = 0; seed < 6; seed++) {
      const random = new SeededRandom(`released ${seed}`);
      const world = new Groups();
      const tabs: Tab[] = [];
      for (let n = 0; n < 5; n++) {
        const isOld = (n + seed) % 2 === 0;
        tabs.push(await world.add({ isFounder: n === 0, ...(isOld ? { Group: Released } : {}) }));
      }
      world.pass(8000);
      const owners = new Map<number, string>();
      const look = (): void => {
        for (const tab of tabs)
          for (const [place, requestId] of tab.client.owners('hall')) {
            expect(owners.get(place) ?? requestId, `seed ${seed}, place ${place}`).toBe(requestId);
            owners.set(place, requestId);
          }
      };
      for (let turn = 0; turn < 25; turn++) {
        const tab = tabs[random.below(tabs.length)]!;
        const what = random.below(5);
        if (what === 0 && tab.isUp) tab.kill();
        else if (!tab.isUp) await tab.open();
        else if (what === 1) tab.run(group => group.setAway(random.below(2) === 0));
        else if (what === 2) world.split(...tabs.filter(() => random.below(2) === 0));
        else if (what === 3) world.heal();
        book(tab, `${turn}`, 1 + random.below(6));
        world.pass(500 * (1 + random.below(8)));
        if (world.leader?.options.Group === Released) ledByReleased++;
        look();
      }
      world.heal();
      for (const tab of tabs) if (!tab.isUp) await tab.open();
      world.until(() => tabs.every(({ group }) => group.view().decides));
      book(tabs[1]!, 'last', 6);
      world.until(() => tabs.every(tab => stateOf(tab, 'last') !== undefined));
      look();
    }
    expect(ledByReleased).toBeGreaterThan(10);
  },
);
