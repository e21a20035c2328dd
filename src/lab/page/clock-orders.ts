/**
 * Sorts the same edits in the order that each kind of clock gives them. Only the vector clock knows which
 * edit had seen which, so it shows where another clock is wrong. Pure.
 */
import { VectorClock } from '../../clocks/vector-clock.ts';
import type { Writing } from '../../recording/recording.ts';

export const clockNames = ['wall clock', 'Lamport', 'hybrid', 'vector'] as const;
export type ClockName = (typeof clockNames)[number];

export interface Placed {
  readonly writing: Writing;
  readonly stamp: string;
  /** It is sorted before an edit that its author had read. */
  readonly isWrong: boolean;
  /** Whether the clock orders it after the previous edit; otherwise the two are unordered. */
  readonly isAfter: boolean;
}

/** Whether the author of `b` had read `a`. */
export const hadRead = (b: Writing, a: Writing): boolean =>
  VectorClock.compare(new Map(a.vector.entries()), new Map(b.vector.entries())) === 'before';

const secondsOf = (ms: number): string => (ms / 1000).toFixed(1);
const stampOf: Readonly<Record<ClockName, (writing: Writing) => string>> = {
  'wall clock': ({ wallMs }) => secondsOf(wallMs),
  Lamport: ({ lamport }) => String(lamport),
  hybrid: ({ hybrid }) =>
    `${secondsOf(hybrid.wallMs)}${hybrid.logical === 0 ? '' : ` + ${String(hybrid.logical)}`}`,
  vector: ({ vector }) => vector.join('·'),
};
/** Below 0: `a` comes first. */
const compare: Readonly<Record<Exclude<ClockName, 'vector'>, (a: Writing, b: Writing) => number>> = {
  'wall clock': (a, b) => a.wallMs - b.wallMs,
  Lamport: (a, b) => a.lamport - b.lamport,
  hybrid: (a, b) => a.hybrid.wallMs - b.hybrid.wallMs || a.hybrid.logical - b.hybrid.logical,
};

/** Each edit comes after all that its author had read, and directly after one of those if possible. */
function byVector(writings: readonly Writing[]): readonly Writing[] {
  const order: Writing[] = [];
  const left = writings.toSorted(compare.hybrid);
  while (left.length > 0) {
    const last = order.at(-1);
    const isFree = (one: Writing): boolean => !left.some(other => hadRead(one, other));
    const next =
      left.find(one => last !== undefined && isFree(one) && hadRead(one, last)) ?? left.find(isFree);
    if (next === undefined) return [...order, ...left];
    order.push(next);
    left.splice(left.indexOf(next), 1);
  }
  return order;
}

export function placedBy(clock: ClockName, writings: readonly Writing[]): readonly Placed[] {
  const order =
    clock === 'vector'
      ? byVector(writings)
      : writings.toSorted((a, b) => compare[clock](a, b) || a.device - b.device);
  return order.map((writing, at) => {
    const before = order[at - 1];
    return {
      writing,
      stamp: stampOf[clock](writing),
      isWrong: order.slice(at + 1).some(later => hadRead(writing, later)),
      isAfter: before !== undefined && (clock !== 'vector' || hadRead(writing, before)),
    };
  });
}
