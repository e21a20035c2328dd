import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { share } from '../../../scripts/commit.mjs';
import { nobleCrypto } from '../../base/crypto.ts';
import { decodeDocument, encodeDocument } from '../../crdt/document/state-codec.ts';
import { logContext } from '../../crdt/log-context.ts';
import { ClearableRegister } from '../../crdt/registers/clearable-register.ts';
import { Tree } from '../../crdt/tree/tree.ts';
import type { Value } from '../../crdt/value.ts';
import { namedDocumentIdOf } from '../names.ts';
import type { SpaceDocument } from '../space-document.ts';
import type { Space } from '../space.ts';
import { TestNetwork } from '../testing.ts';
import { expectShared } from './identity.testing.ts';
import { MapSnapshot } from './snapshot.ts';

let network: TestNetwork;
beforeEach(() => void (network = new TestNetwork()));
afterEach(async () => {
  vi.restoreAllMocks();
  await network.close();
});

const storedOf = ({ runtime }: Space, name: string) =>
  runtime.documents.valuesOf(namedDocumentIdOf(nobleCrypto, runtime.spaceId, name));

/** From a copy of the stored state, of which nothing was read before. */
function fresh(space: Space, name: string): unknown {
  const copy = decodeDocument(
    encodeDocument(storedOf(space, name).document),
    logContext('f0'.repeat(16), Date.now),
  );
  return copy.ok && new MapSnapshot().read({ container: copy.value.containers, fields: undefined });
}

let made = 0;
/** No two are equal, so each has one counterpart in an earlier snapshot. */
const newValue = (kind: number): NonNullable<Value> =>
  ([made++, { deep: [made] }, { bytes: Uint8Array.of(made % 256), made }] as Value[])[kind % 3]!;

type Numbers = readonly [kind: number, a: number, b: number];

function edit(document: SpaceDocument, [kind, a, b]: Numbers): void {
  const map = a % 4 === 0 ? document.map('outer').map('inner') : document.map('outer');
  const [list, tree, set] = [map.list('list'), map.tree('tree'), map.orSet('set')];
  const items = document.collection('items', { texts: ['note'] });
  const id = items.toJSON()[a % 3]?.id;
  const nodes = [...tree.walk(), ...tree.walk('trash')].map(one => one.id);
  const node = nodes[a % nodes.length];
  const parent = nodes[b % (nodes.length + 1)] ?? 'root';
  const edits = [
    () => map.set(['key', '__proto__'][b % 2]!, newValue(b)),
    () => map.delete(['key', 'inner', 'list', 'tree', 'set', 'plain'][b % 6]!),
    () => map.set('plain', { a: made++, b: 0 }),
    () => map.map('plain').set('a', made++),
    () => map.counter('count').add(1),
    () => list.insert(b % (list.length + 1), newValue(a), newValue(b)),
    () => list.length > 0 && list.delete(b % list.length),
    () => list.length > 0 && list.move(a % list.length, b % list.length),
    () => list.length > 0 && list.set(b % list.length, newValue(a)),
    () => set.add(newValue(b)),
    () => set.size > 0 && set.remove(set.values()[b % set.size]!),
    () => map.twoPhaseSet('once')[a % 2 ? 'add' : 'remove']({ b: b % 3 }),
    () => tree.create({ parent, index: a % (tree.countIn(parent) + 1) }, { value: newValue(b), other: [b] }),
    () => tree.create({ parent: 'root', index: 0 }),
    () => node && tree.canMove(node, parent) && tree.move(node, { parent, index: 0 }),
    () => node && tree.delete(node),
    () => node && tree.set(node, 'value', b % 3 ? newValue(b) : undefined),
    () => items.add({ rank: newValue(b), tags: [a], note: 'n' }, b % 2 ? undefined : a % 4),
    () => items.add({}),
    () => id && items.update(id, { rank: b % 4 ? newValue(b) : undefined }),
    () => id && items.move(id, b % 5),
    () => id && items.delete(id),
    () => id && items.text(id, 'note').insert(0, 'x'),
  ];
  edits[kind % edits.length]!();
}

const number = fc.integer({ min: 0, max: 919 });
const step = fc.record({
  who: fc.constantFrom(0, 0, 1),
  type: fc.constantFrom('edit', 'edit', 'edit', 'transact', 'fail', 'undo', 'redo', 'sync'),
  edits: fc.array(fc.tuple(number, number, number), { minLength: 1, maxLength: 4 }),
  reads: fc.constantFrom('after', 'after', 'inside', 'never'),
});

test('after any edits, local or remote, a patched snapshot equals a fresh one, and shares what has not changed', async () => {
  const spaces = [await network.open('Ana'), await network.open('Bo')];
  let runs = 0;
  const property = fc.property(fc.array(step, { maxLength: 40, size: 'max' }), async steps => {
    const name = String(runs++);
    const documents = spaces.map(space => space.document(name));
    const last: unknown[] = [{}, {}];
    const check = (who: number, isCommitted = true): void => {
      const snapshot = documents[who]!.toJSON();
      if (isCommitted) expect(snapshot).toEqual(fresh(spaces[who]!, name));
      // An edit reads the records, so only they are compared with an earlier state than the last read.
      expectShared({ ...(last[who] as object), items: undefined }, Object.freeze({ ...snapshot, items: 0 }));
      const items = documents[who]!.collection('items');
      for (const record of items.toJSON()) expect(items.get(record.id)).toBe(record);
      last[who] = snapshot;
    };
    for (const { who, type, edits, reads } of steps) {
      const document = documents[who]!;
      const all = (): void => {
        for (const one of edits) edit(document, one);
        if (reads === 'inside') check(who, false);
        if (type === 'fail') throw new RangeError('rolled back');
      };
      if (type === 'sync') await network.sync(...spaces);
      else if (type === 'undo' || type === 'redo') document[type]();
      else if (type === 'edit') all();
      else if (type === 'transact') document.transact(all);
      else expect(() => document.transact(all)).toThrow('rolled back');
      if (reads !== 'never') check(who);
    }
    await network.sync(...spaces);
    for (const who of [0, 1]) check(who);
  });
  await fc.assert(property, { numRuns: share(60) });
});

test('a collection shows what a plain array would, and its other records stay the same objects', async () => {
  const [ana, bo] = [await network.open('Ana'), await network.open('Bo')];
  let runs = 0;
  const property = fc.property(
    fc.array(fc.tuple(number, number, number), { maxLength: 40, size: 'max' }),
    async edits => {
      const name = String(runs++);
      const [items, theirs] = [ana, bo].map(space => space.document(name).collection('items'));
      const model: { id: string; rank: number }[] = [];
      const last: unknown[] = [[], []];
      for (const [kind, a, b] of edits) {
        const [at, to] = [a % model.length, b % (model.length + 2)];
        const record = model[at];
        if (record === undefined || kind % 5 < 2)
          model.splice(to, 0, { id: items!.add({ rank: a }, to), rank: a });
        else if (kind % 5 === 2) expect(items!.update(record.id, { rank: (record.rank = b) })).toBe(true);
        else if (kind % 5 === 3) expect(items!.delete(model.splice(at, 1)[0]!.id)).toBe(true);
        else if (items!.move(record.id, to)) model.splice(to, 0, ...model.splice(at, 1));
        const isSynced = kind % 7 === 0;
        if (isSynced) await network.sync(ana, bo);
        for (const [who, one] of (isSynced ? [items!, theirs!] : [items!]).entries()) {
          expect(one.toJSON()).toEqual(model);
          if (model.length > 0) expectShared(last[who], one.toJSON());
          last[who] = one.toJSON();
        }
      }
    },
  );
  await fc.assert(property, { numRuns: share(30) });
});

test(
  'a reader that is behind by more than the journals hold reads again, and still shares',
  { tags: 'rest' },
  async () => {
    const space = await network.open('Ana');
    const document = space.document('d');
    for (let kind = 0; kind < 46; kind++) edit(document, [kind, 1, 3 * kind + 2]);
    const before = document.toJSON();
    const outer = document.map('outer');
    const [items, tree] = [document.collection('items'), outer.tree('tree')];
    for (let n = 0; n < 5000; n++) {
      outer.list('list').push(n);
      outer.orSet('set').add(n);
      outer.set(`key${String(n)}`, n);
      tree.create({ parent: 'root', index: 0 });
      items.add({ n });
    }
    expect(document.toJSON()).toEqual(fresh(space, 'd'));
    expectShared(before, document.toJSON());
  },
);

test(
  'snapshots go on after an erasure has replaced the document, and equal those after reopening',
  { tags: 'rest' },
  async () => {
    const space = await network.open('Ana');
    const document = space.document('d');
    const editAll = (a: number): void => {
      for (let kind = 0; kind < 46; kind++) {
        edit(document, [kind, a, 3 * kind + 2]);
        expect(document.toJSON()).toEqual(fresh(space, 'd'));
      }
    };
    editAll(1);
    const before = document.toJSON();
    const stored = storedOf(space, 'd').document;
    expect(await space.locks.eraseHistory('Ana')).toEqual({ ok: true });
    await vi.waitFor(() => expect(storedOf(space, 'd').document === stored).toBe(false));
    expect(document.toJSON()).toEqual(fresh(space, 'd'));
    expectShared(before, document.toJSON());
    editAll(2);
    const last = document.toJSON();
    await space.close();
    expect((await network.open('Ana')).document('d').toJSON()).toEqual(last);
  },
);

test('junk and repeated ids in the order of a collection are skipped, also after moves', async () => {
  const space = await network.open('Ana');
  const items = space.document('d').collection('items');
  const [a, b] = ['a', 'b', 'c'].map(title => items.add({ title })) as [string, string];
  const titles = () =>
    items
      .toJSON()
      .map(({ title }) => title as string)
      .join('');
  expect(titles()).toBe('abc');
  storedOf(space, 'd').transact(document => {
    const order = document.map('items').list('peerloom:order');
    order.insert(0, b);
    order.push(7);
  });
  expect(titles()).toBe('bac');
  items.move(a, 2);
  expect(titles()).toBe('bca');
  items.delete(b);
  expect(titles()).toBe('ca');
});

test('one edit and a snapshot read as many values in a large document as in a small one', async () => {
  const space = await network.open('Ana');
  const readsAt = (size: number): number => {
    const document = space.document(String(size));
    const [items, map, tree] = [document.collection('items'), document.map('map'), document.tree('tree')];
    const ids = Array.from({ length: size }, (_, n) => {
      map.set(String(n), n);
      items.delete(items.add({ n }));
      return [items.add({ n }), tree.create({ parent: 'root', index: 0 }, { n })] as const;
    });
    const [id, node] = ids[3]!;
    document.toJSON();
    const spies = [vi.spyOn(ClearableRegister.prototype, 'latest'), vi.spyOn(Tree.prototype, 'values')];
    document.transact(() => items.update(id, { n: Number(items.get(id)?.n) + 1 }));
    items.move(id, 0);
    map.set('3', 0);
    tree.set(node, 'n', 0);
    document.toJSON();
    const reads = spies.reduce((sum, { mock }) => sum + mock.calls.length, 0);
    vi.restoreAllMocks();
    return reads;
  };
  expect(readsAt(100)).toBe(readsAt(10));
});
