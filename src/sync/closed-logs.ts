/**
 * Logs that are closed. If a disk has lost the end of its log, the tab continues under another incarnation
 * (`replica/disk/recovery.ts`). The first batch of the new log **closes** the old one: it names the last
 * batch that is known of it, and depends on that. So a replica that has the closing batch has the closed log
 * up to that end. A clock that counts the new log need not count the closed one, which **folds** out of it.
 * Without this, clocks would grow by an entry for each disk that was ever lost.
 *
 *     clock   old 12  new 3  other 7      new's first batch closes old at 12
 *     folded          new 3  other 7
 *
 * Others may still have more of a closed log. If such a batch turns up, it is accepted like any other. The
 * closed log then has its own entry again, and is not folded.
 */
import { replicaIdOf, type BatchId, type ReplicaId } from '../base/ids.ts';
import type { Crypto } from '../base/ports.ts';
import type { Batch } from './batch.ts';
import type { Known } from './delivery-order.ts';

export interface ClosedLogsContext {
  readonly crypto: Crypto;
  readonly find: (id: BatchId) => Known | undefined;
  /** The clock name of a delivered batch's log. It changes when the log forks. */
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
  /** In the order of delivery: a closing batch comes after the log that it closes. */
  readonly all: LogClosure[] = [];

  constructor(context: ClosedLogsContext) {
    this.#context = context;
  }

  get size(): number {
    return this.all.length;
  }

  /**
   * A batch was delivered. Returns whether it closes a log. It cannot close a log of another tab index or
   * device, or of the same or a later incarnation.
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

  /** Whether the log with this clock name is closed. */
  isClosed(name: ReplicaId): boolean {
    return this.all.some(({ last }) => this.#context.nameOf(last) === name);
  }
}
