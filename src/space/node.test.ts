/** The library as a program uses it: real folders, real links, and the real signaling server. */
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test, vi } from 'vitest';
import { OpenFailure, openSpace, TransactionTooLarge } from './node.ts';
import { soon, useSpaces } from './spaces.testing.ts';

const { open, folderOf } = useSpaces();
const opened = (name: string, link?: string) =>
  open(name, { store: false, ...(link !== undefined && { link }) });

test(
  'what one Node process writes reaches the other under the same names, and both report it',
  { tags: 'rest' },
  async () => {
    const ana = await opened('ana');
    const todo = ana.document('todo');
    todo.transact(() => {
      todo.map('items').set('milk', true);
      todo.map('items').set('bread', false);
    });
    todo.text('notes').insert(0, 'From the market');
    ana.presence.set({ name: 'Ana', colour: 3 });

    const bo = await opened('bo', ana.link);
    const theirs = bo.document('todo');
    const render = vi.fn();
    theirs.subscribe(render);
    await vi.waitFor(() => expect(theirs.text('notes').toString()).toBe('From the market'), soon);
    expect(theirs.map('items').keys()).toEqual(['bread', 'milk']);
    await vi.waitFor(() => expect(bo.presence.others()).toMatchObject([{ name: 'Ana', colour: 3 }]), soon);

    render.mockClear();
    todo.map('items').set('bread', true);
    await vi.waitFor(() => expect(theirs.map('items').get('bread')).toBe(true), soon);
    expect(render).toHaveBeenCalled();
    const statuses = vi.fn();
    ana.onStatus(statuses);
    await vi.waitFor(
      () =>
        expect(statuses).toHaveBeenLastCalledWith({
          peers: 1,
          kept: true,
          refused: undefined,
          copies: { holding: 2, known: 2 },
          signaling: 'connected',
          mustReopen: false,
          mustUpdate: false,
          accessUnchecked: false,
          outdated: [],
          removed: false,
          synced: true,
          alone: false,
        }),
      soon,
    );
  },
);

test('a space that is closed has kept everything, and goes on where it was', async () => {
  const first = await opened('ana');
  first.document('todo').map('items').set('milk', true);
  first.page.set('Minutes');
  await first.close();
  const second = await opened('ana', first.link);
  expect(second.document('todo').map('items').get('milk')).toBe(true);
  second.page.insert(7, ' of May');
  expect(second.page.undo()).toBe(true);
  expect(second.page.toString()).toBe('Minutes');
});

test('an error in a transaction is thrown, and nothing of that transaction is stored', async () => {
  const ana = await opened('ana');
  const todo = ana.document('todo');
  const wrong = new Error('of the program');
  expect(() =>
    todo.transact(() => {
      todo.map('items').set('milk', true);
      throw wrong;
    }),
  ).toThrow(wrong);
  todo.map('items').set('bread', true);
  await ana.close();
  const again = await opened('ana', ana.link);
  expect(again.document('todo').map('items').keys()).toEqual(['bread']);
});

test(
  'a transaction that no batch can hold is refused whole, and nothing else is lost',
  { tags: 'slow' },
  async () => {
    const ana = await opened('ana');
    const todo = ana.document('todo');
    todo.map('items').set('milk', true);
    // Enough batches for a snapshot, which must not include what is refused.
    for (let row = 0; row < 3000; row++) todo.counter('rows').add(1);
    expect(() => todo.map('items').set('film', 'x'.repeat(500_000))).toThrow(TransactionTooLarge);
    expect(todo.toJSON().items).toEqual({ milk: true });
    todo.map('items').set('milk', false);
    expect(ana.status.mustReopen).toBe(false);
    await ana.close();
    const again = await opened('ana', ana.link);
    const items = again.document('todo').map('items');
    expect([items.keys(), items.get('milk')]).toEqual([['milk'], false]);
    items.set('bread', true);
    expect(items.keys()).toEqual(['bread', 'milk']);
  },
);

test('expected failures come with a reason', async () => {
  const reasonOf = (opening: Promise<unknown>) =>
    opening.then(
      () => 'open',
      (error: unknown) => (error instanceof OpenFailure ? error.reason : error),
    );
  const ana = await opened('ana');
  expect(await reasonOf(opened('bo', 'https://loom.example.org/'))).toBe('link');
  expect(await reasonOf(opened('ana', ana.link))).toBe('busy');
  await writeFile(folderOf('file'), '');
  expect(await reasonOf(opened('file'))).toBe('disk');
  const reason = new Error('no longer wanted');
  const opening = openSpace({ folder: folderOf('bo'), signal: AbortSignal.abort(reason) });
  expect(await reasonOf(opening)).toBe(reason);
});

test('without a signaling server a space opens, and reports that signaling is unreachable', async () => {
  const other = createServer((_, response) => response.writeHead(404).end());
  await new Promise<void>(resolve => other.listen(0, '127.0.0.1', resolve));
  const { port } = other.address() as AddressInfo;
  const alone = await open('ana', {
    store: false,
    signaling: [`ws://127.0.0.1:${String(port)}/signal`],
  });
  alone.page.set('Written alone');
  await vi.waitFor(() => expect(alone.status).toMatchObject({ kept: true, signaling: 'unreachable' }), soon);
  await alone.close();
  other.close();
});
