/** Sagas and messages take effect once, whatever a program changes or derives. */
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { positionOf } from '../../replica/store/message-id.ts';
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
