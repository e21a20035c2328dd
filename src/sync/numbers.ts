/**
 * A row of numbers below 2^32, four bytes each. A JavaScript array takes eight in Node, and adds
 * half as much again as room to grow; this adds an eighth.
 */
export class Numbers {
  #numbers: Uint32Array;
  #length: number;

  /** Takes over `numbers`, of which the first `length` count. */
  constructor(numbers = new Uint32Array(2), length = 0) {
    this.#numbers = numbers;
    this.#length = length;
  }

  get length(): number {
    return this.#length;
  }
  /** Like `Array.at`. */
  at(index: number): number | undefined {
    const at = index < 0 ? this.#length + index : index;
    return at < this.#length ? this.#numbers[at] : undefined;
  }
  push(number: number): void {
    if (this.#length === this.#numbers.length) this.#resize(this.#length + (this.#length >> 3) + 2);
    this.#numbers[this.#length++] = number;
  }
  /** How many are less than `number`, if they ascend. */
  countBelow(number: number): number {
    let [low, high] = [0, this.#length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#numbers[middle] as number) < number) low = middle + 1;
      else high = middle;
    }
    return low;
  }
  /** Removes the numbers from `index` on, and returns them. */
  cut(index: number): Numbers {
    const rest = this.#numbers.slice(index, this.#length);
    this.#length = Math.min(this.#length, index);
    this.#resize(this.#length);
    return new Numbers(rest, rest.length);
  }
  #resize(room: number): void {
    const numbers = new Uint32Array(room);
    numbers.set(this.#numbers.subarray(0, this.#length));
    this.#numbers = numbers;
  }
}

/** The numbers with `from <= n < to`. */
export const span = (from: number, to: number): number[] =>
  Array.from({ length: Math.max(0, to - from) }, (_, n) => from + n);
