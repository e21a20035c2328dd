/**
 * A member's write-ahead log, and the one rule that makes recovery work: an effect leaves only when
 * every record written before it is on disk. The protocols write, then send, and never wait.
 */
import type { MemberId } from '../member.ts';
import {
  encodeCommitMessage,
  type CommitMessage,
  type CommitOutcome,
  type TransactionId,
  type Work,
} from './messages.ts';

export interface Decision {
  readonly outcome: CommitOutcome;
  /** The timestamp of a commit whose coordinator has an interval clock. */
  readonly timestampMs: number | undefined;
}

/**
 * Plain data: it survives `structuredClone`, so IndexedDB stores it as it is.
 * Pinned: stored by field name.
 */
export type CommitRecord =
  /** Coordinator: sequence numbers below `next` may have been used. */
  | { readonly type: 'sequence'; readonly next: number }
  /** Coordinator. Presumed abort: a transaction without such a record has aborted. */
  | {
      readonly type: 'coordinated';
      readonly id: TransactionId;
      readonly state: 'precommitted' | 'committed';
      readonly participants: readonly MemberId[];
      readonly timestampMs: number | undefined;
    }
  | ParticipantRecord
  /** Participant: this coordinator's transactions below `sequence` are over. */
  | { readonly type: 'horizon'; readonly coordinator: MemberId; readonly sequence: number };

export interface ParticipantRecord {
  readonly type: 'participated';
  readonly id: TransactionId;
  /** Kept from the yes vote until the application has carried out the decision. */
  readonly work: Work | undefined;
  readonly decision: Decision | undefined;
}

/** Stores `record` under `key`, or deletes the key. Pinned: stored by field name. */
export interface CommitChange {
  readonly key: string;
  readonly record: CommitRecord | undefined;
}
/** Applies a persisted change to commit records in memory. */
export function changeCommits(disk: Map<string, CommitRecord>, { key, record }: CommitChange): void {
  if (record === undefined) disk.delete(key);
  else disk.set(key, record);
}

/** What `AtomicCommit` asks its host to do. */
export type CommitEffect =
  | { readonly type: 'send'; readonly to: MemberId; readonly bytes: Uint8Array }
  /** Write these atomically, then call `persisted(token)`. There is one such write at a time. */
  | { readonly type: 'persist'; readonly token: number; readonly changes: readonly CommitChange[] }
  /** Participant: check the work, lock what it needs, and call `vote`. */
  | { readonly type: 'prepare'; readonly id: TransactionId; readonly payload: Uint8Array }
  /**
   * Participant: carry out the decision, release the locks, and call `finished`. Until then it is
   * repeated after each restart, so the application must make it idempotent.
   */
  | ({ readonly type: 'finish'; readonly id: TransactionId; readonly payload: Uint8Array } & Decision)
  /** Participant: it voted yes, and must keep its locks until it hears from these members. */
  | { readonly type: 'blocked'; readonly id: TransactionId; readonly waitingFor: readonly MemberId[] }
  /** Participant, three phases: it has aborted what `by` has committed. Only a person can repair this. */
  | { readonly type: 'split'; readonly id: TransactionId; readonly by: MemberId }
  /** Coordinator: the outcome, for the client. A restart may repeat a commit, and may omit an abort. */
  | ({ readonly type: 'decided'; readonly id: TransactionId } & Decision)
  /** A message was malformed, or came from a member that has no part in its transaction. */
  | { readonly type: 'refused'; readonly from: MemberId; readonly reason: string };

export class Journal {
  #ready: CommitEffect[] = [];
  /** The write in progress, and the effects that wait for it. */
  #writing: { readonly token: number; readonly held: CommitEffect[] } | undefined = undefined;
  /** The next write, which gathers changes meanwhile (group commit). */
  #next: { readonly changes: CommitChange[]; readonly held: CommitEffect[] } | undefined = undefined;
  #tokens = 0;

  write(key: string, record: CommitRecord | undefined): void {
    (this.#next ??= { changes: [], held: [] }).changes.push({ key, record });
  }
  emit(effect: CommitEffect): void {
    (this.#next?.held ?? this.#writing?.held ?? this.#ready).push(effect);
  }
  send(to: Iterable<MemberId>, message: CommitMessage): void {
    const bytes = encodeCommitMessage(message);
    for (const member of to) this.emit({ type: 'send', to: member, bytes });
  }
  persisted(token: number): void {
    if (token !== this.#writing?.token)
      throw new RangeError(`No write with the token ${token} is in progress.`);
    this.#ready = this.#ready.concat(this.#writing.held);
    this.#writing = undefined;
  }
  /** The effects of one input. */
  take(): readonly CommitEffect[] {
    if (this.#writing === undefined && this.#next !== undefined) {
      this.#writing = { token: ++this.#tokens, held: this.#next.held };
      this.#ready.push({ type: 'persist', token: this.#tokens, changes: this.#next.changes });
      this.#next = undefined;
    }
    return this.#ready.splice(0);
  }
}
