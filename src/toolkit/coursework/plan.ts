/** Everything that the options and a seed decide about a run, as data, so that it can be shrunk. */
import { SeededRandom } from '../../base/random.ts';
import { drawPartitions, type Nemesis, type PlannedPartition } from './partitions.ts';
import type { Request } from './protocol.ts';
import type { WorkloadSettings } from './workloads/workload.ts';
import { workloads } from './workloads/workloads.ts';

const tree = (children: number) => (low: number, high: number) => Math.floor((high - 1) / children) === low;

/** Whether two of `count` nodes are neighbours, by their indexes. `low < high`. */
export const topologies = {
  grid(low: number, high: number, count: number) {
    const width = Math.ceil(Math.sqrt(count));
    return high - low === width || (high - low === 1 && high % width !== 0);
  },
  line: tree(1),
  tree: tree(2),
  tree2: tree(2),
  tree3: tree(3),
  tree4: tree(4),
  total: () => true,
};

/** Each maps a uniform fraction to a multiple of the mean latency. */
export const distributions = {
  constant: () => 1,
  uniform: (fraction: number) => 2 * fraction,
  exponential: (fraction: number) => -Math.log(1 - fraction),
};

export interface Settings extends WorkloadSettings {
  /** The command began with `test`: Maelstrom's rules apply also where they would fail a correct node. */
  readonly isMaelstrom: boolean;
  readonly workload: keyof typeof workloads;
  readonly nodes: readonly string[];
  readonly clients: number;
  /** Requests a second, of all clients together. */
  readonly rate: number;
  readonly durationMs: number;
  /** The quiet time between the last request or partition and the final requests. */
  readonly recoveryMs: number;
  readonly latencyMs: number;
  readonly distribution: keyof typeof distributions;
  readonly topology: keyof typeof topologies;
  /** Undefined: no partitions. */
  readonly nemesis: Nemesis | undefined;
  /** The fraction of requests that must succeed. */
  readonly availability: number;
  /** How many messages a node may send in a second. */
  readonly messageLimit: number;
}

/** Times count from the moment at which all nodes are initialized. */
export interface Plan extends Settings {
  readonly seed: number;
  readonly requests: readonly { readonly atMs: number; readonly client: number; readonly body: Request }[];
  readonly partitions: readonly PlannedPartition[];
}

export function neighboursOf({
  nodes,
  topology,
}: Pick<Settings, 'nodes' | 'topology'>): Record<string, string[]> {
  const areLinked = (a: number, b: number): boolean =>
    a !== b && topologies[topology](Math.min(a, b), Math.max(a, b), nodes.length);
  return Object.fromEntries(nodes.map((node, a) => [node, nodes.filter((_, b) => areLinked(a, b))]));
}

export function drawPlan(settings: Settings, seed: number): Plan {
  const { workload, rate, durationMs, clients, nemesis } = settings;
  const random = new SeededRandom(`plan ${seed}`);
  const times: number[] = [];
  while (times.length < (rate * durationMs) / 1000) {
    // A quarter of the requests coincide with another. Otherwise races would be rare on a fast network.
    const shared = random.below(4) === 0 ? times.at(-1) : undefined;
    times.push(shared ?? random.fraction() * durationMs);
  }
  const drawOperation = workloads[workload].generator(random, settings);
  const requests = times
    .sort((a, b) => a - b)
    .map((atMs, index) => ({
      atMs,
      client: random.below(clients),
      body: drawOperation(index),
    }));
  const run = { ...settings, seed, requests };
  return { ...run, partitions: nemesis ? drawPartitions(nemesis, run, random.split('partitions')) : [] };
}

/**
 * The schedules of one seed. A share of requests that a correct node reaches beside a stable majority is out of
 * its reach in rings and storms. So the share is judged on a second, mild schedule, and safety on both.
 */
export function drawPlans(settings: Settings, seed: number): readonly [harsh: Plan, mild?: Plan] {
  const { nemesis, availability, isMaelstrom } = settings;
  const needsMajority = availability > 0 && availability < 1;
  if (nemesis === undefined || isMaelstrom || !needsMajority) return [drawPlan(settings, seed)];
  return [
    drawPlan({ ...settings, availability: 0 }, seed),
    drawPlan({ ...settings, nemesis: { ...nemesis, hasStorms: false, hasRings: false } }, seed),
  ];
}

/** Removes requests and partitions (ddmin, Zeller & Hildebrandt 2002), then idle time, while the plan `fails`. */
export async function shrinkPlan(plan: Plan, fails: (candidate: Plan) => Promise<boolean>): Promise<Plan> {
  let least = plan;
  const attempt = async (change: Partial<Plan>): Promise<boolean> => {
    const candidate = { ...least, ...change };
    if (await fails(candidate)) least = candidate;
    return least === candidate;
  };
  for (const list of ['requests', 'partitions'] as const)
    for (let size = least[list].length; size > 0; size = Math.min(size >> 1, least[list].length))
      for (let from = 0; from < least[list].length;)
        if (!(await attempt({ [list]: least[list].toSpliced(from, size) }))) from += size;
  const durationMs = Math.min(least.durationMs, (least.requests.at(-1)?.atMs ?? 0) + 1000);
  await attempt({ durationMs, partitions: least.partitions.filter(({ fromMs }) => fromMs < durationMs) });
  return least;
}
