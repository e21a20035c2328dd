/** Sagas and messages take effect once, whatever a program changes or derives. */
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import { positionOf } from '../../replica/store/message-id.ts';
import type { StoreTransaction } from '../../replica/store/transaction.ts';
import { StepRefused, type SagaStep, type StepContext } from '../node.ts';
import { soon } from '../spaces.testing.ts';
import { TestNetwork } from '../testing.ts';

let network: TestNetwork;
beforeEach(() => void (network = new TestNetwork()));
afterEach(() => network.close());
const openStore = async (device = 'shop') => (await network.open(device, { store: true })).store;

/** A saga of the steps a to d waits in c. The program is then deployed with `names`. */
async function redeployed(store: Awaited<ReturnType<typeof openStore>>, names: string, refusing?: string) {
  const calls: string[] = [];
  const log =
    (what: string) =>
    ({ key }: StepContext) =>
      void calls.push(`${what}${key.slice(key.indexOf('/'))}`);
  const stepsOf = (list: string, waiting?: string): SagaStep[] =>
    list.split('').map(name => ({
      name,
      undo: log(`undo ${name}`),
      run: context => {
        log(name)(context);
        if (name === refusing) throw new StepRefused('no');
        return name === waiting ? new Promise(() => undefined) : null;
      },
    }));
  const old = new AbortController();
  await store.saga(names, stepsOf('abcd', 'c'), { signal: old.signal }).start('1', null);
  await vi.waitFor(() => expect(calls.at(-1)).toBe('c/2'), soon);
  old.abort();
  calls.length = 0;
  const next = new AbortController();
  const state = await store.saga(names, stepsOf(names), { signal: next.signal }).result('1');
  next.abort();
  return { calls, state, original: () => store.saga(names, stepsOf('abcd')) };
}

test('[STORE12] a waiting saga goes on by its steps’ names, under the keys that they had', async () => {
  const store = await openStore();
  const expected = { xabcd: 'c/2 d/3', abxcd: 'c/2 d/3', abcxdy: 'c/2 x/3 d/4 y/5', dcba: 'c/2 d/3' };
  for (const [names, calls] of Object.entries(expected)) {
    const run = await redeployed(store, names);
    expect([run.calls.join(' '), run.state?.status], names).toEqual([calls, 'completed']);
  }
  const { calls, state } = await redeployed(store, 'xbacyd', 'y');
  expect(calls).toEqual(['c/2', 'y/3', 'undo y/3', 'undo c/2', 'undo b/1', 'undo a/0']);
  expect(state?.status).toBe('compensated');
});

test('[STORE12] a saga fails if one of its steps is gone, and is resumed once that is back', async () => {
  const store = await openStore();
  for (const [names, gone] of Object.entries({ xbcd: 'a', abd: 'c', abc: 'd' })) {
    const { calls, state, original } = await redeployed(store, names);
    expect([calls, state?.status, state?.error]).toEqual([[], 'failed', expect.stringMatching(`^${gone}: `)]);
    const saga = original();
    await saga.resume('1');
    expect([(await saga.result('1'))?.status, calls]).toEqual(['completed', ['c/2', 'd/3']]);
  }
});

test('[STORE12] try-confirm-cancel keeps its participants and their keys when one is added', async () => {
  const store = await openStore();
  const calls: string[] = [];
  const participantsOf = (names: string, waiting?: string) => {
    const call = (name: string, phase: string) => (id: string) => {
      calls.push(`${phase} ${name}${id.slice(id.indexOf('/'))}`);
      return name === waiting ? new Promise<boolean>(() => undefined) : Promise.resolve(true);
    };
    const of = (name: string) => ({
      try: call(name, 'try'),
      confirm: call(name, 'confirm'),
      cancel: call(name, 'cancel'),
    });
    return Object.fromEntries(names.split('').map(name => [name, of(name)]));
  };
  const old = new AbortController();
  await store.tcc('trip', participantsOf('bc', 'c'), { signal: old.signal }).start('1', null);
  await vi.waitFor(() => expect(calls).toHaveLength(2), soon);
  old.abort();
  expect((await store.tcc('trip', participantsOf('abcd')).result('1'))?.status).toBe('completed');
  expect(calls).toEqual(['try b/0', 'try c/1', 'try c/1', 'confirm b/0', 'confirm c/1']);
});

test('[STORE12] an undo refunds, or its saga fails, whichever ids it gives once()', async () => {
  const store = await openStore();
  type Guard = (once: (id: string) => boolean, context: StepContext) => boolean;
  const byKey: Guard = (once, { key }) => once(key);
  const derived: Guard = (once, { key }) => once(`charge/${key}`);
  const cases: [run: Guard, undo: Guard, status: string][] = [
    [byKey, byKey, 'failed'],
    [derived, derived, 'failed'],
    [once => once('order 1'), once => once('order 1'), 'failed'],
    [once => once('order 2'), once => once('refund 2') && !once('order 2'), 'compensated'],
    [byKey, (once, { key, onceKey }) => once(onceKey) && !once(key), 'compensated'],
    [byKey, (once, { key }) => once(`${key}/refund`) && !once(key), 'compensated'],
    [byKey, (once, { onceKey }) => once(onceKey), 'compensated'],
  ];
  for (const [at, [run, undo, status]] of cases.entries()) {
    const name = String(at);
    const add = (amount: number, guard: Guard) => (context: StepContext) =>
      store.transact(
        tx => guard(id => tx.once(id), context) && tx.put(name, Number(tx.get(name) ?? 0) + amount),
      );
    const refuse = () => Promise.reject(new StepRefused('sold out'));
    const saga = store.saga(name, [
      { name: 'charge', run: add(-30, run), undo: add(30, undo) },
      { name: 'ship', run: refuse },
    ]);
    await saga.start('1', null);
    expect([(await saga.result('1'))?.status, await store.get(name)], name).toEqual([
      status,
      status === 'failed' ? -30 : 0,
    ]);
  }
});

test('[STORE11] nothing that is appended to a message’s id names a message', async () => {
  const store = await openStore();
  await store.transact(tx => tx.publish('orders/7', null));
  const id = await new Promise<string>(resolve => store.relay('orders/7', message => resolve(message.id)));
  expect(positionOf(id)).toBeDefined();
  const suffix = fc.string({ unit: fc.constantFrom('1', '0', '/', '~', id), minLength: 1 });
  await fc.assert(fc.property(suffix, text => positionOf(id + text) === undefined));
  // The same holds in effect for a message that an earlier version has left waiting.
  const ids = [id, id.slice(0, -1)].flatMap(one => [`${one}900`, `${one}17`, one]);
  const fresh = () => store.transact(tx => ids.filter(one => tx.once(one)));
  expect([await fresh(), await fresh()]).toEqual([ids, []]);
});

test('[STORE11] once() is true for each message exactly once, in any order, and keeps no gap afterwards', async () => {
  const space = await network.open('shop', { store: true });
  const { store } = space;
  const ids: string[] = [];
  for (const count of [1, 3, 1, 2])
    await store.transact(tx => {
      for (let at = 0; at < count; at++) tx.publish('orders', at);
    });
  const retried: string[] = [];
  const deliver = ({ id }: { id: string }) => {
    if (ids.length === 2) retried.push(id);
    if (retried.length === 1) throw new Error('not now');
    ids.push(id);
  };
  store.relay('orders', deliver, { onError: () => undefined });
  await vi.waitFor(() => expect(ids).toHaveLength(7), soon);
  expect(retried).toEqual([ids[2], ids[2]]);
  let runs = 0;
  const property = fc.property(fc.array(fc.nat(6), { maxLength: 12 }), async order => {
    const stream = `run${String(runs++)}`;
    const asked = [...order, ...ids.keys()].map(at => String(ids[at]).replace('orders', stream));
    const answers = await store.transact(tx => asked.map(id => tx.once(id)));
    expect(answers).toEqual(asked.map((id, at) => asked.indexOf(id) === at));
  });
  await fc.assert(property, { numRuns: 25 });
  const gaps = space.runtime.replica.group?.machine?.range(prefixRange('store/once-gap/'));
  expect(gaps).toMatchObject({ ok: true, items: [] });
});

test('[STORE11] a mark of version 2.0 still covers the messages up to it', async () => {
  const store = await openStore();
  const once = (position: string) => store.transact(tx => tx.once(`outbox:epoch/orders/${position}~`));
  const answers = [];
  for (const position of ['500', '300', '300-500', '700-900', '500', '700', '500-700', '900'])
    answers.push(await once(position));
  expect(answers).toEqual([true, false, false, true, false, true, false, false]);
});

test('[STORE12] an undo that waits before it asks for its run’s id fails, also behind a queue', async () => {
  const store = await openStore();
  const queue: (() => void)[] = [];
  const worker = setInterval(() => queue.shift()?.(), 1);
  onTestFinished(() => clearInterval(worker));
  const detours: Record<string, (act: () => Promise<unknown>) => Promise<unknown>> = {
    awaits: act => Promise.resolve().then(act),
    queued: act => new Promise(resolve => queue.push(() => resolve(act()))),
  };
  for (const [name, detour] of Object.entries(detours))
    for (const isRight of [false, true]) {
      const key = `${name} ${String(isRight)}`;
      const add = (amount: number, guard: (tx: StoreTransaction) => boolean) => () =>
        detour(() => store.transact(tx => guard(tx) && tx.put(key, Number(tx.get(key) ?? 0) + amount)));
      const saga = store.saga(key, [
        {
          name: 'charge',
          run: add(-30, tx => tx.once(key)),
          undo: add(30, tx => (isRight ? tx.once(`refund ${key}`) && !tx.once(key) : tx.once(key))),
        },
        { name: 'ship', run: () => Promise.reject(new StepRefused('sold out')) },
      ]);
      await saga.start('1', null);
      const outcome = [(await saga.result('1'))?.status, await store.get(key)];
      expect(outcome, key).toEqual(isRight ? ['compensated', 0] : ['failed', -30]);
    }
});
