/**
 * A page that is one text in the Raft group's store, guarded by a lock: its holder may write for as long as
 * its lease lasts.
 *
 * A tab checks that it holds the lock, and then writes. Between the two it may be paused, and continue when
 * another has the lock: its own clock cannot reveal that. So each write carries the lock's fencing token, and
 * the group refuses one that is no longer the latest.
 */
import { utf8 } from '../../base/bytes.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import type { Answer, RaftGroupClient, HeldLock, Written } from '../../replica/raft-group/client.ts';
import type { Booking } from '../../recording/recording.ts';

const key = 'page';
/** From checking the lock until the write is sent. */
const writesForMs = 200;

/** What its user is shown of the lock. */
type LockStatus = Pick<Booking, 'place' | 'state' | 'words' | 'token'>;

export interface Guard {
  readonly leaseMs: number;
  readonly hasTokens: boolean;
}
export interface GuardedPageHost {
  /** What was agreed on, as far as it is known here. */
  machine(): Machine | undefined;
  /** Runs later, and not before the page is awake. */
  after(ms: number, run: () => void): void;
  changed(): void;
  /** Something was refused. */
  refused(words: string): void;
}

export class GuardedPage {
  readonly #client: RaftGroupClient;
  readonly #guard: Guard;
  readonly #host: GuardedPageHost;
  #lock: HeldLock | undefined;
  #status: LockStatus | undefined;

  constructor(client: RaftGroupClient, guard: Guard, host: GuardedPageHost) {
    this.#client = client;
    this.#guard = guard;
    this.#host = host;
  }

  get status(): LockStatus | undefined {
    return this.#status;
  }
  #show(place: string, state: Booking['state'], words: string, token?: number): void {
    this.#status = { place, state, words, ...(token === undefined ? {} : { token }) };
    this.#host.changed();
  }
  #over(): void {
    this.#lock = this.#status = undefined;
    this.#host.changed();
  }

  get text(): string {
    return new TextDecoder().decode(this.#host.machine()?.get(key)?.value);
  }

  take(place: string): void {
    if (this.#lock?.holds === true) return;
    const { leaseMs } = this.#guard;
    this.#show(place, 'wished', 'Asking the group…');
    this.#client.lock(place, leaseMs, answer => {
      if (!answer.ok) this.#show(place, 'refused', 'No answer. Ask again.');
      else if (answer.value.type !== 'acquired') this.#show(place, 'refused', 'Held by another');
      else {
        const { lock } = answer.value;
        this.#lock = lock;
        this.#show(place, 'held', `Held, token ${String(lock.token)}`, lock.token);
        this.#host.after(leaseMs, () => {
          if (this.#lock === lock && !lock.holds) this.#over();
        });
      }
    });
  }
  release(): void {
    this.#lock?.release();
    this.#over();
  }

  /** False if this device does not hold the lock. */
  write(text: string): boolean {
    const lock = this.#lock;
    if (lock?.holds !== true) return false;
    const written = (answer: Answer<Written>): void => {
      if (answer.ok && !answer.value.succeeded)
        this.#host.refused(`is refused: token ${String(lock.token)} is stale`);
    };
    this.#host.after(writesForMs, () => {
      if (this.#guard.hasTokens) lock.put(key, utf8(text), written);
      else this.#client.put(key, utf8(text), written);
    });
    return true;
  }
}
