/**
 * The acceptor (*Paxos Made Moderately Complex*, figure 2): it promises ballots, accepts values, and reports
 * to a candidate what it has accepted. Changes take effect in memory at once. `take` returns what must be on
 * disk before any answer is sent.
 */
import { isAbove, isSame, type Ballot } from './ballot.ts';
import type { Accept, PrepareResponse } from './messages.ts';
import type { Accepted, MemorySlots, SlotChange, Value } from './slots.ts';

/** Ballot, slot and lengths, about as the codec writes them. */
const overheadBytes = 16;
export const bytesOf = (value: Value): number =>
  overheadBytes + (value.type === 'command' ? value.data.length : 8 * value.voters.length);

/**
 * The longest prefix within both limits. It has at least one item, since an oversized one must get through
 * too.
 */
export function limit(all: readonly Accepted[], countMax: number, bytesMax: number): readonly Accepted[] {
  let bytes = 0;
  for (let n = 0; n < all.length; n++) {
    bytes += bytesOf((all[n] as Accepted).value);
    if (n > 0 && (bytes > bytesMax || n >= countMax)) return all.slice(0, n);
  }
  return all;
}

export class Acceptor {
  readonly slots: MemorySlots;
  #isPromised = false;
  #accepted: Accepted[] = [];

  constructor(slots: MemorySlots) {
    this.slots = slots;
  }

  /** Whether it promises to accept nothing below this ballot. */
  promise(ballot: Ballot): boolean {
    const { slots } = this;
    if (isAbove(slots.promised, ballot)) return false;
    if (isSame(slots.promised, ballot)) return true;
    slots.promised = ballot;
    this.#isPromised = true;
    return true;
  }
  /** What a candidate must know, or as much of it as fits. */
  report(ballot: Ballot, slot: number, countMax: number, bytesMax: number): PrepareResponse {
    const all = this.slots.from(slot);
    const accepted = limit(all, countMax, bytesMax);
    const upTo = accepted.length < all.length ? (accepted.at(-1)?.slot ?? 0) : 0;
    return { type: 'prepare-response', ballot, slot, upTo, accepted };
  }
  /** Accepting implies a promise. A slot that is already decided has the same value, and stays as it is. */
  accept({ ballot, slot, values }: Pick<Accept, 'ballot' | 'slot' | 'values'>): boolean {
    if (!this.promise(ballot)) return false;
    for (let n = 0; n < values.length; n++) {
      const known = slot + n <= this.slots.decidedTo ? undefined : this.slots.at(slot + n);
      if (slot + n <= this.slots.decidedTo || (known !== undefined && isSame(known.ballot, ballot))) continue;
      this.store({ slot: slot + n, ballot, value: values[n] as Value });
    }
    return true;
  }
  store(accepted: Accepted): void {
    this.slots.accept(accepted);
    this.#accepted.push(accepted);
  }

  /** What has changed and is not on its way to the disk yet. */
  take(): SlotChange | undefined {
    if (!this.#isPromised && this.#accepted.length === 0) return undefined;
    const { promised, decidedTo } = this.slots;
    const change = { decidedTo, accepted: this.#accepted, ...(this.#isPromised ? { promised } : {}) };
    this.#isPromised = false;
    this.#accepted = [];
    return change;
  }
}
