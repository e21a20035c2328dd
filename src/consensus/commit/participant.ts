/**
 * The participant: logs its vote before sending it, and the decision before acting on it. It remembers
 * finished transactions until their coordinator reports that it is done with them (its horizon), so a
 * duplicate or late `prepare` never starts one again.
 */
import type { MemberId } from '../member.ts';
import type { CommitConfig } from './config.ts';
import { InDoubt } from './in-doubt.ts';
import type { CommitRecord, Decision, Journal, ParticipantRecord } from './journal.ts';
import { coordinatorOf, sequenceOf, type CommitMessage, type TransactionId, type Work } from './messages.ts';

export type ParticipantState = 'working' | 'prepared' | 'precommitted' | 'committed' | 'aborted';

const abort: Decision = { outcome: 'abort', timestampMs: undefined };

export class Participant {
  readonly #config: CommitConfig;
  readonly #journal: Journal;
  /** The application has been asked and has not voted. A restart forgets these. */
  readonly #working = new Map<TransactionId, Work>();
  readonly #records = new Map<TransactionId, ParticipantRecord>();
  readonly #inDoubt = new Map<TransactionId, InDoubt>();
  readonly #horizons = new Map<MemberId, number>();

  constructor(config: CommitConfig, journal: Journal, stored: readonly CommitRecord[]) {
    this.#config = config;
    this.#journal = journal;
    for (const record of stored) {
      if (record.type === 'horizon') this.#horizons.set(record.coordinator, record.sequence);
      if (record.type !== 'participated') continue;
      const { id, work, decision } = record;
      this.#records.set(id, record);
      if (work === undefined) continue;
      if (decision === undefined) this.#inDoubt.set(id, new InDoubt(id, work, config, journal, true));
      else journal.emit({ type: 'finish', id, payload: work.payload, ...decision });
    }
  }

  get nextTickMs(): number {
    let next = Infinity;
    for (const { deadlineMs } of this.#inDoubt.values()) next = Math.min(next, deadlineMs);
    return next;
  }
  get unfinished(): ReadonlyMap<TransactionId, Uint8Array> {
    return new Map([...this.#records].flatMap(([id, { work }]) => (work ? [[id, work.payload]] : [])));
  }
  status(id: TransactionId): { state: ParticipantState; waitingFor: readonly MemberId[] } | undefined {
    const [inDoubt, decision] = [this.#inDoubt.get(id), this.#records.get(id)?.decision];
    if (inDoubt)
      return { state: inDoubt.precommit ? 'precommitted' : 'prepared', waitingFor: inDoubt.waitingFor };
    if (decision) return { state: decision.outcome === 'commit' ? 'committed' : 'aborted', waitingFor: [] };
    return this.#working.has(id) ? { state: 'working', waitingFor: [] } : undefined;
  }

  /** Returns false if `from` has no part in the transaction. */
  receive(from: MemberId, message: CommitMessage): boolean {
    const { id } = message;
    const record = this.#records.get(id);
    if (message.type === 'prepare') {
      if (from !== coordinatorOf(id) || !message.participants.includes(this.#config.id)) return false;
      this.#onPrepare(message);
    } else if (record?.decision !== undefined) {
      this.#answerDecided(from, message, record.decision);
    } else if (record?.work !== undefined) {
      if (from !== coordinatorOf(id) && !record.work.participants.includes(from)) return false;
      if (message.type !== 'decision')
        this.#decideAsBackup(id, this.#inDoubt.get(id)?.receive(from, message));
      else {
        this.#decide(id, { outcome: message.outcome, timestampMs: message.timestampMs });
        if (message.outcome === 'commit') this.#journal.send([coordinatorOf(id)], { type: 'ack', id });
      }
    } else if (message.type === 'decision' && from === coordinatorOf(id)) {
      // A commit that we have forgotten is one that we acknowledged before.
      if (message.outcome === 'commit') this.#journal.send([from], { type: 'ack', id });
      else if (this.#working.has(id) || !this.#isOver(id)) this.#decide(id, abort);
    }
    return true;
  }
  vote(id: TransactionId, yes: boolean): void {
    const work = this.#working.get(id);
    // The transaction may have aborted while the application was thinking.
    if (work === undefined) return;
    this.#working.delete(id);
    this.#write(id, yes ? work : undefined, yes ? undefined : abort);
    this.#journal.send([coordinatorOf(id)], { type: 'vote', id, yes });
    if (yes) this.#inDoubt.set(id, new InDoubt(id, work, this.#config, this.#journal, false));
  }
  finished(id: TransactionId): void {
    const record = this.#records.get(id);
    if (record?.work !== undefined && record.decision !== undefined)
      this.#write(id, undefined, record.decision);
  }
  tick(): void {
    const nowMs = this.#config.clock.monotonicMs();
    for (const [id, inDoubt] of this.#inDoubt)
      if (nowMs >= inDoubt.deadlineMs) this.#decideAsBackup(id, inDoubt.timeout());
  }

  #onPrepare({
    id,
    horizon,
    phases,
    participants,
    payload,
  }: Extract<CommitMessage, { type: 'prepare' }>): void {
    const record = this.#records.get(id);
    if (record !== undefined) {
      this.#journal.send([coordinatorOf(id)], {
        type: 'vote',
        id,
        yes: record.decision?.outcome !== 'abort',
      });
    } else if (!this.#isOver(id) && !this.#working.has(id)) {
      this.#working.set(id, { phases, participants, payload });
      this.#journal.emit({ type: 'prepare', id, payload });
      this.#advanceHorizon(coordinatorOf(id), horizon);
    }
  }
  #answerDecided(from: MemberId, message: CommitMessage, decision: Decision): void {
    const { id, type } = message;
    if (type === 'query' || type === 'precommit' || type === 'preabort')
      this.#journal.send([from], { type: 'decision', id, ...decision });
    // The opposite case proves nothing: a coordinator presumes abort of a commit that it has forgotten.
    if (message.type !== 'decision' || message.outcome !== 'commit') return;
    if (decision.outcome === 'abort') this.#journal.emit({ type: 'split', id, by: from });
    if (from === coordinatorOf(id)) this.#journal.send([from], { type: 'ack', id });
  }
  #decide(id: TransactionId, decision: Decision): void {
    const work = this.#records.get(id)?.work ?? this.#working.get(id);
    this.#working.delete(id);
    this.#inDoubt.delete(id);
    this.#write(id, work, decision);
    if (work !== undefined) this.#journal.emit({ type: 'finish', id, payload: work.payload, ...decision });
  }
  #decideAsBackup(id: TransactionId, decision: Decision | undefined): void {
    if (decision === undefined) return;
    const peers = this.#records.get(id)?.work?.participants.filter(one => one !== this.#config.id) ?? [];
    this.#decide(id, decision);
    this.#journal.send([coordinatorOf(id), ...peers], { type: 'decision', id, ...decision });
  }
  #write(id: TransactionId, work: Work | undefined, decision: Decision | undefined): void {
    const record = { type: 'participated', id, work, decision } as const;
    this.#records.set(id, record);
    this.#journal.write(id, record);
  }

  #isOver(id: TransactionId): boolean {
    return sequenceOf(id) < (this.#horizons.get(coordinatorOf(id)) ?? 0);
  }
  #advanceHorizon(coordinator: MemberId, sequence: number): void {
    if (sequence <= (this.#horizons.get(coordinator) ?? 1)) return;
    this.#horizons.set(coordinator, sequence);
    this.#journal.write(`horizon ${coordinator}`, { type: 'horizon', coordinator, sequence });
    for (const [id, { work }] of this.#records) {
      if (work !== undefined || !this.#isOver(id)) continue;
      this.#records.delete(id);
      this.#journal.write(id, undefined);
    }
  }
}
