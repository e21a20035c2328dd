/**
 * The pool of requests that wait to be decided. Every member keeps all of them, so that the next proposer has
 * them. Each sender's share is limited, so none can fill the pool for the others.
 */
import { equalBytes } from '../../base/bytes.ts';
import { raftEntriesMax, raftUncommittedBytesMax } from '../../base/limits.ts';
import type { MemberId } from '../member.ts';
import type { ValueId } from './value.ts';

/** The memory that one request takes beside its bytes: a map's entry and two objects. */
const overheadBytes = 128;

const sizeOf = (item: Uint8Array): number => item.length + overheadBytes;
const readOf = (member: MemberId): string => `read by ${member}`;

/** The first of these that fit into one value or message, and one at least. */
export function fitting(all: Iterable<Uint8Array>, bytesMax: number): readonly Uint8Array[] {
  const items: Uint8Array[] = [];
  let bytes = 0;
  for (const item of all) {
    bytes += item.length;
    // Leaves room for an entry of elapsed time and a change of voters.
    if (items.length > 0 && (bytes > bytesMax || items.length >= raftEntriesMax - 2)) break;
    items.push(item);
  }
  return items;
}

interface Pending {
  readonly from: MemberId;
  readonly item: Uint8Array;
  /** Order of arrival. A member's reads count as one, which arrives anew when any of them is decided. */
  turn: number;
}

export class Pool {
  readonly #hash: (bytes: Uint8Array) => ValueId;
  /** By content, except for reads: a member's next read replaces its last. */
  readonly #pending = new Map<string, Pending>();
  readonly #bytes = new Map<MemberId, number>();
  /** What was decided, and at which height. */
  readonly #decided = new Map<ValueId, number>();
  #turns = 0;

  constructor(hash: (bytes: Uint8Array) => ValueId) {
    this.#hash = hash;
  }
  get isEmpty(): boolean {
    return this.#pending.size === 0;
  }
  has(item: Uint8Array): boolean {
    return this.#pending.has(this.#hash(item));
  }
  /** Changes when the item that has waited longest is decided. `Infinity` if none waits. */
  get oldestTurn(): number {
    let oldest = Infinity;
    for (const { turn } of this.#pending.values()) oldest = Math.min(oldest, turn);
    return oldest;
  }
  /**
   * `height`: the asker will yet see what was decided from there on. So what comes late is not
   * decided again, and what is asked again by a member that has only a snapshot of its answer is.
   * `isRead`: it also asks for all that the member's last one asks for. False: there is no room.
   */
  add(from: MemberId, item: Uint8Array, height: number, isRead = false): boolean {
    const name = this.#hash(item);
    if (this.#pending.has(name) || (this.#decided.get(name) ?? -1) >= height) return true;
    const place = isRead ? readOf(from) : name;
    const before = this.#pending.get(place);
    const bytes =
      (this.#bytes.get(from) ?? 0) + sizeOf(item) - (before === undefined ? 0 : sizeOf(before.item));
    if (bytes > raftUncommittedBytesMax) return false;
    this.#bytes.set(from, bytes);
    this.#pending.set(place, { from, item, turn: before?.turn ?? this.#turns++ });
    return true;
  }
  /** `reader`: whose read it was. */
  decided(item: Uint8Array, height: number, reader?: MemberId): void {
    const name = this.#hash(item);
    this.#decided.set(name, height);
    // A read that another member has passed on waits under its name, like a command.
    for (const place of reader === undefined ? [name] : [name, readOf(reader)]) {
      const pending = this.#pending.get(place);
      if (pending === undefined) continue;
      pending.turn = this.#turns++;
      if (!equalBytes(pending.item, item)) continue;
      this.#pending.delete(place);
      this.#bytes.set(pending.from, (this.#bytes.get(pending.from) ?? 0) - sizeOf(item));
    }
  }
  /** Decisions up to there are not kept any more. */
  forget(height: number): void {
    for (const [name, at] of this.#decided) if (at <= height) this.#decided.delete(name);
  }
  /** The oldest requests, as many as fit. */
  take(bytesMax: number, except?: WeakSet<Uint8Array>): readonly Uint8Array[] {
    return fitting(this.#items(except), bytesMax);
  }
  *#items(except?: WeakSet<Uint8Array>): Iterable<Uint8Array> {
    for (const { item } of this.#pending.values()) if (!except?.has(item)) yield item;
  }
}
