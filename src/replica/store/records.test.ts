/** The store's own records as they lie in the Raft group's state. */
import { expect, test } from 'vitest';
import { toHex } from '../../base/bytes.ts';
import { SeededRandom } from '../../base/random.ts';
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import type { Value } from '../../crdt/value.ts';
import { decodeStored, systemPrefix } from './keys.ts';
import { enqueue } from './lock-queue.ts';
import { relay, type OutboxMessage } from './outbox.ts';
import { expireReservations, participate } from './participant.ts';
import type { DamagedRecord } from './records.ts';
import { newSaga } from './saga-state.ts';
import { orchestrate, sagaKey, sagasIn } from './saga.ts';
import { StoreSession } from './session.ts';
import { SingleNode } from './single-node.ts';
import type { StoreTransaction } from './transaction.ts';
import { Transactor } from './transactor.ts';
import { storedIn } from './watch.ts';

function open() {
  const node = new SingleNode('e1');
  const session = new StoreSession(node, { monotonicMs: () => 0, wallMs: () => 0 });
  const transactor = new Transactor(session, new SeededRandom(1));
  const errors: unknown[] = [];
  const damaged: DamagedRecord[] = [];
  return {
    node,
    transactor,
    errors,
    damaged,
    report: (damage: DamagedRecord) => void damaged.push(damage),
    run(write: (tx: StoreTransaction) => unknown) {
      transactor.transact(write, { threw: error => errors.push(error) }, () => undefined);
      for (let polls = 0; polls < 5; polls++) session.poll();
    },
  };
}
const without = (record: Record<string, Value>, field: string) =>
  Object.fromEntries(Object.entries(record).filter(([name]) => name !== field));

function relayed(records: readonly Value[]) {
  const store = open();
  const messages: OutboxMessage[] = [];
  store.run(tx =>
    records.forEach((record, at) => tx.putSystem(`${systemPrefix('outbox', 't')}${at}`, record)),
  );
  const deliver: Parameters<typeof relay>[3] = (message, _, done) => {
    messages.push(message);
    done(true);
  };
  relay(store.transactor, 't', 5000, deliver, store.report);
  store.run(() => undefined);
  return { messages, damaged: store.damaged };
}

test('[STORE15] a new message names its epoch once', () => {
  const { node, run } = open();
  run(tx => tx.publish('t', 'hello'));
  const stored = [...storedIn(node.machine, prefixRange(systemPrefix('outbox', 't')))];
  expect(stored.map(([, bytes]) => decodeStored(bytes))).toEqual([
    { epochId: 'e1', index: 0, body: 'hello', isTerminated: true, isChained: true },
  ]);
});

test('[STORE15] a message has one id under either name of its epoch', () => {
  const ids = [{ charterId: 'e0' }, { epochId: 'e0' }, { charterId: 'e0', epochId: 'e0' }].map(
    epoch => relayed([{ ...epoch, index: 3, body: null }]).messages[0]?.id,
  );
  expect(ids[0]).toMatch(/^outbox:e0\/t\/\d+$/);
  expect(new Set(ids).size).toBe(1);
});

test.each(['epochId', 'index', 'body'])(
  '[STORE15] a message without %s is reported once, and later ones go on',
  field => {
    const whole = { epochId: 'e0', index: 0, body: 'first' };
    const { messages, damaged } = relayed([without(whole, field), { ...whole, index: 1, body: 'second' }]);
    expect(messages.map(({ body }) => body)).toEqual(['second']);
    expect(damaged.map(({ message }) => message)).toEqual([expect.stringContaining(`its field "${field}"`)]);
  },
);

test.each(Object.keys(newSaga('k', null)))(
  '[STORE15] a saga without %s is reported, and no step of it runs',
  field => {
    const { node, transactor, run, report, damaged } = open();
    const keys: string[] = [];
    run(tx => {
      tx.putSystem(sagaKey('s', 'damaged'), without(newSaga('a', null), field));
      tx.putSystem(sagaKey('s', 'whole'), newSaga('b', null));
    });
    const steps = [{ name: 'only', run: ({ key }: { key: string }) => void keys.push(key) }];
    orchestrate(transactor, { name: 's', steps, attempts: 1, ttlMs: 5000 }, report);
    run(() => undefined);
    expect(keys).toEqual(['b/0']);
    expect(damaged.map(({ key }) => key)).toEqual([sagaKey('s', 'damaged')]);
    expect([...sagasIn(node.machine, 's').keys()]).toEqual(['whole']);
  },
);

test.each(['input', 'endsMs'])(
  '[STORE15] a reservation without %s is reported, and is not settled',
  field => {
    const { transactor, run, report, damaged, errors } = open();
    const settled: Value[] = [];
    const resource = { try: () => true, cancel: (_: unknown, input: Value) => void settled.push(input) };
    run(tx => participate(tx, 'p', resource, { id: 'r', phase: 'try', input: 1 }));
    run(tx => tx.putSystem(`${systemPrefix('reservation', 'p')}r`, without({ input: 1, endsMs: 0 }, field)));
    expireReservations(transactor, 'p', resource, { ttlMs: 5000, damaged: report });
    run(tx => participate(tx, 'p', resource, { id: 'r', phase: 'cancel' }));
    expect(settled).toEqual([]);
    expect(damaged).toHaveLength(1);
    expect(errors).toEqual(damaged);
  },
);

test('a waiter for a lock is stored as its key and the epoch id, without field names', () => {
  const { node } = open();
  node.execute(enqueue(node.state(), 'printer', 7));
  expect(toHex(node.machine.get('store/waiter/7:printer/7')!.value!)).toMatchInlineSnapshot(`"0106026531"`);
});
