/** Exponential backoff with a cap, for every retry that has one. */
import type { Random } from './ports.ts';

export interface Backoff {
  readonly firstMs: number;
  readonly maxMs: number;
}

export const backoffMs = ({ firstMs, maxMs }: Backoff, doublings: number): number =>
  Math.min(maxMs, firstMs * 2 ** doublings);

/** Between half of `ms` and all of it, so that devices which failed together do not retry together (Brooker 2015). */
export const jitteredMs = (random: Random, ms: number): number =>
  Math.floor(ms / 2) + random.below(Math.ceil(ms / 2) + 1);
