/**
 * Text is typed before the tombstones at its position. So what someone writes after a replacement lands between
 * it and the words that it replaced. This moves those words back to their replacement, where they are judged
 * and restored (WHO12).
 */
import type { OpId } from '../../crdt/context.ts';
import { stoodAsAdditionOf, type Cell } from './text-spots.ts';

const isDeletedBy = ({ state, cutAt, undoneAt, undoneBy }: Cell, author: string): boolean =>
  (state === 'missing' || state === 'gone') && cutAt < 0 && undoneAt >= 0 && undoneBy === author;

export const createdAt = ({ writtenAt, addedAt }: Cell): number => Math.max(writtenAt, addedAt);

function wasDeletedBefore(cell: Cell, time: number): boolean {
  if (isDeletedBy(cell, cell.undoneBy)) return cell.undoneAt < time;
  return cell.cutAt >= 0 && cell.cutAt < time;
}

/**
 * Whether someone other than its writer deleted it, so that a later undo may restore it. No words move past such a
 * character or from around it, since the text would then depend on the order of the undos (WHO14).
 */
type IsTaken = (cell: Cell) => boolean;

/** The index in `before` of the last character of the run's replacement, if others have written after it. */
function replacementEnd(
  before: readonly Cell[],
  { undoneBy: author, undoneAt }: Cell,
  isTaken: IsTaken,
): number | undefined {
  const typed: number[] = [];
  let firstOtherAt = Infinity;
  let nearestOther = -1;
  for (let at = before.length - 1; at >= 0; at--) {
    const cell = before[at] as Cell;
    if (cell.state === 'provisional') continue;
    if (isDeletedBy(cell, author)) {
      if (cell.addedAt > undoneAt) typed.push(at);
      continue;
    }
    // An undo inserts before it deletes.
    if (createdAt(cell) < undoneAt && !cell.addedBy.has(author)) {
      if (wasDeletedBefore(cell, undoneAt)) continue;
      break;
    }
    if (cell.addedBy.has(author)) typed.push(at);
    else {
      firstOtherAt = Math.min(firstOtherAt, createdAt(cell));
      nearestOther = Math.max(nearestOther, at);
    }
  }
  // What they typed after someone's reaction is another change.
  const end = typed.find(at => stoodAsAdditionOf(before[at] as Cell, author, firstOtherAt));
  if (end === undefined || end > nearestOther) return undefined;
  let at = end + 1;
  while (isDeletedBy(before[at] as Cell, author)) at++;
  return before.slice(at).some(cell => createdAt(cell) < undoneAt && isTaken(cell)) ? undefined : at - 1;
}

/** The end of what one author deleted from `from` on, across earlier tombstones. */
function runEnd(cells: readonly Cell[], from: number): number {
  const { undoneBy, undoneAt } = cells[from] as Cell;
  let end = from;
  let newestAt = -1;
  for (let at = from; at < cells.length; at++) {
    const cell = cells[at] as Cell;
    const isOwn = isDeletedBy(cell, undoneBy);
    if (isOwn ? cell.undoneAt < newestAt : at === from || !wasDeletedBefore(cell, undoneAt)) break;
    if (isOwn) end = at + 1;
    newestAt = Math.max(newestAt, createdAt(cell));
  }
  return end;
}

/** What a person wrote and deleted may be restored by another undo than the rest, and would then be left behind. */
const isOfOneKind = (deleted: readonly Cell[]): boolean =>
  new Set(deleted.map(({ addedAt, addedBy }) => addedAt >= 0 && addedBy.size === 0)).size === 1;

export interface Ordered {
  readonly cells: readonly Cell[];
  /** For each cell that has moved, the character after which it is restored. */
  readonly places: ReadonlyMap<Cell, OpId>;
}

export function withReplacements({ cells, places: known }: Ordered, isTaken: IsTaken): Ordered {
  const ordered: Cell[] = [];
  const places = new Map(known);
  /** Those of runs that cannot move. What others deleted among them still can. */
  const fixed = new Set<Cell>();
  for (let from = 0; from < cells.length;) {
    const first = cells[from] as Cell;
    const run = fixed.has(first) ? [] : cells.slice(from, runEnd(cells, from));
    const isOwn = (cell: Cell): boolean => isDeletedBy(cell, first.undoneBy);
    // Lines and a table's cells are restored at their own positions.
    const mayMove =
      isOfOneKind(run.filter(isOwn)) &&
      run.every(cell => (isOwn(cell) ? !'|\n'.includes(cell.text) : !isTaken(cell)));
    const end = mayMove ? replacementEnd(ordered, first, isTaken) : undefined;
    if (end === undefined) {
      for (const cell of run.filter(isOwn)) fixed.add(cell);
      ordered.push(first);
      from++;
      continue;
    }
    const previous = ordered[end] as Cell;
    const own = run.filter(isOwn);
    for (const cell of own) places.set(cell, places.get(previous) ?? previous.id);
    for (const cell of own.concat(
      ordered.splice(end + 1),
      run.filter(one => !isOwn(one)),
    ))
      ordered.push(cell);
    from += run.length;
  }
  return { cells: ordered, places };
}
