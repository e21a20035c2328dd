/**
 * The storage side of pipelined commits, which a replica issues without waiting for earlier answers
 * (SYNC132). They are written in order. Those that have waited for a write share the next, so a slow disk
 * builds no backlog. A commit that follows a failed one fails too, since it builds on that.
 */
import type { CommitResult } from '../../storage/store.ts';

export interface CommitQueuePorts<Commit> {
  /** Writes all or nothing, and answers each of them before it calls `done`. */
  write(group: readonly [Commit, ...Commit[]], done: (result: CommitResult) => void): void;
  /** Answers one that is not written. */
  refuse(commit: Commit, result: CommitResult): void;
}

export class CommitQueue<Commit extends { readonly follows?: boolean }> {
  readonly #ports: CommitQueuePorts<Commit>;
  readonly #groupMax: number;
  readonly #waiting: Commit[] = [];
  #isWriting = false;
  #last: CommitResult = { ok: true };

  constructor(ports: CommitQueuePorts<Commit>, groupMax = Infinity) {
    this.#ports = ports;
    this.#groupMax = groupMax;
  }

  add(commit: Commit): void {
    this.#waiting.push(commit);
    this.#next();
  }

  #next(): void {
    while (!this.#isWriting) {
      const first = this.#waiting.shift();
      if (first === undefined) return;
      if (first.follows === true && !this.#last.ok) {
        this.#ports.refuse(first, this.#last);
        continue;
      }
      this.#isWriting = true;
      this.#ports.write([first, ...this.#waiting.splice(0, this.#groupMax - 1)], result => {
        this.#last = result;
        this.#isWriting = false;
        this.#next();
      });
    }
  }
}
