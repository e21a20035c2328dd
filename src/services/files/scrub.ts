/**
 * Reads this device's copies while it has nothing else to do, so that damage is found while other copies are
 * still there. `Copies` marks a piece that fails, and the planner fetches it again.
 */
import { hasPiece } from '../../storage/file-store.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import type { Copies } from './copies.ts';
import { dayMs } from './policy.ts';
import type { NodeContext } from './ports.ts';

/** With pieces of 256 KiB, about 0.8 MB a second. */
const step = { everyMs: 10_000, pieces: 32 };
/** A tab that has just opened has other work. */
const firstAfterMs = 60_000;

export class Scrub {
  readonly #context: NodeContext;
  readonly #copies: Copies;
  #dueMs: number;
  /** The files that are left in this round, each with its next piece. The last one goes first. */
  #left: { readonly id: string; index: number }[] = [];
  #roundMs = -Infinity;

  constructor(context: NodeContext, copies: Copies) {
    this.#context = context;
    this.#copies = copies;
    this.#dueMs = context.nowMs() + firstAfterMs;
  }

  /** Call it only while nothing is transferred. */
  tick(): void {
    const nowMs = this.#context.nowMs();
    if (nowMs < this.#dueMs) return;
    if (this.#left.length === 0) {
      if (nowMs - this.#roundMs < dayMs) return;
      this.#roundMs = nowMs;
      this.#left = this.#round();
    }
    this.#dueMs = Infinity;
    this.#read(step.pieces);
  }

  /** A visit may be too short for a round, so each begins at another piece. */
  #round(): { readonly id: string; index: number }[] {
    const records = [...this.#copies.records.values()].filter(isWhole);
    const all = records.reduce((sum, { pieces }) => sum + pieces, 0);
    let skipped = Math.floor(this.#context.ports.clock.wallMs()) % Math.max(1, all);
    let first = 0;
    for (const { pieces } of records) {
      if (skipped < pieces) break;
      skipped -= pieces;
      first++;
    }
    const start = records[first];
    if (start === undefined) return [];
    const rest = [...records.slice(first + 1), ...records.slice(0, first + Math.sign(skipped))];
    return [{ id: start.id, index: skipped }, ...rest.map(({ id }) => ({ id, index: 0 }))].reverse();
  }

  #read(count: number): void {
    const next = this.#left.at(-1);
    if (next === undefined || count === 0) {
      this.#dueMs = this.#context.nowMs() + step.everyMs;
      return;
    }
    const record = this.#copies.records.get(next.id);
    const isThere = record !== undefined && hasPiece(record, next.index);
    const { id, index } = next;
    next.index++;
    if (next.index >= (record?.pieces ?? 0)) this.#left.pop();
    if (isThere) this.#copies.read(id, index, () => this.#read(count - 1));
    else this.#read(count - 1);
  }
}
