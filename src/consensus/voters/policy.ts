/**
 * Which members of the Raft group should vote, as the leader sees it. A device is "there" while it is online.
 * Servers are few and stay. Tabs are many and go, and most of the time one is open or none. So one device
 * decides, the one that is there most, and it keeps the right while it is away. Three vote only while three
 * are there: then any of them may close without notice. When one has closed, the other two are still a
 * majority, and make one of themselves the only voter at once.
 *
 * If everyone voted, decisions would need a majority of tabs that are closed. If three kept the vote while
 * away, two of three people would have to be online at the same time. Members can choose a majority all the
 * same, which stays close to a fixed Raft cluster (`Majority`). What this policy proposes is only a
 * proposal: whatever the leader believes, the joint change ensures that no two groups decide side by side
 * (raft/configuration.ts).
 */
import { isJoint, membersOf, type Configuration, type ConfigurationChange } from '../raft/configuration.ts';
import type { MemberId } from '../member.ts';

/** What the leader knows of a member or a possible member. */
export interface Candidate {
  readonly member: MemberId;
  readonly device: string;
  readonly isUp: boolean;
  /** How many entries of the leader's log it has not stored; Infinity if it is not a member yet. */
  readonly lag: number;
  readonly isAlwaysOn: boolean;
  readonly isVisible: boolean;
  /** Its browser has promised to keep its store. */
  readonly isPersisted: boolean;
  readonly isInstalled: boolean;
  readonly isMobile: boolean;
  /** How long its device has been there lately; 0 if unknown. */
  readonly thereMinutes: number;
  /** It has accepted the leader's latest append. A short log is within `lagMax` even without that. */
  readonly isReplicating?: boolean;
  /** It has been a voter before (VOTE13). */
  readonly hasVoted?: boolean;
  /** It said goodbye, and its device has no tab left. Otherwise a member that is not up is silent. */
  readonly hasLeft?: boolean;
}

/** One person decides (VOTE11). */
export interface SoleVoter {
  readonly type: 'person';
  /** That person's devices. */
  readonly chosen: readonly string[];
  /** Those of the leader's person, who keeps the vote until one of `chosen` is there. */
  readonly own: readonly string[];
}

/** Members have chosen a majority (VOTE14). */
export interface Majority {
  readonly type: 'majority';
  readonly voters: 3 | 5;
  /** A silent voter keeps its vote for `silentMs` (VOTE15). Choices from before 1.5 did not include that. */
  readonly waitsForSilent: boolean;
}

/** Undefined is the default: three vote while three are there, and newcomers wait. */
export type VoterRule = SoleVoter | Majority | undefined;

export interface PolicyBounds {
  readonly stableMs: number;
  readonly lagMax: number;
  /** A voter is given up after it has been away for this long, which covers a reload. */
  readonly goneMs: number;
  /** Replaces `goneMs` for a silent voter of a chosen majority. */
  readonly silentMs: number;
  /** A learner is given up after it has been away for this long. */
  readonly learnerGoneMs: number;
  readonly learnersMax: number;
  /**
   * Whether several members of one device may learn, one for each tab. At most one of them votes
   * all the same.
   */
  readonly everyTabLearns: boolean;
  /** The voters are fixed: none is added or removed. */
  readonly areVotersFixed?: boolean;
}
export const policyBoundsDefault: PolicyBounds = {
  stableMs: 45_000,
  lagMax: 64,
  goneMs: 2000,
  silentMs: 60_000,
  learnerGoneMs: 10_000,
  learnersMax: 8,
  everyTabLearns: false,
};

/** How many vote while they are there, unless members choose five. */
const votersDefault = 3;
/**
 * A device takes over the right if it has been there this many times as long. A device that has
 * been there less than the inverse share does not get it.
 */
const muchLonger = 2;
/** A handover that somebody has asked for waits only this long for its device to be stable. */
const askedStableMs = 2000;
/** Every device is credited with this much attendance, since a few minutes do not show who is there most. */
const grantedMinutes = 30;

/** A member that is away, of which only its id is known. */
export const unknownMember: Omit<Candidate, 'member'> = {
  device: '',
  isUp: false,
  lag: Infinity,
  isAlwaysOn: false,
  isVisible: false,
  isPersisted: false,
  isInstalled: false,
  isMobile: false,
  thereMinutes: 0,
};

/**
 * A member of a higher class becomes a learner sooner. It also becomes a voter sooner, among devices that are
 * there equally long.
 */
export function classOf(candidate: Candidate): number {
  if (candidate.isAlwaysOn) return 5;
  if (candidate.isMobile) return candidate.isVisible ? 1 : 0;
  if (candidate.isVisible) return candidate.isPersisted ? 4 : 3;
  return candidate.isInstalled ? 2 : 1;
}
const thereOf = ({ thereMinutes }: Candidate): number => thereMinutes + grantedMinutes;
const better = (a: Candidate, b: Candidate): number => classOf(b) - classOf(a) || a.member - b.member;
const longer = (a: Candidate, b: Candidate): number => thereOf(b) - thereOf(a) || better(a, b);

export class VoterPolicy {
  readonly #self: MemberId;
  readonly #bounds: PolicyBounds;
  /** When each member came up and near the end of the log, without a break since. */
  readonly #upSinceMs = new Map<MemberId, number>();
  readonly #goneSinceMs = new Map<MemberId, number>();

  /** `self`: the leader. */
  constructor(self: MemberId, bounds: PolicyBounds = policyBoundsDefault) {
    this.#self = self;
    this.#bounds = bounds;
  }

  /**
   * What the leader should propose now, if anything. `isPending`: its log has a change that is not
   * applied. `candidates` may lack a member that is not up.
   */
  decide(
    nowMs: number,
    configuration: Configuration,
    candidates: readonly Candidate[],
    isPending: boolean,
    rule?: VoterRule,
  ): ConfigurationChange | undefined {
    const known = new Map(candidates.map(candidate => [candidate.member, candidate]));
    this.#observe(nowMs, configuration, known);
    if (isPending || isJoint(configuration)) return undefined;
    return (
      (this.#bounds.areVotersFixed === true ? undefined : this.#vote(nowMs, configuration, known, rule)) ??
      this.#forget(nowMs, configuration) ??
      this.#learn(configuration, candidates)
    );
  }

  #observe(nowMs: number, configuration: Configuration, known: ReadonlyMap<MemberId, Candidate>): void {
    for (const [member, { isUp, lag }] of known) {
      // A member that does not learn yet has no log that could be near.
      const isNear = lag <= this.#bounds.lagMax || lag === Infinity;
      if (!isUp || !isNear) this.#upSinceMs.delete(member);
      else if (!this.#upSinceMs.has(member)) this.#upSinceMs.set(member, nowMs);
    }
    const members = membersOf(configuration);
    for (const member of this.#upSinceMs.keys()) if (!known.has(member)) this.#upSinceMs.delete(member);
    for (const member of members) {
      if (known.get(member)?.isUp === true) this.#goneSinceMs.delete(member);
      else if (!this.#goneSinceMs.has(member)) this.#goneSinceMs.set(member, nowMs);
    }
    for (const member of this.#goneSinceMs.keys()) if (!members.has(member)) this.#goneSinceMs.delete(member);
  }
  #isGone(nowMs: number, member: MemberId, forMs: number): boolean {
    const sinceMs = this.#goneSinceMs.get(member);
    return sinceMs !== undefined && nowMs - sinceMs >= forMs;
  }

  #vote(
    nowMs: number,
    { incoming, learners }: Configuration,
    known: ReadonlyMap<MemberId, Candidate>,
    rule: VoterRule,
  ): ConfigurationChange | undefined {
    const own = known.get(this.#self);
    if (own === undefined || !incoming.includes(own.member)) return undefined;
    const others: Candidate[] = [];
    /** Voters that are away, and keep their vote for now. */
    const silent: Candidate[] = [];
    for (const member of incoming) {
      const voter = known.get(member) ?? { ...unknownMember, member };
      if (voter.isUp) {
        if (voter !== own) others.push(voter);
      } else if (this.#keepsVote(nowMs, voter, rule)) silent.push(voter);
      // It was there a moment ago, and may be back in another.
      else if (!this.#isGone(nowMs, member, this.#bounds.goneMs)) return undefined;
    }
    // Those that are up come first, so a change never leaves the group without a majority.
    const voting = [own, ...others.sort(longer), ...silent];
    // A newcomer may replace a voter that has gone without being stable first: a new leader has not
    // known anybody for long.
    const isAsked = rule?.type === 'person' && !rule.chosen.includes(own.device);
    const usualMs = isAsked ? askedStableMs : this.#bounds.stableMs;
    const stableSinceMs = nowMs - (voting.length < incoming.length ? 0 : usualMs);
    // An always-on copy need not wait where members have chosen a majority: it confirms in any case.
    const isStable = ({ member, isAlwaysOn }: Candidate): boolean =>
      (this.#upSinceMs.get(member) ?? Infinity) <=
      (isAlwaysOn && rule?.type === 'majority' ? nowMs : stableSinceMs);
    const isPrompt = ({ isUp, isReplicating, hasVoted }: Candidate): boolean =>
      isUp && isReplicating !== false && (rule?.type === 'majority' || hasVoted === true);
    const stable = [...voting, ...this.#standBys(learners, voting, known, isStable)];
    const ready = [
      ...voting,
      ...this.#standBys(learners, voting, known, one => isStable(one) || isPrompt(one)),
    ];
    const allowed = rule?.type === 'person' ? devicesAllowed(rule, stable, incoming.length) : undefined;
    const count = rule?.type === 'majority' ? rule.voters : rule ? incoming.length : votersDefault;
    const wanted = majorityOf(ready, stable, allowed, count) ?? [soleVoterOf(own, stable, allowed)];
    const stay = new Set(wanted.map(({ member }) => member));
    const changes = [
      ...incoming
        .filter(member => !stay.has(member))
        .map(id => ({ type: known.get(id)?.isUp === true ? 'add-learner' : 'remove', id }) as const),
      ...wanted
        .filter(({ member }) => !incoming.includes(member))
        .map(({ member: id }) => ({ type: 'add-voter', id }) as const),
    ];
    return changes.length === 0 ? undefined : { transition: 'auto', changes };
  }
  #keepsVote(nowMs: number, { member, hasLeft }: Candidate, rule: VoterRule): boolean {
    if (rule?.type !== 'majority' || !rule.waitsForSilent || hasLeft === true) return false;
    return !this.#isGone(nowMs, member, this.#bounds.silentMs);
  }
  /**
   * Learners that have caught up and are eligible, those who are there most first. One per device, and none
   * from a device that has a voter among `voting`.
   */
  #standBys(
    learners: readonly MemberId[],
    voting: readonly Candidate[],
    known: ReadonlyMap<MemberId, Candidate>,
    isEligible: (learner: Candidate) => boolean,
  ): readonly Candidate[] {
    const taken = new Set(voting.map(({ device }) => device));
    const eligible = learners.flatMap(member => {
      const candidate = known.get(member);
      return candidate !== undefined && isEligible(candidate) && candidate.lag <= this.#bounds.lagMax
        ? [candidate]
        : [];
    });
    return eligible.sort(longer).filter(({ device }) => {
      const isFirst = !taken.has(device);
      taken.add(device);
      return isFirst;
    });
  }

  #forget(nowMs: number, { learners }: Configuration): ConfigurationChange | undefined {
    const gone = learners.find(member => this.#isGone(nowMs, member, this.#bounds.learnerGoneMs));
    return gone === undefined ? undefined : { transition: 'auto', changes: [{ type: 'remove', id: gone }] };
  }

  #learn(configuration: Configuration, candidates: readonly Candidate[]): ConfigurationChange | undefined {
    const members = membersOf(configuration);
    if (configuration.learners.length >= this.#bounds.learnersMax) return undefined;
    // A second tab of a member's device learns only if the member is away.
    const { everyTabLearns } = this.#bounds;
    const devices = new Set(
      candidates.filter(({ member, isUp }) => isUp && members.has(member)).map(({ device }) => device),
    );
    const next = candidates
      .filter(
        ({ member, device, isUp }) =>
          isUp && !members.has(member) && (everyTabLearns || !devices.has(device)),
      )
      .sort(better)[0];
    if (next === undefined) return undefined;
    return { transition: 'auto', changes: [{ type: 'add-learner', id: next.member }] };
  }
}

/** Until the chosen person is there, the earlier arrangement stays (VOTE12). Undefined: any devices. */
function devicesAllowed(
  { chosen, own }: SoleVoter,
  able: readonly Candidate[],
  voters: number,
): readonly string[] | undefined {
  if (able.some(({ device }) => chosen.includes(device))) return chosen;
  return voters === 1 ? own : undefined;
}

/**
 * Three or five voters, or undefined if one decides. `ready` has all who could vote now: ourselves first, then
 * the current voters, then the others. An always-on copy takes over only once it is among the `stable` ones.
 */
function majorityOf(
  ready: readonly Candidate[],
  stable: readonly Candidate[],
  allowed: readonly string[] | undefined,
  count: number,
): readonly Candidate[] | undefined {
  const hasAlwaysOn = stable.some(({ isUp, isAlwaysOn }) => isUp && isAlwaysOn);
  if (allowed !== undefined && !hasAlwaysOn) return undefined;
  const able = hasAlwaysOn ? ready.filter(({ isAlwaysOn }) => isAlwaysOn) : ready;
  const size = [5, 3].find(odd => odd <= Math.max(votersDefault, count) && odd <= able.length);
  return size === undefined ? undefined : able.slice(0, size);
}

function soleVoterOf(
  own: Candidate,
  stable: readonly Candidate[],
  allowed: readonly string[] | undefined,
): Candidate {
  const there = stable.filter(({ isUp }) => isUp);
  const alwaysOn = there.filter(({ isAlwaysOn }) => isAlwaysOn);
  const may =
    alwaysOn.length > 0 ? alwaysOn : there.filter(({ device }) => allowed?.includes(device) ?? true);
  const keeper = may.includes(own) ? own : may[0];
  const heir = may.filter(other => keeper !== undefined && takesOver(other, keeper)).sort(longer)[0];
  return heir ?? keeper ?? own;
}
/** Each hand-over needs two devices for a moment, so it must be worth it. */
function takesOver(other: Candidate, keeper: Candidate): boolean {
  const [there, kept] = [thereOf(other), thereOf(keeper)];
  if (other.isVisible === keeper.isVisible) return there >= muchLonger * kept;
  return other.isVisible && muchLonger * there >= kept;
}

/** How many voters a group can lose and still decide. */
export type Protection =
  /** One device decides. */
  | { readonly type: 'alone'; readonly decides: MemberId }
  /** All of them are needed. */
  | { readonly type: 'unprotected' }
  | { readonly type: 'protected'; readonly spare: number };

export function protectionOf({ incoming, outgoing }: Configuration): Protection {
  const [only] = incoming;
  // Both halves of a joint configuration have to agree.
  if (outgoing.length > 0) {
    const halves = [incoming, outgoing].map(half =>
      protectionOf({ incoming: half, outgoing: [], learners: [], learnersNext: [], autoLeave: false }),
    );
    const weakness: readonly Protection['type'][] = ['alone', 'unprotected', 'protected'];
    return halves.reduce((a, b) => (weakness.indexOf(b.type) < weakness.indexOf(a.type) ? b : a));
  }
  if (incoming.length === 1 && only !== undefined) return { type: 'alone', decides: only };
  const spare = Math.floor((incoming.length - 1) / 2);
  return spare > 0 ? { type: 'protected', spare } : { type: 'unprotected' };
}
