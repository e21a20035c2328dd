/**
 * Whether a mark grows when somebody types at its ends. Typing after bold text continues in bold;
 * typing after a link does not become part of the link (Peritext, section 3.3). The rule is applied
 * when the mark is made: it decides to which two characters, and to which sides of them, the mark
 * is tied. So replicas may have different rules and still agree.
 */
import { opId } from '../context.ts';
import type { RelativePosition } from './messages.ts';
import { nextPoint, pointAfter, pointBefore, positionOf, previousPoint, runAt } from './points.ts';
import type { Point } from './points.ts';
import type { Restored, Restores } from './restores.ts';
import type { RunTree } from './run-tree.ts';
import { assert } from '../../base/assert.ts';

/** At which ends a mark includes what is typed there. */
export type Expand = 'after' | 'before' | 'both' | 'none';

/** Marks with other names grow at their end, as formatting does. */
const expandByName: ReadonlyMap<string, Expand> = new Map([
  ['link', 'none'],
  ['comment', 'none'],
]);

/** The part before a colon decides: `comment:7f3a` is a comment. */
export function expandOf(name: string, own?: Readonly<Record<string, Expand>>): Expand {
  const colon = name.indexOf(':');
  const kind = colon < 0 ? name : name.slice(0, colon);
  const ruled = own !== undefined && Object.hasOwn(own, kind) ? own[kind] : undefined;
  return ruled ?? expandByName.get(kind) ?? 'after';
}

/**
 * The ends of a span over the shown characters `[from, to)`, `from < to`. An operation that removes
 * a mark (`removes`) makes an end for the mark where it begins, and a start where it ends. So it
 * grows exactly where the mark would not.
 */
export function spanOver(
  tree: RunTree,
  restores: Restores | undefined,
  from: number,
  to: number,
  expand: Expand,
  removes: boolean,
): { readonly start: RelativePosition; readonly end: RelativePosition } {
  const growsBefore = expand === 'before' || expand === 'both';
  const growsAfter = expand === 'after' || expand === 'both';
  const first = pointBefore(tree, from);
  assert(first !== undefined && from < to, 'a mark covers something');
  const last = pointAfter(tree, to);
  // The neighbours include tombstones: a deleted character that comes back was not part of the
  // mark.
  const wideStart = removes ? !growsAfter : growsBefore;
  const wideEnd = removes ? !growsBefore : growsAfter;
  return {
    start: positionOf(wideStart ? placeBefore(tree, restores, first) : first),
    end: positionOf(wideEnd ? placeBehind(tree, restores, last) : last),
  };
}

/**
 * Just after the nearest character to the left. A tombstone that an undo has replaced by a copy does not
 * count, since its positions have moved to the copy.
 */
function placeBefore(tree: RunTree, restores: Restores | undefined, point: NonNullable<Point>): Point {
  let place = previousPoint(tree, point);
  for (let piece = pieceAt(restores, place); piece !== undefined; piece = pieceAt(restores, place))
    place = previousPoint(tree, {
      ...place,
      counter: Math.max(piece.start, tree.runs.start[runAt(place)] as number),
    });
  return place;
}

/** Just before the nearest character to the right. */
function placeBehind(tree: RunTree, restores: Restores | undefined, point: NonNullable<Point>): Point {
  let place = nextPoint(tree, point);
  while (place !== undefined) {
    const piece = pieceAt(restores, place);
    if (piece === undefined) break;
    place = nextPoint(tree, { ...place, counter: Math.min(piece.end, tree.runs.end(runAt(place))) - 1 });
  }
  return place;
}

function pieceAt(restores: Restores | undefined, place: NonNullable<Point>): Restored | undefined {
  return restores?.pieceOf(opId(place.agent.replicaId, place.counter));
}
