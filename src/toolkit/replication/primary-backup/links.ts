/**
 * Moves entries from a replica to those downstream, in order, over a network that loses and reorders. Links
 * last for one view (one configuration of the replicas): a new view sends every pending entry again, which is
 * how a chain closes the gap that a failed replica leaves.
 */
import type { MemberId } from '../../../consensus/member.ts';
import type { Host } from './host.ts';
import { batchBytesMax, batchMax, type MessageOf } from './messages.ts';
import type { Entry } from './storage.ts';
import { isChained } from './view.ts';

/** Entries that may be sent and unacknowledged on one link. */
const windowSize = 1024;

/** The sending end of a link. */
export class Downstream {
  readonly member: MemberId;
  /** The highest sequence acknowledged. */
  stored: number;
  /** When to send again; infinite while the other end has and knows everything. */
  dueMs = Infinity;
  readonly #host: Host;
  #sent: number;
  /** What the other end knows to be committed; -1 until it has answered in this view. */
  #committed = -1;
  /** Retransmissions since the last acknowledgement. */
  #retries = 0;

  constructor(host: Host, member: MemberId) {
    this.#host = host;
    this.member = member;
    this.stored = this.#sent = host.state.committed;
    this.#sendBatch();
  }

  /** A replica that is only waiting for its own successor still acknowledges each retransmission. */
  get isStalled(): boolean {
    const { retryMs, failoverMs } = this.#host.settings;
    return (this.#retries - 1) * retryMs >= failoverMs;
  }

  /** Sends the entries that are new, as far as the window allows. */
  pump(): void {
    const { state } = this.#host;
    while (this.#sent < state.last && this.#sent - this.stored < windowSize) this.#sendBatch();
    const isSettled = this.stored >= state.last && this.#committed >= state.committed;
    if (isSettled) this.dueMs = Infinity;
    else if (this.dueMs === Infinity) this.#restartTimer();
  }
  /** Go-back-N. Without entries to send, an empty append still carries the commit point. */
  pass(nowMs: number): void {
    if (nowMs < this.dueMs) return;
    this.#retries++;
    this.#sent = this.stored;
    this.#sendBatch();
    this.#restartTimer();
  }
  acknowledged({ stored, committed }: MessageOf<'ack'>): void {
    this.#retries = 0;
    if (stored > this.stored) this.#restartTimer();
    this.stored = Math.max(this.stored, stored);
    this.#sent = Math.max(this.#sent, stored);
    this.#committed = Math.max(this.#committed, committed);
  }

  #restartTimer(): void {
    const { clock, retryMs } = this.#host.settings;
    this.dueMs = clock.monotonicMs() + retryMs;
  }
  #sendBatch(): void {
    const { state, view, outbox } = this.#host;
    const { committed, last, pending } = state;
    const from = Math.max(0, this.#sent - committed);
    const entries: Entry[] = [];
    let bytes = 0;
    for (const entry of pending.slice(from, from + batchMax)) {
      entries.push(entry);
      bytes += entry.value?.length ?? 0;
      if (bytes >= batchBytesMax) break;
    }
    this.#sent = committed + from + entries.length;
    outbox.send(this.member, { type: 'append', view: view.number, committed, last, entries });
  }
}

/** The receiving end of a link. */
export class Upstream {
  readonly #host: Host;
  readonly #member: MemberId;
  /** Entries that overtook an earlier one. */
  readonly #early = new Map<number, Entry>();
  #matched = 0;
  /** Undefined until the first append: an acknowledgement also says that the logs were compared. */
  #acknowledged: number | undefined;

  constructor(host: Host, member: MemberId) {
    this.#host = host;
    this.#member = member;
  }
  /** Up to here the entries are those of the sender. Above it, a backup may have a former primary's. */
  get matched(): number {
    return Math.max(this.#matched, this.#host.state.committed);
  }

  append({ committed, last, entries }: MessageOf<'append'>): void {
    const host = this.#host;
    const { state } = host;
    this.#acknowledged ??= -1;
    host.commit(committed);
    for (const entry of entries)
      if (entry.sequence > this.matched && entry.sequence <= this.matched + windowSize + batchMax)
        this.#early.set(entry.sequence, entry);
    for (let entry; (entry = this.#early.get(this.matched + 1)); this.#matched = entry.sequence) {
      this.#early.delete(entry.sequence);
      const own = state.pending[entry.sequence - state.committed - 1];
      if (own?.view === entry.view) continue;
      if (own !== undefined) host.change({ type: 'truncate', sequence: entry.sequence - 1 });
      host.change({ type: 'append', entry });
    }
    // What a former primary sent beyond the end of this one's log was never committed.
    if (this.matched >= last && state.last > this.matched)
      host.change({ type: 'truncate', sequence: this.matched });
  }

  /** A backup acknowledges what it has; a replica in a chain, what has reached the end of the chain. */
  acknowledge(evenIfUnchanged: boolean): void {
    const { settings, state, view, outbox } = this.#host;
    const stored = isChained(settings.mode) ? state.committed : this.matched;
    if (this.#acknowledged === undefined || (stored === this.#acknowledged && !evenIfUnchanged)) return;
    this.#acknowledged = stored;
    outbox.send(this.#member, { type: 'ack', view: view.number, stored, committed: state.committed });
  }
}
