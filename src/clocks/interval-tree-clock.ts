/**
 * Interval tree clocks (Almeida, Baquero and Fonte 2008): causality without names. A vector clock
 * keeps an entry for everybody who ever took part. Here each member owns a share of the interval
 * [0, 1) and counts its events over that share. A newcomer gets half of somebody's share, and a
 * member that leaves hands its share back, so a stamp's size follows the number of members present.
 *
 * Stamps are immutable and always in normal form. Function names are those of the paper's section 5.
 */
import { assert } from '../base/assert.ts';

/** Which parts of an interval are owned: none, all, or these parts of its two halves. */
export type IdTree = 0 | 1 | readonly [left: IdTree, right: IdTree];
/** How many events are known over an interval: a constant, or a base plus what each half adds. */
export type EventTree = number | readonly [base: number, left: EventTree, right: EventTree];

/** Forking the newest half again and again adds one level each time. Bounds recursion on decoded stamps. */
export const treeDepthMax = 1024;

/** A causal clock whose participants fork and join without global ids. */
export class IntervalTreeClock {
  readonly id: IdTree;
  readonly events: EventTree;

  /** Without arguments, the seed: the first member's stamp. Create one per system, and fork all others. */
  constructor(id: IdTree = 1, events: EventTree = 0) {
    this.id = id;
    this.events = events;
  }

  /** Two stamps with this one's past and half of its share each. Do not use this stamp afterwards. */
  fork(): readonly [IntervalTreeClock, IntervalTreeClock] {
    const [left, right] = split(this.id);
    if (Math.max(depthOf(left), depthOf(right)) > treeDepthMax)
      throw new RangeError(
        `This share has been halved ${treeDepthMax} times; fork a member with a larger one.`,
      );
    return [new IntervalTreeClock(left, this.events), new IntervalTreeClock(right, this.events)];
  }
  /** What a message carries: the past without a share. */
  peek(): IntervalTreeClock {
    return new IntervalTreeClock(0, this.events);
  }
  /** The stamp after one more event here. */
  event(): IntervalTreeClock {
    if (this.id === 0)
      throw new RangeError('A stamp without a share cannot record events; fork one that has a share.');
    const filled = fill(this.id, this.events);
    return new IntervalTreeClock(
      this.id,
      leq(filled, this.events) ? grow(this.id, this.events).events : filled,
    );
  }
  /**
   * Both pasts and both shares: receives a message, or takes over from a member that leaves.
   * Undefined if the shares overlap, which means that a stamp was copied, as by restoring a backup.
   */
  join(other: IntervalTreeClock): IntervalTreeClock | undefined {
    const id = sum(this.id, other.id);
    return id === undefined ? undefined : new IntervalTreeClock(id, joinEvents(this.events, other.events));
  }
  /** Whether `other` has seen every event that this stamp has seen. If neither has, they are concurrent. */
  leq(other: IntervalTreeClock): boolean {
    return leq(this.events, other.events);
  }
}

// ── Ids ───────────────────────────────────────────────────────────────────────────────────────────────────────

/** The normal form of two halves that are in normal form. */
export const idNode = (left: IdTree, right: IdTree): IdTree =>
  typeof left === 'number' && left === right ? left : [left, right];

const depthOf = (id: IdTree): number =>
  typeof id === 'number' ? 0 : 1 + Math.max(depthOf(id[0]), depthOf(id[1]));

export function split(id: IdTree): readonly [IdTree, IdTree] {
  if (id === 0) return [0, 0];
  const [left, right] = id === 1 ? ([1, 1] as const) : id;
  if (left !== 0 && right !== 0) return [idNode(left, 0), idNode(0, right)];
  const [first, second] = split(left === 0 ? right : left);
  return left === 0 ? [idNode(0, first), idNode(0, second)] : [idNode(first, 0), idNode(second, 0)];
}

/** Undefined if they overlap. */
export function sum(a: IdTree, b: IdTree): IdTree | undefined {
  if (a === 0 || b === 0) return a === 0 ? b : a;
  if (a === 1 || b === 1) return undefined;
  const [left, right] = [sum(a[0], b[0]), sum(a[1], b[1])];
  return left === undefined || right === undefined ? undefined : idNode(left, right);
}

// ── Events ────────────────────────────────────────────────────────────────────────────────────────────────────

/** In normal form, the base is the minimum. */
export const minOf = (events: EventTree): number => (typeof events === 'number' ? events : events[0]);
export const maxOf = (events: EventTree): number =>
  typeof events === 'number' ? events : events[0] + Math.max(maxOf(events[1]), maxOf(events[2]));
const lift = (events: EventTree, by: number): EventTree =>
  typeof events === 'number' ? events + by : [events[0] + by, events[1], events[2]];
const expand = (events: EventTree) => (typeof events === 'number' ? ([events, 0, 0] as const) : events);

/** The normal form of a base and two halves that are in normal form. */
export function eventNode(base: number, left: EventTree, right: EventTree): EventTree {
  if (typeof left === 'number' && left === right) return base + left;
  const common = Math.min(minOf(left), minOf(right));
  return [base + common, lift(left, -common), lift(right, -common)];
}

export function leq(a: EventTree, b: EventTree): boolean {
  if (typeof a === 'number') return a <= minOf(b);
  const [base, left, right] = expand(b);
  return leq(lift(a[1], a[0]), lift(left, base)) && leq(lift(a[2], a[0]), lift(right, base));
}

export function joinEvents(a: EventTree, b: EventTree): EventTree {
  if (typeof a === 'number' && typeof b === 'number') return Math.max(a, b);
  const [x, y] = [expand(a), expand(b)];
  const half = (side: 1 | 2): EventTree => joinEvents(lift(x[side], x[0]), lift(y[side], y[0]));
  return eventNode(0, half(1), half(2));
}

/** Raises the owned parts as far as that simplifies the tree. */
export function fill(id: IdTree, events: EventTree): EventTree {
  if (id === 0 || typeof events === 'number') return events;
  if (id === 1) return maxOf(events);
  const [left, right] = [fill(id[0], events[1]), fill(id[1], events[2])];
  if (id[0] === 1) return eventNode(events[0], Math.max(maxOf(left), minOf(right)), right);
  if (id[1] === 1) return eventNode(events[0], left, Math.max(maxOf(right), minOf(left)));
  return eventNode(events[0], left, right);
}

/** Adds one event where the tree grows least: expanding a leaf costs more than any descent. */
export function grow(id: IdTree, events: EventTree): { readonly events: EventTree; readonly cost: number } {
  assert(id !== 0, 'events are recorded over a share');
  if (id === 1) return { events: maxOf(events) + 1, cost: 0 };
  const [base, left, right] = expand(events);
  const cost = typeof events === 'number' ? treeDepthMax + 2 : 1;
  const inLeft = id[0] === 0 ? { events: left, cost: Infinity } : grow(id[0], left);
  const inRight = id[1] === 0 ? { events: right, cost: Infinity } : grow(id[1], right);
  return inLeft.cost < inRight.cost
    ? { events: eventNode(base, inLeft.events, right), cost: cost + inLeft.cost }
    : { events: eventNode(base, left, inRight.events), cost: cost + inRight.cost };
}
