/** A story of one member of Tendermint, or of how votes are counted, told to ours. */
import { Height, type Act, type Proposal } from '../../../src/consensus/tendermint/height.ts';
import type { ValueId } from '../../../src/consensus/bft/value.ts';
import { Votes, type Vote, type VoteType } from '../../../src/consensus/tendermint/votes.ts';
import { compare, type Difference } from '../stories.ts';

type Told = Readonly<Record<string, unknown>>;
interface Story {
  readonly members: Readonly<Record<string, number>>;
}
interface Steps extends Story {
  readonly self: string;
  readonly steps: readonly {
    readonly in: Told;
    readonly out?: readonly Told[] | null;
    readonly state?: Told | null;
    readonly refused?: string;
  }[];
  /** A member that looks at the rules in another order may do otherwise. */
  readonly differs?: string;
}
interface Count extends Story {
  readonly round: number;
  readonly votes: readonly (Told & { readonly reaches: string | null; readonly voteTwice?: string })[];
  readonly voteTwice?: unknown;
}

export function play(text: string): Difference | undefined {
  const told = JSON.parse(text) as Steps | Count;
  const names = Object.keys(told.members);
  const weights = new Map(names.map((name, n) => [n + 1, told.members[name] ?? 0]));
  return 'steps' in told ? playSteps(text, told, names, weights) : count(text, told, names, weights);
}

const idOf = (value: unknown): ValueId | undefined => (typeof value === 'number' ? `${value}` : undefined);
const numberOf = (value: ValueId | undefined): number | null => (value === undefined ? null : Number(value));

function voteOf({ vote, round, value, by }: Told, names: readonly string[]): Vote {
  return {
    type: vote as VoteType,
    round: round as number,
    value: idOf(value),
    by: names.indexOf(by as string) + 1,
  };
}

// ── One member ──────────────────────────────────────────────────────────────────────────────────────────────

function playSteps(
  text: string,
  { self, steps, differs }: Steps,
  names: readonly string[],
  weights: ReadonlyMap<number, number>,
): Difference | undefined {
  const member = new Height(weights);
  const heard = new Map<ValueId, Told>();
  for (const step of steps) {
    if ('proposal' in step.in) heard.set(`${step.in.round as number} ${step.in.proposal as number}`, step.in);
    const { acts, refused } = take(member, step.in, names, self);
    const part = step.in;
    if (step.refused !== undefined || refused !== undefined) {
      const difference = compare(text, part, step.refused, refused);
      if (difference !== undefined) return difference;
      continue;
    }
    const out = acts.map(act => actTold(act, self, member, heard));
    const difference =
      (step.out === undefined || step.out === null ? undefined : compare(text, part, step.out, out)) ??
      (step.state === undefined || step.state === null
        ? undefined
        : compare(text, part, step.state, stateTold(member, step.state)));
    if (difference === undefined) continue;
    // Then what it decides is what counts.
    return differs === undefined ? difference : decidesAlike(text, steps, member);
  }
  return undefined;
}

function take(member: Height, told: Told, names: readonly string[], self: string) {
  const round = told.round as number;
  if ('newRound' in told) return { acts: member.begin(told.newRound as number, told.proposer === self) };
  if ('elapsed' in told) return { acts: member.elapsed(told.elapsed as 'propose', round) };
  if ('certificate' in told) {
    const type = String(told.certificate).replace(/s$/, '') as VoteType;
    const by = (told.by as readonly string[]).map(name => names.indexOf(name) + 1);
    const acts = member.certified(type, round, String(told.value), by);
    return acts === undefined ? { acts: [], refused: 'NotEnoughVotingPower' } : { acts };
  }
  if ('vote' in told) {
    const { counted, acts } = member.voted(voteOf(told, names));
    return counted === 'no-member' ? { acts, refused: 'ValidatorNotFound' } : { acts };
  }
  if ('proposal' in told) {
    const { proposal, validRound, valid } = told as { proposal: number; validRound: number; valid?: boolean };
    return { acts: member.proposed({ round, value: String(proposal), validRound }, valid !== false) };
  }
  return { acts: member.propose(round, String(told.value)) };
}

function actTold(act: Act, self: string, member: Height, heard: ReadonlyMap<ValueId, Told>): Told {
  const height = 1;
  const proposalTold = ({ round, value, validRound }: Proposal, by: unknown): Told => {
    return { proposal: Number(value), height, round, validRound, by };
  };
  switch (act.type) {
    case 'new-round':
      return { newRound: act.round, height };
    case 'schedule':
      return { schedule: act.stage, round: act.round };
    case 'get-value':
      return { getValue: act.round, height };
    case 'propose':
      return proposalTold(act.proposal, self);
    case 'vote': {
      const { type, round, value } = act.vote;
      return { vote: type, height, round, value: numberOf(value), by: self };
    }
    case 'decide': {
      const { round, value } = act.proposal;
      return {
        decide: member.round,
        proposal: proposalTold(act.proposal, heard.get(`${round} ${value}`)?.by),
      };
    }
  }
}

function stateTold({ round, stage, locked, valid, decided }: Height, like: Told): Told {
  const told = (at: { value: ValueId; round: number } | undefined) =>
    at && { value: Number(at.value), round: at.round };
  const state: Told = {
    height: 1,
    round,
    step: stage === 'decided' ? 'commit' : stage,
    locked: told(locked),
    valid: told(valid),
    decision: told(decided),
  };
  return Object.fromEntries(
    Object.entries(state).filter(([name, value]) => name in like || value !== undefined),
  );
}

/** What the story decides in the end, the member has decided or decides as well. */
function decidesAlike(text: string, steps: Steps['steps'], member: Height): Difference | undefined {
  const last = steps.findLast(({ state }) => state?.decision !== undefined);
  if (last === undefined) return undefined;
  return compare(text, last.in, (last.state?.decision as Told).value, numberOf(member.decided?.value));
}

// ── Votes ───────────────────────────────────────────────────────────────────────────────────────────────────

function count(
  text: string,
  { round: current, votes: told, voteTwice }: Count,
  names: readonly string[],
  weights: ReadonlyMap<number, number>,
): Difference | undefined {
  const votes = new Votes(weights);
  const reached = new Set<string>();
  for (const one of told) {
    const vote = voteOf(one, names);
    votes.add(vote);
    const reaches = thresholdOf(votes, vote, current);
    const name = `${reaches ?? ''} ${vote.round}`;
    const isNew = reaches !== undefined && !reached.has(name);
    reached.add(name);
    const difference = compare(text, one, one.reaches, isNew ? reaches : null);
    if (difference !== undefined) return difference;
  }
  const caught = [...new Set(votes.evidence.map(([{ by }]) => names[by - 1]))];
  const wanted = [voteTwice, ...told.map(one => one.voteTwice)].flat().filter(name => name !== undefined);
  return compare(text, voteTwice, wanted, caught);
}

function thresholdOf(votes: Votes, { type, round, value }: Vote, current: number): string | undefined {
  if (round > current && votes.isUnderWay(round)) return 'SkipRound';
  const isValue = value !== undefined && votes.isFor(type, round, value);
  if (isValue) return type === 'prevote' ? 'PolkaValue' : 'PrecommitValue';
  if (type === 'prevote' && votes.isFor(type, round, undefined)) return 'PolkaNil';
  if (!votes.isAny(type, round)) return undefined;
  return type === 'prevote' ? 'PolkaAny' : 'PrecommitAny';
}
