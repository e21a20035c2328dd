/** A member of a Multi-Paxos group: the driver that all engines share, plus changes of the voters. */
import { checkType } from '../../base/arguments.ts';
import { assert } from '../../base/assert.ts';
import { EngineDriver, type EngineDriverConfig, type EngineKind } from '../driver/driver.ts';
import type { EngineDriverEffect } from '../driver/effects.ts';
import { Machine } from '../machine/machine.ts';
import type { MemberId } from '../member.ts';
import type { ProposeResult } from '../results.ts';
import type { Ballot } from './ballot.ts';
import { MultiPaxosEngine } from './engine.ts';
import type { Members } from './members.ts';
import { changeSlots, MemorySlots, type Accepted, type SlotChange, type StoredSlots } from './slots.ts';

/** What `MultiPaxosDriver` asks its host to do. */
export type MultiPaxosDriverEffect = EngineDriverEffect<SlotChange>;

/** Runs the replicated state machine on Multi-Paxos. */
export class MultiPaxosDriver extends EngineDriver<SlotChange, MultiPaxosEngine> {
  constructor(config: EngineDriverConfig, stored: StoredSlots, nowMs: number) {
    super(config, (host, before) => new MultiPaxosEngine(config, stored, host, before), nowMs);
  }

  /** The voters of the slots after the last that it knows to be decided. */
  get members(): Members {
    return this.engine.paxos.learner.members;
  }
  /** The highest ballot that it has seen. */
  get ballot(): Ballot {
    return this.engine.paxos.ballot;
  }
  get decidedTo(): number {
    return this.engine.slots.decidedTo;
  }
  /** For checkers: what it has accepted there, unless that is compacted. */
  accepted(slot: number): Accepted | undefined {
    return this.engine.slots.at(slot);
  }

  /**
   * Proposes voters, who take over a window of w slots after this change is decided. A leader takes one
   * change at a time.
   */
  changeVoters(voters: readonly MemberId[]): {
    readonly result: ProposeResult;
    readonly effects: readonly MultiPaxosDriverEffect[];
  } {
    assert(voters.length > 0, 'somebody votes');
    const result = this.engine.changeVoters(voters);
    return { result, effects: this.work() };
  }
}

/** The default w: how many slots may be in flight at once. */
const windowDefault = 1024;

/** The store of a group's first voters: they begin with the same state, and nothing is promised. */
export function foundingSlots(voters: readonly MemberId[], window: number = windowDefault): StoredSlots {
  for (const voter of voters) checkType('a voter', voter, 'number');
  assert(window > 0 && voters.length > 0, 'somebody votes, and some slot may be sent out');
  const machine = new Machine();
  machine.apply(1, new Uint8Array(0));
  const ids = [...new Set(voters)].sort((a, b) => a - b);
  const slots = new MemorySlots();
  slots.keep({ index: 1, members: { window, voters: [{ from: 2, ids }] }, data: machine.snapshot() }, 1);
  return slots.stored();
}
/** The store of a member that joins: the leader sends it everything. */
export const emptySlots = (): StoredSlots => new MemorySlots().stored();

/** `window`: w. It is the same for all members, and never changes. */
export const multiPaxos = (window?: number): EngineKind<SlotChange, MemorySlots, MultiPaxosDriver> => ({
  founded: voters => MemorySlots.restored(foundingSlots(voters, window)),
  empty: () => new MemorySlots(),
  // A member that inherits another's disk keeps the accepted values: a leader did propose them, no matter who
  // accepted them.
  inherited: disk => MemorySlots.restored(disk.stored()),
  write: changeSlots,
  run: (config, disk, nowMs) => new MultiPaxosDriver(config, disk.stored(), nowMs),
});
