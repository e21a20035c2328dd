/** Logoot's positions: a dense total order, in which a new position fits between any two. */
import { compareOpIds, type OpId } from '../context.ts';

/** One level of a position: a digit, and the operation that chose it, which breaks ties. */
export interface Identifier extends OpId {
  readonly digit: number;
}
/**
 * Compared level by level, like the digits of a fraction. The last identifier names the insert that
 * made the position, so none is made twice. Its digit is never 0, so there is always room before it.
 */
export type Position = readonly Identifier[];

/** Digits are below this, and take at most six bytes. */
export const digitBase = 2 ** 42;
/**
 * The longest step from the left neighbour, at the first level. Text is mostly typed forwards, so
 * short steps leave room to the right (the boundary strategy; Weiss, Urso and Molli 2010).
 */
const boundary = 2 ** 26;
/** A step takes at most this share of a gap, so that a sentence fits where one character was missing. */
const gapShare = 64;

export function comparePositions(a: Position, b: Position): number {
  for (let level = 0; level < a.length && level < b.length; level++) {
    const order = compareIdentifiers(a[level] as Identifier, b[level] as Identifier);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}
const compareIdentifiers = (a: Identifier, b: Identifier): number => a.digit - b.digit || compareOpIds(a, b);

/** A position for the insert `id`. `left` is empty at the start of the list, and `right` at its end. */
export function positionBetween(left: Position, right: Position, id: OpId): Position {
  const position: Identifier[] = [];
  let isPrefixOfRight = true;
  for (let level = 0; ; level++) {
    const low = left[level];
    const high: Identifier | undefined = isPrefixOfRight ? right[level] : undefined;
    const from = low?.digit ?? 0;
    const room = (high?.digit ?? digitBase) - from - 1;
    if (room > 0) {
      const digit = from + 1 + (scatter(id) % Math.min(boundary, Math.ceil(room / gapShare)));
      return [...position, { digit, replicaId: id.replicaId, counter: id.counter }];
    }
    // Without `low`, there is no room only because `high` has the digit 0 or 1.
    const next: Identifier = low ?? { ...(high as Identifier), digit: 0 };
    position.push(next);
    isPrefixOfRight = high !== undefined && compareIdentifiers(next, high) === 0;
  }
}

/** The paper's random step. Hashing the id instead keeps this library free of randomness. */
function scatter({ replicaId, counter }: OpId): number {
  let hash = counter;
  for (let at = 0; at < replicaId.length; at++) {
    hash = Math.imul(hash ^ replicaId.charCodeAt(at), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash >>> 0;
}
