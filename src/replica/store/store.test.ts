/** The store on real groups in virtual time: takeovers, removal, limits. src/sim/store has the seeded runs. */
import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { ClientTransaction, prefixRange } from '../../consensus/machine/client-transaction.ts';
import { Machine } from '../../consensus/machine/machine.ts';
import { Groups, stepMs, type Tab } from '../../sim/raft-group/groups.ts';
import { Client, oneDecider } from './clients.testing.ts';
import { appRange } from './keys.ts';
import { acquireLock, type LockLease } from './lock.ts';
import type { StoreOutcome } from './outcome.ts';
import { StoreSession } from './session.ts';
import { SingleNode } from './single-node.ts';
import { StoreTransaction } from './transaction.ts';
import { Transactor } from './transactor.ts';
import { storedIn, watchRange, type StoreUpdate } from './watch.ts';
import { conflictPrefix } from '../raft-group/store-keys.ts';

const put = (key: string) => (tx: StoreTransaction) => tx.put(key, true);
const takeOver = (tab: Tab): void => tab.run(group => expect(group.recover()).toBeUndefined());

test(
  '[STORE7] of two simultaneous takeovers, the one that ends up deciding has the greater tokens',
  { tags: 'slow' },
  async () => {
    const winners = new Set<number>();
    for (const pair of [
      [1, 2],
      [2, 3],
      [3, 4],
      [1, 4],
    ]) {
      const world = new Groups();
      const founder = await world.add({ isFounder: true });
      const tabs = [await world.add({ device: pair[0]! }), await world.add({ device: pair[1]! })];
      world.until(() => tabs.every(({ group }) => group.view().decides));
      const first = new Client(founder);
      // The founder's log is longer than theirs, so log indexes alone would go back.
      world.split(founder);
      for (let n = 0; n < 30; n++) first.transact(put('a'));
      const before = first.lock('printer');
      world.split(tabs[0]!);
      tabs.forEach(takeOver);
      const clients = tabs.map(tab => new Client(tab));
      const locks = clients.map(client => client.lock('printer'));
      for (const lock of locks) expect(lock.fencingToken > before.fencingToken).toBe(true);

      const ids = tabs.map(({ group }) => group.epochId);
      world.heal();
      world.until(() =>
        [founder, ...tabs].every(
          ({ group }) => group.epochId === founder.group.epochId && group.view().decides,
        ),
      );
      const winner = ids.indexOf(founder.group.epochId);
      winners.add(winner);
      expect(locks[winner]!.fencingToken > locks[1 - winner]!.fencingToken).toBe(true);
      // Both sides may have given their lease the same number. The loser must neither renew nor revoke it.
      world.pass(5000);
      expect([before, locks[1 - winner]!, locks[winner]!].map(lock => lock.isHeld)).toEqual([
        false,
        false,
        true,
      ]);
      expect(first.transact(put('late'), { lock: before })).toEqual({ ok: false, reason: 'lock-lost' });
    }
    expect(winners.size).toBe(2);
  },
);

test(
  '[STORE7] a removed leader cannot outrank the others, however often it takes over',
  { tags: 'rest' },
  async () => {
    const { world, tabs, clients } = await oneDecider();
    const [ana, bo] = tabs;
    clients[1].transact(put('kept'));
    const lock = world.lock(bo, []);
    await bo.follow(lock);
    // Another tab of the old room keeps beginning epochs.
    const accomplice = tabs[2];
    for (let round = 0; round < 4; round++) {
      const [taker, other] = round % 2 === 0 ? [accomplice, ana] : [ana, accomplice];
      world.split(taker);
      takeOver(taker);
      world.pass(500);
      world.heal();
      world.until(() => other.group.epochId === taker.group.epochId && other.group.view().decides);
    }
    const removed = clients[0].lock('printer');
    const stays = new Client(bo);
    expect(stays.keys()).toEqual({ ok: true, value: ['kept'] });
    expect(bo.group.view().epoch).toBeLessThan(ana.group.view().epoch);
    expect(stays.lock('printer').fencingToken > removed.fencingToken).toBe(true);
  },
);

test(
  '[STORE5] [STORE8] a takeover undoes what only the old leader had, and tokens and watches say so',
  { tags: 'rest' },
  async () => {
    const { world, tabs, clients } = await oneDecider();
    const [ana, bo] = clients;
    const updates: StoreUpdate[] = [];
    watchRange(ana.session, appRange(''), (_, update) => updates.push(update));
    bo.transact(put('kept'));
    const kept = bo.session.position;
    world.split(tabs[0]);
    ana.transact(put('undone'));
    const undone = ana.session.position;
    takeOver(tabs[1]);
    // The new epoch uses the same revisions for other commits.
    for (const key of ['new', 'newer']) bo.transact(put(key));
    expect(bo.keys({ after: kept }).ok).toBe(true);
    expect(bo.keys({ after: undone })).toEqual({ ok: false, reason: 'taken-over' });
    world.heal();
    expect(ana.keys({ after: bo.session.position })).toEqual({ ok: true, value: ['kept', 'new', 'newer'] });
    world.pass(stepMs);
    expect(
      updates.map(({ changes, isReset }) => [
        isReset,
        ...changes.map(({ key, value }) => `${key} ${JSON.stringify(value)}`),
      ]),
    ).toEqual([
      [true],
      [false, 'kept true'],
      [false, 'undone true'],
      [true, 'new true', 'newer true', 'undone undefined'],
    ]);
  },
);

test('[STORE3] a commit whose answer never comes is in doubt and runs once; one that was never sent is unavailable', async () => {
  const { world, tabs, clients } = await oneDecider();
  const bo = clients[1];
  bo.transact(put('first'));
  const outcomes: StoreOutcome<unknown>[] = [];
  let runs = 0;
  const count = (tx: StoreTransaction): void => tx.put('runs', ++runs);
  const cancels = [1, 2].map(() =>
    bo.transactor.transact(count, { isolation: 'snapshot' }, one => outcomes.push(one)),
  );
  world.split(tabs[0]);
  world.pass(3000);
  cancels[1]!();
  takeOver(tabs[1]);
  world.pass(3000);
  expect(outcomes).toEqual([
    { ok: false, reason: 'unavailable' },
    { ok: false, reason: 'in-doubt' },
  ]);
  expect(runs).toBe(1);
  expect(bo.keys()).toEqual({ ok: true, value: ['first'] });
});

test('[STORE2] an unrelated concurrent write costs a second commit but no rerun of the transaction; a phantom costs a rerun', async () => {
  const { clients } = await oneDecider();
  const [ana, bo] = clients;
  const runsIf = (key: string, attempts = 10) => {
    let runs = 0;
    const outcome = bo.transact(
      tx => {
        if (runs++ === 0) ana.transactor.transact(put(key), {}, () => undefined);
        tx.put('seats', tx.list('seat/').size);
      },
      { attempts },
    );
    return outcome.ok ? runs : outcome.reason;
  };
  expect([runsIf('elsewhere'), runsIf('seat/1'), runsIf('seat/2', 1)]).toEqual([1, 2, 'conflict']);
});

test('[STORE2] at snapshot isolation, a key that was created and deleted meanwhile still conflicts', () => {
  const node = new SingleNode();
  const begin = (run: (tx: StoreTransaction) => void) => {
    const transaction = new ClientTransaction(node.machine, 'snapshot');
    StoreTransaction.run(transaction, run);
    return transaction;
  };
  const late = begin(put('a')).commit(node.machine, 'store/head/single')!;
  node.commit(begin(put('a')));
  node.commit(begin(tx => tx.delete('a')));
  expect(node.execute(late)).toMatchObject({ succeeded: false });
});

test('[STORE1] the largest transactions fit one log entry, however much they read', () => {
  const node = new SingleNode();
  for (const reads of [0, 127, 128, 1000]) {
    const transaction = new ClientTransaction(node.machine, 'serializable');
    StoreTransaction.run(transaction, tx => {
      for (let n = 0; n < reads; n++) tx.get(`${n}`.padEnd(reads === 127 ? 900 : 4));
      for (let n = 0; n < 127; n++) tx.put(`${n}`.padEnd(200, '.'), new Uint8Array(291));
    });
    const holds = { type: 'holds', lock: 'x'.repeat(1024), token: 2 ** 48 } as const;
    expect(node.execute(transaction.commit(node.machine, 'store/head/single', holds)!).type).toBe(
      'transacted',
    );
  }
  expect(prefixRange('a\uffff')).toEqual({ from: 'a\uffff', to: 'b' });
});

test(
  '[STORE6] half of the store is for programs, deleting makes room, and a snapshot keeps the count',
  { tags: 'rest' },
  () => {
    const node = new SingleNode();
    const transactor = new Transactor(
      new StoreSession(node, { monotonicMs: () => 0, wallMs: () => 0 }),
      new SeededRandom(0),
    );
    let last: StoreOutcome<unknown> = { ok: true, value: undefined };
    const run = (change: (tx: StoreTransaction) => void): boolean => {
      transactor.transact(change, {}, outcome => (last = outcome));
      return last.ok;
    };
    const write = (n: number) => run(tx => tx.put(`${n}`, new Uint8Array(32 * 1024)));
    let written = 0;
    while (write(written)) written++;
    expect([written, last]).toEqual([255, { ok: false, reason: 'full' }]);
    for (let n = 0; n < 2000; n++) expect(write(0)).toBe(true);
    expect([run(tx => tx.delete('1')), write(written)]).toEqual([true, true]);
    const restored = Machine.restore(node.machine.snapshot());
    expect(restored.ok && restored.value.bytes).toEqual(node.machine.bytes);
  },
);

test('[STORE7] a holder counts its lease from its request, however late the answer comes', () => {
  const node = new SingleNode();
  let nowMs = 0;
  const session = new StoreSession(node, { monotonicMs: () => nowMs, wallMs: () => nowMs });
  let lock: LockLease | undefined;
  acquireLock(session, 'printer', 3000, outcome => (lock = outcome.ok ? outcome.value : undefined));
  node.ask = (command, done) => {
    const value = node.execute(command);
    nowMs += 1000;
    done({ ok: true, value });
  };
  nowMs = 1500;
  session.poll();
  const isHeldAt = (atMs: number) => ((nowMs = atMs), lock?.isHeld);
  expect([isHeldAt(4400), isHeldAt(4500)]).toEqual([true, false]);
});

test(
  '[AGREE42] a former store outlives a crash, and its largest writes are reported in batches',
  { tags: 'rest' },
  async () => {
    const { world, tabs, clients } = await oneDecider();
    const [ana, bo] = tabs;
    clients[1].transact(put('kept'));
    world.split(ana);
    const longKey = 'k'.repeat(899);
    for (const last of 'ab')
      clients[0].transact(tx => tx.put(longKey + last, new Uint8Array(62 * 1024 - 920)));
    for (const round of [0, 1, 2])
      clients[0].transact(tx => Array.from({ length: 100 }, (_, at) => tx.put(`${round}/${at}`, at)));
    world.pass(3000);
    takeOver(bo);
    world.pass(3000);
    world.heal();
    world.until(() => ana.group.hasFormerStores && ana.group.member !== undefined);
    ana.kill();
    await ana.open();
    world.until(() => !ana.group.hasFormerStores);
    world.pass(1000);
    expect(storedIn(bo.group.machine!, prefixRange(conflictPrefix)).size).toBe(302);
    expect(clients[1].keys()).toEqual({ ok: true, value: ['kept'] });
    await ana.open();
    expect(ana.group.hasFormerStores).toBe(false);
  },
);

test('[AGREE41] a takeover outlasts the renewal of the epoch that it has replaced', async () => {
  const { world, tabs, clients } = await oneDecider();
  const [ana, bo] = tabs;
  world.split(ana);
  world.pass(3000);
  takeOver(bo);
  clients[1].transact(put('after the takeover'));
  const lock = world.lock(ana, [bo]);
  await ana.follow(lock);
  world.until(() => ana.group.epochRecord?.accessHash !== undefined && ana.group.view().decides);
  world.heal();
  await bo.follow(lock);
  expect(new Client(bo).keys()).toEqual({ ok: true, value: ['after the takeover'] });
  world.until(() => ana.group.epochId === bo.group.epochId);
  expect(new Client(ana).keys()).toEqual({ ok: true, value: ['after the takeover'] });
});
