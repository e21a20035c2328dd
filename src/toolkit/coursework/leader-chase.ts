/**
 * Partitions that follow the leadership. In turn, one leader is cut off as it takes office, and the next as soon as
 * a client is served. Figure 8 of the Raft paper needs that order, which timed partitions almost never have.
 */
import { runPartitionsMax, type Partition } from '../../recording/node-run.ts';

/** A node counts as the leader if it sends within this time of hearing from a majority. */
const reactionMs = 150;

export class LeaderChase {
  readonly #nodes: readonly string[];
  readonly #partitions: Partition[];
  /** By receiver and sender, since the last cut. */
  readonly #heardMs = new Map<string, number>();
  #cutsAt: 'election' | 'acknowledgement' = 'acknowledgement';
  #leader: string | undefined;

  /** The chase lasts as long as the last of `partitions`, which it splits at each cut. */
  constructor(nodes: readonly string[], partitions: Partition[]) {
    this.#nodes = nodes;
    this.#partitions = partitions;
  }

  received(from: string, to: string, nowMs: number): void {
    this.#heardMs.set(`${to} ${from}`, nowMs);
  }

  /** Call it before the message's fate is decided. */
  sending(from: string, to: string, isError: boolean, nowMs: number): void {
    const nodes = this.#nodes;
    if (!nodes.includes(from)) return;
    const heard = nodes.filter(
      peer => nowMs - (this.#heardMs.get(`${from} ${peer}`) ?? -Infinity) < reactionMs,
    );
    if (heard.length + 1 > nodes.length / 2) this.#leader = from;
    const isDue = this.#cutsAt === 'election' || (!nodes.includes(to) && !isError);
    if (isDue && this.#leader !== undefined) this.#cutOff(this.#leader, nowMs);
  }

  #cutOff(leader: string, nowMs: number): void {
    const current = this.#partitions.at(-1);
    this.#leader = undefined;
    if (current === undefined || nowMs <= current.fromMs || nowMs >= current.untilMs) return;
    if (current.side.includes(leader) || this.#partitions.length >= runPartitionsMax) return;
    this.#partitions.splice(
      -1,
      1,
      { ...current, untilMs: nowMs },
      { ...current, fromMs: nowMs, side: [leader] },
    );
    this.#cutsAt = this.#cutsAt === 'election' ? 'acknowledgement' : 'election';
    this.#heardMs.clear();
  }
}
