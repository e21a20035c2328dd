/**
 * One member of a Raft group: the generic driver (../driver/driver.ts), which connects an engine to the replicated
 * state machine, plus what only Raft offers, such as leader leases and leadership transfer.
 */
import { checkType } from '../../base/arguments.ts';
import type { Clock } from '../../base/ports.ts';
import { EngineDriver, type EngineDriverConfig, type EngineKind } from '../driver/driver.ts';
import type { EngineDriverEffect } from '../driver/effects.ts';
import { Machine } from '../machine/machine.ts';
import { nobody, type MemberId } from '../member.ts';
import type { ProposeResult } from '../results.ts';
import type { Configuration, ConfigurationChange } from './configuration.ts';
import { RaftEngine } from './engine.ts';
import type { Entry, Snapshot } from './entry.ts';
import { leaseConfig } from './lease.ts';
import { changeLog, type LogChange } from './log-change.ts';
import { MemoryLogStorage, type StoredLog } from './log-storage.ts';
import type { Status } from './status.ts';

/** The configuration of Raft's `Driver`. */
export interface DriverConfig extends EngineDriverConfig {
  /** See `RaftConfig.priority`. */
  readonly priority?: number;
  /**
   * Turns on leader leases, measured by this clock: the leader reads without a round trip. Set it on
   * all members. A lease lasts two ticks less than half of `electionTicks`, and bears one tick of drift.
   */
  readonly leaseClock?: Clock;
  /** Of all entries that are in flight to one member. */
  readonly inflightBytesMax?: number;
}
/** What Raft's `Driver` asks its host to do. */
export type DriverEffect = EngineDriverEffect<LogChange>;

/**
 * One member of a Raft group, with its replicated store. It does no I/O: each call returns effects,
 * which the caller executes.
 *
 * @group Start here
 * @example
 * ```ts
 * import { Driver, foundingLog, put, type DriverEffect } from 'peerloom/consensus';
 *
 * const random = { below: (n: number) => Math.floor(Math.random() * n) };
 * const config = { random, tickMs: 100, electionTicks: 10, snapshotEveryEntries: 1000 };
 * const members = [1, 2, 3].map(id => new Driver({ ...config, id }, foundingLog([1, 2, 3]), 0));
 * const member = (id: number) => members[id - 1]!;
 *
 * // A real host writes `effect.changes` to its disk before it calls `persisted`.
 * function run(id: number, effects: readonly DriverEffect[]): void {
 *   for (const effect of effects) {
 *     if (effect.type === 'persist') run(id, member(id).persisted(effect.token));
 *     if (effect.type === 'send') run(effect.to, member(effect.to).receive(id, effect.bytes));
 *   }
 * }
 * for (let ms = 0; ms < 5000; ms += 100) for (const one of members) run(one.id, one.pass(ms));
 * run(2, member(2).request(put('seat 12', Uint8Array.of(1))).effects);
 * console.log(member(3).machine.get('seat 12')?.revision); // 1
 * ```
 */
export class Driver extends EngineDriver<LogChange, RaftEngine> {
  constructor(config: DriverConfig, stored: StoredLog, nowMs: number) {
    const lease = config.leaseClock && leaseConfig(config.leaseClock, config.tickMs, config.electionTicks);
    super(config, (host, before) => new RaftEngine({ ...config, lease }, stored, host, before), nowMs);
  }

  get configuration(): Configuration {
    return this.engine.configuration;
  }
  status(): Status {
    return this.engine.raft.status();
  }
  /** What is on disk. */
  stored(): StoredLog {
    return this.engine.stored();
  }
  get term(): number {
    return this.engine.era;
  }
  /** For checkers. */
  logEntries(low: number, high: number): readonly Entry[] {
    return this.engine.raft.logEntries(low, high);
  }

  proposeChange(change: ConfigurationChange): {
    readonly result: ProposeResult;
    readonly effects: readonly DriverEffect[];
  } {
    const result = this.engine.raft.proposeChange(change);
    return { result, effects: this.work() };
  }
  /**
   * Starts an election without waiting for the election timeout. Does nothing on a leader or a learner.
   * With leases, it cannot succeed within an election timeout of hearing a leader or of a restart.
   */
  campaign(): readonly DriverEffect[] {
    this.engine.raft.campaign();
    return this.work();
  }
  /** Hands leadership over if another member can lead: this tab is hidden, or about to freeze. */
  handOver(may: (id: MemberId) => boolean = () => true): readonly DriverEffect[] {
    const { raft } = this.engine;
    if (!raft.isLeader) return [];
    const { progress, configuration } = raft.status();
    // Each check of the quorum clears `recentlyActive`, so until the next answer it says nothing.
    const isAnyActive = configuration.incoming.some(id => id !== this.id && progress.get(id)?.recentlyActive);
    let [best, matchIndex] = [nobody, -1];
    for (const [id, member] of progress) {
      const votes = configuration.incoming.includes(id) && id !== this.id && may(id);
      if (votes && (member.recentlyActive || !isAnyActive) && member.matchIndex > matchIndex)
        [best, matchIndex] = [id, member.matchIndex];
    }
    if (best !== nobody) raft.transferLeadership(best);
    return this.work();
  }
  /** Election timeouts last this many times as long from now on, for members that are slow. Heartbeats keep their pace. */
  setSlowness(factor: number): void {
    this.engine.raft.setSlowness(factor);
  }
  setPriority(priority: number | undefined): void {
    this.engine.raft.setPriority(priority);
  }
}

/** The store of a group's first voters: all begin with the same entry, and nobody has voted. */
export function foundingLog(voters: readonly MemberId[], machine = new Machine()): StoredLog {
  for (const voter of voters) checkType('a voter', voter, 'number');
  machine.apply(1, new Uint8Array(0));
  const incoming = [...voters].sort((a, b) => a - b);
  const configuration = { incoming, outgoing: [], learners: [], learnersNext: [], autoLeave: false };
  const snapshot: Snapshot = { index: 1, term: 1, configuration, data: machine.snapshot() };
  const log = new MemoryLogStorage();
  log.applySnapshot(snapshot);
  return log.stored();
}
/** The store of a joining member: the leader sends it everything. */
export const emptyLog = (): StoredLog => new MemoryLogStorage().stored();
/**
 * The store of a member that joins with the log of another one. It takes everything that was agreed
 * on, but none of the other's votes.
 */
export function inheritedLog(log: StoredLog): StoredLog {
  return { ...log, hardState: { ...log.hardState, votedFor: nobody } };
}

/** Raft's driver and storage, for code that works with any engine. */
export const raft: EngineKind<LogChange, MemoryLogStorage, Driver> = {
  founded: voters => MemoryLogStorage.restored(foundingLog(voters)),
  empty: () => new MemoryLogStorage(),
  inherited: disk => MemoryLogStorage.restored(inheritedLog(disk.stored())),
  write: changeLog,
  run: (config, disk, nowMs) => new Driver(config, disk.stored(), nowMs),
};
