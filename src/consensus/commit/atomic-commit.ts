/**
 * Atomic commit: several members all carry out a transaction, or none does. Two-phase commit (Gray
 * and Lamport 2006, section 3) is always safe, and blocks while its coordinator is down. Three-phase
 * commit (Skeen 1981) survives that, and can decide both ways under a partition. Rules: SPEC.md.
 *
 * One member can coordinate some transactions and take part in others. Every input returns effects.
 */
import { commandBytesMax, raftMembersMax } from '../../base/limits.ts';
import type { MemberId } from '../member.ts';
import type { CommitConfig } from './config.ts';
import { Coordinator, type CoordinatorState } from './coordinator.ts';
import { Journal, type CommitEffect, type CommitRecord } from './journal.ts';
import { coordinatorOf, decodeCommitMessage, type TransactionId } from './messages.ts';
import { Participant, type ParticipantState } from './participant.ts';

/** The state of a transaction at one member, and whom it waits for. */
export interface CommitStatus {
  readonly state: CoordinatorState | ParticipantState;
  /** For a coordinator, whose answer is missing. For a participant, who blocks it. */
  readonly waitingFor: readonly MemberId[];
}

/** One member of two-phase or three-phase commit, as coordinator and participant. */
export class AtomicCommit {
  readonly #id: MemberId;
  readonly #journal = new Journal();
  readonly #coordinator: Coordinator;
  readonly #participant: Participant;

  /** `stored`: the records on this member's disk. Call `tick()` once to start their recovery. */
  constructor(config: CommitConfig, stored: Iterable<CommitRecord> = []) {
    checkMember(config.id);
    if (!(config.timeoutMs > 0)) throw new RangeError(`timeoutMs must be above 0; got ${config.timeoutMs}.`);
    const phases: number = config.phases ?? 2;
    if (phases !== 2 && phases !== 3) throw new RangeError(`phases must be 2 or 3; got ${phases}.`);
    if (config.commitWait === true && config.trueTime === undefined)
      throw new TypeError('commitWait needs an IntervalClock as trueTime.');
    if (!((config.uncertaintyMsMax ?? 1) > 0))
      throw new RangeError(`uncertaintyMsMax must be above 0; got ${config.uncertaintyMsMax}.`);
    const records = [...stored];
    this.#id = config.id;
    this.#coordinator = new Coordinator(config, this.#journal, records);
    this.#participant = new Participant(config, this.#journal, records);
  }

  /** When `tick()` is next due, on the monotonic clock. `Infinity` while nothing is open. */
  get nextTickMs(): number {
    return Math.min(this.#coordinator.nextTickMs, this.#participant.nextTickMs);
  }
  /** Work that this member has promised and not finished. After a restart, lock it again first. */
  get unfinished(): ReadonlyMap<TransactionId, Uint8Array> {
    return this.#participant.unfinished;
  }
  /** Undefined if this member has never heard of the transaction, or has forgotten it. */
  status(id: TransactionId): CommitStatus | undefined {
    return this.#roleIn(id).status(id);
  }

  /** Starts a transaction with this member as coordinator. `work` has each participant's payload. */
  begin(work: ReadonlyMap<MemberId, Uint8Array>): { id: TransactionId; effects: readonly CommitEffect[] } {
    if (work.size === 0 || work.size > raftMembersMax)
      throw new RangeError(`A transaction has 1 to ${raftMembersMax} participants; got ${work.size}.`);
    if (work.has(this.#id))
      throw new RangeError('A coordinator cannot take part in its own transaction; give each role an id.');
    for (const [member, { length }] of work) {
      checkMember(member);
      if (length > commandBytesMax)
        throw new RangeError(`A payload has at most ${commandBytesMax} bytes; got ${length}.`);
    }
    return { id: this.#coordinator.begin(new Map(work)), effects: this.#journal.take() };
  }
  receive(from: MemberId, bytes: Uint8Array): readonly CommitEffect[] {
    const message = decodeCommitMessage(bytes);
    if (!message.ok) this.#journal.emit({ type: 'refused', from, reason: message.reason });
    else if (!this.#roleIn(message.value.id).receive(from, message.value))
      this.#journal.emit({ type: 'refused', from, reason: `no part in transaction ${message.value.id}` });
    return this.#journal.take();
  }
  /** Answers a `prepare` effect. A yes is a promise to commit if told to, even after a crash. */
  vote(id: TransactionId, yes: boolean): readonly CommitEffect[] {
    this.#participant.vote(id, yes);
    return this.#journal.take();
  }
  /** Answers a `finish` effect, once the application's own change is durable. */
  finished(id: TransactionId): readonly CommitEffect[] {
    this.#participant.finished(id);
    return this.#journal.take();
  }
  persisted(token: number): readonly CommitEffect[] {
    this.#journal.persisted(token);
    return this.#journal.take();
  }
  tick(): readonly CommitEffect[] {
    this.#coordinator.tick();
    this.#participant.tick();
    return this.#journal.take();
  }

  #roleIn(id: TransactionId): Coordinator | Participant {
    return coordinatorOf(id) === this.#id ? this.#coordinator : this.#participant;
  }
}

function checkMember(id: MemberId): void {
  if (!Number.isSafeInteger(id) || id < 1)
    throw new RangeError(`A member id is a whole number above 0; got ${id}.`);
}
