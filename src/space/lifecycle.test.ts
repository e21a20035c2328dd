/** How a program sees the life of its space: opening, delivery, key changes, removal and closing. */
import { cp, readdir } from 'node:fs/promises';
import { expect, test, vi } from 'vitest';
import { listSpaces, openSpace, type Space } from './node.ts';
import { soon, useSpaces } from './spaces.testing.ts';

const { open, folderOf } = useSpaces();

async function pair() {
  const ana = await open('ana');
  const bo = await open('bo', { link: ana.link });
  await bo.store.transact(tx => tx.put('count', 1));
  bo.page.set('Minutes');
  await bo.whenDelivered();
  return { ana, bo };
}
const deviceOf = ({ runtime }: Space) => runtime.replica.deviceId;

test(
  'spaces that are opened at once in a new folder share one device, which founds them all',
  { tags: 'rest' },
  async () => {
    const options = { store: false, signaling: [] };
    const spaces = await Promise.all(Array.from({ length: 6 }, () => open('ana', options)));
    await Promise.all(spaces.map(space => space.close()));
    for (const { link } of spaces)
      expect((await open('ana', { ...options, link })).locks.state.isFounder).toBe(true);
    expect((await readdir(folderOf('ana'))).toSorted()).toEqual(['device.json', 'links', 'spaces']);
  },
);

test('whenDelivered waits for a peer, also for the edits of an earlier run', { tags: 'rest' }, async () => {
  const { ana, bo } = await pair();
  bo.network.setOnline(false);
  bo.page.set('Minutes of May');
  await expect(bo.whenDelivered({ signal: AbortSignal.timeout(300) })).rejects.toMatchObject({
    name: 'TimeoutError',
  });
  const waiting = expect(bo.whenDelivered()).rejects.toMatchObject({ name: 'SpaceClosed' });
  await bo.close();
  await waiting;
  await (await open('bo', { link: ana.link })).whenDelivered();
  expect(ana.page.toString()).toBe('Minutes of May');
});

test('mistakes in options are named', async () => {
  await expect(openSpace(undefined as never)).rejects.toThrow(/needs the path of a folder/);
  const ana = await open('ana');
  await expect(ana.whenDelivered({ devices: 0 })).rejects.toThrow(/1 or more; got 0/);
  await expect(ana.whenDelivered({ mailbox: true })).rejects.toThrow(/openSpace\(\{ mailbox: true/);
});

test(
  'kept values, subscribers, watches, transactions and files continue under a new key',
  { tags: 'rest' },
  async () => {
    const { ana, bo } = await pair();
    const [changed, watched] = [vi.fn(), vi.fn()];
    const todo = bo.document('todo');
    const [items, log] = [todo.map('items'), bo.document('log').list('lines')];
    todo.subscribe(() => changed(todo.toJSON()));
    bo.store.watch('count', entries => watched(entries.get('count')));
    await ana.locks.lock({ stay: [deviceOf(bo)], name: 'Ana' });
    ana.document('todo').map('items').set('milk', true);
    await ana.store.transact(tx => tx.put('count', Number(tx.get('count')) + 1));
    await vi.waitFor(() => expect(changed).toHaveBeenLastCalledWith({ items: { milk: true } }), soon);
    await vi.waitFor(() => expect(watched).toHaveBeenLastCalledWith(2), soon);
    expect(items.get('milk')).toBe(true);
    log.push('after');
    await vi.waitFor(() => expect(ana.document('log').toJSON()).toEqual({ lines: ['after'] }), soon);
    // Storing the link does not create one.
    expect(bo.locks.state.hasEditLink).toBe(false);
    const { link } = bo;
    await expect.poll(() => listSpaces({ folder: folderOf('bo') }), soon).toEqual([{ link }]);
    await (await bo.files.add(new Blob(['agenda']))).kept(2);
    expect([ana.status.mustReopen, bo.status.mustReopen, bo.locks.state.lock?.name]).toEqual([
      false,
      false,
      'Ana',
    ]);
  },
);

test(
  'a removed device reports its removal, and calls that need other members reject',
  { tags: 'rest' },
  async () => {
    const { ana, bo } = await pair();
    await ana.store.lock('printer');
    const waiting = expect(bo.store.lock('printer')).rejects.toMatchObject({ reason: 'removed' });
    const status = vi.fn();
    bo.onStatus(({ removed }) => status(removed));
    await ana.locks.lock({ stay: [], name: 'Ana' });
    await waiting;
    await vi.waitFor(() => expect(status).toHaveBeenLastCalledWith(true), soon);
    await bo.close();
    const again = await open('bo', { link: bo.link });
    expect(again.status.removed).toBe(true);
    expect(() => again.document('todo').list('items').push('milk')).toThrow('was removed');
    await expect(again.store.transact(tx => tx.put('count', 2))).rejects.toMatchObject({ reason: 'removed' });
    expect(await again.store.get('count', { consistency: 'sequential' })).toBe(1);
    await expect(again.whenDelivered()).rejects.toMatchObject({ reason: 'removed' });
  },
);

test(
  'a data folder that was moved keeps its Raft vote, and a copy of one does not',
  { tags: 'rest' },
  async () => {
    const ana = await open('ana');
    await ana.store.transact(tx => tx.put('count', 1));
    await ana.close();
    for (const to of ['copy', 'moved']) await cp(folderOf('ana'), folderOf(to), { recursive: true });
    const options = { link: ana.link, signaling: [] };
    const [copy, moved] = [await open('copy', options), await open('moved', { ...options, moved: true })];
    await moved.store.transact(tx => tx.put('count', Number(tx.get('count')) + 1));
    expect(await moved.store.get('count')).toBe(2);
    await expect(copy.store.get('count', { signal: AbortSignal.timeout(1000) })).rejects.toMatchObject({
      reason: 'unavailable',
    });
  },
);

test(
  'newcomers who have only signed their names for each other are not synced',
  { tags: 'rest' },
  async () => {
    const ana = await open('ana');
    await ana.close();
    const [bo, cy] = [await open('bo', { link: ana.link }), await open('cy', { link: ana.link })];
    bo.presence.set({ name: 'Bo' });
    await vi.waitFor(
      () => expect(cy.runtime.replica.durableClock.get(bo.runtime.replica.replicaId)).toBe(2),
      soon,
    );
    expect(cy.status.synced).toBe(false);
  },
);
