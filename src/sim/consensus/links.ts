/**
 * The links between the devices of a group: what they lose, double and delay, and which are cut.
 */
import type { SeededRandom } from '../../base/random.ts';
import type { GroupPlan } from './plan.ts';

const lateMs = 6000;

export class Links {
  readonly #plan: GroupPlan;
  readonly #random: SeededRandom;
  readonly #cuts = new Map<string, number>();

  constructor(plan: GroupPlan, random: SeededRandom) {
    this.#plan = plan;
    this.#random = random;
  }
  cut(from: number, to: number, untilMs: number): void {
    const name = `${from}>${to}`;
    this.#cuts.set(name, Math.max(untilMs, this.#cuts.get(name) ?? 0));
  }
  isCut(from: number, to: number, nowMs: number): boolean {
    return (this.#cuts.get(`${from}>${to}`) ?? 0) > nowMs;
  }
  heal(): void {
    this.#cuts.clear();
  }
  /** After how long each copy of a message arrives, if any does. */
  delays(from: number, to: number, nowMs: number, isCalm: boolean): readonly number[] {
    const random = this.#random;
    const { latencyMs, loss, duplicates, late } = this.#plan;
    const chance = (share: number): boolean => !isCalm && random.fraction() < share;
    if (this.isCut(from, to, nowMs) || chance(loss)) return [];
    const copies = chance(duplicates) ? 2 : 1;
    return Array.from({ length: copies }, () => {
      const [least, most] = latencyMs;
      const delayMs = least + random.below(most - least + 1) + random.fraction();
      return chance(late) ? delayMs + random.below(lateMs) : delayMs;
    });
  }
}
