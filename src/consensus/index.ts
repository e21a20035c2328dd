/**
 * The library `peerloom/consensus`: a group that agrees on one log, and what stands on it: a
 * replicated store with its past, locks with fencing tokens, bookings. Begin with README.md beside
 * this file. Code in this repository imports the defining modules, and never this file.
 */
export { Driver, emptyLog, foundingLog } from './raft/driver.ts';
export type { DriverConfig, DriverEffect } from './raft/driver.ts';
export type { Outcome } from './driver/effects.ts';
export { changeLog } from './raft/log-change.ts';
export type { LogChange } from './raft/log-change.ts';
export { MemoryLogStorage } from './raft/log-storage.ts';
export type { LogStorage, StoredLog } from './raft/log-storage.ts';

export { emptyHistory, foundingHistory, zab, ZabDriver } from './zab/driver.ts';
export type { ZabDriverEffect } from './zab/driver.ts';
export { changeHistory, History } from './zab/history.ts';
export type { HistoryChange, StoredHistory } from './zab/history.ts';

export { Registers } from './caspaxos/registers.ts';
export type { RegistersConfig, RegistersEffect } from './caspaxos/registers.ts';
export type { RegisterAsk, RegisterOutcome } from './caspaxos/asking.ts';
export { MemoryRegisters } from './caspaxos/storage.ts';
export type { RegisterChange, StoredRegisters } from './caspaxos/storage.ts';

export { foundingChain, joiningChain, tendermint, TendermintDriver } from './tendermint/driver.ts';
export type { TendermintDriverConfig, TendermintDriverEffect } from './tendermint/driver.ts';
export { changeChain, MemoryChain } from './tendermint/chain.ts';
export type { BftOptions, Decision } from './bft/decisions.ts';
export type { ChainChange, StoredChain } from './tendermint/chain.ts';
export type { Claim } from './bft/outside.ts';
export type { SignedVote } from './tendermint/messages.ts';
export { believe } from './tendermint/late-joiner.ts';
export type { Belief, Certificate, Trusted } from './tendermint/late-joiner.ts';

export { foundingPbftLog, pbft, PbftDriver } from './pbft/driver.ts';
export type { PbftDriverEffect } from './pbft/driver.ts';
export { changePbftLog, PbftLog } from './pbft/log.ts';
export type { PbftChange, StoredPbftLog } from './pbft/log.ts';
export type { PbftVote } from './pbft/messages.ts';
export type { BftDriverConfig } from './bft/driver.ts';

export { AtomicCommit } from './commit/atomic-commit.ts';
export type { CommitStatus } from './commit/atomic-commit.ts';
export type { CommitConfig } from './commit/config.ts';
export { changeCommits } from './commit/journal.ts';
export type { CommitChange, CommitEffect, CommitRecord } from './commit/journal.ts';
export type { CommitOutcome, TransactionId } from './commit/messages.ts';
export { IntervalClock } from '../clocks/interval-clock.ts';
export type { IntervalClockConfig, TimeInterval } from '../clocks/interval-clock.ts';

export { Machine } from './machine/machine.ts';
export type { Applied } from './machine/machine.ts';
export { Watch } from './machine/watch.ts';
export type { Watched } from './machine/watch.ts';
export type { RangeRead } from './machine/revisions.ts';
export { FencedResource, HeldLease } from './machine/held-lease.ts';
export type { LeaseBounds } from './machine/held-lease.ts';
export { compareAndSet, put, remove, transaction } from './machine/commands.ts';
export type {
  Command,
  Comparison,
  Fence,
  KeyRange,
  LogEntry,
  Operation,
  Result,
  Transaction,
  Version,
  WishState,
} from './machine/commands.ts';
export { decodeEntry, encodeEntry } from './machine/entries-codec.ts';

export { Raft } from './raft/raft.ts';
export type { RaftConfig } from './raft/config.ts';
export type { ApplyWork, PersistWork, Ready, SoftState } from './raft/ready.ts';
export type { ProposeResult, StepResult } from './results.ts';
export type { MemberStatus, Status } from './raft/status.ts';
export type { ReadState } from './raft/state.ts';
export { decodeMessage, encodeMessage } from './raft/codec.ts';
export type { Message } from './raft/messages.ts';
export { changeConfiguration, membersOf } from './raft/configuration.ts';
export type { Configuration, ConfigurationChange, MemberChange } from './raft/configuration.ts';
export type { MemberId } from './member.ts';

export { emptySlots, foundingSlots, multiPaxos, MultiPaxosDriver } from './multi-paxos/driver.ts';
export type { MultiPaxosDriverEffect } from './multi-paxos/driver.ts';
export { changeSlots, MemorySlots } from './multi-paxos/slots.ts';
export type { SlotChange, StoredSlots } from './multi-paxos/slots.ts';
export type { Ballot } from './multi-paxos/ballot.ts';
export type { Members } from './multi-paxos/members.ts';

export { raft } from './raft/driver.ts';
export type { EngineDriverConfig, EngineKind } from './driver/driver.ts';
export type { EngineDriverEffect } from './driver/effects.ts';
export type { Engine, EngineHost } from './engine.ts';
export type { Entry, EntryId, HardState, Proposal, Snapshot } from './raft/entry.ts';
export type { Clock, Random } from '../base/ports.ts';
