/**
 * What a Tendermint member persists: decisions, each with the votes that prove it; a snapshot in place of the
 * older ones; and its own messages at the undecided height, so that it does not contradict them after a
 * restart.
 */
import {
  changeDecisions,
  DecisionLog,
  optionsOf,
  type DecisionChange,
  type Signatures,
  type StoredDecisions,
} from '../bft/decisions.ts';
import type { InRound, Proposal } from './height.ts';
import type { ValueId } from '../bft/value.ts';
import type { Vote } from './votes.ts';

export type OwnVote = Omit<Vote, 'by'>;
/** The paper's valid value, which would be proposed again, with the prevotes that justify it. */
export interface Valid extends InRound {
  readonly proof: Signatures;
}
/** This member's own votes and proposals at one height. */
export interface Said {
  readonly height: number;
  readonly votes: readonly OwnVote[];
  readonly proposals: readonly Proposal[];
  readonly locked: InRound | undefined;
  readonly valid: Valid | undefined;
  /** The bytes of the values that it proposed or is locked on. */
  readonly values: ReadonlyMap<ValueId, Uint8Array>;
}

/** A new vote or proposal of this member, and the value that it is for. */
export interface Saying {
  readonly height: number;
  readonly vote?: OwnVote;
  readonly proposal?: Proposal;
  readonly locked?: InRound;
  readonly valid?: Valid;
  readonly value?: readonly [ValueId, Uint8Array];
}
/** One atomic write. Pinned: stored by field name. */
export interface ChainChange extends DecisionChange {
  readonly said?: Saying;
}

/** What is on disk, as a member starts with it. Pinned: stored by field name. */
export interface StoredChain extends StoredDecisions {
  readonly said: Said | undefined;
}

/** The state of a member that has sent nothing at this height. */
export const silent = (height: number): Said => {
  return { height, votes: [], proposals: [], locked: undefined, valid: undefined, values: new Map() };
};
export function sayAlso(said: Said, { vote, proposal, locked, valid, value }: Saying): Said {
  return {
    height: said.height,
    votes: vote === undefined ? said.votes : [...said.votes, vote],
    proposals: proposal === undefined ? said.proposals : [...said.proposals, proposal],
    locked: locked ?? said.locked,
    valid: valid ?? said.valid,
    values: value === undefined ? said.values : new Map([...said.values, value]),
  };
}

/** A Tendermint member's decisions and own votes, in memory. */
export class MemoryChain extends DecisionLog {
  said: Said | undefined = undefined;

  static restored(stored: StoredChain): MemoryChain {
    const chain = new MemoryChain(stored.trusted, optionsOf(stored));
    chain.restore(stored);
    chain.said = stored.said;
    return chain;
  }
  override stored(): StoredChain {
    return { ...super.stored(), said: this.said };
  }

  say(saying: Saying): void {
    const { height } = saying;
    if ((this.said?.height ?? 0) > height) return;
    this.said = sayAlso(this.said?.height === height ? this.said : silent(height), saying);
  }
}

/** Applies a persisted change to a Tendermint chain in memory. */
export function changeChain(chain: MemoryChain, change: ChainChange): void {
  if (change.said !== undefined) chain.say(change.said);
  changeDecisions(chain, change);
}
