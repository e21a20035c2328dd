/**
 * Linearizable reads. Reads that wait at the same time share one round of the core's. Each round
 * has a name of its own, even if it repeats an earlier one, so a late answer to that one confirms
 * nothing that began since (etcd's stale ReadIndex).
 */
import { Writer } from '../../base/codec.ts';
import { equalBytes } from '../../base/bytes.ts';
import { clientWaitingMax } from '../../base/limits.ts';
import type { ReplyEffect } from './effects.ts';

const none: readonly ReplyEffect[] = [];
/** An engine may take longer to answer than we wait before we ask again. */
const roundsMax = 8;

interface Round {
  readonly context: Uint8Array;
  readonly reads: readonly number[];
  readonly askedAtMs: number;
}

export class Reads {
  readonly #nonce: number;
  #reads = 0;
  #named = 0;
  /** Oldest first. Each asks for all that the ones before it ask for. */
  #rounds: readonly Round[] = [];
  /** Reads that came after the last round began. */
  #waiting: number[] = [];
  /** Confirmed reads, for which the machine has not applied enough yet. */
  #confirmed: { readonly index: number; readonly reads: readonly number[] }[] = [];

  constructor(nonce: number) {
    this.#nonce = nonce;
  }
  begin(): number | undefined {
    if (this.#waiting.length >= clientWaitingMax) return undefined;
    this.#waiting.push(++this.#reads);
    return this.#reads;
  }
  /** The context to ask the core for, if it is time. */
  due(nowMs: number, retryMs: number): Uint8Array | undefined {
    const last = this.#rounds.at(-1);
    if (last !== undefined && nowMs - last.askedAtMs < retryMs) return undefined;
    if (last === undefined && this.#waiting.length === 0) return undefined;
    const reads = [...(last?.reads ?? []), ...this.#waiting];
    const context = new Writer()
      .varUint(this.#nonce)
      .varUint(++this.#named)
      .finish();
    this.#rounds = [...this.#rounds.slice(1 - roundsMax), { context, reads, askedAtMs: nowMs }];
    this.#waiting = [];
    return context;
  }
  /** There is a new leader. */
  hurry(): void {
    this.#rounds = this.#rounds.map(round => ({ ...round, askedAtMs: -Infinity }));
  }
  /** A late answer counts for the reads that had begun when it was asked for. */
  confirmed(context: Uint8Array, index: number): void {
    const at = this.#rounds.findIndex(round => equalBytes(context, round.context));
    const round = this.#rounds[at];
    if (round === undefined) return;
    this.#confirmed.push({ index, reads: round.reads });
    const answered = new Set(round.reads);
    this.#rounds = this.#rounds
      .slice(at + 1)
      .map(later => ({ ...later, reads: later.reads.filter(read => !answered.has(read)) }))
      .filter(({ reads }) => reads.length > 0);
  }
  /** The machine has applied entries up to `index`. */
  onApplied(index: number): readonly ReplyEffect[] {
    if (this.#confirmed.length === 0) return none;
    const now = this.#confirmed.filter(confirmed => confirmed.index <= index);
    if (now.length > 0) this.#confirmed = this.#confirmed.filter(confirmed => confirmed.index > index);
    return now.flatMap(({ reads }) => reads.map(read => ({ type: 'readable', read }) as const));
  }
}
