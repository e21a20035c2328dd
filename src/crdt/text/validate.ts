/**
 * Decides whether a list of operations may be applied, before anything changes, so a refused list leaves no
 * trace.
 *
 * Operations of one list build on each other (a word, then its correction), so the check keeps the ids that
 * earlier operations of the list will add in a `Pending`, beside those in the tree.
 *
 * The result depends only on the operations and on what they build on, never on what this replica happens to
 * have deleted meanwhile. Otherwise one replica would refuse what another had applied, and the two would
 * differ for ever. That is why a repeated id is compared by its position in the tree and not by its text
 * (tombstones have none), and why surrogate pairs are remembered after their text is gone (`Agent.pairs`).
 */
import { isId } from '../../base/ids.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { lastWhere } from '../../base/search.ts';
import { opId } from '../context.ts';
import { isLastHybridTime } from '../../clocks/hybrid-logical-clock.ts';
import type { OpId } from '../context.ts';
import type { InsertOp, TextOp } from './messages.ts';
import type { Agents } from './agents.ts';
import { isRange } from './id-range.ts';
import { CHAIN, LEFT } from './runs.ts';
import { MarkOrder } from './mark-order.ts';
import { pairsOf } from './surrogates.ts';
import { refuseExtension, refuseRange } from './validate-extension.ts';
import type { Known } from './validate-extension.ts';

/**
 * The known characters `[start, end)` of one replica, each the right child of the one before.
 * `start` may hang anywhere.
 */
interface Range {
  readonly start: number;
  readonly end: number;
  /** Whether the first one is the right child of the id before it. */
  readonly chained: boolean;
  /** Where the first one hangs otherwise. */
  readonly parent: OpId | null;
  readonly side: 'left' | 'right';
}

/** What the list itself will have inserted from one replica, by counter. */
class Pending {
  readonly ranges: Range[] = [];
  readonly pairs = new Set<number>();

  /** The last range that starts at or before `counter`. */
  floor(counter: number): Range | undefined {
    const slot = this.#slotOf(counter);
    return slot < 0 ? undefined : this.ranges[slot];
  }

  add(range: Range): void {
    this.ranges.splice(this.#slotOf(range.start) + 1, 0, range);
  }

  #slotOf(counter: number): number {
    return lastWhere(this.ranges.length, at => (this.ranges[at] as Range).start <= counter);
  }
}

export class Validator implements Known {
  readonly #agents: Agents;
  readonly #knowsLastMark: (id: OpId) => boolean;
  /** Made on first use: most lists are one keystroke. */
  #pending: Map<ReplicaId, Pending> | undefined = undefined;
  /** Marks with the highest possible stamp (mark-order.ts) that the list itself will have written. */
  #lastMarks: MarkOrder | undefined = undefined;
  /** Whether a later operation of the list may build on this one. */
  #more = false;

  /** `knowsLastMark`: whether this is a known mark with the last stamp. */
  constructor(agents: Agents, knowsLastMark: (id: OpId) => boolean = () => false) {
    this.#agents = agents;
    this.#knowsLastMark = knowsLastMark;
  }

  /** The reason to refuse the whole list, or `undefined`. */
  refuse(ops: readonly TextOp[]): string | undefined {
    this.#pending = undefined;
    this.#lastMarks = undefined;
    for (let i = 0; i < ops.length; i++) {
      this.#more = i + 1 < ops.length;
      const op = ops[i] as TextOp;
      let reason: string | undefined;
      if (op.type === 'insert') reason = this.#refuseInsert(op);
      else if (op.type === 'delete') {
        const { id, target, length } = op;
        if (!isRange(id.counter, length)) reason = 'counter out of range';
        else if (!isRange(target.counter, length)) reason = 'target out of range';
        else if (target.replicaId === id.replicaId && target.counter + length > id.counter)
          reason = 'target is not older';
        // Mostly it is one range of the text, without pairs.
        else if (
          i > 0 ||
          this.#agents.runs.astral ||
          this.knownEnd(target.replicaId, target.counter) < target.counter + length
        )
          reason = refuseRange(op, this);
      } else {
        reason = refuseExtension(op, this);
        if (reason === undefined && op.type === 'mark' && isLastHybridTime(op.stamp))
          (this.#lastMarks ??= new MarkOrder()).add(op);
      }
      if (reason !== undefined) return reason;
    }
    return undefined;
  }

  #refuseInsert(op: InsertOp): string | undefined {
    const { id, parent, side, text } = op;
    const { replicaId, counter } = id;
    const agent = this.#agents.get(replicaId);
    if (text.length === 0) return 'empty text';
    if (!isRange(counter, text.length)) return 'counter out of range';
    const pairs = pairsOf(text);
    if (pairs === undefined) return 'lone surrogate';
    if (agent === undefined && !isId(replicaId)) return 'malformed replica id';
    if (parent === null) {
      if (side !== 'right') return 'left of the root';
    } else {
      if (parent.replicaId === replicaId && parent.counter >= counter) return 'parent is not older';
      if (this.knownEnd(parent.replicaId, parent.counter) === 0) return 'unknown parent';
      if (this.cutsPair(parent.replicaId, side === 'right' ? parent.counter + 1 : parent.counter))
        return 'splits a surrogate pair';
    }
    // It comes after everything that we know from its author, so it is neither a repeat nor a
    // clash.
    if (!this.#more && this.#pending === undefined && (agent === undefined || agent.end <= counter))
      return undefined;
    const end = counter + text.length;
    const known = this.#knownPrefix(op);
    if (known === undefined || (known < end && this.#knowsAny(replicaId, known, end)))
      return 'id already used';
    if (known === end) return undefined;
    // The rest would begin with half a pair, whose other half is already there alone.
    if (known > counter && pairs.includes(known - counter - 1)) return 'id already used';
    if (!this.#more) return undefined;
    const pending = this.#pendingOf(replicaId);
    pending.add({ start: known, end, chained: known > counter || isChained(op), parent, side });
    for (const at of pairs) if (counter + at >= known) pending.pairs.add(counter + at);
    return undefined;
  }

  /**
   * How far the known part of the insert reaches; `undefined` if it hangs elsewhere than `op` says.
   */
  #knownPrefix(op: InsertOp): number | undefined {
    const { replicaId, counter } = op.id;
    const end = counter + op.text.length;
    let known = counter;
    while (known < end) {
      const range = this.#find(replicaId, known);
      if (range === undefined) break;
      if (!this.#hangsAlike(range, known, op)) return undefined;
      known = range.end;
    }
    return Math.min(known, end);
  }

  /** Whether the known character `counter` hangs where `op` puts it. */
  #hangsAlike(range: Range, counter: number, op: InsertOp): boolean {
    const wantsChain = counter > op.id.counter || isChained(op);
    const isChain = counter > range.start || range.chained;
    if (wantsChain || isChain) return wantsChain === isChain;
    const { parent, side } = range;
    if (parent === null || op.parent === null) return parent === op.parent;
    return (
      side === op.side && parent.counter === op.parent.counter && parent.replicaId === op.parent.replicaId
    );
  }

  /** The range that holds the id, from the tree or from the list. */
  #find(replicaId: ReplicaId, counter: number): Range | undefined {
    const run = this.#agents.find(replicaId, counter);
    if (run >= 0) {
      const { runs } = this.#agents;
      const agent = this.#agents.at(runs.parentAgent[run] as number);
      return {
        start: runs.start[run] as number,
        end: runs.end(run),
        chained: runs.hang[run] === CHAIN,
        // Only the root belongs to nobody.
        parent: agent.place === 0 ? null : opId(agent.replicaId, runs.parentCounter[run] as number),
        side: runs.hang[run] === LEFT ? 'left' : 'right',
      };
    }
    return this.#findPending(replicaId, counter);
  }

  #findPending(replicaId: ReplicaId, counter: number): Range | undefined {
    const range = this.#pending?.get(replicaId)?.floor(counter);
    return range !== undefined && counter < range.end ? range : undefined;
  }

  knownEnd(replicaId: ReplicaId, counter: number): number {
    const run = this.#agents.find(replicaId, counter);
    return run >= 0 ? this.#agents.runs.end(run) : (this.#findPending(replicaId, counter)?.end ?? 0);
  }

  hasLastMark(id: OpId): boolean {
    return this.#knowsLastMark(id) || this.#lastMarks?.has(id) === true;
  }

  #knowsAny(replicaId: ReplicaId, start: number, end: number): boolean {
    if (this.#agents.get(replicaId)?.knowsAny(start, end) === true) return true;
    const range = this.#pending?.get(replicaId)?.floor(end - 1);
    return range !== undefined && range.end > start;
  }

  cutsPair(replicaId: ReplicaId, counter: number): boolean {
    return (
      (this.#agents.runs.astral && this.#agents.get(replicaId)?.pairs.has(counter - 1) === true) ||
      this.#pending?.get(replicaId)?.pairs.has(counter - 1) === true
    );
  }

  #pendingOf(replicaId: ReplicaId): Pending {
    this.#pending ??= new Map<ReplicaId, Pending>();
    let pending = this.#pending.get(replicaId);
    if (pending === undefined) this.#pending.set(replicaId, (pending = new Pending()));
    return pending;
  }
}

/**
 * Whether the first character is the right child of the id just before it. Then its parent need not
 * be given.
 */
export function isChained(op: InsertOp): boolean {
  const { id, parent } = op;
  return op.side === 'right' && parent?.counter === id.counter - 1 && parent.replicaId === id.replicaId;
}
