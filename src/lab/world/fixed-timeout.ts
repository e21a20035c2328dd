/** The obvious failure detector: a peer that is silent for a fixed time is gone, whatever its link. */
import { phiDoubt, phiSuspect } from '../../membership/config.ts';
import type { FailureDetector } from '../../membership/phi-accrual.ts';

export class FixedTimeout implements FailureDetector {
  heardMs: number;
  readonly #timeoutMs: number;

  constructor(timeoutMs: number, nowMs: number) {
    this.#timeoutMs = timeoutMs;
    this.heardMs = nowMs;
  }

  heartbeat(nowMs: number): void {
    this.heardMs = nowMs;
  }
  alive(nowMs: number): void {
    this.heardMs = nowMs;
  }
  reset(nowMs: number): void {
    this.heardMs = nowMs;
  }
  /** There is no degree of suspicion: a peer is present or gone. */
  phi(nowMs: number): number {
    const share = (nowMs - this.heardMs) / this.#timeoutMs;
    return share < 1 ? phiDoubt * share : phiSuspect;
  }
}
