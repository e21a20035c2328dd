/**
 * The coordinator: collects votes, makes the decision durable, and repeats a commit until every participant
 * has acknowledged it. It logs nothing for an abort (presumed abort; Mohan, Lindsay and Obermarck 1986), so
 * whoever asks about a transaction that it does not know gets "abort".
 */
import type { MemberId } from '../member.ts';
import type { CommitConfig } from './config.ts';
import type { CommitRecord, Journal } from './journal.ts';
import { sequenceOf, type CommitMessage, type TransactionId } from './messages.ts';

/** `commit-wait`: all voted yes, and the timestamp has not certainly passed yet. */
export type CoordinatorState = 'voting' | 'commit-wait' | 'precommitted' | 'recovered' | 'committed';

interface Transaction {
  readonly id: TransactionId;
  readonly participants: readonly MemberId[];
  readonly payloads: ReadonlyMap<MemberId, Uint8Array>;
  state: CoordinatorState;
  /** Who has not answered the message of this state. */
  waitingFor: Set<MemberId>;
  timestampMs: number | undefined;
  deadlineMs: number;
  timeouts: number;
  /** When commit wait ends in an abort, whatever the interval clock says. */
  giveUpMs?: number;
}

/** One write reserves this many sequence numbers. */
const sequenceBlock = 1024;
/** A missing vote, or a clock without bounds, aborts the transaction at this timeout. */
const timeoutsMax = 3;

export class Coordinator {
  readonly #config: CommitConfig;
  readonly #journal: Journal;
  readonly #open = new Map<TransactionId, Transaction>();
  #next = 1;
  #reserved = 1;

  constructor(config: CommitConfig, journal: Journal, stored: readonly CommitRecord[]) {
    this.#config = config;
    this.#journal = journal;
    for (const record of stored) {
      if (record.type === 'sequence') this.#next = this.#reserved = record.next;
      if (record.type !== 'coordinated') continue;
      const { id, participants, timestampMs } = record;
      const transaction = this.#add(id, participants, new Map());
      transaction.timestampMs = timestampMs;
      if (record.state === 'committed') journal.emit({ type: 'decided', id, outcome: 'commit', timestampMs });
      // After a precommit the participants may have decided either way without us.
      this.#enter(transaction, record.state === 'committed' ? 'committed' : 'recovered');
    }
  }

  get nextTickMs(): number {
    let next = Infinity;
    for (const { deadlineMs } of this.#open.values()) next = Math.min(next, deadlineMs);
    return next;
  }
  status(id: TransactionId): { state: CoordinatorState; waitingFor: readonly MemberId[] } | undefined {
    const transaction = this.#open.get(id);
    return transaction && { state: transaction.state, waitingFor: [...transaction.waitingFor] };
  }

  begin(payloads: ReadonlyMap<MemberId, Uint8Array>): TransactionId {
    if (this.#next === this.#reserved) {
      this.#reserved += sequenceBlock;
      this.#journal.write('sequence', { type: 'sequence', next: this.#reserved });
    }
    const id: TransactionId = `${this.#config.id}.${this.#next++}`;
    const participants = [...payloads.keys()].sort((a, b) => a - b);
    this.#enter(this.#add(id, participants, payloads), 'voting');
    return id;
  }

  /** Returns false if `from` has no part in the transaction. */
  receive(from: MemberId, message: CommitMessage): boolean {
    const { id } = message;
    const transaction = this.#open.get(id);
    if (transaction === undefined) {
      if (message.type === 'query') this.#sendAbort([from], id);
      return true;
    }
    if (!transaction.participants.includes(from)) return false;
    const { state, timestampMs } = transaction;
    if (message.type === 'query') {
      this.#journal.send(
        [from],
        state === 'committed'
          ? { type: 'decision', id, outcome: 'commit', timestampMs }
          : { type: 'undecided', id, recovered: state === 'recovered' },
      );
    } else if (message.type === 'vote' && state === 'voting') {
      if (!message.yes) this.#abort(transaction);
      else if (answered(transaction, from)) this.#stamp(transaction);
    } else if (message.type === 'pre-ack' && state === 'precommitted') {
      if (answered(transaction, from)) this.#log(transaction, 'committed');
    } else if (message.type === 'decision' && (state === 'precommitted' || state === 'recovered')) {
      if (message.outcome === 'commit') this.#log(transaction, 'committed');
      else this.#abort(transaction);
    } else if (message.type === 'ack' && state === 'committed') {
      if (answered(transaction, from)) this.#forget(transaction);
    }
    return true;
  }

  tick(): void {
    const nowMs = this.#config.clock.monotonicMs();
    for (const transaction of this.#open.values()) {
      if (nowMs < transaction.deadlineMs) continue;
      const { state } = transaction;
      if (state === 'commit-wait') this.#stamp(transaction);
      // Three-phase commit takes a silent participant for dead: it will ask when it is back.
      else if (state === 'precommitted') this.#log(transaction, 'committed');
      else if (state === 'voting' && ++transaction.timeouts >= timeoutsMax) this.#abort(transaction);
      else this.#request(transaction);
    }
  }

  #add(id: TransactionId, participants: readonly MemberId[], payloads: Transaction['payloads']): Transaction {
    const transaction: Transaction = {
      id,
      participants,
      payloads,
      state: 'voting',
      waitingFor: new Set(),
      timestampMs: undefined,
      deadlineMs: 0,
      timeouts: 0,
    };
    this.#open.set(id, transaction);
    return transaction;
  }
  #enter(transaction: Transaction, state: CoordinatorState): void {
    transaction.state = state;
    transaction.waitingFor = new Set(transaction.participants);
    this.#request(transaction);
  }
  /** Sends the message of the current state to those who have not answered it. */
  #request(transaction: Transaction): void {
    const { id, state, participants, waitingFor, timestampMs } = transaction;
    const { clock, timeoutMs, phases = 2 } = this.#config;
    transaction.deadlineMs = clock.monotonicMs() + timeoutMs;
    if (state === 'precommitted') this.#journal.send(waitingFor, { type: 'precommit', id, timestampMs });
    else if (state === 'recovered') this.#journal.send(waitingFor, { type: 'query', id });
    else if (state === 'committed')
      this.#journal.send(waitingFor, { type: 'decision', id, outcome: 'commit', timestampMs });
    else {
      let horizon = sequenceOf(id);
      for (const open of this.#open.keys()) horizon = Math.min(horizon, sequenceOf(open));
      for (const [to, payload] of transaction.payloads)
        if (waitingFor.has(to))
          this.#journal.send([to], { type: 'prepare', id, horizon, phases, participants, payload });
    }
  }

  /**
   * All have voted yes. Commit wait (Corbett et al. 2012, section 4.1.2) comes before the first log
   * record, so a crash during the wait is an ordinary presumed abort.
   */
  #stamp(transaction: Transaction): void {
    const {
      clock,
      timeoutMs,
      trueTime,
      commitWait = true,
      phases = 2,
      uncertaintyMsMax = 5000,
    } = this.#config;
    if (trueTime !== undefined) {
      const [earliest, latest] = trueTime.now();
      const isUsable = latest < Infinity && (!commitWait || latest - earliest <= uncertaintyMsMax);
      if (isUsable) transaction.timestampMs ??= Math.ceil(latest);
      const { timestampMs } = transaction;
      if (timestampMs === undefined || (commitWait && earliest <= timestampMs)) {
        const nowMs = clock.monotonicMs();
        transaction.giveUpMs ??= nowMs + timeoutsMax * timeoutMs + uncertaintyMsMax;
        if (
          nowMs >= transaction.giveUpMs ||
          (timestampMs === undefined && ++transaction.timeouts >= timeoutsMax)
        ) {
          this.#abort(transaction);
          return;
        }
        const leftMs = Math.floor((timestampMs ?? Infinity) - earliest) + 1;
        transaction.state = 'commit-wait';
        transaction.deadlineMs = nowMs + Math.min(leftMs, timeoutMs);
        return;
      }
    }
    this.#log(transaction, phases === 3 ? 'precommitted' : 'committed');
  }
  #log(transaction: Transaction, state: 'precommitted' | 'committed'): void {
    const { id, participants, timestampMs } = transaction;
    this.#journal.write(id, { type: 'coordinated', id, state, participants, timestampMs });
    if (state === 'committed') this.#journal.emit({ type: 'decided', id, outcome: 'commit', timestampMs });
    this.#enter(transaction, state);
  }
  #abort(transaction: Transaction): void {
    const { id, participants } = transaction;
    this.#forget(transaction);
    this.#journal.emit({ type: 'decided', id, outcome: 'abort', timestampMs: undefined });
    this.#sendAbort(participants, id);
  }
  #sendAbort(to: readonly MemberId[], id: TransactionId): void {
    this.#journal.send(to, { type: 'decision', id, outcome: 'abort', timestampMs: undefined });
  }
  #forget({ id, state }: Transaction): void {
    this.#open.delete(id);
    if (state !== 'voting' && state !== 'commit-wait') this.#journal.write(id, undefined);
  }
}

/** Counts an answer, and returns whether all have answered. */
function answered({ waitingFor }: Transaction, from: MemberId): boolean {
  waitingFor.delete(from);
  return waitingFor.size === 0;
}
