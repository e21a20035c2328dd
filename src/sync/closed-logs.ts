/**
 * Logs that are over. If a disk has lost the end of its log, the slot goes on under another
 * incarnation (`replica/disk/recovery.ts`). The first batch of the new log **seals** the old one:
 * it names the last batch that is known of it, and depends on that. So a replica that has the seal
 * has the sealed log up to that end. A clock that counts the sealing log need not count the sealed
 * one, which **folds** out of it. Without this, clocks would grow by an entry for each disk that
 * was ever lost.
 *
 *     clock   old 12  new 3  other 7      new's first batch seals old at 12
 *     folded          new 3  other 7
 *
 * A seal says nothing about what others may still know of the sealed log. If a batch beyond the
 * seal turns up, it is accepted like any other. The sealed log then has its own entry again, and is
 * not folded.
 */
import { replicaIdOf, type BatchId, type ReplicaId } from '../base/ids.ts';
import type { Crypto } from '../base/ports.ts';
import type { Batch } from './batch.ts';
import type { Known } from './delivery-order.ts';

export interface ClosedLogsContext {
  readonly crypto: Crypto;
  readonly find: (id: BatchId) => Known | undefined;
  /** The clock name of a delivered batch's log. It changes when the log parts. */
  readonly nameOf: (batch: Known) => ReplicaId;
}

interface LogClosure {
  /** The first batch of the new log. */
  readonly closing: Known;
  /** The last batch of the log before it. */
  readonly last: Known;
}

export class ClosedLogs {
  readonly #context: ClosedLogsContext;
  /** In the order of delivery: a sealing batch comes after what it seals. */
  readonly all: LogClosure[] = [];

  constructor(context: ClosedLogsContext) {
    this.#context = context;
  }

  get size(): number {
    return this.all.length;
  }

  /**
   * A batch was delivered. Returns whether it seals a log. A seal on a log of another slot or
   * device, or of the same or a later incarnation, seals nothing.
   */
  note(batch: Batch): boolean {
    const { body, spaceId, incarnation } = batch;
    if (body.type !== 'certificate' || body.closes === undefined) return false;
    const [closing, last] = [this.#context.find(batch.id), this.#context.find(body.closes)];
    if (closing === undefined || last === undefined || last.incarnation >= incarnation) return false;
    const { crypto } = this.#context;
    if (replicaIdOf(crypto, body.deviceKey, spaceId, body.tabIndex, last.incarnation) !== last.replicaId)
      return false;
    this.all.push({ closing, last });
    return true;
  }

  /** Whether the log with this clock name is sealed. */
  isClosed(name: ReplicaId): boolean {
    return this.all.some(({ last }) => this.#context.nameOf(last) === name);
  }
}
