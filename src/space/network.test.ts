import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { soon, useSpaces } from './spaces.testing.ts';
import { TestNetwork } from './testing.ts';

const items = space => space.document('d').set('items');

describe('over WebRTC', () => {
  const spaces = useSpaces();

  test(
    'members report a state, a phi suspicion level and a round-trip time, and network switches partition and rejoin them',
    { tags: 'rest' },
    async () => {
      const ana = await spaces.open('ana', { store: false });
      const bo = await spaces.open('bo', { link: ana.link, store: false });
      bo.presence.set({ name: 'Bo' });
      const measured = {
        name: 'Bo',
        state: 'connected',
        phi: expect.any(Number),
        roundTripMs: expect.any(Number),
      };
      await expect.poll(() => ana.members, soon).toMatchObject([measured]);
      const [{ id }] = ana.members;
      const switches = [on => ana.network.setLink(id, on), on => ana.network.setOnline(on)];
      for (const [at, set] of switches.entries()) {
        set(false);
        expect([ana.network.isLinkOn(id), ana.network.isOnline]).toEqual([at === 1, at === 0]);
        items(ana).add(at);
        await expect.poll(() => bo.members[0].state, soon).not.toBe('connected');
        expect(items(bo).has(at)).toBe(false);
        set(true);
        await expect.poll(() => items(bo).has(at), soon).toBe(true);
      }
    },
  );
});

describe('peerloom/testing', () => {
  let network: TestNetwork;
  beforeEach(() => void (network = new TestNetwork()));
  afterEach(() => network.close());
  const open = (store = false) => Promise.all(['ana', 'bo', 'cy'].map(name => network.open(name, { store })));

  test('a partition keeps changes apart, also across a reload, until it heals', async () => {
    const [ana, bo, cy] = await open();
    await cy.whenSynced();
    network.partition(['ana']);
    items(ana).add('a');
    items(bo).add('b');
    await network.sync(bo, cy);
    await ana.close();
    const again = await network.open('ana');
    expect([again, cy].map(space => items(space).values())).toEqual([['a'], ['b']]);
    network.heal();
    await network.sync(again, bo, cy);
    for (const space of [again, bo, cy]) expect(items(space).values()).toEqual(['a', 'b']);
    expect(() => network.partition(['anna'])).toThrow('no device "anna"');
  });

  test('the store waits for its leader, and commits when the partition heals', { tags: 'rest' }, async () => {
    const [ana, bo] = await open(true);
    await bo.store.transact(tx => tx.put('n', 1));
    network.partition(['bo']);
    const increment = bo.store.transact(tx => tx.put('n', Number(tx.get('n')) + 1));
    await ana.store.transact(tx => tx.put('n', 10));
    network.heal();
    await increment;
    expect(await ana.store.get('n')).toBe(11);
  });

  test('a link that is cut stays cut when its member comes back', { tags: 'rest' }, async () => {
    const [ana, bo] = [await network.open('ana'), await network.open('bo')];
    await expect.poll(() => ana.members, soon).toHaveLength(1);
    const [{ id }] = ana.members;
    ana.network.setLink(id, false);
    items(ana).add('a');
    await bo.close();
    const [again, cy] = [await network.open('bo'), await network.open('cy')];
    await network.sync(ana, again, cy);
    await expect.poll(() => ana.members.find(member => member.id === id).state, soon).toBe('through');
  });
});
