/**
 * Everything that ever happened to a text, as an append-only log. Only this log has deleted text, since
 * tombstones in the tree have none. So it can be left out, loaded later, and pruned (`garbage.ts`) without
 * affecting the text.
 *
 * One entry is a range that one replica typed or deleted in one go, kept by replica and counter. The entries
 * also have an order in which each comes after those that it builds on. If an insert only continues the last
 * one of its replica, it joins that one, even if others wrote in between: it builds on nothing else.
 *
 * What was pruned becomes the **base**: a state and its version. The entries continue from there.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { OpId } from '../context.ts';
import { deleteOp, insertOp } from './messages.ts';
import type { ExtensionOp, TextOp } from './messages.ts';
import { lengthOf } from './op-log.ts';
import { splitsPair } from './surrogates.ts';
import type { Text } from './text.ts';
import { TextPool } from './text-pool.ts';
import { isChained } from './validate.ts';

/**
 * For each replica, the first counter that was not seen. The version has the operations of this
 * text with smaller counters.
 */
export type TextVersion = ReadonlyMap<ReplicaId, number>;

/** What one replica wrote, by counter. */
export class ReplicaLog {
  readonly replicaId: ReplicaId;
  /** Its index among the logs. */
  readonly place: number;
  readonly #history: TextHistory;
  /**
   * The numbers of its entries, as far as `TextHistory.index` has come. Only looking at earlier
   * versions needs them.
   */
  readonly entries: number[] = [];
  /** What it inserted, in the order of its counters. */
  readonly units = new TextPool();
  /** The counter after its last operation here. */
  end: number;
  /** Its last entry, or -1 if there is none. */
  last = -1;
  /** Where that entry is: in the numbers of a page, from `at` on. */
  numbers = noEntry;
  at = 0;

  constructor(history: TextHistory, replicaId: ReplicaId, place: number, end: number) {
    this.#history = history;
    this.replicaId = replicaId;
    this.place = place;
    this.end = end;
  }

  /** The entry that has `counter`. */
  entryAt(counter: number): Entry | undefined {
    this.#history.index();
    let low = 0;
    let high = this.entries.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#history.counterOf(this.entries[middle] as number) <= counter) low = middle + 1;
      else high = middle;
    }
    if (low === 0) return undefined;
    const entry = this.#history.entry(this.entries[low - 1] as number);
    return counter < entry.counter + entry.length ? entry : undefined;
  }
}

/**
 * A range of typing or deleting, as it is now: `length` characters from `counter` on, with one counter each.
 */
export interface Entry {
  readonly log: ReplicaLog;
  readonly type: 'insert' | 'delete' | 'other';
  readonly counter: number;
  readonly length: number;
  /** The replica of an insert's parent (`undefined` for the root), or of a delete's targets. */
  readonly on: ReplicaId | undefined;
  /** The parent's counter, or the lowest counter of a delete's targets. */
  readonly onCounter: number;
  /**
   * For an insert: it is on the left of its parent. For a delete: its counters go backwards, so the
   * first deletes the last target.
   */
  readonly flag: boolean;
  /** For an insert: where its text begins in `log.units`. */
  readonly at: number;
  /** For an operation that is neither insert nor delete: the whole operation. */
  readonly other: ExtensionOp | undefined;
}

/** The type of an entry, together with its flag. */
const INSERT = 0;
const DELETE = 1;
const OTHER = 2;
const FLAG = 4;
const ERASE = DELETE + FLAG;

/**
 * How many entries a page has. V8 allocates an array above 128 KB separately, and again whenever it
 * grows, which cost more than all entries.
 */
const pageEntries = 128;

/**
 * What `Entry` says, as `fields` numbers per entry, at these offsets. A keystroke at a new position makes an
 * entry, and objects would survive every garbage collection. Replicas are given by the indexes of their logs,
 * -1 for none.
 */
const fields = 7;
const KIND = 0;
const COUNTER = 1;
const LENGTH = 2;
const ON_COUNTER = 3;
const AT = 4;
const LOG = 5;
const ON = 6;
/** An entry that nothing can continue. */
const noEntry = [OTHER, -1, 0, 0, 0, -1, -1];

/** Where the entries begin: a state without history, and its version. */
export interface Base {
  readonly version: TextVersion;
  /** `encodeTextState` of the text at `version`. */
  readonly state: Uint8Array;
}

/** The operations of a text, by replica. */
export class TextHistory {
  /** An instance with a log that is never dropped: `Text.kept` explains why. */
  static get kept(): TextHistory {
    return kept;
  }

  readonly base: Base | undefined;
  readonly logs = new Map<ReplicaId, ReplicaLog>();
  /** How many entries there are. Each comes after those that it builds on. */
  size = 0;
  /** How many entries are in the indexes of their logs. */
  #indexed = 0;
  /** By index. */
  readonly #logs: ReplicaLog[] = [];
  /** The last of `#pages`. */
  #page: number[] = [];
  readonly #pages = [this.#page];
  readonly #others = new Map<number, ExtensionOp>();
  #log: ReplicaLog | undefined = undefined;

  constructor(base?: Base) {
    this.base = base;
    for (const [replicaId, end] of base?.version ?? []) this.#newLog(replicaId, end);
  }

  /** Everything that is in here, including the base. */
  version(): Map<ReplicaId, number> {
    return new Map([...this.logs.values()].map(log => [log.replicaId, log.end]));
  }

  /** All entries, in that order. */
  get entries(): readonly Entry[] {
    return Array.from({ length: this.size }, (_, entry) => this.entry(entry));
  }

  /** The entry with this number, counted from 0. */
  entry(entry: number): Entry {
    const numbers = this.#pageOf(entry);
    const at = (entry % pageEntries) * fields;
    const kind = numbers[at + KIND] as number;
    const type = kind & ~FLAG;
    return {
      log: this.#logs[numbers[at + LOG] as number] as ReplicaLog,
      type: type === INSERT ? 'insert' : type === DELETE ? 'delete' : 'other',
      counter: numbers[at + COUNTER] as number,
      length: numbers[at + LENGTH] as number,
      on: this.#logs[numbers[at + ON] as number]?.replicaId,
      onCounter: numbers[at + ON_COUNTER] as number,
      flag: (kind & FLAG) !== 0,
      at: numbers[at + AT] as number,
      other: this.#others.get(entry),
    };
  }

  counterOf(entry: number): number {
    return this.#pageOf(entry)[(entry % pageEntries) * fields + COUNTER] as number;
  }

  /** Adds the entries that came since to the indexes of their logs. */
  index(): void {
    for (; this.#indexed < this.size; this.#indexed++) {
      this.entry(this.#indexed).log.entries.push(this.#indexed);
    }
  }

  #pageOf(entry: number): number[] {
    return this.#pages[Math.floor(entry / pageEntries)] as number[];
  }

  /**
   * Records operations that the text has just made or applied, in that order, and skips what is
   * already here. `erases`: their deletes went backwards, which operations do not say.
   */
  append(ops: readonly TextOp[], erases = false): void {
    // Do not use `for … of` here, or anywhere else on the path of a keystroke: .oxlintrc.json
    // explains why.
    for (let i = 0; i < ops.length; i++) {
      const op = ops[i] as TextOp;
      const { replicaId, counter } = op.id;
      let log = this.#log;
      if (log?.replicaId !== replicaId) log = this.#logOf(replicaId);
      if (counter < log.end) {
        this.#appendRest(log, op, log.end - counter, erases);
        continue;
      }
      const { numbers, at } = log;
      const known = numbers[at + LENGTH] as number;
      const follows = (numbers[at + COUNTER] as number) + known === counter;
      const kind = follows ? (numbers[at + KIND] as number) : OTHER;
      if (op.type === 'insert') {
        const { parent, text } = op;
        if ((kind & ~FLAG) === INSERT && isChained(op)) numbers[at + LENGTH] = known + text.length;
        else {
          const flag = op.side === 'left' ? FLAG : 0;
          this.#add(log, INSERT + flag, counter, text.length, parent?.replicaId, parent?.counter ?? 0);
        }
        log.units.push(text);
        log.end = counter + text.length;
        continue;
      }
      if (op.type !== 'delete') {
        const length = lengthOf(op);
        this.#others.set(this.size, op);
        this.#add(log, OTHER, counter, length, undefined, 0);
        log.end = counter + length;
        continue;
      }
      const { target, length } = op;
      log.end = counter + length;
      // A joined delete stands where its first part did. So nothing that its targets build on may
      // have come in between.
      if (
        (kind & ~FLAG) === DELETE &&
        log.last === this.size - 1 &&
        this.#indexOf(log, target.replicaId) === numbers[at + ON]
      ) {
        const lowest = numbers[at + ON_COUNTER] as number;
        // All of this is computed every time: V8 throws compiled code away when it meets a
        // comparison that was never made.
        const single = length === 1;
        const forwards = kind === DELETE;
        const turns = !forwards || known === 1;
        const behind = target.counter === lowest + known;
        const before = target.counter + length === lowest;
        if ((behind && forwards && (single || !erases)) || (before && turns && (single || erases))) {
          numbers[at + KIND] = before ? ERASE : DELETE;
          numbers[at + ON_COUNTER] = before ? target.counter : lowest;
          numbers[at + LENGTH] = known + length;
          continue;
        }
      }
      const flag = erases && length > 1 ? FLAG : 0;
      this.#add(log, DELETE + flag, counter, length, target.replicaId, target.counter);
    }
  }

  /** All operations since the base, joined, each after those that it builds on. */
  ops(): readonly TextOp[] {
    return this.entries.map(entry => opOf(entry, 0, entry.length));
  }

  /** Appends `op` without its first `known` characters, if anything is left. */
  #appendRest(log: ReplicaLog, op: TextOp, known: number, erases: boolean): void {
    const left = lengthOf(op) - known;
    if (left <= 0) return;
    const id = { ...op.id, counter: op.id.counter + known };
    if (op.type === 'insert') {
      const parent = { ...id, counter: id.counter - 1 };
      this.append([insertOp(id, parent, 'right', op.text.slice(known))], erases);
    } else if (op.type === 'delete') {
      const target = { ...op.target, counter: op.target.counter + (erases ? 0 : known) };
      this.append([deleteOp(id, target, left)], erases);
    } else log.end += left;
  }

  #add(
    log: ReplicaLog,
    kind: number,
    counter: number,
    length: number,
    on: ReplicaId | undefined,
    onCounter: number,
  ): void {
    const last = this.size++;
    const at = (last % pageEntries) * fields;
    // The first page grows. The others begin as copies of the one before, to be overwritten, so
    // they have their full size at once.
    if (last > 0 && at === 0) this.#pages.push((this.#page = this.#page.slice()));
    const numbers = this.#page;
    if (at === numbers.length) numbers.push(0, 0, 0, 0, 0, 0, 0);
    log.last = last;
    log.numbers = numbers;
    log.at = at;
    const place = on === undefined ? -1 : this.#indexOf(log, on);
    numbers[at + KIND] = kind;
    numbers[at + COUNTER] = counter;
    numbers[at + LENGTH] = length;
    numbers[at + ON_COUNTER] = onCounter;
    numbers[at + AT] = log.units.end;
    numbers[at + LOG] = log.place;
    numbers[at + ON] = place;
  }

  /**
   * The index of the log of `replicaId`, which is mostly `log`. What an operation refers to is here, so that
   * log exists.
   */
  #indexOf(log: ReplicaLog, replicaId: ReplicaId): number {
    return (log.replicaId === replicaId ? log : this.logs.get(replicaId))?.place ?? -1;
  }

  #logOf(replicaId: ReplicaId): ReplicaLog {
    return (this.#log = this.logs.get(replicaId) ?? this.#newLog(replicaId, 0));
  }

  #newLog(replicaId: ReplicaId, end: number): ReplicaLog {
    const log = new ReplicaLog(this, replicaId, this.#logs.length, end);
    this.#logs.push(log);
    this.logs.set(replicaId, log);
    return log;
  }
}

/**
 * The operation that says what the counters `[from, to)` of `entry` did, counted from its first. If
 * the entry is neither insert nor delete, the whole operation.
 */
export function opOf(entry: Entry, from: number, to: number): TextOp {
  const { log, type, on, onCounter, other } = entry;
  if (other !== undefined) return other;
  const id: OpId = { replicaId: log.replicaId, counter: entry.counter + from };
  if (type === 'delete') {
    const first = entry.flag ? onCounter + entry.length - to : onCounter + from;
    return deleteOp(id, { replicaId: on as ReplicaId, counter: first }, to - from);
  }
  const text = log.units.slice(entry.at + from, entry.at + to);
  if (from > 0) return insertOp(id, { ...id, counter: id.counter - 1 }, 'right', text);
  const parent = on === undefined ? null : { replicaId: on, counter: onCounter };
  return insertOp(id, parent, entry.flag ? 'left' : 'right', text);
}

/**
 * The most counters of `entry`, up to `count`, that split no surrogate pair and no mark. `text` has
 * what the entry deletes.
 */
export function wholeCount(entry: Entry, count: number, text: Text): number {
  if (count <= 0) return 0;
  if (count >= entry.length) return entry.length;
  if (entry.type === 'other') return 0;
  if (entry.type === 'insert') {
    const { units } = entry.log;
    return splitsPair(units.slice(entry.at + count - 1, entry.at + count + 1), 1) ? count - 1 : count;
  }
  // The last of the lower targets: those that are deleted, or those that stay.
  const last = entry.onCounter + (entry.flag ? entry.length - count : count) - 1;
  return text.tree.agents.get(entry.on as ReplicaId)?.pairs.has(last) === true ? count - 1 : count;
}

const kept = /* @__PURE__ */ new TextHistory({
  version: new Map([['' as ReplicaId, 0]]),
  state: new Uint8Array(),
});
