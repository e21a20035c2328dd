/** What members say to each other, and what of it they sign. */
import { Writer } from '../../base/codec.ts';
import type { MemberId } from '../member.ts';
import type { Decision, Signatures, Snapshot } from './chain.ts';
import type { ValueId, Vote } from './votes.ts';

/** Any member that has heard it may pass it on. */
export interface SignedVote extends Vote {
  readonly signature: Uint8Array;
}

export type Message =
  /**
   * These wait to be decided (`encodeItem`). What was decided from `height` on, its sender will yet
   * see.
   */
  | { readonly type: 'pending'; readonly height: number; readonly items: readonly Uint8Array[] }
  /** Only its round's proposer says this. */
  | {
      readonly type: 'proposal';
      readonly height: number;
      readonly round: number;
      readonly value: Uint8Array;
      /** In which two thirds have prevoted for it; -1: it is new. */
      readonly validRound: number;
      /** Those prevotes. */
      readonly proof: Signatures;
    }
  | { readonly type: 'votes'; readonly height: number; readonly votes: readonly SignedVote[] }
  /** What its sender is to decide next, and in which round it is. */
  | { readonly type: 'status'; readonly height: number; readonly round: number }
  /** For decisions from this height on. */
  | { readonly type: 'ask'; readonly height: number }
  /** One height after the other. */
  | { readonly type: 'decisions'; readonly decisions: readonly Decision[] }
  /** So far back there is only a snapshot, which has this hash. */
  | { readonly type: 'vouch'; readonly height: number; readonly hash: ValueId }
  /** For the snapshot of that hash. */
  | { readonly type: 'fetch'; readonly hash: ValueId }
  | { readonly type: 'snapshot'; readonly snapshot: Snapshot };

/** Whose signature it is, and of what. */
export interface Claim {
  readonly by: MemberId;
  readonly bytes: Uint8Array;
  readonly signature: Uint8Array;
}

/** A vote as it is signed: version, 0 prevote or 1 precommit, height, round, value or nothing. */
export function votedBytes(
  height: number,
  { type, round, value }: Omit<Vote, 'by'>,
): Uint8Array<ArrayBuffer> {
  const writer = new Writer()
    .byte(1)
    .byte(type === 'prevote' ? 0 : 1)
    .varUint(height)
    .varUint(round);
  return (value === undefined ? writer : writer.id(value)).finish();
}
/** What must be true of these votes for the same thing. */
export function claimsOf(height: number, vote: Omit<Vote, 'by'>, signatures: Signatures): readonly Claim[] {
  const bytes = votedBytes(height, vote);
  return signatures.map(({ by, signature }) => ({ by, bytes, signature }));
}
