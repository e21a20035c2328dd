/**
 * The decided log, as seen from outside: the value that the first member decided at each index, which every
 * other member must have there.
 */
import type { MemberId } from '../../consensus/member.ts';
import { must } from '../checker.ts';

export class DecidedLog<Value> {
  readonly #isSame: (one: Value, other: Value) => boolean;
  /** By index. The founding entry has no value. */
  readonly #values: (Value | undefined)[] = [undefined, undefined];

  constructor(isSame: (one: Value, other: Value) => boolean) {
    this.#isSame = isSame;
  }
  get lastIndex(): number {
    return this.#values.length - 1;
  }
  at(index: number): Value | undefined {
    return this.#values[index];
  }
  /** Records that `member` considers this decided. Returns whether it is the first to. */
  see(member: MemberId, index: number, value: Value): boolean {
    if (index > this.lastIndex) {
      must(index === this.lastIndex + 1, 'decisions are seen', () => `${member} applied ${index} before any`);
      this.#values.push(value);
      return true;
    }
    const known = this.#values[index];
    must(
      known !== undefined && this.#isSame(known, value),
      'one value a slot',
      () => `${member} decided something else at ${index}`,
    );
    return false;
  }
}
