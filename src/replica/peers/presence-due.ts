/** Our caret's position may wait a little, so that many changes become one message. This decides when it is due. */

/** In a burst of caret moves, presence is sent this often. */
const presenceEveryMs = 80;
/**
 * Others know from the text where typing has left a caret, so we send it only once the typing pauses for this
 * long.
 */
const typedPresenceMs = 400;
/** If the typing goes on, we send it after this time, for peers that did not know where it began. */
const typedPresenceMsMax = 2000;

/** When our own presence goes out. */
export class PresenceDue {
  #atMs = Infinity;
  #sentMs = -Infinity;
  /** Somebody moved a caret, and that waits to be sent: typing does not put it off. */
  #moved = false;

  nextDueMs(): number {
    return this.#atMs;
  }

  /**
   * Our name or caret changed. We gather changes, so that typing sends its text first and its caret
   * after.
   */
  changed(how: 'moved' | 'typed', nowMs: number): void {
    const soonest = Math.max(nowMs + presenceEveryMs / 2, this.#sentMs + presenceEveryMs);
    if (how === 'moved') {
      this.#atMs = Math.min(this.#atMs, soonest);
      this.#moved = true;
    } else if (!this.#moved) {
      this.#atMs = Math.max(soonest, Math.min(nowMs + typedPresenceMs, this.#sentMs + typedPresenceMsMax));
    }
  }

  /** Whether it goes out now. */
  drain(nowMs: number): boolean {
    if (nowMs < this.#atMs) return false;
    this.#atMs = Infinity;
    this.#moved = false;
    this.#sentMs = nowMs;
    return true;
  }
}
