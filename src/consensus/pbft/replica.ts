/**
 * What the three sub-protocols of a replica share: the group's sizes, the log, and the means to send, sign
 * and write.
 */
import { messageBytesMax, voteSignatureBytesMax } from '../../base/limits.ts';
import type { Signatures } from '../bft/decisions.ts';
import type { Claim, Outside } from '../bft/outside.ts';
import type { MemberId } from '../member.ts';
import { changePbftLog, type PbftChange, type PbftLog } from './log.ts';
import { windowMax, type PbftMessage, type PbftVote } from './messages.ts';

export class Replica {
  readonly id: MemberId;
  readonly voters: readonly MemberId[];
  readonly others: readonly MemberId[];
  /** 2f + 1 of 3f + 1. For other sizes, more than two thirds: 2f + 1 would be too few. */
  readonly quorum: number;
  /** Sequence numbers from one checkpoint to the next, at most. */
  readonly checkpointEvery: number;
  /** Ahead of the disk by the writes that are under way. */
  readonly log: PbftLog;
  readonly outside: Outside<PbftChange, PbftMessage, PbftVote>;

  constructor(
    voters: readonly MemberId[],
    snapshotEveryEntries: number,
    log: PbftLog,
    outside: Replica['outside'],
  ) {
    this.id = outside.id;
    this.voters = voters;
    this.others = voters.filter(voter => voter !== outside.id);
    this.quorum = Math.floor((2 * voters.length) / 3) + 1;
    // A new-view message holds a window of certificates from each member of a quorum, and must fit.
    const certificateBytes = 64 + this.quorum * (voteSignatureBytesMax + 10);
    const fits = Math.floor((messageBytesMax / (this.quorum * certificateBytes) - 2) / 2);
    this.checkpointEvery = Math.max(1, Math.min(snapshotEveryEntries, windowMax / 2, fits));
    this.log = log;
    this.outside = outside;
  }

  /** Twice the checkpoint interval, so that ordering goes on while a checkpoint becomes stable. */
  get window(): number {
    return 2 * this.checkpointEvery;
  }
  isInWindow(sequence: number): boolean {
    const low = this.log.stable.sequence;
    return sequence > low && sequence <= low + this.window;
  }
  /** False during a view change. */
  get isActive(): boolean {
    return this.log.view === this.log.newView.view;
  }
  primaryOf(view: number): MemberId {
    return this.voters[view % this.voters.length] as MemberId;
  }
  get isPrimary(): boolean {
    return this.primaryOf(this.log.view) === this.id;
  }

  write(change: PbftChange, then?: () => void): void {
    changePbftLog(this.log, change);
    this.outside.write(change, then);
  }
  /** `then` gets the signature once `change`, and everything written before it, is on disk. */
  promise(change: PbftChange, bytes: Uint8Array, then: (signature: Uint8Array) => void): void {
    changePbftLog(this.log, change);
    this.outside.writeAndSign(change, bytes, then);
  }

  /** Exactly a quorum of the matching votes, ascending by member. Undefined if there are too few. */
  certificate<Vote extends { readonly signature: Uint8Array }>(
    votes: ReadonlyMap<MemberId, Vote>,
    matches: (vote: Vote) => boolean,
  ): Signatures | undefined {
    if (votes.size < this.quorum) return undefined;
    const signatures = this.voters.flatMap(by => {
      const vote = votes.get(by);
      return vote !== undefined && matches(vote) ? [{ by, signature: vote.signature }] : [];
    });
    return signatures.length < this.quorum ? undefined : signatures.slice(0, this.quorum);
  }
  /** Whether these are exactly a quorum of different voters. */
  isQuorum(signers: readonly { readonly by: MemberId }[]): boolean {
    const voters = new Set(signers.map(({ by }) => by).filter(by => this.voters.includes(by)));
    return signers.length === this.quorum && voters.size === this.quorum;
  }
}

export const claimsOf = (bytes: Uint8Array, signatures: Signatures): readonly Claim[] =>
  signatures.map(one => ({ ...one, bytes }));
