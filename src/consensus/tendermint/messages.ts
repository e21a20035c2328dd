/** What members say to each other, and what of it they sign. */
import { Writer } from '../../base/codec.ts';
import type { Signatures } from '../bft/decisions.ts';
import type { LogMessage } from '../bft/messages.ts';
import type { Claim } from '../bft/outside.ts';
import type { Vote } from './votes.ts';

/** Any member that has heard it may pass it on. */
export interface SignedVote extends Vote {
  readonly signature: Uint8Array;
}

export type Message =
  | LogMessage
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
  | { readonly type: 'votes'; readonly height: number; readonly votes: readonly SignedVote[] };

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
