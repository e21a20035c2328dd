/** The rules of SPEC.md, on real spaces. */
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { share } from '../../../scripts/commit.mjs';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { eraseAndSync, options, secret } from '../erasure/spaces.testing.ts';
import { namedDocumentIdOf } from '../names.ts';
import type { SpaceDocument } from '../space-document.ts';
import type { Space } from '../space.ts';
import { TestNetwork } from '../testing.ts';
import { action, perform, predict, valueAt, type Action, type Model } from './space-map.model.ts';

let network: TestNetwork;
beforeEach(() => void (network = new TestNetwork()));
afterEach(() => network.close());

const itemsOf = (space: Space, name = 'd') => space.document(name).map('items');
const two = async () => [await network.open('Ana', options), await network.open('Bo', options)] as const;
const shown = (document: SpaceDocument) => (document.toJSON().items ?? {}) as Model;
/** The containers themselves, as version 1.5 edited them. */
function asBefore(space: Space, edit: (items: DocumentMap) => unknown): void {
  const { documents, spaceId } = space.runtime;
  documents
    .valuesOf(namedDocumentIdOf(nobleCrypto, spaceId, 'd'))
    .transact(document => void edit(document.map('items')));
}

/** Returns the model after `one`. A refused edit must throw. */
function step(document: SpaceDocument, model: Model, one: Action, kinds: Map<string, string>): Model {
  const next = predict(model, one, kinds);
  if (next === undefined) expect(() => perform(document.map('items'), one)).toThrow(TypeError);
  else perform(document.map('items'), one);
  expect(shown(document)).toEqual(next ?? model);
  return next ?? model;
}

describe('against a plain model', () => {
  test('[MAP1] [MAP2] [MAP3] one device equals nested objects, in snapshots, reads, events, undo and redo', async () => {
    const space = await network.open('Ana');
    let runs = 0;
    const property = fc.property(fc.array(action, { maxLength: 20, size: 'max' }), actions => {
      const document = space.document(String(runs++));
      const items = document.map('items');
      const kinds = new Map<string, string>();
      const states: Model[] = [{}];
      const changed: string[] = [];
      document.subscribe(({ changes }) => changed.push(...changes.flatMap(({ path }) => path)));
      for (const one of actions) {
        const model = step(document, states.at(-1)!, one, kinds);
        states.push(model);
        expect([items.toJSON(), items.keys()]).toEqual([model, Object.keys(model).sort()]);
        for (const key of 'ab') expect([items.get(key), items.has(key)]).toEqual([model[key], key in model]);
      }
      expect(changed.filter(key => !['items', 'a', 'b'].includes(key))).toEqual([]);
      const distinct = (list: Model[]) =>
        list.filter(
          (one, at) => at === 0 || fc.stringify(sorted(one)) !== fc.stringify(sorted(list[at - 1])),
        );
      const walk = (move: () => boolean) => {
        const seen = [shown(document)];
        while (move()) seen.push(shown(document));
        return distinct(seen);
      };
      expect(walk(() => document.undo())).toEqual(distinct(states).reverse());
      expect(walk(() => document.redo())).toEqual(distinct(states));
    });
    await fc.assert(property, { numRuns: share(100) });
  });

  test(
    '[MAP2] [MAP4] [MAP5] two concurrent edits give what some order of them gives',
    { tags: 'rest', timeout: 240_000 },
    async () => {
      const spaces = await two();
      const cases = await fc.sample(fc.tuple(fc.array(action, { maxLength: 6 }), action, action), {
        numRuns: 1500,
      });
      const documents = cases.map((_, at) => spaces.map(space => space.document(String(at))));
      const starts = cases.map(([before], at) => {
        const kinds = new Map<string, string>();
        return {
          kinds,
          model: before.reduce<Model>((model, one) => step(documents[at]![0]!, model, one, kinds), {}),
        };
      });
      await network.sync(...spaces);
      const sides = cases.map(([, ...both], at) =>
        both.map((one, who) =>
          step(documents[at]![who]!, starts[at]!.model, one, new Map(starts[at]!.kinds)),
        ),
      );
      await network.sync(...spaces);
      for (const [at, [, ...both]] of cases.entries()) {
        const { model, kinds } = starts[at]!;
        const merged = shown(documents[at]![0]!);
        const story = fc.stringify(cases[at]);
        expect(shown(documents[at]![1]!), story).toEqual(merged);
        const done = both.filter((_, who) => sides[at]![who] !== model);
        const inOrder = (order: readonly Action[]): Model => {
          const now = new Map(kinds);
          return order.reduce((state, one) => predict(state, one, now) ?? state, model);
        };
        // What replaces a key comes after an edit below it, and a deletion before a `set` of the same key.
        const isAfter = (one: Action, other: Action): boolean =>
          ['set', 'delete'].includes(one.type) &&
          other.path.join('').startsWith(one.path.join('')) &&
          (other.path.length > one.path.length || (other.type !== 'set' && other.type !== one.type));
        const orders = [done, done.toReversed()].filter(
          ([first, second]) => !first || !second || !isAfter(first, second),
        );
        // An edit that is replaced need not fit in first.
        const outcomes = orders.flatMap(order =>
          order.length === 2 && isAfter(order[1]!, order[0]!)
            ? [inOrder(order), inOrder(order.slice(1))]
            : [inOrder(order)],
        );
        expect(outcomes.map(sorted), story).toContainEqual(sorted(merged));
      }

      // Undoing a deletion brings back what the other side has made of the key.
      for (const [at, [, hers, his]] of cases.entries()) {
        const isBelow =
          his.path.join('').startsWith(hers.path.join('')) &&
          (his.path.length > hers.path.length || ['add', 'push'].includes(his.type));
        if (hers.type !== 'delete' || !isBelow || sides[at]![0] === starts[at]!.model) continue;
        documents[at]![0]!.undo();
        expect(valueAt(shown(documents[at]![0]!), hers.path), fc.stringify(cases[at])).toEqual(
          valueAt(sides[at]![1]!, hers.path),
        );
      }
    },
  );
});

/** With keys in order, and arrays too: either of two concurrent pushes may come first. */
function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(one => JSON.stringify(one)).sort();
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => a.localeCompare(b))
      .map(([key, inner]) => [key, sorted(inner)]),
  );
}

test('[MAP1] a key begins empty after a deletion, whatever its kind was', async () => {
  const items = itemsOf(await network.open('Ana'));
  const write = (n: number) => {
    items.gCounter('count').increment(n);
    items.gSet('grown').add(n);
    items.twoPhaseSet('once').add('same');
    items.text('k'.repeat(1024)).insert(0, String(n));
  };
  write(5);
  for (const key of items.keys()) items.delete(key);
  write(1);
  expect(items.toJSON()).toEqual({ count: 1, grown: [1], once: ['same'], ['k'.repeat(1024)]: '1' });
});

test('[MAP5] two who delete a key and fill it again share the new value, and a later deletion empties it', async () => {
  const [ana, bo] = await two();
  itemsOf(ana).map('votes').set('old', 1);
  await network.sync(ana, bo);
  for (const [name, space] of Object.entries({ ana, bo })) {
    itemsOf(space).delete('votes');
    itemsOf(space).map('votes').set(name, 1);
  }
  await network.sync(ana, bo);
  expect(itemsOf(ana).get('votes')).toEqual({ ana: 1, bo: 1 });
  for (let steps = 0; steps < 2; steps++) ana.document('d').undo();
  expect(itemsOf(ana).get('votes')).toEqual({ bo: 1 });
  for (let steps = 0; steps < 2; steps++) bo.document('d').undo();
  await network.sync(ana, bo);
  expect(itemsOf(ana).get('votes')).toEqual({ old: 1 });
  itemsOf(ana).delete('votes');
  expect(itemsOf(ana).has('votes')).toBe(false);
});

test('[MAP3] every write of another kind under a name throws, and a plain value can be read by its kind', async () => {
  const space = await network.open('Ana');
  const writes: Record<string, (document: SpaceDocument) => unknown> = {
    map: document => document.map('it').map('inner').list('tags').push('a'),
    list: document => document.list('it').push(1),
    set: document => document.set('it').add(1),
    counter: document => document.counter('it').add(1),
    tree: document => document.tree('it').create({ parent: 'root', index: 0 }, {}),
    collection: document => document.collection('it').add({ x: 1 }),
  };
  for (const [first, writeFirst] of Object.entries(writes))
    for (const [second, writeSecond] of Object.entries(writes).filter(([name]) => name !== first)) {
      const document = space.document(`${first}, then ${second}`);
      writeFirst(document);
      const before = document.toJSON();
      expect(() => writeSecond(document), document.name).toThrow('["it"] holds');
      expect(document.toJSON()).toBe(before);
    }
  const items = itemsOf(space);
  items.set('it', { tags: ['a'], title: 'Milk' });
  const [tags, title] = [items.map('it').list('tags'), items.map('it').text('title')];
  expect([tags.toArray(), title.toString()]).toEqual([['a'], 'Milk']);
  expect(() => tags.push('b')).toThrow('write the new value with set()');
});

test('subscribers hear of the keys that a program sees, and nothing of edits below a deleted one', async () => {
  const [ana, bo] = await two();
  itemsOf(ana).set('a', { votes: 10 });
  await network.sync(ana, bo);
  const heard: unknown[] = [];
  ana
    .document('d')
    .subscribe(({ changes }) =>
      heard.push(...changes.map(({ path, changes: inner }) => [path.join(), ...inner])),
    );
  itemsOf(ana).map('a').counter('votes').add(1);
  itemsOf(ana).delete('a');
  itemsOf(bo).map('a').set('x', 1);
  await network.sync(ana, bo);
  itemsOf(ana).set('a', 2);
  expect(heard).toEqual([
    ['items,a,votes', { value: 11 }],
    ['items', { key: 'a', kind: 2, present: false }],
    ['items', { key: 'a', kind: 8, present: true }],
    ['items,a', { value: 2 }],
  ]);
});

test('[MAP6] an untagged object takes concurrent edits of its fields, and an untagged map still hides one', async () => {
  const [ana, bo] = await two();
  asBefore(bo, items => {
    items.set('plain', { title: 'Milk' });
    items.set('hidden', { title: 'Tea' });
    items.map('hidden').set('done', true);
  });
  await network.sync(ana, bo);
  itemsOf(ana).map('plain').set('done', true);
  itemsOf(bo).map('plain').set('by', 'Bo');
  await network.sync(ana, bo);
  const merged = { plain: { title: 'Milk', done: true, by: 'Bo' }, hidden: { done: true } };
  expect([shown(ana.document('d')), itemsOf(ana).get('hidden')]).toEqual([merged, { title: 'Tea' }]);
  ana.document('d').transact(() => ['plain', 'hidden'].forEach(key => itemsOf(ana).set(key, 1)));
  expect(shown(ana.document('d'))).toEqual({ plain: 1, hidden: 1 });
  ana.document('d').undo();
  expect(shown(ana.document('d'))).toEqual(merged);
});

test(
  '[MAP7] [ERASE2] an erasure removes replaced values and deleted keys, and an absent device revives none',
  { tags: 'rest', timeout: 120_000 },
  async () => {
    const [ana, bo] = await two();
    const items = itemsOf(ana);
    for (const key of ['gone', 'again', 'replaced', 'ana@example.org'])
      items.map(key).list('words').push(secret);
    items.set('edited', { title: secret, note: secret, kept: 1 });
    items.map('edited').set('title', 'new');
    items.map('edited').delete('note');
    items.set('replaced', { n: 1 });
    items.map('replaced').counter('n').add(1);
    for (const key of ['again', 'ana@example.org']) items.delete(key);
    await network.sync(ana, bo);
    await ana.whenDelivered();
    network.partition(['Bo']);
    items.delete('gone');
    itemsOf(bo).map('gone').set('x', 40);
    itemsOf(bo).map('again').set('x', 1);
    itemsOf(bo).map('edited').set('by', 'Bo');
    await eraseAndSync(network, ana, bo);
    const left = { again: { x: 1 }, replaced: { n: 2 }, edited: { title: 'new', kept: 1, by: 'Bo' } };
    for (const space of [ana, bo]) expect(shown(space.document('d'))).toEqual(left);
    asBefore(ana, stored => expect(JSON.stringify(stored)).not.toContain('ana@'));
    expect(items.toJSON()).toEqual(left);
  },
);
