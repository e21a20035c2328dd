/**
 * Whatever a program calls, from wherever it calls it, a document shows what is stored and sent.
 * Real folders, real links and the real signaling server.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { createSignalingServer, type SignalingServer } from '../../signaling-server/server.ts';
import type { Value } from '../crdt/value.ts';
import { openSpace, SpaceClosed, type Space, type SpaceDocument } from './node.ts';

let server: SignalingServer;
let folder: string;
const open: Space[] = [];
/** What subscribers threw: the library reports it by throwing in a microtask. */
const reported: unknown[] = [];

beforeAll(async () => {
  server = await createSignalingServer({ distDir: '/nowhere', host: '127.0.0.1', port: 0 });
});
afterAll(() => server.close());
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'peerloom-edits-'));
  reported.length = 0;
  process.setUncaughtExceptionCaptureCallback(error => reported.push(error));
});
afterEach(async () => {
  await Promise.all(open.splice(0).map(space => space.close()));
  process.setUncaughtExceptionCaptureCallback(null);
  await rm(folder, { recursive: true, force: true });
});

async function opened(name: string, link?: string, { isOnline = false } = {}): Promise<Space> {
  const space = await openSpace({
    folder: join(folder, name),
    signaling: isOnline ? [`ws://127.0.0.1:${String(server.port)}/signal`] : [],
    ...(link === undefined ? {} : { link }),
  });
  open.push(space);
  return space;
}
async function reopened(name: string, space: Space): Promise<Space> {
  await space.close();
  return opened(name, space.link);
}
const soon = { timeout: 60_000, interval: 10 };

test(
  'a subscriber’s write is stored and announced, before the edit that caused it returns',
  { tags: 'rest' },
  async () => {
    const ana = await opened('ana');
    const todo = ana.document('todo');
    const seen: string[] = [];
    todo.subscribe(() => seen.push(todo.map('m').keys().join()));
    todo.subscribe(() => todo.map('m').has('derived') || todo.map('m').set('derived', 1));
    todo.map('m').set('trigger', 1);
    expect(seen).toEqual(['trigger', 'derived,trigger']);
    todo.map('m').set('later', 1);
    const again = await reopened('ana', ana);
    expect(again.document('todo').map('m').keys()).toEqual(['derived', 'later', 'trigger']);
  },
);

test(
  'a subscriber’s error is reported as itself, and stops neither the edit nor other subscribers',
  { tags: 'rest' },
  async () => {
    const ana = await opened('ana');
    const todo = ana.document('todo');
    const bug = new RangeError('a bug in the program');
    const fail = () => {
      throw bug;
    };
    const other = vi.fn();
    todo.subscribe(fail);
    todo.subscribe(other);
    ana.presence.subscribe(fail);
    todo.map('m').set('first', 1);
    todo.text('t').insert(0, 'second');
    ana.presence.set({ name: 'Ana' });
    expect(other).toHaveBeenCalledTimes(2);
    expect(ana.status.mustReopen).toBe(false);
    const again = (await reopened('ana', ana)).document('todo');
    expect([again.map('m').keys(), again.text('t').toString()]).toEqual([['first'], 'second']);
    expect(new Set(reported)).toEqual(new Set([bug]));
  },
);

test('a subscriber that always writes is stopped with an error that says so', { tags: 'rest' }, async () => {
  const todo = (await opened('ana')).document('todo');
  todo.subscribe(() => todo.counter('c').add());
  todo.counter('c').add();
  await expect.poll(() => String(reported[0])).toMatch(/in response to their own writes/);
  expect(todo.counter('c').value).toBe(1001);
});

test('from the call of close() on, every edit throws; a transaction that calls it is stored', async () => {
  const ana = await opened('ana');
  const todo = ana.document('todo');
  const held = todo.list('l');
  todo.transact(() => {
    void ana.close();
    held.push('last');
  });
  const edits = [
    () => held.push(1),
    () => todo.map('m').set('k', 1),
    () => todo.transact(() => undefined),
    () => todo.text('t').insert(0, 'x'),
    () => ana.page.set('x'),
    () => ana.page.undo(),
  ];
  for (const edit of edits) expect(edit).toThrow(SpaceClosed);
  const again = await reopened('ana', ana);
  for (const edit of edits) expect(edit).toThrow(SpaceClosed);
  expect(again.document('todo').list('l').toArray()).toEqual(['last']);
});

test('atomically() that fails is not shown, announced, undoable or stored', async () => {
  const ana = await opened('ana');
  const todo = ana.document('todo');
  const items = todo.map('items');
  expect(todo.atomically(() => (items.set('oars', 1), 'result'))).toBe('result');
  const notify = vi.fn();
  todo.subscribe(notify);
  const mistakes: [() => unknown, RegExp][] = [
    [() => items.set('at', new Date() as never), /type Date/],
    [() => items.set('film', 'x'.repeat(500_000)), /split it/],
    [() => todo.text('t').insert(0, 'x'), /one document/],
    [() => ana.document('other').counter('c').add(), /one document/],
    [() => Promise.resolve(), /synchronous/],
  ];
  for (const [mistake, message] of mistakes) {
    const edits = () => (items.delete('oars'), todo.toJSON(), mistake());
    expect(() => todo.atomically(edits)).toThrow(message);
    expect(todo.toJSON()).toEqual({ items: { oars: 1 } });
  }
  expect(notify).not.toHaveBeenCalled();
  items.set('rope', 2);
  expect([todo.undo(), todo.undo(), todo.undo(), todo.redo()]).toEqual([true, true, false, true]);
  expect((await reopened('ana', ana)).document('todo').toJSON()).toEqual({ items: { oars: 1 } });
});

class Point {
  x = 1;
}
const unstorable: readonly (readonly [name: string, value: unknown])[] = [
  ['Date', new Date(0)],
  ['Map', new Map([[1, 2]])],
  ['Set', { inside: [new Set([1])] }],
  ['Float32Array', new Float32Array(2)],
  ['ArrayBuffer', new ArrayBuffer(2)],
  ['Point', new Point()],
  ['bigint', 1n],
  ['function', () => 1],
  ['symbol', [Symbol('s')]],
  ['undefined', { missing: undefined }],
  ['undefined', new Array(2)],
];

test('a value that cannot be stored is refused by its type, and leaves nothing behind', async () => {
  const todo = (await opened('ana')).document('todo');
  const before = shown(todo);
  for (const [name, value] of unstorable as readonly (readonly [string, Value])[])
    for (const edit of [
      () => todo.map('m').set('k', value),
      () => todo.list('l').push(1, value),
      () => todo.set('s').add(value),
      () => todo.tree('r').create({ parent: 'root', index: 0 }, { good: 1, value }),
    ])
      expect(edit).toThrow(new RegExp(`cannot store a value of type ${name}( under the key "missing")?;`));
  expect(shown(todo)).toEqual(before);
});

test('what was read cannot change the document: it is frozen, and bytes are a copy', async () => {
  const map = (await opened('ana')).document('todo').map('m');
  map.set('plain', { tags: ['a'] });
  map.set('bytes', [Uint8Array.of(1)]);
  expect(() => (map.get('plain') as { tags: string[] }).tags.push('b')).toThrow(TypeError);
  expect(map.get('plain')).toBe(map.get('plain'));
  (map.get('bytes') as [Uint8Array])[0].fill(9);
  expect(map.get('bytes')).toEqual([Uint8Array.of(1)]);
  map.map('inner').set('bytes', Uint8Array.of(1));
  (map.get('inner') as { bytes: Uint8Array }).bytes.fill(9);
  expect(map.get('inner')).toEqual({ bytes: Uint8Array.of(1) });
});

/** Everything that the calls below can change, as the document hands it out. */
function read(document: SpaceDocument): unknown[] {
  const [map, tree] = [document.map('m'), document.tree('r')];
  return [
    map.keys().map(key => [key, map.get(key), map.map(key).get('inner'), map.text(key).toString()]),
    document.list('l').toArray(),
    document.set('s').values(),
    document.counter('c').value,
    [...tree.walk()].map(({ id, depth }) => [
      id,
      depth,
      tree.spotOf(id),
      tree.get(id, 'v'),
      [...tree.values(id)],
    ]),
    document.text('t').toString(),
  ];
}
const shown = (document: SpaceDocument): unknown => structuredClone(read(document));

/** Overwrites whatever lets itself be overwritten. */
function scribble(value: unknown): void {
  if (typeof value !== 'object' || value === null) return;
  for (const [key, item] of Object.entries(value)) {
    scribble(item);
    Reflect.set(value, key, 7);
  }
}

const cyclic: unknown[] = [];
cyclic.push(cyclic);
const nested = (depth: number): Value => (depth === 0 ? 0 : [nested(depth - 1)]);
const values = fc.oneof(
  { weight: 4, arbitrary: fc.jsonValue({ maxDepth: 2 }) },
  { weight: 1, arbitrary: fc.uint8Array({ maxLength: 3 }).map(bytes => ({ bytes })) },
  {
    weight: 1,
    arbitrary: fc.constantFrom(NaN, -0, '\ud800', { '\ud800': 1, '\ue000': 2 }, cyclic, undefined),
  },
  { weight: 1, arbitrary: fc.integer({ min: 30, max: 33 }).map(nested) },
  { weight: 1, arbitrary: fc.constantFrom(...unstorable.map(([, value]) => value)) },
) as fc.Arbitrary<Value>;
const numbers = fc.oneof(
  { weight: 6, arbitrary: fc.nat(2) },
  { weight: 1, arbitrary: fc.constantFrom(-1, 0.5, NaN, Infinity, 99, Number.MAX_SAFE_INTEGER) },
);
const strings = fc.constantFrom('a', 'b', '', '🟢', '\ud83d', '__proto__', 'k'.repeat(2000));
interface Arguments {
  readonly value: Value;
  readonly i: number;
  readonly j: number;
  readonly key: string;
}
const nodeOf = (d: SpaceDocument, at: number) =>
  [...d.tree('r').walk()][at]?.id ?? { replicaId: 'none' as never, counter: at };
const simpleCalls = {
  set: (d, { key, value }) => d.map('m').set(key, value),
  setInner: (d, { key, value }) => d.map('m').map(key).set('inner', value),
  writeInner: (d, { key, i }) => d.map('m').text('a').insert(i, key),
  delete: (d, { key }) => d.map('m').delete(key),
  insert: (d, { i, value }) => d.list('l').insert(i, 'first', value),
  replace: (d, { i, value }) => d.list('l').set(i, value),
  move: (d, { i, j }) => d.list('l').move(i, j),
  remove: (d, { i, j }) => d.list('l').delete(i, j),
  add: (d, { value }) => d.set('s').add(value),
  take: (d, { i }) => d.set('s').remove(d.set('s').values()[i] ?? null),
  count: (d, { i }) => d.counter('c').add(i),
  create: (d, { i, key, value }) =>
    scribble(d.tree('r').create({ parent: 'root', index: i }, { [key]: 1, v: value })),
  label: (d, { i, key, value }) => d.tree('r').set(nodeOf(d, i), key, value),
  hang: (d, { i, j }) => d.tree('r').move(nodeOf(d, i), { parent: nodeOf(d, j), index: 0 }),
  fell: (d, { i }) => d.tree('r').delete(nodeOf(d, i)),
  type: (d, { i, key }) => d.text('t').insert(i, key),
  erase: (d, { i, j }) => d.text('t').delete(i, j),
  rewrite: (d, { value }) => d.text('t').set(value as string),
  revise: (d, { key }) => d.text('t').set(`${key}\n${String(d.text('t')).slice(1, 99)} ${key}`),
  undo: d => d.text('t').undo(),
  redo: d => d.text('t').redo(),
  overflow: d => d.atomically(() => d.list('l').push(new Uint8Array(420_000))),
  mutate: d => scribble(read(d)),
  fail: () => {
    throw new Error('a bug in the program');
  },
} satisfies Record<string, (document: SpaceDocument, given: Arguments) => unknown>;

/** `side`: which of two documents. A subscriber is at the writer or at its peer, and runs once. */
type Call = { readonly side: number } & (
  | ({ readonly type: keyof typeof simpleCalls } & Arguments)
  | {
      readonly type: 'transact' | 'atomically' | 'subscribe' | 'subscribe-at-peer';
      readonly calls: readonly Call[];
    }
);
const { calls } = fc.letrec<{ call: Call; calls: Call[] }>(tie => ({
  calls: fc.array(tie('call'), { minLength: 1, maxLength: 6 }),
  call: fc.oneof(
    { maxDepth: 3 },
    {
      weight: 3,
      arbitrary: fc.record({
        type: fc.constantFrom(...(Object.keys(simpleCalls) as (keyof typeof simpleCalls)[])),
        side: fc.nat(1),
        value: values,
        i: numbers,
        j: numbers,
        key: strings,
      }),
    },
    fc.record({
      type: fc.constantFrom('transact', 'atomically', 'atomically', 'subscribe', 'subscribe-at-peer'),
      side: fc.nat(1),
      calls: tie('calls'),
    }),
  ),
}));

test(
  'after any calls, also from subscribers, a document shows what a peer and a reopened copy show',
  { tags: 'slow', timeout: 180_000 },
  async () => {
    const ana = await opened('ana', undefined, { isOnline: true });
    const bo = await opened('bo', ana.link, { isOnline: true });
    const names: string[] = [];
    const rollbacks: [after: unknown, before: unknown][] = [];
    const subscriptions: (() => void)[] = [];
    const perform = (space: Space, run: number, call: Call): void => {
      const name = `${String(run)}.${String(call.side)}`;
      if (!('calls' in call)) return void simpleCalls[call.type](space.document(name), call);
      if (call.type === 'transact') {
        space.document(name).transact(() => call.calls.forEach(inner => perform(space, run, inner)));
        return;
      }
      if (call.type === 'atomically') {
        const document = space.document(name);
        const state = () => [shown(document), structuredClone(document.toJSON()), document.canUndo];
        const before = state();
        try {
          document.atomically(() =>
            call.calls.forEach(inner => perform(space, run, { ...inner, side: call.side })),
          );
        } catch {
          rollbacks.push([state(), before]);
        }
        return;
      }
      const at = call.type === 'subscribe' ? space : bo;
      const end = at.document(name).subscribe(() => {
        end();
        for (const inner of call.calls) perform(at, run, inner);
      });
      subscriptions.push(end);
    };
    const all = (space: Space, some = names) => some.map(name => shown(space.document(name)));

    await fc.assert(
      fc.property(fc.array(calls, { minLength: 8, maxLength: 12 }), async turns => {
        const run = names.length;
        const pair = [`${String(run)}.0`, `${String(run)}.1`];
        names.push(...pair);
        for (const turn of turns) {
          // A call may be refused. What counts is what it leaves behind.
          for (const call of turn)
            await Promise.resolve()
              .then(() => perform(ana, run, call))
              .catch(() => undefined);
          await new Promise(resolve => setImmediate(resolve));
        }
        for (const [after, before] of rollbacks.splice(0)) expect(after).toEqual(before);
        // Both documents still take edits.
        for (const name of pair) ana.document(name).map('m').set('end', true);
        await vi.waitFor(() => {
          expect([ana.status.kept, bo.status.kept]).toEqual([true, true]);
          expect(all(bo, pair)).toEqual(all(ana, pair));
        }, soon);
        for (const end of subscriptions.splice(0)) end();
      }),
      { numRuns: 100, endOnFailure: true },
    );
    await vi.waitFor(
      () => expect([ana, bo].map(({ status }) => status.copies.holding)).toEqual([2, 2]),
      soon,
    );
    const expected = all(ana);
    expect(all(bo)).toEqual(expected);
    expect([ana.status.mustReopen, bo.status.mustReopen]).toEqual([false, false]);
    expect(all(await reopened('ana', ana))).toEqual(expected);
    expect(all(await reopened('bo', bo))).toEqual(expected);
  },
);

test('a loop that writes far too much is stopped early, and a page refuses to outgrow its limit', async () => {
  await using space = await openSpace({ folder });
  const document = space.document('d');
  let added = 0;
  const fill = () =>
    document.transact(() => {
      for (; added < 100_000; added++) document.collection('c').add({ title: 'x'.repeat(100) });
    });
  expect(fill).toThrow(expect.objectContaining({ name: 'TransactionTooLarge' }) as Error);
  expect([added < 10_000, document.toJSON()]).toEqual([true, {}]);
  const long = 'x'.repeat(4_000_001);
  for (const write of [() => space.page.insert(0, long), () => space.page.set(long)])
    expect(write).toThrow('a page has at most 4000000 characters');
  expect(space.page.length).toBe(0);
});
