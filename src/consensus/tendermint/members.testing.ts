/** A group of Tendermint in one process. */
import { signatureOf } from '../../sim/signer.ts';
import { hash, keyOf, SigningMembers, type MembersOptions } from '../bft/members.testing.ts';
import type { MemberId } from '../member.ts';
import type { ChainChange, MemoryChain, OwnVote } from './chain.ts';
import { decodeMessage, encodeMessage } from './codec.ts';
import { tendermint, type TendermintDriver } from './driver.ts';
import { votedBytes, type Message, type SignedVote } from './messages.ts';

export class Members extends SigningMembers<ChainChange, MemoryChain, TendermintDriver, Message> {
  constructor(voters: readonly MemberId[], options: MembersOptions = {}) {
    super(
      tendermint(hash, () => voters),
      { encode: encodeMessage, decode: decodeMessage },
      voters,
      options,
    );
  }
}

export const signedVote = (height: number, vote: OwnVote, by: MemberId): SignedVote => {
  return { ...vote, by, signature: signatureOf(keyOf(by), votedBytes(height, vote)) };
};
