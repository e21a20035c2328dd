/** The examples of the rows that `peerloom/consensus` exports. */
import { createHash } from 'node:crypto';
import { expect } from 'vitest';
import { equalBytes } from '../../src/base/bytes.ts';
import { SeededRandom } from '../../src/base/random.ts';
import * as lib from '../../src/consensus/index.ts';
import { Network, type Examples } from './network.testing.ts';

const three = [1, 2, 3];
const four = [1, 2, 3, 4];
const byte = (n: number) => Uint8Array.of(n);
const hash = (...parts: Uint8Array[]) =>
  new Uint8Array(createHash('sha256').update(Buffer.concat(parts)).digest());

// ── Raft's core ─────────────────────────────────────────────────────────────────────────────────────────────

/** Member 1 commits 7 without member 3, and then appends 8 alone. */
function divergedRaft(Raft: typeof lib.Raft) {
  const disks = three.map(() => lib.MemoryLogStorage.restored(lib.foundingLog(three)));
  const config = { electionTicks: 10, heartbeatTicks: 1, random: new SeededRandom(1) };
  const rafts = three.map(id => new Raft({ ...config, id }, disks[id - 1]!));
  const applied = three.map((): number[] => []);
  const settle = (...among: number[]): void => {
    for (let raft; (raft = rafts.find(one => one.hasReady()));) {
      const { hardState, entries, messages, committed } = raft.ready();
      const disk = disks[raft.id - 1]!;
      disk.append(entries);
      if (hardState) disk.hardState = hardState;
      for (const entry of committed) if (entry.type === 'normal') applied[raft.id - 1]!.push(...entry.data);
      for (const message of messages)
        if (among.includes(message.from) && among.includes(message.to)) rafts[message.to - 1]!.step(message);
      raft.advance();
    }
  };
  const [one, two, last] = rafts as [lib.Raft, lib.Raft, lib.Raft];
  one.campaign();
  settle(...three);
  one.propose(byte(7));
  settle(1, 2);
  one.propose(byte(8));
  settle();
  return { one, two, last, disks, applied, settle };
}

// ── Whole members, on any engine ────────────────────────────────────────────────────────────────────────────

type AnyDriver = lib.Driver | lib.MultiPaxosDriver | lib.ZabDriver | lib.TendermintDriver | lib.PbftDriver;
type AnyEffect = ReturnType<AnyDriver['pass']>[number];

class Group<Driver extends AnyDriver> extends Network<AnyEffect> {
  constructor(ids: number[], create: (config: lib.DriverConfig, network: Network<AnyEffect>) => Driver) {
    super();
    const config = { random: this.random, tickMs: 100, electionTicks: 10, snapshotEveryEntries: 1000 };
    for (const id of ids) this.members.set(id, create({ ...config, id }, this));
    // A hash with the member's number stands for its signature.
    this.onEffect = (by, effect) => {
      const driver = this.get(by) as lib.PbftDriver;
      const signatureOf = (id: number, bytes: Uint8Array) =>
        new Uint8Array([...hash(byte(id), bytes), ...hash(bytes)]);
      if (effect.type === 'sign') this.run(by, driver.signed(effect.token, signatureOf(by, effect.bytes)));
      if (effect.type !== 'verify') return;
      const areGenuine = effect.claims.every(one =>
        equalBytes(one.signature, signatureOf(one.by, one.bytes)),
      );
      this.run(by, driver.verified(effect.token, areGenuine));
    };
  }
  get(id: number): Driver {
    return this.members.get(id) as Driver;
  }
  pass(ms: number): this {
    this.wait(ms, id => this.get(id).pass(this.nowMs));
    return this;
  }
  put(id: number, key: string, value = id): void {
    this.run(id, this.get(id).request(lib.put(key, byte(value))).effects);
  }
  get leader(): number {
    return [...this.members.keys()].find(id => this.get(id).isLeader) ?? 1;
  }
  /** The keys that this member has applied, in the order of their revisions. */
  order(id: number, keys: string[]): string[] {
    const { machine } = this.get(id);
    return keys
      .filter(key => machine.get(key))
      .sort((a, b) => machine.get(a)!.revision - machine.get(b)!.revision);
  }
}

/** All write at once, and the leader fails. The others go on, with one order that begins as before. */
function keepsOneLog(group: Group<AnyDriver>): void {
  const ids = [...group.members.keys()];
  const keys = [...ids.map(String), 'later'];
  group.pass(4000);
  for (const id of ids) group.put(id, String(id));
  const { leader } = group.pass(4000);
  const before = group.order(leader, keys);
  expect(before).toHaveLength(ids.length);
  group.cut.add(leader);
  const others = ids.filter(id => id !== leader);
  group.put(others[0]!, 'later');
  group.pass(15_000);
  for (const id of others) expect(group.order(id, keys)).toEqual([...before, 'later']);
}

const raftGroup = (Driver: typeof lib.Driver) =>
  new Group(three, (config, { nowMs }) => new Driver(config, lib.foundingLog(three), nowMs));
const tendermintGroup = (Driver: typeof lib.TendermintDriver) =>
  new Group(four, (config, { nowMs }) => new Driver({ ...config, hash }, lib.foundingChain(four), nowMs));

/** A machine with one open session. Returns a function that applies a request of that session. */
function sessionOn(machine: lib.Machine) {
  const apply = (entry: lib.LogEntry) => machine.apply(machine.index + 1, lib.encodeEntry(entry));
  const opened = apply({ type: 'open-session', member: 1, nonce: 1 });
  if (opened.type !== 'opened') throw new Error('no session');
  return (sequence: number, command: lib.Command) =>
    apply({ type: 'request', session: opened.session, sequence, unansweredFrom: 1, command });
}

// ── Atomic commit ───────────────────────────────────────────────────────────────────────────────────────────

/** Member 1 coordinates 2 and 3. `failsAt`: it is cut off when it sends its n-th message. */
function commit(
  AtomicCommit: typeof lib.AtomicCommit,
  { phases = 2 as 2 | 3, no = 0, failsAt = Infinity, uncertaintyMs = 0 },
) {
  const network = new Network<lib.CommitEffect>();
  const now = () => [network.nowMs - uncertaintyMs, network.nowMs + uncertaintyMs] as const;
  const config = {
    clock: network.clock,
    timeoutMs: 500,
    phases,
    ...(uncertaintyMs > 0 && { trueTime: { now } }),
  };
  const members = three.map(id => new AtomicCommit({ ...config, id }));
  for (const id of three) network.members.set(id, members[id - 1]!);
  const aheadMs: number[] = [];
  let sent = 0;
  network.onEffect = (by, effect) => {
    if (effect.type === 'send' && by === 1 && ++sent === failsAt) network.cut.add(1);
    if (effect.type === 'prepare') network.run(by, members[by - 1]!.vote(effect.id, by !== no));
    if (effect.type === 'finish') network.run(by, members[by - 1]!.finished(effect.id));
    if (effect.type === 'decided') aheadMs.push((effect.timestampMs ?? 0) - now()[0]);
  };
  network.run(1, members[0]!.begin(new Map([2, 3].map(id => [id, byte(id)]))).effects);
  network.wait(10_000, id => members[id - 1]!.tick());
  const outcomes = network.all('finish').map(({ outcome }) => outcome);
  return { outcomes, isBlocked: network.all('blocked').length > 0, aheadMs };
}

export const consensusExamples: Examples = {
  'Crash-recovery'(Driver: typeof lib.Driver) {
    const group = raftGroup(Driver).pass(4000);
    group.put(1, 'seat');
    group.pass(1000);
    const config = { random: group.random, tickMs: 100, electionTicks: 10, snapshotEveryEntries: 1000 };
    for (const id of three)
      group.members.set(id, new Driver({ ...config, id }, group.get(id).stored(), group.nowMs));
    group.pass(4000);
    for (const id of three) expect(group.order(id, ['seat'])).toEqual(['seat']);
  },
  'Idempotent requests'(Machine: typeof lib.Machine) {
    const machine = new Machine();
    const request = sessionOn(machine);
    expect(request(1, lib.put('seat', byte(1)))).toEqual(request(1, lib.put('seat', byte(1))));
    expect(machine.revision).toBe(1);
  },
  Byzantine(Driver: typeof lib.TendermintDriver) {
    // Member 4 sends everybody else a corrupted version of each message.
    const group = tendermintGroup(Driver);
    const honest = group.onEffect;
    group.onEffect = (by, effect) => {
      if (by !== 4 || effect.type !== 'send') return honest(by, effect);
      const bytes = effect.bytes.with(-1, effect.bytes.at(-1)! ^ effect.to);
      group.run(effect.to, group.get(effect.to).receive(4, bytes));
      return false;
    };
    for (const id of four) group.put(id, String(id));
    group.pass(15_000);
    const orders = three.map(id => group.order(id, ['1', '2', '3']));
    expect(orders[0]).toHaveLength(3);
    expect(orders).toEqual(three.map(() => orders[0]));
  },
  'Basic Paxos'(Registers: typeof lib.Registers) {
    const network = new Network<lib.RegistersEffect>();
    const members = three.map(
      id => new Registers({ id, members: three, random: network.random }, new lib.MemoryRegisters()),
    );
    for (const id of three) network.members.set(id, members[id - 1]!);
    // Each proposes without the other.
    for (const [id, away] of [
      [1, 3],
      [3, 1],
    ] as const) {
      network.cut.clear();
      network.cut.add(away);
      network.run(
        id,
        members[id - 1]!.ask(1, { type: 'write', key: 'drink', value: byte(id), ifVersion: 0 }),
      );
      network.wait(2000, one => members[one - 1]!.pass(network.nowMs));
    }
    expect(network.all('answered').map(({ outcome }) => outcome)).toMatchObject([
      { written: true },
      { written: false, value: byte(1) },
    ]);
  },
  'Multi-Paxos': (Driver: typeof lib.MultiPaxosDriver) =>
    keepsOneLog(new Group(three, (config, { nowMs }) => new Driver(config, lib.foundingSlots(three), nowMs))),
  Zab: (Driver: typeof lib.ZabDriver) =>
    keepsOneLog(
      new Group(three, (config, { nowMs }) => new Driver(config, lib.foundingHistory(three), nowMs)),
    ),
  Tendermint: (Driver: typeof lib.TendermintDriver) => keepsOneLog(tendermintGroup(Driver)),
  PBFT: (Driver: typeof lib.PbftDriver) =>
    keepsOneLog(
      new Group(
        four,
        (config, { nowMs }) => new Driver({ ...config, hash }, lib.foundingPbftLog(four), nowMs),
      ),
    ),
  'Total-order broadcast': (Driver: typeof lib.Driver) => keepsOneLog(raftGroup(Driver)),
  Raft(Raft: typeof lib.Raft) {
    const { two, settle, applied } = divergedRaft(Raft);
    two.campaign();
    settle(2, 3);
    two.propose(byte(9));
    settle(2, 3);
    expect(applied).toEqual([[7], [7, 9], [7, 9]]);
  },
  'Log matching'(Raft: typeof lib.Raft) {
    const { two, settle, disks } = divergedRaft(Raft);
    two.campaign();
    settle(...three);
    expect(two.isLeader).toBe(true);
    for (const disk of disks) expect(disk.stored().entries).toEqual(disks[1]!.stored().entries);
  },
  'Election restriction'(Raft: typeof lib.Raft) {
    const { two, last, settle } = divergedRaft(Raft);
    const wins = (raft: lib.Raft) => {
      raft.campaign();
      settle(2, 3);
      return raft.isLeader;
    };
    expect([wins(last), wins(two)]).toEqual([false, true]);
  },
  'Leader election'(Raft: typeof lib.Raft) {
    const { one, two, last, settle } = divergedRaft(Raft);
    two.campaign();
    last.campaign();
    expect(two.term).toBe(last.term);
    settle(...three);
    expect([one, two, last].filter(({ isLeader }) => isLeader).length).toBeLessThanOrEqual(1);
  },
  'Leader lease'(Driver: typeof lib.Driver) {
    const create = (config: lib.DriverConfig, { clock, nowMs }: Network<AnyEffect>) =>
      new Driver({ ...config, leaseClock: clock }, lib.foundingLog(three), nowMs);
    const group = new Group(three, create).pass(4000);
    const leader = group.get(group.leader);
    expect(leader.read().effects).toMatchObject([{ type: 'readable' }]);
    group.nowMs += 1000;
    expect(leader.read().effects.map(({ type }) => type)).not.toContain('readable');
  },
  'Fencing token'(FencedResource: typeof lib.FencedResource) {
    const resource = new FencedResource();
    expect([33, 34, 33].map(token => resource.admits(token))).toEqual([true, true, false]);
  },
  TrueTime(IntervalClock: typeof lib.IntervalClock) {
    const clock = new IntervalClock({
      clock: { monotonicMs: () => 0, wallMs: () => 0 },
      sources: 3,
      driftPpm: 0,
    });
    for (const [source, ms] of [1000, 1002, 5000].entries()) clock.request(source)([ms - 4, ms + 4]);
    const [earliest, latest] = clock.now();
    expect([earliest <= 1000, latest >= 1000, latest - earliest < 20]).toEqual([true, true, true]);
  },
  'Commit wait'(AtomicCommit: typeof lib.AtomicCommit) {
    // When the commit is announced, its timestamp is past even at the earliest time that it can be.
    const { outcomes, aheadMs } = commit(AtomicCommit, { uncertaintyMs: 100 });
    expect([outcomes, aheadMs.map(ms => ms < 0 && ms > -100)]).toEqual([['commit', 'commit'], [true]]);
  },
  'Two-phase commit'(AtomicCommit: typeof lib.AtomicCommit) {
    expect(commit(AtomicCommit, {}).outcomes).toEqual(['commit', 'commit']);
    expect(new Set(commit(AtomicCommit, { no: 3 }).outcomes)).toEqual(new Set(['abort']));
    expect(commit(AtomicCommit, { failsAt: 3 })).toMatchObject({ outcomes: [], isBlocked: true });
  },
  'Three-phase commit'(AtomicCommit: typeof lib.AtomicCommit) {
    expect(commit(AtomicCommit, { phases: 3, failsAt: 5 })).toMatchObject({
      outcomes: ['commit', 'commit'],
      isBlocked: false,
    });
  },
  'Key-value watch'(Watch: typeof lib.Watch) {
    const machine = new lib.Machine();
    const request = sessionOn(machine);
    for (const n of three) request(n, lib.put('seat', byte(n)));
    const watch = new Watch({ from: 'seat' }, 2);
    expect([machine.take(watch), machine.take(watch)]).toMatchObject([
      { changes: [{ revision: 2 }, { revision: 3 }] },
      { changes: [] },
    ]);
  },
};
