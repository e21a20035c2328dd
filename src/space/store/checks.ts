/** Checks of a program's arguments, which name the mistake. */
import { ttlMsMax } from '../../base/limits.ts';

export function checkOneOf(option: string, value: string | undefined, allowed: readonly string[]): void {
  if (value !== undefined && !allowed.includes(value))
    throw new TypeError(`${option} must be one of ${allowed.join(', ')}; got ${JSON.stringify(value)}`);
}
export function checkWhole(
  option: string,
  value: number | undefined,
  least = 1,
  most = Number.MAX_SAFE_INTEGER,
): void {
  if (value !== undefined && !(Number.isInteger(value) && value >= least && value <= most))
    throw new RangeError(`${option} must be a whole number from ${least} to ${most}; got ${String(value)}`);
}

/** Renewals follow the replica's tick, and a throttled tab may tick only once a second. */
const ttlMsMin = 2000;

export function leaseMsOf(ttlMs = 10_000): number {
  checkWhole('ttlMs', ttlMs, ttlMsMin, ttlMsMax);
  return ttlMs;
}
