/** When the network is partitioned, and how. */
import type { SeededRandom } from '../../base/random.ts';
import { runPartitionsMax, type Partition } from '../../recording/node-run.ts';

export interface Nemesis {
  /** The mean length of a partition, and of the pause after it. */
  readonly intervalMs: number;
  /**
   * In most seeds partitions follow each other faster, and in half they aim at the busiest node: many bugs
   * need several elections in a row.
   */
  readonly hasStorms: boolean;
  readonly hasRings: boolean;
}

export interface PlannedPartition extends Partition {
  /** When it begins, the busiest node takes a place in `side`. Where there is a leader, that is the one. */
  readonly isAimed?: boolean;
  /** Its side changes with each leader (leader-chase.ts). It is the only partition of its run. */
  readonly isChase?: boolean;
}

interface Run {
  readonly seed: number;
  readonly nodes: readonly string[];
  readonly durationMs: number;
  readonly latencyMs: number;
  readonly requests: readonly { readonly atMs: number }[];
}

/** By seed, how many times faster than the interval partitions change. Seed 1 is calm. */
const speeds = [8, 1, 4, 2.5];
/** From this seed on, the odd ones are chases. By default only `lin-kv` runs that many. */
const firstChaseSeed = 21;

/** Whether the partition drops messages from one node to another. */
export function separates({ side, ring }: Partition, from: string, to: string): boolean {
  if (ring === undefined) return side.includes(from) !== side.includes(to);
  // A node hears the majority around it. If that is an even number, some links work one way only.
  const majority = Math.floor(ring.length / 2) + 1;
  const first = ring.indexOf(to) - Math.floor(majority / 2);
  return (ring.indexOf(from) - first + ring.length) % ring.length >= majority;
}

export function drawPartitions(nemesis: Nemesis, run: Run, random: SeededRandom): PlannedPartition[] {
  const { nodes, durationMs } = run;
  const partitions: PlannedPartition[] = [];
  if (nodes.length < 2) return partitions;
  if (nemesis.hasStorms && run.seed >= firstChaseSeed && run.seed % 2 === 1)
    return [{ fromMs: durationMs / 20, untilMs: durationMs, side: nodes.slice(0, 1), isChase: true }];
  const speed = nemesis.hasStorms ? (speeds[run.seed % speeds.length] as number) : 1;
  // Some bugs need a leader that is cut off, and others a follower.
  const aims = nemesis.hasStorms && Math.floor(run.seed / speeds.length) % 2 === 1;
  const interval = (): number => ((0.5 + random.fraction()) * nemesis.intervalMs) / speed;
  /** A moment soon after `atMs` at which a request is under way. On a fast network few moments are. */
  function duringRequest(atMs: number): number {
    const next = run.requests.find(request => request.atMs >= atMs)?.atMs ?? Infinity;
    const busyMs = next + random.fraction() * (3 + 2 * run.latencyMs);
    return busyMs - atMs < Math.min(nemesis.intervalMs, durationMs) / 10 ? busyMs : atMs;
  }

  // Even a short run has one.
  let fromMs = duringRequest(Math.min(speed * interval(), ((0.5 + random.fraction()) * durationMs) / 3));
  while (fromMs < durationMs && partitions.length < runPartitionsMax) {
    const left = [...nodes];
    const shuffled = nodes.flatMap(() => left.splice(random.below(left.length), 1));
    const isRing = nemesis.hasRings && nodes.length > 2 && random.below(4) === 0;
    // A ring can stop a correct cluster altogether, so it must not fill the run.
    const untilMs = duringRequest(fromMs + Math.min(interval(), isRing ? durationMs / 4 : Infinity));
    const side = shuffled.slice(0, 1 + random.below(Math.floor(nodes.length / 2))).sort();
    const isAimed = aims && random.below(4) > 0;
    partitions.push(
      isRing ? { fromMs, untilMs, side: [], ring: shuffled } : { fromMs, untilMs, side, isAimed },
    );
    fromMs = speed > 1 && random.below(3) > 0 ? untilMs : duringRequest(untilMs + interval());
  }
  return partitions;
}
