/**
 * Fences the primary tab's Raft member, which has the device's vote (AGREE36, AGREE37). A lock alone is not
 * enough: a tab that thaws runs before it learns that its lock was stolen. See Kleppmann, "How to do
 * distributed locking" (2016).
 */
import type { Effect } from '../../replica/effects.ts';
import type { RaftGroupHost } from '../../replica/raft-group/config.ts';
import type { Jobs } from '../runtime/jobs.ts';
import type { SharedDisk } from '../runtime/platform.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';

/** Ticks come at least twice a second. */
export const stallMs = 1500;
/** A thief may raise the token and die before it steals the lock. */
const recheckEveryMs = 10_000;
/** Beyond this many, only what is never repeated is held. */
const heldMax = 256;

export class MemberFence {
  readonly #runtime: SpaceRuntime;
  readonly #shared: SharedDisk;
  /** Cancelled once this tab is no longer the primary tab. */
  readonly #tenure: Jobs;
  /** `checking`: there is no token yet, or it has not been read since the last stall. */
  #state: 'checking' | 'open' | 'closed' = 'checking';
  #token: number | undefined;
  #stalls = 0;
  /** When this tab last ran. The monotonic clock may stop while a device sleeps. */
  #ran: { readonly monotonicMs: number; readonly wallMs: number };
  #checkedMs = 0;
  #emit: RaftGroupHost['emit'] | undefined;
  readonly #held: Effect[] = [];

  constructor(runtime: SpaceRuntime, shared: SharedDisk, tenure: Jobs) {
    this.#runtime = runtime;
    this.#shared = shared;
    this.#tenure = tenure;
    this.#ran = this.#now();
  }

  around(host: RaftGroupHost): RaftGroupHost {
    this.#emit = effect => host.emit(effect);
    return { ...host, emit: effect => this.#pass(effect) };
  }

  /** This tab has raised the token to this value. */
  begin(token: number): void {
    this.#token = token;
    this.#check();
  }

  tick(): void {
    this.#noticeStall();
    if (this.#state === 'checking' || this.#tenure.nowMs - this.#checkedMs > recheckEveryMs) this.#check();
  }

  /** The member ends in this turn. Whoever waits for it gets an answer. */
  close(): void {
    this.#state = 'closed';
    this.#flush();
  }

  #pass(effect: Effect): void {
    this.#noticeStall();
    if (this.#state === 'closed') {
      if (effect.type !== 'group' || effect.told.type === 'changed') return;
      // A committed command stays committed, but a read may be stale.
      this.#emit?.(
        effect.told.type === 'readable' ? { ...effect, told: { ...effect.told, ok: false } } : effect,
      );
    } else if (this.#state === 'checking' || this.#tenure.signal.aborted) {
      const isRepeated =
        effect.type === 'send' || (effect.type === 'group' && effect.told.type === 'changed');
      if (!isRepeated || this.#held.length < heldMax) this.#held.push(effect);
    } else if (effect.type === 'keep-rows')
      this.#emit?.({ ...effect, transaction: { ...effect.transaction, fencingToken: this.#token } });
    else this.#emit?.(effect);
  }

  #flush(): void {
    if (this.#runtime.driver.isClosed) return;
    this.#runtime.driver.withRaftGroup(() => {
      for (const effect of this.#held.splice(0)) this.#pass(effect);
    });
  }

  #now() {
    const { clock } = this.#runtime.platform;
    return { monotonicMs: clock.monotonicMs(), wallMs: clock.wallMs() };
  }

  #noticeStall(): void {
    const now = this.#now();
    const gapMs = Math.max(now.monotonicMs - this.#ran.monotonicMs, Math.abs(now.wallMs - this.#ran.wallMs));
    this.#ran = now;
    if (gapMs <= stallMs || this.#state === 'closed') return;
    this.#stalls++;
    this.#state = 'checking';
    this.#check();
  }

  #check(): void {
    if (this.#token === undefined) return;
    this.#tenure.poll('checking the fencing token', async signal => {
      const stalls = this.#stalls;
      if ((await this.#shared.readToken()) !== this.#token) this.#tenure.cancel();
      this.#noticeStall();
      // An answer from before a stall proves nothing. The next tick asks again.
      if (signal.aborted || stalls !== this.#stalls) return;
      this.#checkedMs = this.#tenure.nowMs;
      this.#state = 'open';
      this.#flush();
    });
  }
}
