/**
 * Vector clocks (Fidge 1988; Mattern 1988), and version vectors (Parker et al. 1983). Both hold a count
 * for each process. A single number, as in Lamport's clock, cannot show that two events are concurrent.
 *
 * The object `VectorClock` has the papers' rules, by which sending and receiving are events too.
 *
 * Sync uses the other functions, on version vectors: for each replica they say **how many** of its batches
 * are known, and a receipt counts nothing. So 0 means none, and the entry is also the next expected sequence
 * number. Logs have no gaps, so comparing two vectors shows in one round exactly what each side lacks.
 */
import type { Reader, Writer } from '../base/codec.ts';
import { idBytes, type ReplicaId } from '../base/ids.ts';
import { clockEntriesMax, counterMax } from '../base/limits.ts';

/** A `VectorClock` that is only read. */
export type ReadonlyVectorClock = ReadonlyMap<ReplicaId, number>;
/** For each replica, how many of its events have been seen. */
export type VectorClock = Map<ReplicaId, number>;

/** How one event relates to another. `before`: it happened before the other. */
export type CausalOrder = 'before' | 'after' | 'equal' | 'concurrent';

function checkClocks(...clocks: unknown[]): void {
  if (!clocks.every(clock => clock instanceof Map))
    throw new TypeError('A vector clock is a Map from each process to its count.');
}

/**
 * The rules of vector clocks. A process starts with an empty `Map`. Each rule returns its next clock, which
 * is the timestamp of that event, and changes no argument.
 *
 * @example
 * ```ts
 * import { VectorClock } from 'peerloom/crdt';
 *
 * const question = VectorClock.send(new Map<string, number>(), 'Ana');
 * const read = VectorClock.receive(new Map<string, number>(), 'Bo', question);
 * const aside = VectorClock.event(new Map<string, number>(), 'Cleo');
 * console.log(VectorClock.compare(question, read)); // before
 * console.log(VectorClock.compare(aside, read)); // concurrent
 * ```
 */
export const VectorClock = {
  /** A local event raises the process's own entry. */
  event<Id extends string | number>(clock: ReadonlyMap<Id, number>, own: Id): Map<Id, number> {
    checkClocks(clock);
    if (typeof own !== 'string' && typeof own !== 'number')
      throw new TypeError('The second argument is the name or number of the process.');
    return new Map(clock).set(own, (clock.get(own) ?? 0) + 1);
  },
  /** Sending is an event. The message carries the result. */
  send<Id extends string | number>(clock: ReadonlyMap<Id, number>, own: Id): Map<Id, number> {
    return VectorClock.event(clock, own);
  },
  /** Receiving takes the maximum of each entry with the message's timestamp, and is an event. */
  receive<Id extends string | number>(
    clock: ReadonlyMap<Id, number>,
    own: Id,
    sent: ReadonlyMap<Id, number>,
  ): Map<Id, number> {
    checkClocks(clock, sent);
    const merged = new Map(clock);
    for (const [id, count] of sent) merged.set(id, Math.max(count, clock.get(id) ?? 0));
    return VectorClock.event(merged, own);
  },
  /** How the event stamped `a` relates to that stamped `b`. A missing entry is 0. */
  compare<Id>(a: ReadonlyMap<Id, number>, b: ReadonlyMap<Id, number>): CausalOrder {
    checkClocks(a, b);
    const isAhead = (one: typeof a, other: typeof a): boolean =>
      [...one].some(([id, count]) => count > (other.get(id) ?? 0));
    if (isAhead(a, b)) return isAhead(b, a) ? 'concurrent' : 'after';
    return isAhead(b, a) ? 'before' : 'equal';
  },
};

/** How many batches `clock` has that `other` lacks. */
export function countAhead(clock: ReadonlyVectorClock, other: ReadonlyVectorClock): number {
  let ahead = 0;
  for (const [replicaId, count] of clock) ahead += Math.max(0, count - (other.get(replicaId) ?? 0));
  return ahead;
}

/** Whether everything in `other` is in `clock` too. */
export function covers(clock: ReadonlyVectorClock, other: ReadonlyVectorClock): boolean {
  for (const [replicaId, count] of other) if ((clock.get(replicaId) ?? 0) < count) return false;
  return true;
}

/** Raises `clock` to the pairwise maximum. */
export function mergeInto(clock: VectorClock, other: ReadonlyVectorClock): void {
  for (const [replicaId, count] of other) {
    if ((clock.get(replicaId) ?? 0) < count) clock.set(replicaId, count);
  }
}

/** The logs of which anything is known, ascending. */
export function knownIn(clock: ReadonlyVectorClock): ReplicaId[] {
  const known: ReplicaId[] = [];
  for (const [replicaId, count] of clock) if (count > 0) known.push(replicaId);
  return known.length > 1 ? known.sort() : known;
}

/** Appends the encoding of a vector clock. */
export function writeClock(writer: Writer, clock: ReadonlyVectorClock): void {
  const known = knownIn(clock);
  writer.varUint(known.length);
  for (const replicaId of known) writer.id(replicaId).varUint(clock.get(replicaId) ?? 0);
}

/** Entries must rise strictly by replica id, so one clock has one encoding. */
export function readClock(reader: Reader): VectorClock {
  const clock: VectorClock = new Map();
  const entries = reader.varUint(clockEntriesMax);
  let last = '';
  for (let i = 0; i < entries; i++) {
    const replicaId = reader.id(idBytes) as ReplicaId;
    if (replicaId <= last) reader.fail('clock not sorted');
    last = replicaId;
    const count = reader.varUint(counterMax);
    if (count === 0) reader.fail('empty clock entry');
    if (!reader.looks) clock.set(replicaId, count);
  }
  return clock;
}
