/**
 * Finds what Yjs deletes while it merges: a map entry that loses to a concurrent one, and whatever is written into
 * a deleted type. No stored delete set names these. It follows `Item.integrate` of Yjs.
 */
import { lastWhere } from '../../base/search.ts';

export type ItemId = readonly [client: number, clock: number];

/** Consecutive items of one client. It has a neighbour or a parent, unless it was garbage-collected. */
export interface Struct {
  readonly client: number;
  readonly clock: number;
  readonly end: number;
  readonly left?: ItemId | undefined;
  readonly right?: ItemId | undefined;
  /** The name of a top-level type, or the item that holds a nested one. */
  readonly parent?: string | ItemId | undefined;
  readonly key?: string | undefined;
}

/** Where a struct lies. One with a neighbour takes that from it. */
type Place = Pick<Struct, 'parent' | 'key'>;

/** The last of the sorted `ranges` that begins at `clock` or before, if it reaches that far. */
export function rangeAt<Range extends Pick<Struct, 'clock' | 'end'>>(
  clock: number,
  ranges: readonly Range[] = [],
): Range | undefined {
  const range = ranges[lastWhere(ranges.length, at => (ranges[at]?.clock ?? 0) <= clock)];
  return range !== undefined && clock < range.end ? range : undefined;
}

/** `hidden`: no later update can bring these back. `placeOf` is undefined while Yjs holds an item back. `stored` may overlap. */
export function hiddenStructs(stored: readonly Struct[], isDeleted: (id: ItemId) => boolean) {
  const byClient = Map.groupBy(withoutOverlaps(stored), ({ client }) => client);
  const find = ([client, clock]: ItemId): Struct | undefined => rangeAt(clock, byClient.get(client));
  const structs = [...byClient.values()].flat();
  const dependents = Map.groupBy(structs, ({ left, right, parent }) => {
    const anchor = left ?? right ?? parent;
    return typeof anchor === 'object' ? find(anchor) : 'top';
  });

  // Each comes after its neighbour or its parent. The loop also visits what it adds.
  const ordered = new Set(dependents.get('top'));
  const places = new Map<Struct | undefined, Place>();
  const named = new Map<string, Place>();
  for (const struct of ordered) {
    const neighbour = struct.left ?? struct.right;
    const name = neighbour ? '' : JSON.stringify([struct.parent, struct.key]);
    const place = (neighbour ? places.get(find(neighbour)) : named.get(name)) ?? struct;
    if (!neighbour) named.set(name, place);
    places.set(struct, place);
    for (const next of dependents.get(struct) ?? []) ordered.add(next);
  }

  // Yjs holds back an item whose predecessors are missing, and then its rival shows.
  const isComplete =
    ordered.size === structs.length &&
    structs.every(
      ({ client, clock, right }) => (clock === 0 || find([client, clock - 1])) && (!right || find(right)),
    );
  const entries = isComplete ? structs.filter(struct => places.get(struct)?.key !== undefined) : [];
  const hidden = losersOf(entries, struct => (struct.left ? find(struct.left) : undefined), places);
  for (const struct of ordered) {
    const parent = places.get(struct)?.parent;
    const isOrphan = typeof parent === 'object' && (isDeleted(parent) || hidden.has(find(parent) as Struct));
    if (isOrphan || parent === undefined) hidden.add(struct);
  }
  return { hidden, placeOf: (id: ItemId) => places.get(find(id)) };
}

/** In the order of their clocks. */
function* withoutOverlaps(structs: readonly Struct[]): Iterable<Struct> {
  const ends = new Map<number, number>();
  for (const struct of structs.toSorted((a, b) => a.clock - b.clock)) {
    const { client, clock, end, left, right, parent } = struct;
    const known = ends.get(client) ?? 0;
    if (end <= known) continue;
    ends.set(client, end);
    const isCollected = (left ?? right ?? parent) === undefined;
    if (clock >= known) yield struct;
    else yield { client, clock: known, end, right, left: isCollected ? undefined : [client, known - 1] };
  }
}

/**
 * A key's entries form a tree, each below the one that it has overwritten. Of siblings, the highest client comes
 * last, and the last entry shows.
 */
function losersOf(
  entries: readonly Struct[],
  overwrittenBy: (entry: Struct) => Struct | undefined,
  places: ReadonlyMap<Struct | undefined, Place>,
): Set<Struct> {
  const losers = new Set<Struct>();
  for (const rivals of Map.groupBy(entries, entry => places.get(entry)).values()) {
    const sorted = rivals.toSorted((a, b) => (a.left?.[1] ?? 0) - (b.left?.[1] ?? 0) || b.client - a.client);
    const children = Map.groupBy(sorted, overwrittenBy);
    let last: Struct | undefined;
    for (let next = children.get(undefined)?.[0]; next !== undefined;) {
      const { client, end } = next;
      last = next;
      // Within a struct, its own next item is a sibling too.
      next = children.get(next)?.find(child => child.left?.[1] === end - 1 || child.client > client);
    }
    for (const entry of rivals) if (entry !== last) losers.add(entry);
  }
  return losers;
}
