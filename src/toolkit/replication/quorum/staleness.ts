/**
 * Probabilistically bounded staleness (Bailis et al., VLDB 2012): how soon a partial quorum shows
 * a write, by Monte Carlo sampling of the paper's WARS model. It needs only the message delays.
 */
import { assert } from '../../../base/assert.ts';
import type { Quorum } from './config.ts';

/** One-way delays in ms between the coordinators and one replica, for one write and one read. */
export interface ReplicaDelays {
  readonly write: number;
  readonly acknowledge: number;
  readonly ask: number;
  readonly answer: number;
}

/** An estimate of how soon reads of a partial quorum see a write. */
export interface Staleness {
  /** The share of reads that see a write if they begin the moment it is acknowledged. */
  readonly consistentAtOnce: number;
  /** This many ms later, 99.9 % do. */
  readonly ms999: number;
}

/** `draw` returns the delays of each of the `n` replicas for one sample. */
export function estimateStaleness(
  { n, r, w }: Quorum,
  draw: () => readonly ReplicaDelays[],
  samples = 400_000,
): Staleness {
  assert(
    Math.min(r, w, samples) >= 1 && Math.max(r, w) <= n,
    'r and w are from 1 to n, and samples at least 1',
  );
  const lagsMs = Float64Array.from({ length: samples }, () => {
    const replicas = draw();
    assert(replicas.length === n, `draw() must return ${n} replicas`);
    const doneMs = replicas.map(one => one.write + one.acknowledge).sort((a, b) => a - b)[w - 1] ?? 0;
    const fastest = replicas.toSorted((a, b) => a.ask + a.answer - (b.ask + b.answer)).slice(0, r);
    return Math.max(0, Math.min(...fastest.map(one => one.write - one.ask - doneMs)));
  }).sort();
  return {
    consistentAtOnce: (lagsMs.lastIndexOf(0) + 1) / samples,
    ms999: lagsMs[Math.ceil(0.999 * samples) - 1] ?? 0,
  };
}
