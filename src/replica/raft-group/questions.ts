/**
 * Maps the driver's numbers for requests and reads to the numbers under which the caller gets the answers.
 */
import type { Outcome } from '../../consensus/driver/effects.ts';
import type { RaftGroupEvent } from './config.ts';

export class Questions {
  readonly #notify: (event: RaftGroupEvent) => void;
  readonly #requests = new Map<number, number>();
  readonly #reads = new Map<number, number>();

  constructor(tell: (event: RaftGroupEvent) => void) {
    this.#notify = tell;
  }

  /** False: `asked` is undefined, since the driver refused it. */
  requested(asked: number | undefined, request: number): boolean {
    if (asked !== undefined) this.#requests.set(asked, request);
    return asked !== undefined;
  }
  reading(asked: number | undefined, read: number): boolean {
    if (asked !== undefined) this.#reads.set(asked, read);
    return asked !== undefined;
  }

  answered(asked: number, outcome: Outcome): void {
    const request = this.#requests.get(asked);
    this.#requests.delete(asked);
    if (request !== undefined) this.#notify({ type: 'answered', request, outcome });
  }
  readable(asked: number): void {
    const read = this.#reads.get(asked);
    this.#reads.delete(asked);
    if (read !== undefined) this.#notify({ type: 'readable', read, ok: true });
  }
  /** Another member begins: nobody will answer. */
  giveUp(): void {
    for (const request of this.#requests.values())
      this.#notify({ type: 'answered', request, outcome: { ok: false, reason: 'in-doubt' } });
    for (const read of this.#reads.values()) this.#notify({ type: 'readable', read, ok: false });
    this.#requests.clear();
    this.#reads.clear();
  }
}
