/**
 * The policy of voters on the whole protocol (VOTE13 to VOTE15). Each round fails a minority of the voters,
 * and the others must decide. Every third round does anything to anybody. All checks of the other worlds
 * apply here too.
 */
import { SeededRandom } from '../../base/random.ts';
import { isJoint } from '../../consensus/raft/configuration.ts';
import type { VoterRule } from '../../consensus/voters/policy.ts';
import { raftGroupTuningDefault } from '../../replica/raft-group/config.ts';
import { must } from '../checker.ts';
import { calmPlan, runCalm, type CalmRun } from './calm.ts';
import { Governor, type Observation } from './governor.ts';
import { RaftWorld, type RaftDevice } from './raft-world.ts';
import type { GroupOutcome } from './run.ts';

const { bounds, tickMs } = raftGroupTuningDefault;
/** The promise on the screen: after this long together, any minority can fail. */
const togetherMs = 5000;
/** Several split votes fit into this. */
const electedWithinMs = 15_000;
/** How late the failure detector notices a silence. */
const detectedMs = 2500;

const rules: readonly VoterRule[] = [
  undefined,
  { type: 'majority', voters: 3, waitsForSilent: false },
  { type: 'majority', voters: 3, waitsForSilent: true },
  { type: 'majority', voters: 5, waitsForSilent: true },
  { type: 'majority', voters: 5, waitsForSilent: true },
];

export interface VoterCounts {
  rounds: number;
  /** Rounds in which silent voters were seen to keep their votes. */
  votesKept: number;
}

interface Failure {
  readonly type: 'cut' | 'crash' | 'leave';
  readonly atMs: number;
}

class Rounds implements CalmRun {
  readonly world: RaftWorld;
  readonly counts: VoterCounts = { rounds: 0, votesKept: 0 };
  readonly #random: SeededRandom;
  readonly #governor: Governor;
  readonly #rule: VoterRule;
  readonly #failures = new Map<RaftDevice, Failure>();

  constructor(seed: string, minutes: number, trace?: (line: string) => void) {
    this.#random = new SeededRandom(`voters ${seed}`);
    this.#rule = rules[this.#random.below(rules.length)];
    const devices = this.#count + this.#random.below(3);
    this.world = new RaftWorld(calmPlan(seed, devices, minutes, raftGroupTuningDefault), trace);
    this.#governor = new Governor(this.world, device => this.#seen(device));
    this.#governor.rule = this.#rule;
    this.#govern();
  }
  play(): void {
    this.#pass(this.#rule === undefined ? bounds.stableMs + togetherMs : togetherMs);
    while (this.world.nowMs < this.world.plan.safetyMs) this.#round();
  }
  end(): void {
    this.#mustBeProtected();
  }

  get #count(): number {
    return this.#rule?.type === 'majority' ? this.#rule.voters : 3;
  }
  get #voters(): readonly RaftDevice[] {
    const incoming = this.world.leader?.driver?.configuration.incoming ?? [];
    return this.world.devices.filter(({ member }) => incoming.includes(member));
  }
  #pass(ms: number): void {
    this.world.run(this.world.nowMs + ms);
  }
  #govern(): void {
    const { leader } = this.world;
    if (leader !== undefined) this.#governor.govern(leader);
    this.world.schedule(tickMs, () => this.#govern());
  }
  #seen(device: RaftDevice): Observation {
    const { leader, nowMs } = this.world;
    const ownCut = leader && this.#failures.get(leader);
    const own = this.#failures.get(device);
    // The devices that are cut off form one side of a partition.
    const failure = ownCut?.type !== 'cut' ? own : own?.type === 'cut' ? undefined : (own ?? ownCut);
    const hasLeft = own?.type === 'leave' && ownCut === undefined;
    return {
      isUp: failure === undefined || (!hasLeft && nowMs - failure.atMs < detectedMs),
      hasLeft,
      isAlwaysOn: false,
      isVisible: true,
      isPersisted: true,
      isInstalled: false,
      isMobile: false,
      thereMinutes: 0,
    };
  }

  #round(): void {
    this.counts.rounds++;
    const voters = this.#mustBeProtected();
    const isWild = this.#random.below(3) === 0;
    if (isWild) {
      for (let faults = 1 + this.#random.below(4); faults > 0; faults--) {
        this.#fail(this.#pick(this.world.devices, 1));
        this.#pass(this.#random.below(4000));
      }
    } else this.#failMinority(voters);
    this.#heal();
    this.#mustAnswer(this.world.devices.slice(0, 1), 'it goes on when all meet', 2 * electedWithinMs);
    this.#pass(togetherMs);
  }
  #failMinority(voters: readonly RaftDevice[]): void {
    const failed = this.#pick(voters, Math.floor(voters.length / 2));
    const failedMs = this.world.nowMs;
    this.#fail(failed);
    this.#mustAnswer(
      voters.filter(voter => !failed.includes(voter)),
      'any minority can fail',
      electedWithinMs,
    );
    this.#pass(this.#random.below(2) === 0 ? this.#random.below(15_000) : this.#random.below(80_000));
    const rule = this.#rule;
    const areSilent = failed.every(device => this.#failures.get(device)?.type !== 'leave');
    if (rule?.type !== 'majority' || !rule.waitsForSilent || !areSilent) return;
    const silentMs = this.world.nowMs - failedMs;
    const kept = failed.filter(device => this.#voters.includes(device)).length;
    if (silentMs < bounds.silentMs) {
      must(
        kept === failed.length,
        'a silent voter keeps its vote for a minute',
        () => `after ${silentMs} ms`,
      );
      this.counts.votesKept++;
    } else if (silentMs > bounds.silentMs + electedWithinMs)
      must(kept === 0, 'a silent voter is replaced after a minute', () => `after ${silentMs} ms`);
  }

  #pick(devices: readonly RaftDevice[], count: number): RaftDevice[] {
    const left = [...devices];
    return Array.from({ length: count }, () => left.splice(this.#random.below(left.length), 1)).flat();
  }
  #fail(devices: readonly RaftDevice[]): void {
    const { world } = this;
    for (const device of devices) {
      if (this.#failures.has(device)) continue;
      const type = (['cut', 'cut', 'crash', 'leave'] as const)[this.#random.below(4)] ?? 'cut';
      this.#failures.set(device, { type, atMs: world.nowMs });
      if (type !== 'cut') world.kill(device, this.#random.below(2) === 0);
    }
    world.heal();
    const isCut = (device: RaftDevice): boolean => this.#failures.get(device)?.type === 'cut';
    for (const from of world.devices)
      for (const to of world.devices)
        if (isCut(from) !== isCut(to)) world.cut(from.index, to.index, Infinity);
  }
  #heal(): void {
    this.#failures.clear();
    this.world.heal();
    for (const device of this.world.devices) this.world.start(device);
  }

  #mustBeProtected(): readonly RaftDevice[] {
    const configuration = this.world.leader?.driver?.configuration;
    const voters = this.#voters;
    const isFormed = voters.length === this.#count;
    must(
      isFormed && configuration !== undefined && !isJoint(configuration),
      'all vote after five seconds together',
      () => `${voters.length} of ${this.#count} vote`,
    );
    return voters;
  }
  #mustAnswer(devices: readonly RaftDevice[], invariant: string, withinMs: number): void {
    const waiting = new Set(devices);
    for (const device of devices)
      this.world.request(device, { type: 'nothing' }, () => waiting.delete(device));
    for (let ms = 0; waiting.size > 0 && ms < withinMs; ms += tickMs) this.#pass(tickMs);
    must(waiting.size === 0, invariant, () => `${[...waiting].map(({ member }) => member).join()} waits`);
  }
}

export function runVoters(seed: string, minutes: number, trace?: (line: string) => void): GroupOutcome {
  return runCalm(seed, minutes, () => new Rounds(seed, minutes, trace));
}
