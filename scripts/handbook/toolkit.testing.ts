/** The examples of the rows that `peerloom/replication`, `peerloom/consistency` and `peerloom/gossip` export. */
import { expect } from 'vitest';
import { SeededRandom } from '../../src/base/random.ts';
import * as consistency from '../../src/toolkit/consistency/index.ts';
import * as gossip from '../../src/toolkit/gossip/index.ts';
import * as lib from '../../src/toolkit/replication/index.ts';
import { Network, type Examples } from './network.testing.ts';

const key = 'seat';
const value = Uint8Array.of(12);
const write = { type: 'write', key, value } as const;
const read = { type: 'read', key } as const;

/** Replicas 1 to 3, and their master. `ask` returns the outcome, if there is one at once. */
function primaryBackup(PrimaryBackup: typeof lib.PrimaryBackup, mode: lib.PrimaryBackupConfig['mode']) {
  const network = new Network<lib.ReplicaEffect>();
  const group = { replicas: [1, 2, 3], master: 4, clock: network.clock };
  const replicas = group.replicas.map(
    id => new PrimaryBackup({ ...group, id, mode }, new lib.MemoryReplicaStorage()),
  );
  const members = [...replicas, new lib.ViewMaster(group)];
  for (const [at, member] of members.entries()) network.members.set(at + 1, member as lib.PrimaryBackup);
  const wait = (ms: number) => network.wait(ms, id => (members[id - 1] as lib.PrimaryBackup).pass());
  let requests = 0;
  const ask = (id: number, what: lib.ReplicaRequest) => {
    network.run(id, replicas[id - 1]!.ask(++requests, what));
    return network.all('answered').find(({ request }) => request === requests)?.outcome;
  };
  wait(200);
  return { network, ask, wait };
}

/** `ask` returns the outcome, if there is one within `ms`. */
function quorum(QuorumStore: typeof lib.QuorumStore, config: Omit<lib.QuorumConfig, 'id' | 'clock'>) {
  const network = new Network<lib.QuorumEffect>();
  const disks = config.members.map(() => new lib.MemoryQuorumStorage());
  const stores = config.members.map(
    id => new QuorumStore({ antiEntropyMs: Infinity, ...config, id, clock: network.clock }, disks[id - 1]!),
  );
  for (const store of stores) network.members.set(store.id, store);
  network.onEffect = (by, effect) => {
    if (effect.type === 'persist') for (const change of effect.changes) disks[by - 1]!.change(change);
  };
  const wait = (ms: number) => network.wait(ms, id => stores[id - 1]!.pass());
  let requests = 0;
  const ask = (id: number, what: lib.QuorumRequest, without: readonly number[] = [], ms = 0) => {
    for (const away of without) network.cut.add(away);
    network.run(id, stores[id - 1]!.ask(++requests, what));
    wait(ms);
    network.cut.clear();
    return network.all('answered').find(({ request }) => request === requests)?.outcome;
  };
  return { ask, wait, homes: stores[0]!.homesOf(key), has: (id: number) => disks[id - 1]!.records.has(key) };
}
const balanced = { members: [1, 2, 3], ...lib.quorumPresets.balanced };

/** Each reads the key that the other writes. Returns how the two transactions end. */
function writeSkew(db: consistency.Scheduler): readonly string[] {
  db.read('Ana', 'y');
  db.read('Bo', 'x');
  const writes = [db.append('Ana', 'x', 1), db.append('Bo', 'y', 1)];
  const last = writes.every(({ type }) => type === 'done') ? [db.commit('Ana'), db.commit('Bo')] : writes;
  return last.map(step => (step.type === 'abort' ? step.reason : step.type));
}

/** Two linked members. Returns a function that gives the states in which Ana sees Bo, while time passes. */
function membership(create: typeof gossip.createMembership) {
  const random = new SeededRandom(1);
  let nowMs = 1000;
  const time = { monotonicMs: () => nowMs, wallMs: () => nowMs };
  const [ana, bo] = ['Ana', 'Bo'].map((name, at) =>
    create({ group: 'club', name, publicKey: new Uint8Array(32).fill(at + 1), clock: time, random }),
  ) as [ReturnType<typeof create>, ReturnType<typeof create>];
  const queue: [typeof ana, gossip.MembershipInput][] = [];
  let isSilent = false;
  const run = (own: typeof ana, effects: readonly gossip.MembershipEffect[]): void => {
    for (const effect of effects)
      if (effect.type === 'send' && !isSilent)
        queue.push([own === ana ? bo : ana, { type: 'message', peer: own.id, bytes: effect.bytes }]);
      else if (effect.type === 'sign')
        queue.push([own, { type: 'signed', token: effect.token, signature: new Uint8Array(64) }]);
      else if (effect.type === 'verify')
        queue.push([own, { type: 'verified', token: effect.token, holds: true }]);
  };
  for (const [own, other] of [
    [ana, bo],
    [bo, ana],
  ] as const) {
    run(own, own.membership.open());
    queue.push([own, { type: 'link-up', peer: other.id, session: other.session }]);
  }
  return (ms: number, silent: boolean): readonly string[] => {
    isSilent = silent;
    const states = new Set<string>();
    for (const endMs = nowMs + ms; nowMs < endMs; nowMs += 250) {
      queue.push([ana, { type: 'tick' }], [bo, { type: 'tick' }]);
      for (const [own, input] of queue) run(own, own.membership.step(input));
      queue.length = 0;
      states.add(ana.membership.member(bo.id)?.state ?? 'unknown');
    }
    return [...states];
  };
}

export const toolkitExamples: Examples = {
  'Asynchronous replication'(PrimaryBackup: typeof lib.PrimaryBackup) {
    const { network, ask, wait } = primaryBackup(PrimaryBackup, 'async');
    network.cut.add(1);
    expect(ask(1, write)).toMatchObject({ ok: true });
    wait(5000);
    expect(ask(2, read)).toEqual({ ok: true, value: undefined });
  },
  'Synchronous replication'(PrimaryBackup: typeof lib.PrimaryBackup) {
    const { network, ask, wait } = primaryBackup(PrimaryBackup, 'sync');
    expect(ask(1, write)).toMatchObject({ ok: true });
    network.cut.add(1).add(2);
    wait(5000);
    expect(ask(3, read)).toMatchObject({ value });
  },
  'Chain replication'(PrimaryBackup: typeof lib.PrimaryBackup) {
    const { network, ask } = primaryBackup(PrimaryBackup, 'chain');
    ask(1, write);
    // A write that has not reached the tail is neither acknowledged nor read.
    network.cut.add(2);
    expect(ask(1, { ...write, value: Uint8Array.of(13) })).toBeUndefined();
    expect(ask(1, read)).toMatchObject({ value });
  },
  CRAQ(PrimaryBackup: typeof lib.PrimaryBackup) {
    const { network, ask } = primaryBackup(PrimaryBackup, 'craq');
    ask(1, write);
    network.cut.add(1).add(2).add(3);
    for (const id of [1, 2, 3]) expect(ask(id, read)).toMatchObject({ value });
  },
  PACELC(PrimaryBackup: typeof lib.PrimaryBackup) {
    const waitsForMessages = (mode: 'async' | 'sync'): boolean => {
      const { network, ask } = primaryBackup(PrimaryBackup, mode);
      const from = network.effects.length;
      ask(1, write);
      const effects = network.effects.slice(from);
      return effects
        .slice(
          0,
          effects.findIndex(({ type }) => type === 'answered'),
        )
        .some(({ type, by }) => type === 'send' && by !== 1);
    };
    expect([waitsForMessages('async'), waitsForMessages('sync')]).toEqual([false, true]);
  },
  Quorum(QuorumStore: typeof lib.QuorumStore) {
    const { ask } = quorum(QuorumStore, balanced);
    expect([ask(1, write, [3])?.ok, ask(1, write, [2, 3], 10_000)?.ok]).toEqual([true, false]);
  },
  'R + W > N'(QuorumStore: typeof lib.QuorumStore) {
    const { ask } = quorum(QuorumStore, balanced);
    ask(1, write, [3]);
    expect(ask(3, read, [1])).toMatchObject({ values: [value] });
  },
  'Quorum per region'(quorumPerRegion: typeof lib.quorumPerRegion) {
    const { ask, wait } = quorum(
      lib.QuorumStore,
      quorumPerRegion([
        [1, 2, 3],
        [4, 5, 6],
      ]),
    );
    ask(1, write, [3, 4, 5, 6]);
    expect(ask(3, read, [4, 5, 6])).toMatchObject({ values: [value] });
    wait(10_000);
    expect(ask(4, read, [1, 2, 3])).toMatchObject({ values: [value] });
  },
  'Read repair'(QuorumStore: typeof lib.QuorumStore) {
    const { ask, has } = quorum(QuorumStore, balanced);
    ask(1, write, [3]);
    expect(has(3)).toBe(false);
    ask(2, read);
    expect(has(3)).toBe(true);
  },
  'Hinted handoff'(QuorumStore: typeof lib.QuorumStore) {
    const { ask, wait, homes, has } = quorum(QuorumStore, {
      ...balanced,
      members: [1, 2, 3, 4, 5],
      sloppy: true,
    });
    expect(ask(homes[0]!, write, homes.slice(1), 5000)?.ok).toBe(true);
    expect(homes.map(has)).toEqual([true, false, false]);
    wait(10_000);
    expect(homes.map(has)).toEqual([true, true, true]);
  },

  'Two-phase locking': (TwoPhaseLocking: typeof consistency.TwoPhaseLocking) =>
    expect(writeSkew(new TwoPhaseLocking())).toEqual(['wait', 'deadlock']),
  'Serializable snapshot isolation': (SnapshotIsolation: typeof consistency.SnapshotIsolation) =>
    expect(writeSkew(new SnapshotIsolation({ serializable: true }))).toEqual(['done', 'dangerous-structure']),
  'Write skew'(checkTransactions: typeof consistency.checkTransactions) {
    const verdict = checkTransactions([
      {
        id: 'Ana',
        status: 'ok',
        ops: [
          ['r', 'y', null],
          ['w', 'x', 1],
        ],
      },
      {
        id: 'Bo',
        status: 'ok',
        ops: [
          ['r', 'x', null],
          ['w', 'y', 1],
        ],
      },
    ]);
    expect(consistency.violations(verdict, 'snapshot-isolation')).toEqual([]);
    expect(consistency.violations(verdict, 'serializable')).toMatchObject([{ type: 'G2-item' }]);
  },

  Gossip(Epidemic: typeof gossip.Epidemic) {
    const config = { members: 1024, fanout: 2, mode: 'push', random: new SeededRandom(1) } as const;
    const group = Array.from({ length: config.members }, (_, id) => new Epidemic({ ...config, id }));
    group[0]!.add('news');
    for (let round = 0; round < 2 * Math.log2(config.members); round++)
      for (const [from, calls] of group.map(member => member.round()).entries())
        for (const { to, message } of calls) group[to]!.receive(from, message);
    expect(group.filter(({ rumours }) => rumours.length === 0)).toEqual([]);
  },
  'Merkle tree'(MerkleTree: typeof gossip.MerkleTree) {
    const keyOf = (n: number) => gossip.toHex(gossip.hashing.sha256(Uint8Array.of(n >> 8, n & 255)));
    let [sender, receiver] = [new MerkleTree(gossip.hashing), new MerkleTree(gossip.hashing)];
    for (let n = 0; n < 2000; n++) for (const tree of [sender, receiver]) tree.add(keyOf(n));
    sender.add(keyOf(2000));
    let bytes = 0;
    for (let items: readonly gossip.MerkleItem[] = gossip.beginWalk(sender); items.length > 0;) {
      bytes += gossip.encodeMerkleItems(items).length;
      const answer = gossip.answerWalk(receiver, items);
      for (const lacking of gossip.keysOf(sender, answer.lacks)) receiver.add(lacking);
      [items, sender, receiver] = [answer.items, receiver, sender];
    }
    expect([sender.size, receiver.size]).toEqual([2001, 2001]);
    expect(bytes).toBeLessThan((2000 * 32) / 20);
  },
  Heartbeat(create: typeof gossip.createMembership) {
    const statesIn = membership(create);
    expect(statesIn(10_000, false)).toEqual(['alive']);
    expect(statesIn(30_000, true)).toEqual(['alive', 'suspect', 'dead']);
  },
  'Gossip with suspicion'(create: typeof gossip.createMembership) {
    const statesIn = membership(create);
    statesIn(10_000, false);
    expect(statesIn(5000, true)).toEqual(['alive', 'suspect']);
    const states = statesIn(20_000, false);
    expect([states.includes('dead'), states.at(-1)]).toEqual([false, 'alive']);
  },
  'Phi accrual'(PhiAccrual: typeof gossip.PhiAccrual) {
    const phiAfter = (intervalsMs: readonly number[]): number => {
      const config = {
        windowMax: 100,
        deviationMinMs: 100,
        pauseMs: 0,
        firstIntervalMs: 1000,
        sampleBelow: 8,
      };
      const detector = new PhiAccrual(config, 0);
      let nowMs = 0;
      for (let beat = 0; beat < 200; beat++)
        detector.heartbeat((nowMs += intervalsMs[beat % intervalsMs.length]!));
      return detector.phi(nowMs + 2000);
    };
    expect([phiAfter([1000]) > 8, phiAfter([400, 1600]) > 8]).toEqual([true, false]);
  },
};
