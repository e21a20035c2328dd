/**
 * The learner of Multi-Paxos: what is decided, slot by slot, and so who votes on the next slots. The leader
 * sends a follower its highest decided slot, and no second message is needed: what the follower accepted
 * under that same ballot is what was decided. It requests what it has under another ballot, or not at all.
 */
import { isSame, type Ballot } from './ballot.ts';
import { changeMembers, since, type Members } from './members.ts';
import type { Acceptor } from './acceptor.ts';
import type { Accepted, MemorySlots, Snapshot } from './slots.ts';

export class Learner {
  readonly #acceptor: Acceptor;
  readonly #slots: MemorySlots;
  members: Members;
  /** The last slot that the state machine has applied. */
  appliedTo: number;

  constructor(acceptor: Acceptor) {
    this.#acceptor = acceptor;
    this.#slots = acceptor.slots;
    this.members = this.#slots.members;
    this.appliedTo = this.#slots.snapshot?.index ?? 0;
    for (let slot = this.appliedTo + 1; slot <= this.decidedTo; slot++) this.#onDecided(slot);
  }
  get decidedTo(): number {
    return this.#slots.decidedTo;
  }

  /** The leader of this ballot decided the next slot itself. */
  decideNext(): void {
    this.#slots.decidedTo++;
    this.#onDecided(this.decidedTo);
  }
  /** The leader of this ballot knows all up to `decidedTo` to be decided. */
  follow(ballot: Ballot, decidedTo: number): void {
    for (;;) {
      const next = this.decidedTo < decidedTo ? this.#slots.at(this.decidedTo + 1) : undefined;
      if (next === undefined || !isSame(next.ballot, ballot)) return;
      this.decideNext();
    }
  }
  /** These were decided, no matter who says so. */
  learn(decided: readonly Accepted[]): void {
    for (const one of decided) {
      if (one.slot !== this.decidedTo + 1) continue;
      this.#acceptor.store(one);
      this.decideNext();
    }
  }
  #onDecided(slot: number): void {
    const value = this.#slots.at(slot)?.value;
    if (value?.type === 'members') this.members = changeMembers(this.members, slot, value.voters);
  }

  /** The next decided value for the state machine. */
  next(): Accepted | undefined {
    if (this.appliedTo === this.decidedTo) return undefined;
    return this.#slots.at(++this.appliedTo);
  }
  /** Called when another member's snapshot is stored here. Returns whether it is ahead. */
  restore({ index, members }: Snapshot): boolean {
    if (index <= this.appliedTo) return false;
    this.appliedTo = index;
    this.members = members;
    return true;
  }
  /** A snapshot of the state machine after all that it has applied. */
  snapshot(index: number, data: Uint8Array): Snapshot {
    const { window, voters } = this.members;
    return { index, members: { window, voters: since(voters, index + 1) }, data };
  }
}
