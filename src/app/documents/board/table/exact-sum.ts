/** Sums numbers as the decimals that people see, so 0.1 + 0.2 is 0.3, in any order, and also after taking some out. */
export class ExactSum {
  /** The sum is `#units / 10 ** #scale`. */
  #units = 0n;
  #scale = 0;
  #factor = 1;

  /** `number` is finite. */
  add(number: number): void {
    // Most numbers have no more decimals than earlier ones. A decimal of up to 15 digits is the only one of its double.
    const units = Math.round(number * this.#factor);
    if (this.#scale <= 15 && Math.abs(units) < 1e15 && units / this.#factor === number) {
      this.#units += BigInt(units);
      return;
    }
    const [digits = '', exponent = '0'] = String(number).split('e');
    const [whole = '', fraction = ''] = digits.split('.');
    const scale = fraction.length - Number(exponent);
    if (scale > this.#scale) {
      this.#units *= 10n ** BigInt(scale - this.#scale);
      this.#scale = scale;
      this.#factor = Number(`1e${String(scale)}`);
    }
    this.#units += BigInt(whole + fraction) * 10n ** BigInt(this.#scale - scale);
  }

  toString(): `${number}` {
    const isNegative = this.#units < 0n;
    const digits = String(isNegative ? -this.#units : this.#units).padStart(this.#scale + 1, '0');
    const point = digits.length - this.#scale;
    const fraction = digits.slice(point).replace(/0+$/, '');
    return `${isNegative ? '-' : ''}${digits.slice(0, point)}${fraction && `.${fraction}`}` as `${number}`;
  }
}
