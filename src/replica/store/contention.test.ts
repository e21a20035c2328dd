/** Fairness and cost of the store, and records that 0.3 left unfinished. */
import { expect, test, vi } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import { oneDecider, type Client } from './clients.testing.ts';
import { appRange } from './keys.ts';
import { acquireLock } from './lock.ts';
import { orchestrate, sagaIn, sagaKey, startSaga, tccSteps, type StepAction } from './saga.ts';
import { resumed, type SagaRecord } from './saga-state.ts';
import { StoreSession } from './session.ts';
import { SingleNode } from './single-node.ts';
import type { StoreTransaction } from './transaction.ts';
import { Transactor } from './transactor.ts';
import { storedIn, watchChanges } from './watch.ts';

const machineOf = ({ session }: Client) => session.state!.machine;
const countIn = (client: Client, prefix: string): number =>
  storedIn(machineOf(client), prefixRange(prefix)).size;
const takeSeat = (tx: StoreTransaction): void => tx.put(`seat/${tx.list('seat/').size}`, true);
const ignore = (): void => undefined;

test(
  '[STORE9] beside a leader that never stops writing, unrelated transactions run once',
  { tags: 'rest' },
  async () => {
    const { world, clients } = await oneDecider();
    const [ana, bo] = clients;
    let written = 0;
    const write = (): void =>
      void ana.transactor.transact(
        tx => tx.put('progress', ++written),
        {},
        () => world.at(1, write),
      );
    write();
    const many = Array.from({ length: 127 }, (_, n) => `many/${n}`);
    for (const [run, isolation] of [
      [takeSeat, 'serializable'],
      [(tx: StoreTransaction) => tx.put('new', 1), 'snapshot'],
      [(tx: StoreTransaction) => many.forEach(key => tx.put(key, tx.list('seat/').size)), 'serializable'],
    ] as const) {
      expect(bo.transact(run, { isolation, attempts: 1 }).ok).toBe(true);
      const before = written;
      world.pass(1000);
      expect([written > before + 1, countIn(ana, 'store/turn/')]).toEqual([true, 0]);
    }
    // The claim of a client that vanishes expires.
    bo.transactor.transact(takeSeat, {}, ignore);
    const poll = bo.session.poll.bind(bo.session);
    bo.session.poll = () => (countIn(bo, 'store/turn/') === 0 ? poll() : undefined);
    world.until(() => countIn(ana, 'store/turn/') === 1);
    world.until(() => countIn(ana, 'store/turn/') === 0);
  },
);

test(
  '[STORE9] waiters get a lock in order, however long they wait, past those that give up or vanish',
  { tags: 'rest' },
  async () => {
    const { world, tabs, clients } = await oneDecider();
    const [ana, bo, cy] = clients;
    const held = ana.lock('printer');
    const served: number[] = [];
    const wait = ({ session }: Client, place: number) =>
      acquireLock(session, 'printer', 2000, outcome => {
        if (!outcome.ok) return;
        served.push(place);
        world.at(100, () => outcome.value.release());
      });
    const cancels = [bo, ana, bo, cy, bo, ana].map((client, place) => {
      const cancel = wait(client, place);
      world.until(() => countIn(ana, 'store/waiter/') === place + 1);
      return cancel;
    });
    world.pass(6000);
    cancels[2]!();
    tabs[2].kill();
    held.release();
    wait(ana, 6);
    world.pass(8000);
    expect([served, countIn(ana, 'store/waiter/')]).toEqual([[0, 1, 4, 5, 6], 0]);
  },
);

test(
  '[STORE1] listing sees no phantom, a lock has one holder, and all have the same state',
  { tags: 'rest' },
  async () => {
    const { world, clients } = await oneDecider();
    let [seats, turns, holders] = [0, 0, 0];
    for (const { session, transactor } of [...clients, ...clients, ...clients]) {
      transactor.transact(takeSeat, {}, ({ ok }) => (seats += Number(ok)));
      acquireLock(session, 'printer', 2000, outcome => {
        expect(++holders).toBe(1);
        world.at(200, () => {
          [holders, turns] = [holders - 1, turns + 1];
          if (outcome.ok) outcome.value.release();
        });
      });
    }
    world.until(() => seats === 9 && turns === 9);
    world.until(() => new Set(clients.map(client => machineOf(client).index)).size === 1);
    expect(new Set(clients.map(client => machineOf(client).snapshot().join())).size).toBe(1);
    expect(countIn(clients[0], 'app/seat/')).toBe(9);
  },
);

test('[STORE11] derived ids count one by one, and those below the mark that 0.3 stored stay seen', async () => {
  const [ana] = (await oneDecider()).clients;
  ana.transact(tx => tx.putSystem('store/once/outbox:c0/orders/128/', 5));
  const fresh = ana.transact(tx =>
    [3, 900, 17, 5, 42, 17, 900].filter(n => tx.once(`outbox:c0/orders/128/${n}`)),
  );
  expect(fresh).toMatchObject({ value: [900, 17, 42] });
  expect(ana.transact(tx => tx.once('outbox:c0/orders/128'))).toMatchObject({ value: true });
});

/** As 0.3 stored them. */
const oldSagas = {
  half: {
    error: null,
    failedWhile: null,
    failures: 0,
    input: null,
    key: 'c825d3cac29eeecf8c29d526',
    results: { boat: null },
    status: 'running',
    step: 1,
  },
  expired: {
    error: 'confirm boat: expired',
    failedWhile: 'completing',
    failures: 1,
    input: null,
    key: 'a5a13ef6bdce59e9a6828c64',
    results: { boat: null, cabin: null },
    status: 'failed',
    step: 2,
  },
};

test(
  '[STORE12] a half-finished saga of 0.3 goes on with the same keys, and its stranded reservations are released',
  { tags: 'rest' },
  async () => {
    const { world, clients } = await oneDecider();
    const [ana] = clients;
    ana.transact(tx =>
      Object.entries(oldSagas).forEach(([id, saga]) => tx.putSystem(sagaKey('trip', id), saga)),
    );
    const calls = new Set<string>();
    const steps = tccSteps(['boat', 'cabin'], (name, phase, { id, key, saga }, done) => {
      calls.add(`${id}: ${phase} ${key.replace(saga.key, name)}`);
      const isRefused = id === 'expired' && phase === 'confirm';
      done(isRefused ? { type: 'refused', message: 'expired' } : { type: 'done', result: null });
    });
    orchestrate(ana.transactor, { name: 'trip', steps, attempts: 2, ttlMs: 2000 });
    const key = sagaKey('trip', 'expired');
    ana.transact(tx => tx.putSystem(key, resumed(tx.getSystem(key) as SagaRecord)));
    const statuses = () => String(['half', 'expired'].map(id => sagaIn(machineOf(ana), 'trip', id)?.status));
    world.until(() => statuses() === 'completed,compensated');
    expect([...calls].sort()).toEqual([
      'expired: cancel boat/0',
      'expired: cancel cabin/1',
      'expired: confirm boat/0',
      'half: confirm boat/0',
      'half: confirm cabin/1',
      'half: try cabin/1',
    ]);
  },
);

function aloneWith(run: StepAction) {
  const node = new SingleNode();
  let nowMs = 0;
  const session = new StoreSession(node, { monotonicMs: () => nowMs, wallMs: () => nowMs });
  const transactor = new Transactor(session, new SeededRandom(0));
  orchestrate(transactor, { name: 's', steps: [{ name: 'only', run }], attempts: 2, ttlMs: 2000 });
  const transact = (change: (tx: StoreTransaction) => void): void => {
    nowMs += 60_000;
    transactor.transact(change, {}, ignore);
  };
  return { machine: node.machine, session, transact };
}

test(
  '[STORE8] a watch of changes and an orchestrator read no keys that have not changed',
  { tags: 'rest' },
  () => {
    const { machine, session, transact } = aloneWith((_, done) => done({ type: 'done', result: null }));
    const notify = vi.fn();
    watchChanges(session, appRange(''), notify);
    const add = (id: string) =>
      transact(tx => {
        tx.put(id, 1);
        startSaga(tx, 's', id, null);
      });
    for (let n = 0; n < 100; n++) add(String(n));
    const range = vi.spyOn(machine, 'range');
    add('last');
    expect(notify).toHaveBeenLastCalledWith({ changes: [{ key: 'last', value: 1 }], isReset: false });
    expect(sagaIn(machine, 's', 'last')?.status).toBe('completed');
    expect(range.mock.results.flatMap(({ value }) => value.items).length).toBeLessThan(10);
  },
);

test('[STORE14] while the store is full, the answer of a step waits for room', () => {
  const run = vi.fn<StepAction>((_, done) => done({ type: 'done', result: new Uint8Array(60_000) }));
  const { machine, transact } = aloneWith(run);
  for (let n = 0; n < 140; n++) transact(tx => tx.put(String(n), new Uint8Array(60_000)));
  for (let n = 0; n < 5; n++) transact(tx => startSaga(tx, 's', 'one', null));
  expect(sagaIn(machine, 's', 'one')?.status).toBe('running');
  transact(tx => tx.delete('0'));
  transact(ignore);
  expect([sagaIn(machine, 's', 'one')?.status, run.mock.calls.length]).toEqual(['completed', 1]);
});
