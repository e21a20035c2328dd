import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { DocumentMap } from '../crdt/document/handles/map.ts';
import { DocumentController } from './lit.ts';
import { soon, useSpaces } from './spaces.testing.ts';

const spaces = useSpaces();
const alone = () => spaces.open('ana', { signaling: [], store: false });
async function two() {
  const ana = await spaces.open('ana', { store: false });
  const bo = await spaces.open('bo', { link: ana.link, store: false });
  const documents = [ana.document('d'), bo.document('d')];
  const agree = async () => {
    await Promise.all([bo.reach(await ana.token()), ana.reach(await bo.token())]);
    expect(documents[1].toJSON()).toEqual(documents[0].toJSON());
  };
  return [...documents, agree];
}

const values = [1, 'a', null, { deep: [1] }, Uint8Array.of(1), { bytes: Uint8Array.of(2) }];
/** One edit of any kind, at any depth, chosen by four numbers. */
function edit(root: DocumentMap, [kind, place, a, b]: [number, number, number, number]) {
  const map = [root, root.map('x'), root.map('x').map('y')][place % 3];
  const value = values[b % values.length];
  const [list, tree] = [map.list('list'), map.tree('tree')];
  const nodes = [...tree.walk()].map(({ id }) => id);
  const [node, parent] = [nodes.at(a % nodes.length), ['root', ...nodes][b % (nodes.length + 1)]];
  const edits = [
    () => map.set(`key${a % 2}`, value),
    () => map.delete(['key0', 'x', 'y', 'list', 'tree', 'set', 'count'][a % 7]),
    () => list.insert(a % (list.length + 1), value, a),
    () => list.length > 0 && list.delete(a % list.length, Math.min(2, list.length - (a % list.length))),
    () => list.length > 0 && list.move(a % list.length, b % list.length),
    () => list.length > 0 && list.set(a % list.length, value),
    () => map.orSet('set')[a % 2 ? 'add' : 'remove'](value),
    () => map.counter('count').add(a + 1),
    () => tree.create({ parent, index: a % (tree.countIn(parent) + 1) }, { value }),
    () => node && tree.canMove(node, parent) && tree.move(node, { parent, index: 0 }),
    () => node && tree.delete(node),
    () => node && tree.set(node, 'value', a % 3 ? value : undefined),
  ];
  edits[kind % edits.length]();
}
const number = fc.integer({ min: 0, max: 83 });
const transactions = fc.array(
  fc.array(fc.tuple(number, number, number, number), { minLength: 1, maxLength: 3 }),
  {
    maxLength: 25,
    size: 'max',
  },
);

describe('undo', () => {
  test('walks back through every earlier snapshot, and redo forward again', { tags: 'slow' }, async () => {
    const space = await alone();
    let runs = 0;
    await fc.assert(
      fc.property(transactions, all => {
        const document = space.document(`run ${runs++}`);
        const seen = [document.toJSON()];
        const unsubscribe = document.subscribe(() => seen.push(document.toJSON()));
        for (const edits of all) {
          document.transact(() => edits.forEach(one => edit(document.map('root'), one)));
          expect(document.toJSON().root ?? {}).toEqual(document.map('root').toJSON());
        }
        unsubscribe();
        // A transaction without a visible effect may be skipped.
        const distinct = list =>
          list.map(one => JSON.stringify(one)).filter((one, at, texts) => one !== texts[at - 1]);
        const walk = step => {
          const states = [document.toJSON()];
          while (step()) states.push(document.toJSON());
          return states;
        };
        expect(distinct(walk(() => document.undo()))).toEqual(distinct(seen).reverse());
        expect(distinct(walk(() => document.redo()))).toEqual(distinct(seen));
        expect(walk(() => document.undo()).at(-1)).toEqual({});
      }),
      { numRuns: 150 },
    );
  });

  test('of two people at once converges, and their snapshots stay true', { tags: 'rest' }, async () => {
    const [ana, bo, agree] = await two();
    await fc.assert(
      fc.property(transactions, transactions, async (...both) => {
        for (const round of [0, 1]) {
          for (const [at, document] of [ana, bo].entries())
            for (const edits of both[at]) {
              if (round === 1 && edits[0][1] % 2 === 0) document[edits[0][2] % 3 ? 'undo' : 'redo']();
              else document.transact(() => edits.forEach(one => edit(document.map('root'), one)));
            }
          await agree();
          expect(ana.toJSON().root ?? {}).toEqual(ana.map('root').toJSON());
        }
      }),
      { numRuns: 8, endOnFailure: true },
    );
  });

  test("leaves others' changes alone", { tags: 'rest' }, async () => {
    const [ana, bo, agree] = await two();
    ana.list('items').push('milk');
    ana.map('note').set('title', 'by Ana');
    await agree();
    bo.list('items').insert(0, 'tea');
    bo.map('note').set('title', 'by Bo');
    await agree();
    expect([ana.undo(), ana.undo(), ana.undo()]).toEqual([true, true, false]);
    await agree();
    expect(bo.toJSON()).toEqual({ items: ['tea'], note: { title: 'by Bo' } });
  });

  test(
    'brings back more than one transaction holds, and the result is stored',
    { tags: 'rest' },
    async () => {
      const space = await alone();
      const document = space.document('d');
      for (let at = 0; at < 4; at++) document.map('m').list('big').push(String(at).repeat(300_000));
      document.map('m').text('words').insert(0, 'hello');
      const before = document.toJSON();
      document.transact(() => ['big', 'words'].forEach(key => document.map('m').delete(key)));
      expect(document.undo()).toBe(true);
      const { link } = space;
      await space.close();
      const again = (await spaces.open('ana', { link, signaling: [], store: false })).document('d');
      expect(again.toJSON()).toEqual(before);
      expect(again.canUndo).toBe(false);
    },
  );

  test('a new edit ends redo, a refused one changes nothing, and a transaction cannot undo', async () => {
    const document = (await alone()).document('d');
    document.list('l').push(1);
    document.undo();
    expect(() => document.list('l').delete(5)).toThrow();
    expect(document.canRedo).toBe(true);
    document.list('l').push(2);
    expect(document.redo()).toBe(false);
    expect(() => document.transact(() => document.undo())).toThrow('inside a transaction');
  });
});

test('a snapshot is frozen, and only the objects on the path to a change are new', async () => {
  const document = (await alone()).document('d');
  document.list('items').push({ n: 0 }, { n: 1, bytes: Uint8Array.of(1) }, { n: 2 });
  document.map('other').set('__proto__', { a: 1 });
  const first = document.tree('tree').create({ parent: 'root', index: 0 }, { n: 0 });
  document.tree('tree').create({ parent: 'root', index: 1 }, { n: 1 });
  const before = document.toJSON();
  expect(document.toJSON()).toBe(before);
  document.transact(() => {
    document.list('items').insert(0, { n: -1 });
    expect(document.toJSON().items).toHaveLength(4);
    document.tree('tree').set(first, 'n', 5);
  });
  const after = document.toJSON();
  expect(after.other).toBe(before.other);
  expect(Object.keys(after.other)).toEqual(['__proto__']);
  before.items.forEach((item, at: number) => expect(after.items[at + 1]).toBe(item));
  expect(after.tree[1]).toBe(before.tree[1]);
  expect([before.tree[0].values.n, after.tree[0].values.n]).toEqual([0, 5]);
  expect([after, after.items, after.items[0], after.tree[0]].every(part => Object.isFrozen(part))).toBe(true);
});

test('subscribers are told what changed, and whether it was local', { tags: 'rest' }, async () => {
  const [ana, bo, agree] = await two();
  ana.list('items').push('milk');
  await agree();
  const heard = [ana, bo].map(document => {
    const events = [];
    document.text('note');
    document.subscribe(event => events.push(event));
    return events;
  });
  ana.list('items').push('tea');
  ana.text('note').insert(0, 'hi');
  const { deviceId } = heard[0][0].author;
  const authorFor = mine => ({ deviceId, name: undefined, mine });
  const changes = local => [
    {
      path: ['items'],
      kind: 'list',
      local,
      author: authorFor(local),
      changes: [{ type: 'insert', index: 1, values: ['tea'] }],
    },
    {
      path: ['note'],
      kind: 'text',
      local,
      author: authorFor(local),
      changes: [{ from: 0, to: 0, insert: 'hi' }],
    },
  ];
  expect(heard[0]).toEqual(
    changes(true).map(change => ({ local: true, author: authorFor(true), changes: [change] })),
  );
  await expect.poll(() => heard[1].flatMap(event => event.changes), soon).toEqual(changes(false));
  expect(heard[1].some(({ local }) => local)).toBe(false);
});

test('a Lit controller updates its host only while that is connected', async () => {
  const document = (await alone()).document('d');
  const host = {
    updates: 0,
    addController: one => (host.controller = one),
    requestUpdate: () => host.updates++,
  };
  const controller = new DocumentController(host, document);
  host.controller.hostConnected();
  document.counter('n').add(2);
  host.controller.hostDisconnected();
  document.counter('n').add(1);
  expect([host.updates, controller.value]).toEqual([2, { n: 3 }]);
});
