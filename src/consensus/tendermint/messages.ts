/** Tendermint's messages, and the bytes of them that are signed. */
import { Writer } from '../../base/codec.ts';
import type { Signatures } from '../bft/decisions.ts';
import type { LogMessage } from '../bft/messages.ts';
import type { Claim } from '../bft/outside.ts';
import type { Vote } from './votes.ts';

/** Any member that has received it may forward it. */
export interface SignedVote extends Vote {
  readonly signature: Uint8Array;
}

export type Message =
  | LogMessage
  /** Only its round's proposer sends this. */
  | {
      readonly type: 'proposal';
      readonly height: number;
      readonly round: number;
      readonly value: Uint8Array;
      /** The round in which two thirds have prevoted for it; -1 for a new value. */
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
/** The signatures to verify for these equal votes. */
export function claimsOf(height: number, vote: Omit<Vote, 'by'>, signatures: Signatures): readonly Claim[] {
  const bytes = votedBytes(height, vote);
  return signatures.map(({ by, signature }) => ({ by, bytes, signature }));
}
