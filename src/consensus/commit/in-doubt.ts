/**
 * A participant between its yes vote and the decision.
 *
 * With two phases it can only keep asking the coordinator. With three it runs the termination
 * protocol of Skeen (1981): when the coordinator is silent, the lowest participant that answers
 * becomes backup coordinator, moves the others into its own state, and then decides by that state.
 * Moving them first means that the next backup decides the same if this one dies. All of it rests on
 * silence meaning death, so a partition can give two backups and two decisions.
 */
import type { MemberId } from '../member.ts';
import type { CommitConfig } from './config.ts';
import type { Decision, Journal } from './journal.ts';
import { coordinatorOf, type CommitMessage, type TransactionId, type Work } from './messages.ts';

export class InDoubt {
  deadlineMs = 0;
  /** Set while this participant knows that all voted yes. A restart loses it, and the right to use it. */
  precommit: { readonly timestampMs: number | undefined } | undefined = undefined;
  waitingFor: readonly MemberId[] = [];
  readonly #id: TransactionId;
  readonly #work: Work;
  readonly #config: CommitConfig;
  readonly #journal: Journal;
  readonly #peers: readonly MemberId[];
  #recovered: boolean;
  #step: 'waiting' | 'querying' | 'backup' = 'waiting';
  /** Who has answered in this step, and whether it had recovered from a crash. */
  readonly #answers = new Map<MemberId, boolean>();

  constructor(id: TransactionId, work: Work, config: CommitConfig, journal: Journal, recovered: boolean) {
    this.#id = id;
    this.#work = work;
    this.#config = config;
    this.#journal = journal;
    this.#recovered = recovered;
    this.#peers = work.participants.filter(member => member !== config.id);
    if (recovered) this.#query();
    else this.#enter('waiting');
  }

  /** Returns the decision, if this participant has just made it as backup coordinator. */
  receive(from: MemberId, message: CommitMessage): Decision | undefined {
    const id = this.#id;
    if (message.type === 'query') {
      this.#journal.send([from], { type: 'undecided', id, recovered: this.#recovered });
    } else if (message.type === 'undecided' && this.#step === 'querying') {
      this.#answers.set(from, message.recovered);
    } else if (message.type === 'pre-ack' && this.#step === 'backup') {
      this.#answers.set(from, false);
      if (this.#peers.every(peer => this.#answers.has(peer))) return this.#decision();
    } else if ((message.type === 'precommit' || message.type === 'preabort') && this.#work.phases === 3) {
      this.precommit = message.type === 'precommit' ? { timestampMs: message.timestampMs } : undefined;
      this.#journal.send([from], { type: 'pre-ack', id });
      this.#enter('waiting');
    }
    return undefined;
  }

  /** Call at `deadlineMs`. Returns the decision, as `receive` does. */
  timeout(): Decision | undefined {
    if (this.#step === 'backup') return this.#decision();
    if (this.#step === 'querying') {
      if (this.#work.phases === 3 && this.#isElected()) return this.#takeOver();
      this.#reportBlocked(this.#asked.filter(member => !this.#answers.has(member)));
    }
    this.#query();
    return undefined;
  }

  get #asked(): readonly MemberId[] {
    return [coordinatorOf(this.#id), ...(this.#work.phases === 3 ? this.#peers : [])];
  }
  #enter(step: 'waiting' | 'querying' | 'backup'): void {
    this.#step = step;
    this.#answers.clear();
    this.deadlineMs = this.#config.clock.monotonicMs() + this.#config.timeoutMs;
  }
  #query(): void {
    this.#enter('querying');
    this.#journal.send(this.#asked, { type: 'query', id: this.#id });
  }
  #isElected(): boolean {
    const { id } = this.#config;
    // After a total failure only hearing from everybody shows that nobody has decided.
    if (this.#recovered)
      return this.#work.participants[0] === id && this.#asked.every(one => this.#answers.get(one) === true);
    return !this.#asked.some(one => this.#isAhead(one) && this.#answers.get(one) === false);
  }
  #isAhead(member: MemberId): boolean {
    return member === coordinatorOf(this.#id) || member < this.#config.id;
  }
  #takeOver(): Decision | undefined {
    const [id, precommit] = [this.#id, this.precommit];
    this.#recovered = false;
    this.#enter('backup');
    this.#journal.send(
      this.#peers,
      precommit ? { type: 'precommit', id, ...precommit } : { type: 'preabort', id },
    );
    return this.#peers.length === 0 ? this.#decision() : undefined;
  }
  #decision(): Decision {
    return { outcome: this.precommit ? 'commit' : 'abort', timestampMs: this.precommit?.timestampMs };
  }
  #reportBlocked(silent: readonly MemberId[]): void {
    // With three phases, anybody who has stayed up will end the transaction.
    const willEnd =
      this.#work.phases === 3 && (!this.#recovered || [...this.#answers.values()].includes(false));
    const waitingFor = willEnd ? [] : silent;
    if (waitingFor.length > 0 && waitingFor.join() !== this.waitingFor.join())
      this.#journal.emit({ type: 'blocked', id: this.#id, waitingFor });
    this.waitingFor = waitingFor;
  }
}
