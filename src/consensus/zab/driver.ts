/** A member of a Zab group: the driver that all engines share, plus changes of the voters. */
import { checkType } from '../../base/arguments.ts';
import { assert } from '../../base/assert.ts';
import { EngineDriver, type EngineDriverConfig, type EngineKind } from '../driver/driver.ts';
import type { EngineDriverEffect } from '../driver/effects.ts';
import { Machine } from '../machine/machine.ts';
import type { MemberId } from '../member.ts';
import type { ProposeResult } from '../results.ts';
import { ZabEngine } from './engine.ts';
import { changeHistory, History, type HistoryChange, type StoredHistory } from './history.ts';
import type { Server } from './server.ts';

/** What `ZabDriver` asks its host to do. */
export type ZabDriverEffect = EngineDriverEffect<HistoryChange>;

/** Runs the replicated state machine on Zab. */
export class ZabDriver extends EngineDriver<HistoryChange, ZabEngine> {
  constructor(config: EngineDriverConfig, stored: StoredHistory, nowMs: number) {
    super(config, (host, before) => new ZabEngine(config, stored, host, before), nowMs);
  }
  /** For inspection only. */
  get server(): Server {
    return this.engine.peer.server;
  }

  /** These vote as soon as that is committed. A leader takes one change at a time. */
  changeVoters(voters: readonly MemberId[]): {
    readonly result: ProposeResult;
    readonly effects: readonly ZabDriverEffect[];
  } {
    for (const voter of voters) checkType('a voter', voter, 'number');
    assert(voters.length > 0, 'somebody votes');
    const result = this.engine.changeVoters(voters);
    return { result, effects: this.work() };
  }
}

/** The store of a group's first voters: they begin with the same state, and no epoch. */
export function foundingHistory(voters: readonly MemberId[]): StoredHistory {
  for (const voter of voters) checkType('a voter', voter, 'number');
  assert(voters.length > 0, 'somebody votes');
  const machine = new Machine();
  machine.apply(1, new Uint8Array(0));
  const ids = [...new Set(voters)].sort((a, b) => a - b);
  const founded = { index: 1, zxid: { epoch: 0, counter: 1 }, voters: ids, data: machine.snapshot() };
  const history = new History();
  history.change({ restored: founded, entries: [] });
  return history.stored();
}
/** The store of a member that joins: the leader sends it everything. */
export const emptyHistory = (): StoredHistory => new History().stored();

/** Zab's driver and storage, for code that works with any engine. */
export const zab: EngineKind<HistoryChange, History, ZabDriver> = {
  founded: voters => History.restored(foundingHistory(voters)),
  empty: () => new History(),
  // A member that inherits another's disk keeps both epochs. They say whose log it is, and an epoch that was
  // accepted before does not count towards a leader's quorum.
  inherited: history => History.restored(history.stored()),
  write: changeHistory,
  run: (config, disk, nowMs) => new ZabDriver(config, disk.stored(), nowMs),
};
