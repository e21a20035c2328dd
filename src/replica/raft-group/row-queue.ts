/**
 * The rows of one member, one strict transaction at a time. What the disk refuses is tried again,
 * and meanwhile nothing is promised.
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
   * `done` when it is on the disk. In the place of whatever was under way: that was of a member
   * that is no more.
   */
  write(transaction: StoreTransaction, done: () => void): void {
    const token = this.#host.newToken();
    this.#underway = { token, transaction, done, retryAtMs: undefined };
    this.#host.emit({ type: 'keep-rows', token, transaction });
  }
  /** False: this is not ours, or not any more, or was refused. */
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
