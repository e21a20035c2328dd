/**
 * Follows words that people typed over whole, once or several times. The **versions** of such a **slot** stand for
 * one place, but their tombstones drift apart: new text goes before or behind them, and others write in between.
 * This gathers them at the version that shows, where they are judged and restored (WHO12). It reads all people's edits
 * alike, so the result does not depend on who is undone first (WHO14).
 */
import type { ReplicaId } from '../../base/ids.ts';
import { lastWhere } from '../../base/search.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import { idAt, lengthOfRanges } from '../../crdt/text/id-range.ts';
import type { IdRange, InsertOp, RestoreOp, TextOp } from '../../crdt/text/messages.ts';
import type { Origin } from './origins.ts';
import type { Ordered } from './text-order.ts';
import type { Cell } from './text-spots.ts';

/** A longer passage is no version. */
const versionUnitsMax = 200;

/** What one person deleted, and then typed in a row. */
interface Step {
  readonly time: number;
  readonly author: string;
  readonly deleted: IdRange[];
  typed: IdRange | undefined;
}

interface Slot {
  /** The time of its first step. */
  readonly since: number;
  /** The keys of each version's latest ids. The oldest version is first. */
  readonly versions: (readonly string[])[];
}

/** Characters from `counter` on, up to the next entry: when they were typed, or what they are copies of. */
interface Birth {
  readonly counter: number;
  readonly time: number;
  readonly source?: OpId;
}

const isShown = ({ state }: Cell): boolean => state === 'stays' || state === 'goes';

const continues = ({ target, length }: IdRange, { id, parent }: InsertOp): boolean =>
  opKey(id) === opKey(idAt(target, length)) && parent !== null && opKey(parent) === opKey(idAt(id, -1));

export class TextSlots {
  readonly #current: (id: OpId) => OpId;
  readonly #steps: Step[] = [];
  readonly #births = new Map<ReplicaId, Birth[]>();
  /** The step that the next edit may continue. */
  #open: Step | undefined;
  #time = 0;

  /** `current`: a character's latest id. */
  constructor(current: (id: OpId) => OpId) {
    this.#current = current;
  }

  /** Call it for all edits, in the order of delivery. */
  note(op: TextOp, { author, isTakeBack }: Origin): void {
    if (op.type === 'restore') this.#noteRestore(op);
    // An undo only exchanges versions.
    if (isTakeBack !== undefined || this.#open?.author !== author) this.#open = undefined;
    if (op.type === 'delete' && isTakeBack === undefined) {
      if (this.#open === undefined || this.#open.typed !== undefined) this.#open = this.#begin(author);
      this.#open.deleted.push({ target: op.target, length: op.length });
    }
    if (op.type === 'insert') this.#noteInsertion(op, author);
  }

  #begin(author: string): Step {
    this.#time++;
    return { time: this.#time, author, deleted: [], typed: undefined };
  }

  #noteInsertion(op: InsertOp, author: string): void {
    const { id, text } = op;
    const typed = this.#open?.typed;
    if (this.#open && typed && continues(typed, op)) {
      this.#open.typed = { ...typed, length: typed.length + text.length };
      return;
    }
    if (this.#open === undefined || typed) this.#open = this.#begin(author);
    this.#open.typed = { target: id, length: text.length };
    if (this.#open.deleted.length > 0) this.#steps.push(this.#open);
    this.#birthsOf(id).push({ counter: id.counter, time: this.#time });
  }

  /** A restore follows the insertions of its copies. */
  #noteRestore({ id, ranges }: RestoreOp): void {
    const births = this.#birthsOf(id);
    let counter = id.counter - lengthOfRanges(ranges);
    while ((births.at(-1)?.counter ?? -1) >= counter) births.pop();
    for (const { target, length } of ranges) {
      births.push({ counter, time: this.#time, source: target });
      counter += length;
    }
    this.#open = undefined;
  }

  #birthsOf({ replicaId }: OpId): Birth[] {
    const births = this.#births.get(replicaId) ?? [];
    this.#births.set(replicaId, births);
    return births;
  }

  /** When the character, or its original, was typed. */
  #bornAt(id: OpId): number {
    let original = id;
    // A source is older than its copy, so this ends whatever a faulty writer has recorded.
    for (let before = Infinity; ;) {
      const births = this.#birthsOf(original);
      const { counter } = original;
      const birth = births[lastWhere(births.length, at => (births[at] as Birth).counter <= counter)];
      if (birth === undefined || birth.time >= before) return -1;
      if (birth.source === undefined) return birth.time;
      before = birth.time;
      original = idAt(birth.source, counter - birth.counter);
    }
  }

  #slots(): Set<Slot> {
    const keysOf = (ranges: readonly IdRange[]): string[] =>
      ranges
        .flatMap(({ target, length }) => Array.from({ length }, (_, n) => idAt(target, n)))
        .map(id => opKey(this.#current(id)))
        .sort();
    const byVersion = new Map<string, Slot>();
    for (const { time, deleted, typed } of this.#steps) {
      if (!typed || Math.max(typed.length, lengthOfRanges(deleted)) > versionUnitsMax) continue;
      const old = keysOf(deleted);
      const next = keysOf([typed]);
      const slot = byVersion.get(old.join()) ?? { since: time, versions: [old] };
      if (!byVersion.has(next.join())) slot.versions.push(next);
      byVersion.set(old.join(), slot).set(next.join(), slot);
    }
    return new Set(byVersion.values());
  }

  gather(cells: readonly Cell[]): Ordered {
    const indexes = new Map(cells.map(({ id }, at) => [opKey(id), at]));
    const places = new Map<Cell, OpId>();
    /** By the first cell of each version that shows: all versions, the newest first, as typing over them leaves them. */
    const gathered = new Map<Cell, Cell[]>();
    const members = new Set<Cell>();
    for (const { since, versions } of this.#slots()) {
      const found = versions.map(keys => keys.flatMap(key => indexes.get(key) ?? []).sort((a, b) => a - b));
      const parts = found.map(some => some.map(at => cells[at] as Cell));
      const own = new Set(parts.flat());
      const shown = [...own].filter(isShown);
      const [first] = shown;
      const last = shown.at(-1);
      const present = parts.findIndex(part => part.some(isShown));
      const isWhole = shown.length === versions[present]?.length && parts[present]?.every(isShown) === true;
      if (!first || !last || !isWhole) continue;
      const between = (some: readonly number[]): Cell[] =>
        cells.slice(Math.min(...some), Math.max(...some)).filter(cell => !own.has(cell));
      // A version that was typed in parts may come back in parts. Lines and cells come back at their own positions.
      const isOnePlace =
        parts.every(part => new Set(part.map(({ id }) => this.#bornAt(id))).size <= 1) &&
        found.every(version => !between(version).some(isShown)) &&
        between(found.flat()).every(({ id }) => this.#bornAt(id) > since) &&
        [...own].every(cell => !members.has(cell) && !/[|\n]/.test(cell.text));
      if (!isOnePlace || !between(found.flat()).some(isShown)) continue;
      gathered.set(first, parts.toReversed().flat());
      for (const cell of own) members.add(cell);
      for (const cell of own) if (!isShown(cell)) places.set(cell, last.id);
    }
    return { cells: cells.flatMap(cell => gathered.get(cell) ?? (members.has(cell) ? [] : cell)), places };
  }
}
