/** Leader leases under a driver, whose ticks come late and in bursts (Ongaro's thesis, section 6.4.1). */
import type { Clock } from '../../base/ports.ts';
import { pauseShare } from '../driver/driver.ts';
import type { RaftConfig } from './config.ts';

export function leaseConfig(clock: Clock, tickMs: number, electionTicks: number): Partial<RaftConfig> {
  let [monotonicMs, wallMs, elapsedMs] = [clock.monotonicMs(), clock.wallMs(), 0];
  return {
    reads: 'lease',
    // A follower may catch up on a pause right after its promise. One more tick is for the phase of
    // its timer, and one for drift.
    leaseDriftTicks: Math.floor(electionTicks / pauseShare) + 2,
    // The monotonic clock may stop while the device sleeps, so the faster clock counts.
    leaseTicks() {
      const before = { monotonicMs, wallMs };
      [monotonicMs, wallMs] = [clock.monotonicMs(), clock.wallMs()];
      elapsedMs += Math.max(monotonicMs - before.monotonicMs, Math.abs(wallMs - before.wallMs));
      return elapsedMs / tickMs;
    },
  };
}
