/** The listeners of one event. `EventTarget` is not available in the cores. */
export class Listeners<Args extends readonly unknown[] = []> {
  readonly #listeners = new Set<(...args: Args) => void>();

  get size(): number {
    return this.#listeners.size;
  }

  /** Returns a function that unsubscribes. */
  subscribe(listener: (...args: Args) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /**
   * Calls the listeners in the order in which they subscribed. One that subscribes meanwhile is not called, nor is
   * one that unsubscribes before its turn. One that throws does not stop the others: its error is thrown afterwards.
   */
  notify(...args: Args): void {
    if (this.#listeners.size === 0) return;
    const errors: unknown[] = [];
    for (const listener of [...this.#listeners]) {
      try {
        if (this.#listeners.has(listener)) listener(...args);
      } catch (error) {
        errors.push(error);
      }
    }
    if (errors.length > 0)
      throw errors.length === 1 ? errors[0] : new AggregateError(errors, 'several listeners failed');
  }

  clear(): void {
    this.#listeners.clear();
  }
}
