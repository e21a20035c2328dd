/**
 * What a member of either Byzantine engine has on disk: decisions, each with the signatures that
 * prove it to anybody, and a snapshot in place of the older ones.
 */
import { checkKnown, checkType } from '../../base/arguments.ts';
import { assert } from '../../base/assert.ts';
import { Machine } from '../machine/machine.ts';
import type { MemberId } from '../member.ts';

export type Signatures = readonly { readonly by: MemberId; readonly signature: Uint8Array }[];

/** `signatures`: the final votes of two thirds, in this round. For PBFT, read sequence number and view. */
export interface Decision {
  readonly height: number;
  readonly round: number;
  readonly value: Uint8Array;
  readonly signatures: Signatures;
}
/** The state after a height, as the state machine wrote it. */
export interface Snapshot {
  readonly height: number;
  readonly index: number;
  /** The voters of the next height. */
  readonly voters: readonly MemberId[];
  readonly data: Uint8Array;
}

export interface DecisionChange {
  readonly decided?: Decision;
  /** Decisions up to `compactTo`, at most its height, are not needed any more. */
  readonly kept?: { readonly snapshot: Snapshot; readonly compactTo: number };
}

/** Chosen when a group is founded, and the same for all its members. */
export interface BftOptions {
  /** In version 2, the default, members sign their requests. In version 1 a lying proposer can alter one. */
  readonly version?: 1 | 2;
}

export interface StoredDecisions {
  /** Missing in what was stored before version 2 existed. */
  readonly version?: 1 | 2;
  /** The voters that it trusts until it has a snapshot. */
  readonly trusted: readonly MemberId[];
  readonly snapshot: Snapshot | undefined;
  /** After `compactedTo`, ascending. */
  readonly decisions: readonly Decision[];
  readonly compactedTo: number;
}

/** A stored group keeps the version with which it was founded. */
export const optionsOf = ({ version = 1 }: StoredDecisions): BftOptions => ({ version });

export class DecisionLog {
  readonly trusted: readonly MemberId[];
  readonly version: 1 | 2;
  snapshot: Snapshot | undefined = undefined;
  compactedTo = -1;
  readonly #decisions = new Map<number, Decision>();

  constructor(trusted: readonly MemberId[], options: BftOptions = {}) {
    checkKnown('a group', options, ['version']);
    const { version = 2 } = options;
    assert([1, 2].includes(version), `a group's version is 1 or 2; got ${version}`);
    this.version = version;
    this.trusted = trusted;
  }
  protected restore({ snapshot, decisions, compactedTo }: StoredDecisions): void {
    [this.snapshot, this.compactedTo] = [snapshot, compactedTo];
    for (const decision of decisions) this.#decisions.set(decision.height, decision);
  }
  stored(): StoredDecisions {
    const { version, trusted, snapshot, compactedTo } = this;
    return { version, trusted, snapshot, compactedTo, decisions: [...this.#decisions.values()] };
  }

  /** The height to be decided next. 0: not even the group's first state is here. */
  get next(): number {
    let next = (this.snapshot?.height ?? -1) + 1;
    while (this.#decisions.has(next)) next++;
    return next;
  }
  at(height: number): Decision | undefined {
    return this.#decisions.get(height);
  }

  decide(decision: Decision): void {
    if (decision.height > this.compactedTo) this.#decisions.set(decision.height, decision);
  }
  /** Stores a snapshot, unless it is no newer than the present one. */
  keep(snapshot: Snapshot, compactTo: number): void {
    assert(compactTo <= snapshot.height, 'decisions are forgotten only below a snapshot');
    if (snapshot.height <= (this.snapshot?.height ?? -1)) return;
    this.snapshot = snapshot;
    for (const height of this.#decisions.keys()) if (height <= compactTo) this.#decisions.delete(height);
    this.compactedTo = Math.max(this.compactedTo, compactTo);
  }
}

export function changeDecisions(log: DecisionLog, { decided, kept }: DecisionChange): void {
  if (decided !== undefined) log.decide(decided);
  if (kept !== undefined) log.keep(kept.snapshot, kept.compactTo);
}

/** The state with which all of a group's first voters begin. */
export function foundingSnapshot(voters: readonly MemberId[]): Snapshot {
  for (const voter of voters) checkType('a voter', voter, 'number');
  assert(voters.length > 0, 'somebody votes');
  const machine = new Machine();
  machine.apply(1, new Uint8Array(0));
  return {
    height: 0,
    index: 1,
    voters: [...new Set(voters)].sort((a, b) => a - b),
    data: machine.snapshot(),
  };
}
