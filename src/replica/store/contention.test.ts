/** Fairness and cost of the store, and its clients beside those of a released version. */
import { describe, expect, test, vi } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import { current, oneDecider, released, type Client } from './clients.testing.ts';
import { appRange } from './keys.ts';
import { acquireLock } from './lock.ts';
import { orchestrate, sagaIn, sagaKey, startSaga, type StepAction } from './saga.ts';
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

describe.each([
  ['decides', [released, current, current]],
  ['follows', [current, released, current]],
])('beside a member of an older release that %s', (_, versions) => {
  async function mixed() {
    const { world, clients } = await oneDecider(versions);
    return { world, clients, old: clients[versions.indexOf(released)]!, young: clients[2] };
  }

  test(
    '[STORE1] listing sees no phantom, a lock has one holder, and all have the same state',
    { tags: 'rest' },
    async () => {
      const { world, clients } = await mixed();
      let [seats, turns, holders] = [0, 0, 0];
      for (const { session, transactor, version } of [...clients, ...clients, ...clients]) {
        transactor.transact(takeSeat, {}, ({ ok }) => (seats += Number(ok)));
        version.acquireLock(session, 'printer', 2000, outcome => {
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

  test('[STORE11] derived ids count one by one, and what either version has seen stays seen', async () => {
    const { old, young } = await mixed();
    const fresh = (client: Client, ...numbers: number[]) =>
      client.transact(tx => numbers.filter(n => tx.once(`outbox:c0/orders/128/${n}`)));
    expect(fresh(old, 3, 5)).toMatchObject({ value: [3, 5] });
    expect(fresh(young, 3, 900, 17, 5, 42, 17, 900)).toMatchObject({ value: [900, 17, 42] });
    expect(fresh(old, 17, 900)).toMatchObject({ value: [] });
    expect(young.transact(tx => tx.once('outbox:c0/orders/128'))).toMatchObject({ value: true });
  });

  test(
    '[STORE12] its half-finished saga goes on with the same keys, and its stranded reservations are released',
    { tags: 'rest' },
    async () => {
      const { world, old, young } = await mixed();
      const calls = new Set<string>();
      const drive = ({ version, transactor }: Client) => {
        const steps = version.tccSteps(['boat', 'cabin'], (name, phase, { id, key, saga }, done) => {
          calls.add(`${id}: ${phase} ${key.replace(saga.key, name)}`);
          if (id === 'expired' && phase === 'confirm') done({ type: 'refused', message: 'expired' });
          else if (id === 'expired' || name === 'boat' || version === current)
            done({ type: 'done', result: null });
        });
        return version.orchestrate(transactor, { name: 'trip', steps, attempts: 2, ttlMs: 2000 });
      };
      const statuses = () =>
        String(['half', 'expired'].map(id => sagaIn(machineOf(old), 'trip', id)?.status));
      const stop = drive(old);
      old.transact(tx => ['half', 'expired'].forEach(id => released.startSaga(tx, 'trip', id, null)));
      world.until(() => statuses() === 'running,failed' && calls.has('half: try cabin/1'));
      stop();
      calls.clear();
      drive(young);
      const key = sagaKey('trip', 'expired');
      young.transact(tx => tx.putSystem(key, resumed(tx.getSystem(key) as SagaRecord)));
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
});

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
