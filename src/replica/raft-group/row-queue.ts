/**
 * Writes a Raft member's rows, one strict transaction at a time. A refused write is retried, and meanwhile
 * the member acknowledges nothing.
 */
import type { CommitResult, StoreTransaction } from '../../storage/store.ts';
import type { Token } from '../effects.ts';
import type { RaftGroupHost } from './config.ts';

/** A disk that refuses is tried again so often. */
const retryMs = 2000;

interface Underway {
  token: Token;
  readonly transaction: StoreTransaction;
  readonly done: () => void;
  /** Refused; tried again then. */
  retryAtMs: number | undefined;
}

export class RowQueue {
  readonly #host: Pick<RaftGroupHost, 'clock' | 'newToken' | 'emit'>;
  #underway: Underway | undefined;

  constructor(host: Pick<RaftGroupHost, 'clock' | 'newToken' | 'emit'>) {
    this.#host = host;
  }

  get isBusy(): boolean {
    return this.#underway !== undefined;
  }
  /** When something is to be tried again; Infinity when nothing is. */
  get dueMs(): number {
    return this.#underway?.retryAtMs ?? Infinity;
  }
  /**
   * Calls `done` when it is on the disk. It replaces any write under way, which belonged to a member that has
   * been replaced.
   */
  write(transaction: StoreTransaction, done: () => void): void {
    const token = this.#host.newToken();
    this.#underway = { token, transaction, done, retryAtMs: undefined };
    this.#host.emit({ type: 'keep-rows', token, transaction });
  }
  /** False if the token is not ours or is outdated, or the write was refused. */
  stored(token: Token, result: CommitResult): boolean {
    const underway = this.#underway;
    if (underway?.token !== token) return false;
    if (!result.ok) {
      underway.retryAtMs = this.#host.clock.monotonicMs() + retryMs;
      return false;
    }
    this.#underway = undefined;
    underway.done();
    return true;
  }
  tick(nowMs: number): void {
    const underway = this.#underway;
    if (underway?.retryAtMs === undefined || underway.retryAtMs > nowMs) return;
    underway.retryAtMs = undefined;
    underway.token = this.#host.newToken();
    this.#host.emit({ type: 'keep-rows', token: underway.token, transaction: underway.transaction });
  }
}
