/** An undo takes back only its own write. */
import { expect, test } from 'vitest';
import type { SpaceDocument } from '../space-document.ts';
import { tick, useDevices } from './devices.testing.ts';

const devices = useDevices();

type Write = (document: SpaceDocument, value: number | undefined) => unknown;
const places: Record<string, Write> = {
  key: (document, value) =>
    value === undefined ? document.map('m').delete('k') : document.map('m').set('k', value),
  field(document, price) {
    document.collection('c').ensure('oar', {});
    document.collection('c').update('oar', { price });
  },
};

test('[REVERT1] a mistake that is undone, before or after a merge, changes nothing of what another device did', async () => {
  const { spaces, part, sync } = await devices();
  const cases = Object.entries(places).flatMap(([place, write]) =>
    [120, undefined].flatMap(first =>
      [150, undefined].flatMap(hers =>
        [999, undefined].flatMap(his =>
          [true, false].flatMap(isEarly => {
            const name = JSON.stringify({ place, first, hers, his, isEarly });
            const [ana, bo, alone] = [
              spaces[0].document(name),
              spaces[1].document(name),
              spaces[0].document(`${name} alone`),
            ];
            return first === hers || first === his
              ? []
              : { write, first, hers, his, isEarly, ana, bo, alone };
          }),
        ),
      ),
    ),
  );
  for (const { write, first, ana, alone } of cases)
    for (const document of [ana, alone]) write(document, first);
  await sync();
  part();
  for (const { write, hers, ana, alone } of cases) for (const document of [ana, alone]) write(document, hers);
  await tick();
  for (const { write, his, bo } of cases) write(bo, his);
  for (const { bo, isEarly } of cases) if (isEarly) bo.undo();
  await sync();
  for (const { bo, isEarly } of cases) if (!isEarly) bo.undo();
  await sync();
  for (const { ana, bo, alone } of cases)
    expect([ana.toJSON(), bo.toJSON()], ana.name).toEqual([alone.toJSON(), alone.toJSON()]);
});

test('[REVERT1] a restored value still wins where it would have, and a write that has lost is taken back too', async () => {
  const { ana, bo, all, part, sync } = await devices();
  for (const key of ['a', 'b']) ana.map('m').set(key, 1);
  await sync();
  part();
  for (const value of [2, 3]) bo.map('m').set('a', value);
  bo.undo();
  bo.map('m').set('b', 2);
  await tick();
  ana.map('m').delete('a');
  ana.map('m').set('b', 3);
  await sync();
  for (const document of [bo, ana]) document.undo();
  await sync();
  for (const document of all) expect(document.toJSON()).toEqual({ m: { a: 2, b: 1 } });
  bo.redo();
  expect(bo.toJSON()).toEqual({ m: { a: 2, b: 2 } });
});

test.each(['at once', 'one after the other'])(
  '[REVERT2] two undos of one deletion, %s, give one item',
  async when => {
    const { ana, bo, all, part, sync } = await devices();
    ana.list('list').push('a', 'b', 'c');
    ana.map('m').text('text').insert(0, 'abc');
    ana.map('m').set('key', 1);
    ana.set('set').add(1);
    const node = ana.tree('tree').create({ parent: 'root', index: 0 }, {});
    const id = ana.collection('c').add({ x: 1 });
    await sync();
    const before = ana.toJSON();
    for (const document of all) document.toJSON();
    part();
    for (const document of [ana, bo])
      document.transact(() => {
        document.list('list').delete(1);
        document.map('m').text('text').delete(1, 1);
        document.map('m').delete('key');
        document.set('set').remove(1);
        document.tree('tree').delete(node);
        document.collection('c').delete(id);
      });
    await sync();
    for (const document of [bo, ana]) {
      expect(document.undo()).toBe(true);
      if (when !== 'at once') await sync();
    }
    await sync();
    for (const document of all) expect(document.toJSON()).toEqual(before);
  },
);

test('[REVERT1] an undo leaves what another device has added to a set, or deleted, at the same time', async () => {
  const { ana, bo, sync } = await devices();
  const id = ana.collection('c').add({});
  await sync();
  for (const document of [ana, bo])
    document.transact(() => {
      document.set('set').add(1);
      document.collection('c').delete(id);
    });
  await sync();
  bo.undo();
  expect(bo.toJSON()).toEqual({ set: [1], c: [] });
});

test('[REVERT3] typing and a multi-value register are steps of their own', async () => {
  const { ana, bo, sync } = await devices();
  const notes = (document: SpaceDocument) => document.collection('c', { texts: ['body'] });
  const id = notes(ana).add({ body: 'Buy paint' });
  await sync();
  const choice = ana.map('m').mvRegister('choice');
  choice.set('a');
  choice.set('b');
  notes(ana).text(id, 'body').insert(4, 'red ');
  notes(ana).text(id, 'body').delete(0, 4);
  notes(bo).text(id, 'body').insert(9, '!');
  await sync();
  const after = (direction: 'undo' | 'redo') =>
    ana[direction]() && `${notes(ana).get(id)?.body as string} ${JSON.stringify(choice.values())}`;
  expect((['undo', 'undo', 'undo', 'undo', 'redo', 'redo', 'redo', 'redo'] as const).map(after)).toEqual([
    'Buy red paint! ["b"]',
    'Buy paint! ["b"]',
    'Buy paint! ["a"]',
    'Buy paint! []',
    'Buy paint! ["a"]',
    'Buy paint! ["b"]',
    'Buy red paint! ["b"]',
    'red paint! ["b"]',
  ]);
});

test('[REVERT4] in a list and a tree, an undone mistake leaves another device’s write, also after a reload', async () => {
  const { network, spaces, part, sync } = await devices();
  const node = (document: SpaceDocument) => document.tree('tree').children()[0]!;
  const set = (document: SpaceDocument, value: number) =>
    document.transact(() => {
      document.list('list').set(0, value);
      document.tree('tree').set(node(document), 'price', value);
    });
  const remove = (document: SpaceDocument) =>
    document.transact(() => {
      document.list('list').delete(0);
      document.tree('tree').delete(node(document));
    });
  const shown = (document: SpaceDocument) => [
    document.list('list').toArray(),
    document.tree('tree').get(node(document), 'price'),
  ];
  const names = ['early', 'late', 'deleted', 'both', 'lost'];
  for (const document of names.map(name => spaces[0].document(name))) {
    document.list('list').push(120);
    document.tree('tree').create({ parent: 'root', index: 0 }, { price: 120 });
  }
  await sync();
  part();
  const [hers, his] = [
    (name: string) => spaces[0].document(name),
    (name: string) => spaces[1].document(name),
  ];
  set(his('lost'), 999);
  await tick();
  for (const name of names) set(hers(name), 150);
  await tick();
  for (const name of ['early', 'late', 'both']) set(his(name), 999);
  remove(his('deleted'));
  for (const document of [his('early'), his('deleted'), his('both'), hers('both')]) document.undo();
  await sync();
  for (const of of [hers, his])
    for (const name of ['early', 'deleted']) expect(shown(of(name)), name).toEqual([[150], 150]);
  for (const name of ['late', 'lost']) his(name).undo();
  await sync();
  hers('lost').undo();
  for (let round = 0; round < 2; round++) await sync();
  for (const space of spaces)
    expect(names.map(name => shown(space.document(name)))).toEqual(
      [150, 150, 150, 120, 120].map(price => [[price], price]),
    );

  part();
  set(hers('both'), 160);
  await tick();
  set(his('both'), 999);
  his('both').undo();
  for (const space of spaces.slice(0, 2)) await space.close();
  const [ana, bo] = [await network.open('Ana'), await network.open('Bo')];
  for (const space of [ana, bo]) space.document('both').toJSON();
  network.heal();
  for (let round = 0; round < 2; round++) await network.sync(ana, bo);
  for (const space of [ana, bo]) expect(shown(space.document('both'))).toEqual([[160], 160]);
});
