/** Who changed what in a record. */
import { expect, test, vi } from 'vitest';
import * as z from 'zod';
import { story } from '../readers/committee.testing.ts';
import { LogReader } from '../reading/log-reader.ts';
import { soon } from '../spaces.testing.ts';
import { tick, useDevices } from './devices.testing.ts';

const devices = useDevices();

test('[HIST2] every device lists the same changes, with author, time, old and new values, and what lost', async () => {
  const { spaces, ana, bo, all, part, sync } = await devices();
  spaces[0].presence.set({ name: 'Ana' });
  spaces[1].presence.set({ name: 'Bo' });
  const startMs = Date.now();
  const [hers, his] = [ana.collection('items', { texts: ['note'] }), bo.collection('items')];
  const id = hers.add({ price: 120, note: 'oak' });
  hers.add({ price: 1 });
  await sync();
  part();
  hers.update(id, { price: 150, note: 'old oak' });
  await tick();
  his.update(id, { price: 999, note: 'oak oar' });
  await sync();
  his.delete(id);
  bo.undo();
  await sync();
  const change = (from: unknown, to: unknown, lost = false) => ({ from, to, lost });
  for (const document of all) {
    const items = document.collection('items');
    await vi.waitFor(async () => {
      expect(
        (await items.history(id)).map(({ type, author, fields }) => [type, author?.name, fields]),
      ).toEqual([
        ['added', 'Ana', { price: change(undefined, 120), note: change(undefined, 'oak') }],
        ['updated', 'Ana', { price: change(120, 150, true), note: change('oak', 'old oak') }],
        ['updated', 'Bo', { price: change(120, 999), note: change('oak', 'oak oar') }],
        ['deleted', 'Bo', {}],
        ['restored', 'Bo', {}],
      ]);
    }, soon);
    const history = await hers.history(id);
    for (const { time } of history) expect(time).toBeGreaterThanOrEqual(startMs);
    expect(await Promise.all(history.map(({ version }) => items.at(id, version)))).toEqual([
      { id, price: 120, note: 'oak' },
      { id, price: 150, note: 'old oak' },
      { id, price: 999, note: 'oak oar' },
      undefined,
      { id, price: 999, note: 'old oak oar' },
    ]);
  }
  bo.undo();
  const renamed = bo.collection('items', {
    storedAs: { cost: 'price' },
    schema: z.object({ cost: z.number(), sold: z.boolean().default(false) }),
  });
  const history = await renamed.history(id);
  expect(history.map(({ fields }) => fields.cost).slice(1)).toEqual([
    change(120, 150),
    change(120, 999),
    undefined,
    undefined,
    change(999, 150),
  ]);
  expect(await renamed.at(id, history[0]!.version)).toEqual({ id, cost: 120, sold: false });
  expect(await renamed.history('unknown')).toEqual([]);
  await expect(renamed.at(id, 'yesterday')).rejects.toThrow('takes a version that history(id) lists');
});

test(
  '[HIST1] among many records, also in a reopened long log, it reads only the record’s own batches',
  { tags: 'rest', timeout: 120_000 },
  async () => {
    const { network, spaces, ana } = await devices();
    network.partition(['Ana']);
    const id = ana.collection('items').add({ n: 0 });
    for (let n = 1; n <= 1500; n++) {
      ana.collection('items').add({ n });
      if (n % 500 === 0) ana.collection('items').update(id, { n });
      await spaces[0].token();
    }
    await spaces[0].close();
    const items = (await network.open('Ana')).document('d').collection('items');
    expect((await items.history(id)).map(({ fields }) => fields.n?.to)).toEqual([0, 500, 1000, 1500]);
    using read = vi.spyOn(LogReader.prototype, 'read');
    await items.history(id);
    expect(read.mock.calls.flat(2).length).toBeLessThanOrEqual(4 + 2);
  },
);

test('a reading link opens no history', () =>
  story(async (committee, world) => {
    const ana = await committee.join('Ana');
    await committee.keepOnly(ana);
    const id = ana.space.document('d').collection('items').add({ n: 1 });
    const rita = await committee.join('Rita', ana.space.locks.link('read'));
    const refusal = rita.space
      .document('d')
      .collection('items')
      .history(id)
      .catch((error: unknown) => error);
    world.pauseFor(refusal);
    expect(await refusal).toMatchObject({ name: 'ReadOnly' });
  }));

test('`await using` closes a space', async () => {
  const { spaces, ana } = await devices();
  {
    await using space = spaces[0];
    const items = space.document('d').collection('items');
    expect(await items.history(items.add({ n: 1 }))).toHaveLength(1);
  }
  await expect(ana.collection('items').history('any')).rejects.toMatchObject({ name: 'SpaceClosed' });
});
