/**
 * Text that only grows at its end, one keystroke at a time. It has the characters of the runs or, in a
 * history, everything that a replica ever typed. The caller remembers the offset of its text, so typing
 * allocates nothing and splitting a run copies nothing. With one string per run, V8 would build ropes: one
 * object per keystroke, which would survive every garbage collection.
 *
 * Recent typing is in a buffer. When that is full, its characters join the others in one string. Pasted text
 * that does not fit joins them directly, so nobody goes through it unit by unit.
 *
 * Deleted text leaves its characters behind. They go when the pool is compacted ("settled"; `RunTree.text`):
 * when somebody reads all of it, or when there is no room and much of it is waste.
 */

/**
 * A hundred times as fast as passing the units as arguments. Every device that runs this is
 * little-endian.
 */
const decoder = new TextDecoder('utf-16le', { ignoreBOM: true });

/** V8 keeps up to 64 bytes inside the object; a larger buffer is a separate thing to track. */
const unitsAtFirst = 32;
/** Many replicas write only once, so the buffer is made with the second text. */
const noUnits = new Uint16Array();
/** The most arguments in one call: the more there are, the slower V8 copies them. */
const callUnitsMax = 1024;

export class TextPool {
  /** Up to this offset it is the settled text, in that order. */
  settled = 0;
  /** The offset after the last character. */
  end = 0;
  /** The offset up to which there is room. */
  limit = 0;
  /** The text at the first offsets; `#units` has the rest. */
  text = '';
  #units = noUnits;

  /** Adds `text` at the end. */
  push(text: string): void {
    const at = this.end - this.text.length;
    const { length } = text;
    if (this.end + length > this.limit) {
      const whole = this.all() + text;
      if (4 * this.#units.length < this.end)
        this.#units = new Uint16Array(Math.max(unitsAtFirst, 2 * this.#units.length));
      this.#hold(whole);
      return;
    }
    const units = this.#units;
    // This must not stand after the loop. In the middle of a long text, V8 compiles the loop alone,
    // and would leave its compiled code there each time.
    this.end += length;
    for (let i = 0; i < length; i++) units[at + i] = text.charCodeAt(i);
  }

  /** Adds a copy of `[from, to)` at the end. */
  repeat(from: number, to: number): void {
    const { length } = this.text;
    const end = this.end + to - from;
    if (from < length || end > this.limit) this.push(this.slice(from, to));
    else {
      this.#units.copyWithin(this.end - length, from - length, to - length);
      this.end = end;
    }
  }

  /** The whole text. It splits no surrogate pair. */
  all(): string {
    const typed = this.end - this.text.length;
    return typed === 0 ? this.text : this.text + decoder.decode(this.#units.subarray(0, typed));
  }

  /**
   * The range may begin or end inside a surrogate pair, so the platform's decoder cannot be used.
   */
  slice(from: number, to: number): string {
    const { length } = this.text;
    if (to <= length) return this.text.slice(from, to);
    if (to - from > callUnitsMax) {
      const middle = (from + to) >> 1;
      return this.slice(from, middle) + this.slice(middle, to);
    }
    const units = this.#units.subarray(Math.max(0, from - length), to - length);
    // The types allow only arrays as arguments here.
    return this.text.slice(from) + String.fromCharCode.apply(null, units as unknown as number[]);
  }

  /** From now on the whole content is `text`. */
  settle(text: string): void {
    if (text !== '' && this.#units === noUnits) this.#units = new Uint16Array(unitsAtFirst);
    this.#hold(text);
    this.settled = this.end;
  }

  #hold(text: string): void {
    this.text = text;
    this.end = text.length;
    this.limit = this.end + this.#units.length;
  }
}
