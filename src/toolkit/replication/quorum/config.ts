/** The settings of a quorum store. All members need the same, apart from `id` and `clock`. */
import { assert } from '../../../base/assert.ts';
import type { Clock } from '../../../base/ports.ts';
import type { MemberId } from '../../../consensus/member.ts';
import { checkDurations, checkMembers } from '../wire.ts';

/**
 * Each key is stored on `n` members, its **homes**. A read waits for `r` replies, a write for `w`
 * acknowledgements.
 */
export interface Quorum {
  readonly n: number;
  readonly r: number;
  readonly w: number;
}

/** In each, R + W > N. */
export const quorumPresets = {
  /** 3/2/2: reads and writes both tolerate one failure. */
  balanced: { n: 3, r: 2, w: 2 },
  /** 5/2/4: reads tolerate three failures, writes one. */
  readHeavy: { n: 5, r: 2, w: 4 },
  /** 5/4/2: writes tolerate three failures, reads one. */
  writeHeavy: { n: 5, r: 4, w: 2 },
} as const satisfies Record<string, Quorum>;

/** A quorum in each region, with asynchronous replication between regions (Cassandra's LOCAL_QUORUM). */
export function quorumPerRegion(
  regions: readonly (readonly MemberId[])[],
  quorum: Quorum = quorumPresets.balanced,
): Quorum & Required<Pick<QuorumConfig, 'members' | 'regions'>> {
  return { ...quorum, regions, members: regions.flat() };
}

/** The configuration of a member of a leaderless quorum store. */
export interface QuorumConfig extends Quorum {
  readonly id: MemberId;
  readonly members: readonly MemberId[];
  readonly clock: Clock;
  /** Divides `members`. Each region has `n` homes of every key, and only those of the coordinator's count. */
  readonly regions?: readonly (readonly MemberId[])[];
  /**
   * Other members stand in for silent homes, and count towards `r` and `w`. Default: false, a strict quorum.
   */
  readonly sloppy?: boolean;
  /** In a sloppy quorum, this many replies must still come from homes (Riak's PR and PW). Default: 0. */
  readonly fromHome?: number;
  /** "I have nothing" counts towards `r` (Riak's `notfound_ok`). Default: true. */
  readonly notFoundOk?: boolean;
  /** Default: true. */
  readonly readRepair?: boolean;
  /**
   * The coordinator stores a hint (a copy to hand over later) for a home that missed a write and has no
   * stand-in. Default: true.
   */
  readonly coordinatorHints?: boolean;
  /** Time between Merkle comparisons, each with the next peer; `Infinity` for none. Default: 10 s. */
  readonly antiEntropyMs?: number;
  /** Time between attempts to hand hints to their homes. Default: 1 s. */
  readonly handoffMs?: number;
  /** A silent replica is asked again after this time, and may get a stand-in. Default: 500 ms. */
  readonly retryMs?: number;
  /** A request without a quorum fails after this time. Default: 3 s. */
  readonly timeoutMs?: number;
}

export type Settings = Required<QuorumConfig>;

/** Fills in the defaults, and asserts that the configuration can work. */
export function settingsOf(config: QuorumConfig): Settings {
  const { id, members, clock, n, r, w, regions = [members], sloppy = false, fromHome = 0 } = config;
  const { notFoundOk = true, readRepair = true, coordinatorHints = true } = config;
  const { antiEntropyMs = 10_000, handoffMs = 1000, retryMs = 500, timeoutMs = 3000 } = config;
  const durations = { antiEntropyMs, handoffMs, retryMs, timeoutMs };
  checkMembers(members);
  checkDurations(durations);
  assert(members.includes(id), `id ${id} is not among the members ${members.join(', ')}`);
  const placed = regions.flat();
  assert(
    placed.length === members.length && members.every(member => placed.includes(member)),
    'regions must contain each member exactly once',
  );
  checkRange('n', n, 1, Math.min(...regions.map(region => region.length)));
  checkRange('r', r, 1, n);
  checkRange('w', w, 1, n);
  checkRange('fromHome', fromHome, 0, n);
  const switches = { sloppy, notFoundOk, readRepair, coordinatorHints };
  return { id, members, clock, n, r, w, regions, fromHome, ...switches, ...durations };
}

function checkRange(name: string, value: number, least: number, most: number): void {
  assert(
    Number.isInteger(value) && value >= least && value <= most,
    `${name} must be an integer from ${least} to ${most}; got ${value}`,
  );
}
