/** Collections and undo by gesture, on real spaces. */
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { nobleCrypto } from '../base/crypto.ts';
import { namedDocumentIdOf } from './names.ts';
import { eraseAndSync, options, secret } from './erasure/spaces.testing.ts';
import type { SpaceDocument } from './space-document.ts';
import { TestNetwork } from './testing.ts';
import { collectionKeys } from './values/collection-layout.ts';

interface Note {
  id: string;
  x: number;
  y: number;
  body?: string;
}
type Board = SpaceDocument<{ notes: Note[] }>;

let network: TestNetwork;
beforeEach(() => {
  network = new TestNetwork();
});
afterEach(() => network.close());

const notesOf = (board: Board) => board.collection('notes', { texts: ['body'] });
async function two() {
  const spaces = [await network.open('ana'), await network.open('bo')] as const;
  const boards = (name: string) => [spaces[0].document(name), spaces[1].document(name)] as [Board, Board];
  return { boards, sync: () => network.sync(...spaces) };
}
const alone = async <Shape = { notes: Note[] }>(name = 'board') =>
  (await network.open('ana')).document<Shape>(name);

test('a deletion wins over a concurrent edit and move, and its undo brings the record back with both', async () => {
  const { boards, sync } = await two();
  const [ana, bo] = boards('board');
  const id = notesOf(ana).add({ x: 1, y: 1, body: 'Buy paint' });
  const other = notesOf(ana).add({ x: 2, y: 2, body: '' });
  await sync();
  notesOf(ana).update(id, { body: 'Buy red paint' });
  notesOf(ana).delete(id);
  notesOf(bo).update(id, { ...notesOf(bo).get(id), x: 40, body: 'Buy paint today' });
  notesOf(bo).move(id, 1);
  await sync();
  for (const board of [ana, bo])
    expect(board.toJSON()).toEqual({ notes: [{ id: other, x: 2, y: 2, body: '' }] });
  expect(notesOf(bo).update(id, { x: 41 })).toBe(false);
  ana.undo();
  await sync();
  for (const board of [ana, bo])
    expect(board.toJSON().notes?.[1]).toEqual({ id, x: 40, y: 1, body: 'Buy red paint today' });
});

test('a collection keeps its stored form', async () => {
  const space = await network.open('ana');
  const board = space.document('board');
  const id = board.collection('notes', { texts: ['body'] }).add({ x: 1, body: 'a' });
  board.collection('notes').delete(id);
  const stored = space.runtime.replica
    .document(namedDocumentIdOf(nobleCrypto, space.runtime.spaceId, 'board'))
    .map('notes');
  expect(stored.keys().map(key => `${key} ${stored.kinds(key).join()}`)).toEqual([
    'peerloom:deleted or-set',
    'peerloom:order list',
    'peerloom:records map',
  ]);
  const record = stored.map('peerloom:records').map(id);
  expect([record.kinds('x'), record.kinds('body')]).toEqual([['register'], ['text']]);
  expect([stored.list('peerloom:order').toArray(), stored.orSet('peerloom:deleted').values()]).toEqual([
    [id],
    [id],
  ]);
});

test('unchanged records keep their identity, and a refused value changes nothing', async () => {
  const notes = notesOf(await alone());
  const [id] = [notes.add({ x: 1, y: 1 }), notes.add({ x: 2, y: 2 })];
  const before = notes.toJSON();
  expect(() => notes.add({ x: 3, y: new Date() as never })).toThrow('Date');
  expect(() => notes.update(id, { x: 3, body: 4 as never })).toThrow('"body"');
  expect(notes.toJSON()).toEqual(before);
  notes.update(id, { x: 5 });
  expect(notes.toJSON()[1]).toBe(before[1]);
});

describe('against a plain model', () => {
  const action = fc.record({
    type: fc.constantFrom('add', 'add', 'update', 'write', 'move', 'delete', 'undo', 'redo'),
    at: fc.nat(5),
    value: fc.nat(5),
  });
  type Action = typeof action extends fc.Arbitrary<infer Value> ? Value : never;

  test('one device equals an array with a stack of earlier arrays', async () => {
    const space = await network.open('ana');
    let runs = 0;
    const property = fc.property(fc.array(action, { maxLength: 30, size: 'max' }), actions => {
      const board: Board = space.document(String(runs++));
      const notes = notesOf(board);
      const stacks = { undo: [] as Note[][], redo: [] as Note[][] };
      let model: Note[] = [];
      for (const { type, at, value } of actions) {
        const before = model;
        const target = model[at % model.length];
        if (type === 'undo' || type === 'redo') {
          const earlier = stacks[type].pop();
          expect(board[type]()).toBe(earlier !== undefined);
          if (earlier) stacks[type === 'undo' ? 'redo' : 'undo'].push(model);
          model = earlier ?? model;
        } else if (type === 'add') {
          const fields = { x: value, y: at, body: '' };
          model = model.toSpliced(at, 0, { id: notes.add(fields, at), ...fields });
        } else if (target !== undefined) {
          const others = model.filter(one => one !== target);
          const fields = type === 'write' ? { body: 'word '.repeat(value) } : { x: value };
          if (type === 'delete') notes.delete(target.id);
          else if (type === 'move') notes.move(target.id, value);
          else notes.update(target.id, fields);
          if (type === 'delete') model = others;
          else if (type === 'move') model = others.toSpliced(value, 0, target);
          else model = model.map(one => (one === target ? { ...one, ...fields } : one));
        }
        if (type !== 'undo' && type !== 'redo' && JSON.stringify(model) !== JSON.stringify(before)) {
          stacks.undo.push(before);
          stacks.redo = [];
        }
        expect(notes.toJSON()).toEqual(model);
      }
    });
    await fc.assert(property, { numRuns: 40 });
  });

  /** What a device has done between two syncs, judged by what it showed before and after. */
  function act(board: Board, actions: readonly Action[], unique: () => number) {
    const notes = notesOf(board);
    const flagged = new Set<string>();
    const shown = new Set<string>();
    for (const { type, at, value } of actions) {
      const before = notes.toJSON().map(({ id }) => id);
      const id = before[at % before.length];
      if (type === 'undo' || type === 'redo') board[type]();
      else if (type === 'add') notes.add({ x: unique(), y: unique(), body: 'new' }, at);
      else if (id === undefined) continue;
      else if (type === 'delete') notes.delete(id);
      else if (type === 'move') notes.move(id, value);
      else if (type === 'write') notes.text(id, 'body').insert(0, '+');
      else notes.update(id, { [value % 2 === 0 ? 'x' : 'y']: unique() });
      for (const one of before) if (notes.get(one) === undefined) flagged.add(one);
      for (const one of notes.toJSON())
        if (flagged.delete(one.id) || !before.includes(one.id)) shown.add(one.id);
    }
    return { flagged, shown, records: notes.toJSON() };
  }

  test(
    'after concurrent edits and undo, records are whole or absent, and no lone change is lost',
    { tags: 'rest', timeout: 120_000 },
    async () => {
      const { boards, sync } = await two();
      const actions = fc.array(action, { maxLength: 5 });
      let count = 0;
      const property = fc.property(
        fc.array(fc.tuple(actions, actions), { minLength: 3, maxLength: 5 }),
        async rounds => {
          const [ana, bo] = boards(String(count++));
          for (const [hers, his] of rounds) {
            const base = notesOf(ana).toJSON();
            const sides = [act(ana, hers, () => count++), act(bo, his, () => count++)];
            await sync();
            const merged = notesOf(ana).toJSON();
            expect(notesOf(bo).toJSON()).toEqual(merged);
            const isDeleted = (id: string) => sides.some(({ flagged }) => flagged.has(id));
            const ids = merged.map(({ id }) => id);
            expect(ids.filter(isDeleted)).toEqual([]);
            for (const { id } of base) if (!isDeleted(id)) expect(ids).toContain(id);
            for (const record of merged) {
              expect(Object.keys(record).sort()).toEqual(['body', 'id', 'x', 'y']);
              expect(record.body).toMatch(/^\+*new$/);
              const versions = sides.flatMap(
                ({ records }) => records.find(({ id }) => id === record.id) ?? [],
              );
              expect(versions).not.toEqual([]);
              if (versions.length < 2) continue;
              for (const field of ['x', 'y'] as const)
                expect(versions.map(one => one[field])).toContain(record[field]);
            }
          }
        },
      );
      await fc.assert(property, { numRuns: 30 });
    },
  );
});

test(
  '[ERASE2] erasing history removes deleted records, and a late edit or undo brings no part back',
  { tags: 'rest', timeout: 120_000 },
  async () => {
    const [ana, bo] = [await network.open('Ana', options), await network.open('Bo', options)];
    const [hers, his]: [Board, Board] = [ana.document('board'), bo.document('board')];
    const kept = notesOf(hers).add({ x: 1, y: 1, body: 'kept' });
    const gone = notesOf(hers).add({ x: 2, y: 2, body: secret });
    await network.sync(ana, bo);
    await ana.whenDelivered();
    network.partition(['Bo']);
    notesOf(his).update(gone, { x: 40 });
    notesOf(hers).delete(gone);
    await eraseAndSync(network, ana, bo);
    hers.undo();
    await network.sync(ana, bo);
    for (const space of [ana, bo]) {
      expect(space.document('board').toJSON()).toEqual({ notes: [{ id: kept, x: 1, y: 1, body: 'kept' }] });
      expect(space.document('board').map('notes').map(collectionKeys.records).map(gone).has('body')).toBe(
        false,
      );
    }
  },
);

describe('undo by gesture', () => {
  test('a drag of 120 positions is one step, also for redo, and the step before it stays', async () => {
    const board = await alone();
    const notes = notesOf(board);
    const [plan, budget] = [notes.add({ x: 0, y: 0 }), notes.add({ x: 0, y: 0 })];
    notes.delete(budget);
    const end = board.beginUndoStep();
    for (let x = 1; x <= 120; x++) notes.update(plan, { x });
    end();
    notes.update(plan, { y: 1 });
    const after = (direction: 'undo' | 'redo') =>
      board[direction]() &&
      notes
        .toJSON()
        .map(({ x, y }) => `${x},${y}`)
        .join(' ');
    expect((['undo', 'undo', 'undo', 'redo', 'redo'] as const).map(after)).toEqual([
      '120,0',
      '0,0',
      '0,0 0,0',
      '0,0',
      '120,0',
    ]);
  });

  test('an undo step that was never ended ends with the next step or undo, and a late end does nothing', async () => {
    const board = await alone<{ count: number }>();
    const add = () => board.counter('count').add(1);
    const late = board.beginUndoStep();
    add();
    board.beginUndoStep();
    add();
    late();
    add();
    board.undo();
    expect(board.toJSON().count).toBe(1);
    add();
    add();
    board.undo();
    expect(board.toJSON().count).toBe(2);
  });

  test('edits excluded from undo are not undone, and keep the redo stack', async () => {
    const board = await alone<{ notes: Note[]; view: { zoom: number } }>();
    board.withoutUndo(() => board.collection('notes').add({ x: 0, y: 0 }));
    expect(board.canUndo).toBe(false);
    board.transact(() => {
      board.collection('notes').add({ x: 1, y: 1 });
      board.withoutUndo(() => board.map('view').set('zoom', 2));
    });
    board.undo();
    expect(board.toJSON()).toMatchObject({ notes: [{ x: 0 }], view: { zoom: 2 } });
    board.withoutUndo(() => board.map('view').set('zoom', 3));
    expect(board.redo()).toBe(true);
    expect(board.toJSON()).toMatchObject({ notes: [{ x: 0 }, { x: 1 }], view: { zoom: 3 } });
  });
});
