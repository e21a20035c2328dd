/**
 * A binary heap of future events, the earliest first. Events at the same time come in insertion order.
 * Otherwise their order would depend on the heap's layout, and no run would be reproducible.
 */
import { Heap } from './heap.ts';

export interface Event {
  readonly atMs: number;
  readonly order: number;
  readonly run: () => void;
}

export class EventHeap {
  readonly #heap = new Heap<Event>((a, b) => a.atMs - b.atMs || a.order - b.order);
  #order = 0;

  get size(): number {
    return this.#heap.size;
  }
  /** When the next event is due; Infinity when there is none. */
  get nextMs(): number {
    return this.#heap.peek()?.atMs ?? Infinity;
  }

  push(atMs: number, run: () => void): void {
    this.#heap.push({ atMs, order: this.#order++, run });
  }

  pop(): Event | undefined {
    return this.#heap.pop();
  }
}
