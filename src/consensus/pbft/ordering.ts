/**
 * The normal case (Castro and Liskov 1999, section 4.2). The primary assigns a sequence number
 * (pre-prepare). A quorum of prepares shows that no other batch has that number in this view. A
 * quorum of commits shows that enough replicas know this for every later view to learn it.
 */
import type { Decision } from '../bft/decisions.ts';
import { isThird } from '../bft/quorum.ts';
import type { ValueId } from '../bft/value.ts';
import type { MemberId } from '../member.ts';
import { voteBytes, type Assignment, type PbftVote, type PrePrepare } from './messages.ts';
import type { Replica } from './replica.ts';

/** The messages received for one sequence number. A restart loses them; the others send them again. */
class Heard {
  /** Each member's vote of its latest view. */
  readonly prepare = new Map<MemberId, PbftVote>();
  readonly commit = new Map<MemberId, PbftVote>();
  /** A genuine pre-prepare that is not accepted yet. */
  offer: (Assignment & { readonly value: Uint8Array }) | undefined = undefined;
}

/** Whether a backup may accept an offer. `isVouched`: an honest member has accepted it already. */
export type Judge = (offer: NonNullable<Heard['offer']>, isVouched: boolean) => boolean;

const isFor = (assignment: Assignment) => (vote: Assignment) =>
  vote.view === assignment.view && vote.digest === assignment.digest;

export class Ordering {
  readonly #replica: Replica;
  readonly #heard = new Map<number, Heard>();
  /** Members that voted twice are reported once. */
  readonly #caught = new Set<MemberId>();

  constructor(replica: Replica) {
    this.#replica = replica;
  }
  /** After a restart: signs the votes on disk again, for sequence numbers from `next` on. */
  resume(next: number): void {
    const { log, outside } = this.#replica;
    for (const { accepted, prepared } of log.slots.values()) {
      if (accepted.sequence < next || accepted.view !== log.view) continue;
      for (const type of prepared?.view === log.view
        ? (['prepare', 'commit'] as const)
        : (['prepare'] as const))
        outside.sign(voteBytes(type, accepted), signature => {
          this.#cast(type, accepted, signature);
        });
    }
  }

  /** Whether anything from `next` on is being ordered. */
  get isBusy(): boolean {
    return this.#heard.size > 0;
  }
  hasAccepted(sequence: number): boolean {
    const { log } = this.#replica;
    return log.slots.get(sequence)?.accepted.view === log.view;
  }
  #at(sequence: number): Heard {
    const heard = this.#heard.get(sequence) ?? new Heard();
    this.#heard.set(sequence, heard);
    return heard;
  }

  onPrePrepare(from: MemberId, { view, sequence, value, signature }: PrePrepare): void {
    const { log, outside } = this.#replica;
    if (view !== log.view) return;
    const assignment = { view, sequence, digest: outside.hash(value) };
    this.#verify(from, { type: 'prepare', ...assignment, signature }, () => {
      const heard = this.#at(sequence);
      if ((heard.offer?.view ?? -1) < view) heard.offer = { ...assignment, value };
    });
  }
  onVote(from: MemberId, vote: PbftVote): void {
    this.#verify(from, vote);
  }
  #verify(from: MemberId, vote: PbftVote, then?: () => void): void {
    const { log, outside } = this.#replica;
    if (vote.view < log.view || !this.#replica.isInWindow(vote.sequence)) return;
    const known = this.#heard.get(vote.sequence)?.[vote.type].get(from);
    if (known !== undefined && isFor(known)(vote)) then?.();
    else if (
      known === undefined ||
      known.view < vote.view ||
      (known.view === vote.view && !this.#caught.has(from))
    )
      outside.verify([{ by: from, bytes: voteBytes(vote.type, vote), signature: vote.signature }], () => {
        if (this.#count(from, vote)) then?.();
      });
  }
  /** Returns false if the member has voted otherwise in this view, or has voted in a later one. */
  #count(from: MemberId, vote: PbftVote): boolean {
    const votes = this.#at(vote.sequence)[vote.type];
    const known = votes.get(from);
    if (known === undefined || known.view < vote.view) votes.set(from, vote);
    else if (known.view === vote.view && known.digest !== vote.digest && !this.#caught.has(from)) {
      this.#caught.add(from);
      this.#replica.outside.caught(from, [known, vote]);
    }
    return isFor(vote)(votes.get(from) ?? vote);
  }

  /** Promises this batch for this sequence number: the primary's pre-prepare, or a backup's prepare. */
  accept(sequence: number, value: Uint8Array, digest: ValueId = this.#replica.outside.hash(value)): void {
    const assignment = { view: this.#replica.log.view, sequence, digest };
    this.#replica.promise(
      { accepted: { ...assignment, value } },
      voteBytes('prepare', assignment),
      signature => {
        this.#cast('prepare', assignment, signature);
      },
    );
  }
  /** Takes every step that the received votes allow. Returns the decision on `next`, if there is one. */
  advance(next: number, judge: Judge): Decision | undefined {
    const replica = this.#replica;
    for (const [sequence, heard] of this.#heard) {
      if (sequence < next || !replica.isInWindow(sequence)) this.#heard.delete(sequence);
      else if (replica.isActive) this.#vote(sequence, heard, judge);
    }
    const [heard, slot] = [this.#heard.get(next), replica.log.slots.get(next)];
    const signatures = heard && slot && replica.certificate(heard.commit, isFor(slot.accepted));
    const value = slot?.batches.get(slot.accepted.digest);
    return signatures && value && { height: next, round: slot.accepted.view, value, signatures };
  }
  #vote(sequence: number, { offer, prepare }: Heard, judge: Judge): void {
    const replica = this.#replica;
    const { log, voters } = replica;
    if (offer?.view === log.view && !this.hasAccepted(sequence)) {
      const isVouched = isThird([...prepare.values()].filter(isFor(offer)).length, voters.length);
      if (judge(offer, isVouched)) this.accept(sequence, offer.value, offer.digest);
    }
    const slot = log.slots.get(sequence);
    if (slot?.accepted.view !== log.view || slot.prepared?.view === log.view) return;
    const { accepted } = slot;
    const signatures = replica.certificate(prepare, isFor(accepted));
    if (signatures === undefined) return;
    replica.promise({ prepared: { ...accepted, signatures } }, voteBytes('commit', accepted), signature => {
      this.#cast('commit', accepted, signature);
    });
  }

  #cast(type: PbftVote['type'], assignment: Assignment, signature: Uint8Array): void {
    const vote = { type, ...assignment, signature };
    this.#send(this.#replica.others, vote);
    this.#count(this.#replica.id, vote);
  }
  #send(to: readonly MemberId[], vote: PbftVote): void {
    const { id, log, outside } = this.#replica;
    const { view, sequence, signature } = vote;
    const isPrePrepare = vote.type === 'prepare' && this.#replica.primaryOf(view) === id;
    const value = isPrePrepare ? log.slots.get(sequence)?.batches.get(vote.digest) : undefined;
    outside.send(to, value === undefined ? vote : { type: 'pre-prepare', view, sequence, value, signature });
  }
  /** The paper assumes that messages arrive in the end. Here undecided votes are sent again. */
  resend(): void {
    const { id, log, others } = this.#replica;
    for (const { prepare, commit } of this.#heard.values()) {
      const [prepared, committed] = [prepare.get(id), commit.get(id)];
      if (prepared?.view !== log.view) continue;
      this.#send(
        others.filter(other => commit.get(other)?.view !== log.view),
        prepared,
      );
      if (committed?.view === log.view) this.#send(others, committed);
    }
  }
}
