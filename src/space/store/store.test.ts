/** `space.store` as a program in Node uses it. src/replica/store has the tests in virtual time. */
import { expect, test, vi } from 'vitest';
import { ReadOnly, SpaceClosed, StoreFailure, type Space, type StoreTransaction } from '../node.ts';
import { makeAdmin, soon, useSpaces } from '../spaces.testing.ts';

const { open } = useSpaces();
const claim = (who: string) => (tx: StoreTransaction) => {
  if (tx.get('owner/milk') !== undefined) return false;
  tx.put('owner/milk', who);
  return true;
};
const isReady = ({ store }: Space) => vi.waitFor(() => expect(store.status.state).toBe('ready'), soon);
const briefly = () => ({ signal: AbortSignal.timeout(300) });

test(
  'of two who claim at once one wins, both watch it, and it outlives a restart',
  { tags: 'rest' },
  async () => {
    const ana = await open('ana');
    ana.presence.set({ name: 'Ana', colour: 1 });
    const { link } = ana;
    const bo = await open('bo', { link });
    const render = vi.fn();
    bo.store.watch('owner/', render);
    await isReady(bo);
    const won = await Promise.all([ana.store.transact(claim('ana')), bo.store.transact(claim('bo'))]);
    expect(won.toSorted()).toEqual([false, true]);
    const value = won[0] ? 'ana' : 'bo';
    expect(await bo.store.get('owner/milk')).toBe(value);
    expect(render).toHaveBeenLastCalledWith(new Map([['owner/milk', value]]), {
      changes: [{ key: 'owner/milk', value }],
      isReset: false,
    });
    await vi.waitFor(
      () => expect(bo.store.status.decider).toMatchObject({ name: 'Ana', isThisDevice: false }),
      soon,
    );

    await ana.close();
    await vi.waitFor(
      () => expect(bo.store.status).toMatchObject({ state: 'waiting', decider: { name: 'Ana' } }),
      soon,
    );
    expect(await bo.store.tryTransact(tx => tx.put('a', 1), briefly())).toEqual({
      ok: false,
      reason: 'unavailable',
    });
    await expect(bo.store.get('a', briefly())).rejects.toMatchObject({
      reason: 'unavailable',
      cause: { name: 'TimeoutError' },
    });
    expect(await bo.store.get('owner/milk', { consistency: 'sequential' })).toBe(value);

    // The decider serves the others, even if its program does not use the store.
    const waiting = bo.store.transact(tx => tx.put('b', 2));
    const again = await open('ana', { link, store: false });
    expect(() => again.store).toThrow('space.store needs openSpace({ store: true })');
    await waiting;
    expect([...(await bo.store.list())]).toEqual([
      ['b', 2],
      ['owner/milk', value],
    ]);
  },
);

test('overwriting a value of 32 KiB 2,000 times never fills the store', { tags: 'slow' }, async () => {
  const { store } = await open('ana', { signaling: [] });
  const write = (n: number) => store.transact(tx => tx.put('big', new Uint8Array(32 * 1024).fill(n)));
  await Promise.all(Array.from({ length: 2000 }, (_, n) => write(n)));
  expect(await store.get('big')).toEqual(new Uint8Array(32 * 1024).fill(1999));
});

test(
  'a session token lets another device wait for the same documents and key-value state',
  { tags: 'rest' },
  async () => {
    const ana = await open('ana', { signaling: [] });
    const { link } = ana;
    ana.document('list').map('items').set('milk', true);
    await ana.store.transact(tx => tx.put('count', 1));
    const token = await ana.token();
    const bo = await open('bo', { link });
    await expect(bo.reach(token, briefly())).rejects.toMatchObject({ name: 'TimeoutError' });
    await expect(bo.store.get('count', { after: ana.store.token, ...briefly() })).rejects.toThrow(
      StoreFailure,
    );
    await ana.close();
    await open('ana', { link });
    await bo.reach(token);
    expect(bo.document('list').map('items').get('milk')).toBe(true);
    expect(await bo.store.get('count', { consistency: 'sequential' })).toBe(1);
    await expect((await open('cy')).reach(token)).rejects.toThrow('belongs to another space');
  },
);

test(
  'a lock passes on when its holder closes, and fences what the holder does late',
  { tags: 'rest' },
  async () => {
    const ana = await open('ana');
    const bo = await open('bo', { link: ana.link });
    const first = await bo.store.lock('printer', { ttlMs: 3_600_000 });
    await expect(ana.store.lock('printer', briefly())).rejects.toMatchObject({ reason: 'unavailable' });
    await bo.store.transact(tx => tx.put('page', 1), { lock: first });
    await expect(ana.store.transact(() => 0, { lock: first })).rejects.toThrow('of the same space');
    await bo.close();
    expect([first.isHeld, first.signal.aborted]).toEqual([false, true]);
    const second = await ana.store.lock('printer');
    expect(second.fencingToken > first.fencingToken).toBe(true);
    await second.release();
    const late = await ana.store.tryTransact(tx => tx.put('page', 2), { lock: second });
    expect(late).toEqual({ ok: false, reason: 'lock-lost' });
  },
);

test(
  'takeOver continues without a lost leader, and founds a group where there is none',
  { tags: 'slow' },
  async () => {
    const [ana, maker] = await Promise.all([open('ana'), open('maker', { store: false })]);
    const [bo, guest] = await Promise.all([
      open('bo', { link: ana.link }),
      open('guest', { link: maker.link }),
    ]);
    await bo.store.transact(tx => tx.put('kept', true));
    await Promise.all([makeAdmin(ana, bo), makeAdmin(maker, guest)]);
    const before = await bo.store.lock('printer', { ttlMs: 2000 });
    expect(await bo.store.takeOver()).toEqual({ ok: false, reason: 'not-needed' });
    await ana.close();
    await vi.waitFor(() => expect(bo.store.status.state).toBe('waiting'), soon);
    expect(guest.store.status.state).toBe('none');
    expect(await Promise.all([bo.store.takeOver(), guest.store.takeOver()])).toEqual([
      { ok: true },
      { ok: true },
    ]);
    expect(bo.store.status).toMatchObject({ state: 'ready', decider: { isThisDevice: true } });
    expect(await bo.store.get('kept')).toBe(true);
    expect((await bo.store.lock('printer')).fencingToken > before.fencingToken).toBe(true);

    // The maker founds too when it first uses the store, and must not replace the joiner's Raft group.
    await guest.store.transact(claim('guest'));
    const { link } = maker;
    await maker.close();
    const late = await open('maker', { link });
    expect(await late.store.get('owner/milk', { after: guest.store.token })).toBe('guest');
  },
);

test(
  'after the leader is removed the others go on, with greater tokens; a reader has no store',
  { tags: 'slow' },
  async () => {
    let ana = await open('ana');
    const { link } = ana;
    const bo = await open('bo', { link });
    await bo.store.transact(tx => tx.put('kept', true));
    // Bo becomes the decider, and Ana its learner.
    await makeAdmin(ana, bo);
    await ana.close();
    await vi.waitFor(() => expect(bo.store.status.state).toBe('waiting'), soon);
    expect(await bo.store.takeOver()).toEqual({ ok: true });
    ana = await open('ana', { link, autoReopen: false });
    await vi.waitFor(
      () => expect(ana.store.status).toMatchObject({ state: 'ready', epoch: bo.store.status.epoch }),
      soon,
    );
    const removed = await bo.store.lock('printer', { ttlMs: 2000 });

    await ana.locks.lock({ stay: [], name: 'Ana', keepsLink: false });
    await vi.waitFor(() => expect(ana.status.mustReopen).toBe(true), soon);
    await expect(ana.store.get('kept')).rejects.toMatchObject({ reason: 'unavailable' });
    await ana.close();
    ana = await open('ana', { link });
    expect(await ana.store.get('kept')).toBe(true);
    expect((await ana.store.lock('printer')).fencingToken > removed.fencingToken).toBe(true);

    const reader = await open('reader', { link: ana.locks.link('read')! });
    await expect(reader.store.get('kept')).rejects.toThrow(ReadOnly);
  },
);

test('mistakes get an error that names them, and write nothing', async () => {
  const space = await open('ana', { signaling: [] });
  const { store } = space;
  const refuses = (message: string, run: (tx: StoreTransaction) => unknown, options = {}) =>
    expect(store.transact(run, options)).rejects.toThrow(message);
  await refuses('mine', tx => {
    tx.put('a', 1);
    throw new Error('mine');
  });
  await refuses('must be synchronous', async tx => {
    tx.put('a', 1);
    await Promise.resolve();
    tx.put('b', 1);
  });
  await refuses('cannot store a value of type Date', tx => tx.put('a', new Date() as never));
  await refuses('cannot store a value of type undefined', tx => tx.put('a', undefined as never));
  await refuses('a key must be a string; got number', tx => tx.get(7 as never));
  await refuses('lone surrogate', tx => tx.put('\ud800', 1));
  await refuses('at most 900 bytes', tx => tx.put('é'.repeat(451), 1));
  await refuses('at most 127 keys', tx => Array.from({ length: 128 }, (_, n) => tx.put(`${n}`, n)));
  await refuses('bytes of keys and values', tx => tx.put('a', new Uint8Array(64 * 1024)));
  await refuses('isolation must be one of', () => 0, { isolation: 'repeatable-read' });
  await refuses('not a session token', () => 0, { after: 'yesterday' });
  await expect(store.lock('a', { ttlMs: 5 })).rejects.toThrow('ttlMs must be a whole number from 2000');
  const leaked = await store.transact(tx => tx);
  expect(() => leaked.put('a', 1)).toThrow('the transaction is over');
  expect(await store.list()).toEqual(new Map());

  const waiting = expect(store.lock('twice').then(() => store.lock('twice'))).rejects.toThrow(StoreFailure);
  await store.transact(tx => tx.put('a', 1));
  await store.transact(tx => tx.put('a', 2));
  await store.transact(tx => tx.put('a', 3));
  await space.close();
  await waiting;
  await expect(store.get('a')).rejects.toThrow(SpaceClosed);
});

test('watchChanges reports what is there, and then only what changes', async () => {
  const { store } = await open('ana', { signaling: [] });
  await store.transact(tx => ['a/1', 'a/2'].forEach(key => tx.put(key, 0)));
  const updates: unknown[] = [];
  store.watchChanges('a/', ({ isReset, changes }) => updates.push([isReset, ...changes.map(Object.values)]));
  await store.transact(tx => {
    tx.delete('a/1');
    tx.put('b', 1);
  });
  await expect
    .poll(() => updates, soon)
    .toEqual([
      [true, ['a/1', 0], ['a/2', 0]],
      [false, ['a/1', undefined]],
    ]);
});
