/**
 * Garbage collection (Castro and Liskov 1999, section 4.3). A checkpoint is the driver's snapshot.
 * Once a quorum has signed its digest it is stable: votes up to it are dropped, and the watermarks move.
 */
import type { MemberId } from '../member.ts';
import { checkpointBytes, type Checkpoint, type PbftMessage, type StableCheckpoint } from './messages.ts';
import { claimsOf, type Replica } from './replica.ts';

type CheckpointVote = Extract<PbftMessage, { type: 'checkpoint' }>;

export class Checkpoints {
  readonly #replica: Replica;
  /** Each member's latest. Ordering stops at the high watermark, so these meet there at the latest. */
  readonly #votes = new Map<MemberId, CheckpointVote>();
  #announced = 0;

  constructor(replica: Replica) {
    this.#replica = replica;
  }

  /** Signs this replica's latest snapshot, once the disk has it: others may come to fetch it. */
  announce(checkpoint: Checkpoint): void {
    const replica = this.#replica;
    if (checkpoint.sequence <= Math.max(this.#announced, replica.log.stable.sequence)) return;
    this.#announced = checkpoint.sequence;
    replica.promise({}, checkpointBytes(checkpoint), signature => {
      const vote = { type: 'checkpoint', ...checkpoint, signature } as const;
      replica.outside.send(replica.others, vote);
      this.#count(replica.id, vote);
    });
  }
  resend(): void {
    const { id, log, others, outside } = this.#replica;
    const own = this.#votes.get(id);
    if (own !== undefined && own.sequence > log.stable.sequence) outside.send(others, own);
  }

  onVote(from: MemberId, vote: CheckpointVote): void {
    const { log, outside } = this.#replica;
    if (vote.sequence <= log.stable.sequence) outside.send([from], { type: 'stable', ...log.stable });
    else if (vote.sequence > (this.#votes.get(from)?.sequence ?? 0))
      outside.verify([{ by: from, bytes: checkpointBytes(vote), signature: vote.signature }], () => {
        this.#count(from, vote);
      });
  }
  onStable({ sequence, digest, signatures }: StableCheckpoint): void {
    const replica = this.#replica;
    if (sequence <= replica.log.stable.sequence || !replica.isQuorum(signatures)) return;
    replica.outside.verify(claimsOf(checkpointBytes({ sequence, digest }), signatures), () => {
      replica.write({ stable: { sequence, digest, signatures } });
    });
  }
  #count(from: MemberId, vote: CheckpointVote): void {
    const replica = this.#replica;
    const { sequence, digest } = vote;
    if (sequence > (this.#votes.get(from)?.sequence ?? 0)) this.#votes.set(from, vote);
    const signatures = replica.certificate(
      this.#votes,
      one => one.sequence === sequence && one.digest === digest,
    );
    if (signatures !== undefined && sequence > replica.log.stable.sequence)
      replica.write({ stable: { sequence, digest, signatures } });
  }
}
