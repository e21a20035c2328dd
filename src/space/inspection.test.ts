import { expect, onTestFinished, test } from 'vitest';
import { TestNetwork } from './testing.ts';

async function apart() {
  const network = new TestNetwork({ timeoutMs: 1000 });
  onTestFinished(() => network.close());
  const [ana, bo] = [await network.open('ana', { store: true }), await network.open('bo', { store: true })];
  ana.presence.set({ name: 'Ana' });
  await bo.store.get('key');
  await Promise.all([ana.whenDelivered(), bo.whenSynced()]);
  await expect.poll(() => ana.inspect().lacks).toEqual([]);
  expect(ana.inspect()).toMatchObject({ links: [{ state: 'connected', route: 'direct' }], waits: [] });
  network.partition(['ana']);
  ana.document('list').list('items').push('tea');
  await ana.token();
  return { network, ana, bo };
}

test('inspect() says who lacks what, and what each wait is waiting for, until it ends', async () => {
  const { ana, bo } = await apart();
  const stop = new AbortController();
  const { signal } = stop;
  const token = await ana.token();
  const waits = [ana.whenDelivered({ signal }), bo.reach(token, { signal }), bo.whenSynced({ signal })];
  const put = bo.store.transact(tx => tx.put('key', 1), { signal });
  await expect
    .poll(() => bo.inspect().waits.toSorted())
    .toEqual([
      'reach() waits for 1 change',
      'the store waits for a decider; it reaches 0 of 1 voter, and needs 1',
      'whenSynced() waits for a peer that has the space',
    ]);
  const { self, links, lacks } = ana.inspect();
  expect(links).toEqual([
    { peer: expect.anything(), state: expect.stringMatching(/through|gone/), route: undefined },
  ]);
  expect(lacks).toEqual([{ who: links[0]?.peer, from: self, changes: 1 }]);
  expect(String(ana.inspect())).toMatch(
    /lacks 1 change from "Ana" \(\w{6}\)\n {2}whenDelivered\(\) waits for 1 more/,
  );

  stop.abort('enough');
  const ended = await Promise.allSettled([...waits, put]);
  expect(ended.slice(0, 3)).toEqual(waits.map(() => ({ status: 'rejected', reason: 'enough' })));
  expect([...ana.inspect().waits, ...bo.inspect().waits]).toEqual([]);
});

test('a sync that stalls rejects with the report of every space', { tags: 'rest' }, async () => {
  const { network, ana, bo } = await apart();
  await expect(network.sync(ana, bo)).rejects.toThrow(
    /no further for 1000 ms.\nThe network is partitioned: \[\["ana"\]\]\nbo lacks 1 change from ana\n.*reach\(\) waits/s,
  );
});
