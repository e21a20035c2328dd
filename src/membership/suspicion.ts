/**
 * How long an accused member has to answer. The fewer members accuse it, the longer it has: if nobody
 * confirms, the accuser's own line may be bad. Each independent accuser shortens the rest, along a logarithm,
 * so the first counts most (Dadgar, Phillips, Currey, *Lifeguard: local health awareness for more accurate
 * failure detection*, 2018, section 3.2; memberlist's `suspicion.go`).
 *
 * Departure: the timeouts are fixed, where memberlist's grow with the logarithm of the group's size.
 */
import type { ReplicaId } from '../base/ids.ts';

export interface SuspicionConfig {
  readonly minMs: number;
  readonly maxMs: number;
  /**
   * `k`: after this many confirmations `minMs` holds. At 0 nobody can confirm, and `minMs` holds at
   * once.
   */
  readonly confirmationsWanted: number;
}

/**
 * The time from accusation to death with this many confirmations. The first accuser does not count.
 */
export function suspicionTimeoutMs(confirmations: number, config: SuspicionConfig): number {
  const { minMs, maxMs, confirmationsWanted } = config;
  if (confirmationsWanted < 1) return minMs;
  const share = Math.log(confirmations + 1) / Math.log(confirmationsWanted + 1);
  return Math.max(minMs, Math.floor(maxMs - share * (maxMs - minMs)));
}

export class Suspicion {
  readonly #accusers: Set<ReplicaId>;
  readonly #config: SuspicionConfig;
  #sinceMs: number;

  constructor(accuser: ReplicaId, config: SuspicionConfig, nowMs: number) {
    this.#accusers = new Set([accuser]);
    this.#config = config;
    this.#sinceMs = nowMs;
  }

  get sinceMs(): number {
    return this.#sinceMs;
  }
  /** The members that confirm the first accuser. */
  get confirmations(): number {
    return this.#accusers.size - 1;
  }
  accuses(replicaId: ReplicaId): boolean {
    return this.#accusers.has(replicaId);
  }

  /**
   * Returns whether this is news: nobody counts twice, and confirmations beyond the wanted number
   * change nothing.
   */
  confirm(accuser: ReplicaId): boolean {
    if (this.#accusers.has(accuser) || this.confirmations >= this.#config.confirmationsWanted) return false;
    this.#accusers.add(accuser);
    return true;
  }

  /** Negative once the time is over. `multiplier`: the factor from our own health. */
  remainingMs(nowMs: number, multiplier = 1): number {
    return suspicionTimeoutMs(this.confirmations, this.#config) * multiplier - (nowMs - this.#sinceMs);
  }

  /** We slept, so the accused had no time to answer us. */
  restart(nowMs: number): void {
    this.#sinceMs = nowMs;
  }
}
