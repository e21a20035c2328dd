/**
 * A row of numbers below 2^32, four bytes each. A JavaScript array takes eight in Node, and adds
 * half as much again as room to grow; this adds an eighth.
 */
export class Numbers {
  #numbers: Uint32Array;
  #length = 0;

  constructor(room = 2) {
    this.#numbers = new Uint32Array(room);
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
  /** Appends `from` and the numbers after it, below `to`. There must be room. */
  pushRange(from: number, to: number): void {
    const offset = this.#length - from;
    const numbers = this.#numbers;
    for (let number = from; number < to; number++) numbers[offset + number] = number;
    this.#length = offset + to;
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
    const rest = new Numbers();
    rest.#numbers = this.#numbers.slice(index, this.#length);
    rest.#length = rest.#numbers.length;
    this.#length = Math.min(this.#length, index);
    this.#resize(this.#length);
    return rest;
  }
  #resize(room: number): void {
    const numbers = new Uint32Array(room);
    numbers.set(this.#numbers.subarray(0, this.#length));
    this.#numbers = numbers;
  }
}
