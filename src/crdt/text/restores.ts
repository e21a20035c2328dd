/**
 * What became of deleted characters that an undo brought back. Showing the tombstone again would
 * not work: others may have dropped its text, and switching "deleted" on and off would need a
 * clock. So the text comes back as new characters, and a `restore` says which old character each of
 * them replaces. Anything that names the old one follows it: a cursor, the end of a mark, an undo.
 *
 * If a character was restored several times, the restore whose new id comes first in the order of
 * ids counts, so every replica follows the same one. New characters can be deleted and restored in
 * turn, so references follow the chain to its end.
 */
import { lastWhere } from '../../base/search.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { compareOpIds, opId, opKey } from '../context.ts';
import type { OpId } from '../context.ts';
import { idAt, lengthOfRanges } from './id-range.ts';
import type { IdRange, RestoreOp } from './messages.ts';

/**
 * The characters `[start, end)` of one replica are now `to`, `to + 1`, … Neighbours that continue
 * each other are one.
 */
export interface Restored {
  readonly start: number;
  readonly end: number;
  readonly to: OpId;
}

export class Restores {
  /**
   * Copies that lost to a concurrent restore of the same characters, in the order in which that became
   * known. They are shown until someone deletes them. Not part of the saved state.
   */
  readonly duplicates: IdRange[] = [];
  readonly #byReplica = new Map<ReplicaId, Restored[]>();
  /**
   * The ends of chains that were asked for since the last change. So each chain is walked only
   * once, however long it is.
   */
  readonly #ends = new Map<string, OpId>();

  /** False if all of it was known. */
  add(op: RestoreOp): boolean {
    let changed = false;
    let counter = op.id.counter - lengthOfRanges(op.ranges);
    for (const { target, length } of op.ranges) {
      const to = opId(op.id.replicaId, counter);
      if (this.#put(target.replicaId, target.counter, target.counter + length, to)) changed = true;
      counter += length;
    }
    if (changed) this.#ends.clear();
    return changed;
  }

  /** The character that `id` is now: itself if it was never restored. */
  current(id: OpId): OpId {
    if (!this.#byReplica.has(id.replicaId)) return id;
    const passed = new Map<string, OpId>();
    let at = id;
    for (;;) {
      const key = opKey(at);
      const known = this.#ends.get(key);
      const next = known ?? this.#next(at);
      const circle = passed.has(key);
      if (circle || known !== undefined || next === undefined) {
        // Only replicas that break the rules together can make a circle. Then its first id stands
        // for all of it.
        const end = known ?? (circle ? firstOfCircle(passed, key) : at);
        for (const each of passed.keys()) this.#ends.set(each, end);
        return end;
      }
      passed.set(key, at);
      at = next;
    }
  }

  /**
   * The current characters for `range`, in its order, split where they no longer stand together.
   */
  resolve({ target, length }: IdRange): readonly IdRange[] {
    const found: IdRange[] = [];
    for (let at = 0; at < length;) {
      const id = idAt(target, at);
      const now = this.current(id);
      let count = this.#reach(id, length - at);
      // The whole range moves together as far as each link of the chain reaches.
      for (let link = this.#next(id); link !== undefined && count > 1; link = this.#next(link)) {
        count = this.#reach(link, count);
        if (compareOpIds(link, now) === 0) break;
      }
      found.push({ target: now, length: count });
      at += count;
    }
    return found;
  }

  /** The piece of restored characters that contains `id`, or `undefined`. */
  pieceOf(id: OpId): Restored | undefined {
    const list = this.#byReplica.get(id.replicaId);
    const restored = list?.[slotOf(list, id.counter)];
    return restored !== undefined && id.counter < restored.end ? restored : undefined;
  }

  get size(): number {
    let size = 0;
    for (const list of this.#byReplica.values()) size += list.length;
    return size;
  }

  /**
   * Everything, in the order of the old ids, so it is the same for replicas that applied the same
   * operations.
   */
  *all(): IterableIterator<{ readonly replicaId: ReplicaId; readonly restored: readonly Restored[] }> {
    for (const replicaId of [...this.#byReplica.keys()].sort())
      yield { replicaId, restored: this.#byReplica.get(replicaId) ?? [] };
  }

  /** What `id` was restored as. */
  #next(id: OpId): OpId | undefined {
    const piece = this.pieceOf(id);
    return piece === undefined ? undefined : idIn(piece, id.counter);
  }

  /** How many characters from `id` on, up to `atMost`, are in one piece: all restored, or none. */
  #reach(id: OpId, atMost: number): number {
    const list = this.#byReplica.get(id.replicaId);
    if (list === undefined) return atMost;
    const slot = slotOf(list, id.counter);
    const here = list[slot];
    const end = here !== undefined && id.counter < here.end ? here.end : list[slot + 1]?.start;
    return end === undefined ? atMost : Math.min(atMost, end - id.counter);
  }

  /** Records that `[start, end)` is now `to`, `to + 1`, …, unless something better is known. */
  #put(replicaId: ReplicaId, start: number, end: number, to: OpId): boolean {
    let list = this.#byReplica.get(replicaId);
    if (list === undefined) this.#byReplica.set(replicaId, (list = []));
    const pieces: Restored[] = [];
    let changed = false;
    let at = start;
    const fill = (stop: number): boolean => {
      const filled = addPiece(pieces, at, stop, idAt(to, at - start));
      at = Math.max(at, stop);
      return filled;
    };
    // Neighbours that only touch are included, so that they can be joined if they continue each
    // other.
    const first = Math.max(0, slotOf(list, start - 1));
    let after = first;
    for (let known = list[after]; known !== undefined && known.start <= end; known = list[++after]) {
      addPiece(pieces, known.start, Math.min(known.end, start), known.to);
      if (fill(Math.min(known.start, end))) changed = true;
      const stop = Math.min(known.end, end);
      const order = compareOpIds(idAt(to, at - start), idIn(known, at));
      if (order !== 0 && at < stop)
        this.duplicates.push({
          target: order < 0 ? idIn(known, at) : idAt(to, at - start),
          length: stop - at,
        });
      if (order < 0 && fill(stop)) changed = true;
      else addPiece(pieces, at, stop, idIn(known, at));
      at = Math.max(at, stop);
      const behind = Math.max(known.start, end);
      addPiece(pieces, behind, known.end, idIn(known, behind));
    }
    if (fill(end)) changed = true;
    if (changed) list.splice(first, after - first, ...pieces);
    return changed;
  }
}

/**
 * Adds `[start, end)`, and joins it to the last piece if it continues that one. False if the range
 * is empty.
 */
function addPiece(pieces: Restored[], start: number, end: number, to: OpId): boolean {
  if (start >= end) return false;
  const last = pieces[pieces.length - 1];
  const joins = last?.end === start && compareOpIds(idIn(last, start), to) === 0;
  if (joins) pieces[pieces.length - 1] = { ...last, end };
  else pieces.push({ start, end, to });
  return true;
}

function firstOfCircle(passed: ReadonlyMap<string, OpId>, from: string): OpId {
  const keys = [...passed.keys()];
  const circle = keys.slice(keys.indexOf(from)).map(key => passed.get(key) as OpId);
  return circle.reduce((first, id) => (compareOpIds(id, first) < 0 ? id : first));
}

function idIn(restored: Restored, counter: number): OpId {
  return idAt(restored.to, counter - restored.start);
}

/** The last piece that starts at or before `counter`, or -1. */
function slotOf(list: readonly Restored[], counter: number): number {
  return lastWhere(list.length, at => (list[at] as Restored).start <= counter);
}
