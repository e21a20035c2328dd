/**
 * Which of two marks with one name counts where both apply: the one with the later stamp, then the one with
 * the greater id.
 *
 * Stamps are finite, and a person who writes the last possible one would own the name for ever, as with a
 * register (../registers/lww-register.ts). So causality settles marks with the last stamp. Each names the
 * highest of those that it was written over (`follows`), and ranks one above it. Nobody can just claim a
 * rank: it is the length of a chain of marks that all exist, so none of them is ever dropped. This is a total
 * order, and not only a relation between two marks. So a mark that has lost once has lost for good, and the
 * positions where marks change need to remember only the winner (boundaries.ts).
 */
import { compareHybridTime, isLastHybridTime } from '../../clocks/hybrid-logical-clock.ts';
import { compareOpIds, opKey, type OpId } from '../context.ts';
import type { MarkOp } from './messages.ts';

export class MarkOrder {
  /** Marks with the last stamp, by id. */
  readonly #lasts = new Map<string, MarkOp>();
  readonly #ranks = new Map<string, number>();

  /** Adds `op`, which must come after the one that it follows; false if it was known. */
  add(op: MarkOp): boolean {
    const key = opKey(op.id);
    if (this.#lasts.has(key)) return false;
    this.#lasts.set(key, op);
    return true;
  }

  /** Whether `id` is a mark with the last stamp. */
  has(id: OpId): boolean {
    return this.#lasts.has(opKey(id));
  }

  isLater(a: MarkOp, b: MarkOp): boolean {
    const byStamp = compareHybridTime(a.stamp, b.stamp);
    if (byStamp !== 0) return byStamp > 0;
    const byRank = isLastHybridTime(a.stamp) ? this.rankOf(a) - this.rankOf(b) : 0;
    return (byRank || compareOpIds(a.id, b.id)) > 0;
  }

  /** How many marks it follows, one after the other; `NaN` if they follow each other in a ring. */
  rankOf(op: MarkOp): number {
    const chain: string[] = [];
    const passed = new Set<string>();
    let rank = -1;
    for (let at: MarkOp | undefined = op; at !== undefined;) {
      const key = opKey(at.id);
      const known = this.#ranks.get(key);
      if (known !== undefined) {
        rank = known;
        break;
      }
      if (passed.has(key)) return NaN;
      passed.add(key);
      chain.push(key);
      at = at.follows === undefined ? undefined : this.#lasts.get(opKey(at.follows));
    }
    for (const key of chain.reverse()) this.#ranks.set(key, ++rank);
    return rank;
  }
}
