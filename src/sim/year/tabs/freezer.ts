/** Everything that enters a tab passes through here, so that the tab can be frozen between any two events. */
import type { VirtualWorld } from '../world.ts';

/** After a thaw each source resumes within this time, so they resume in any order. */
const resumeMsMax = 400;

const sources = ['timers', 'network', 'disk', 'locks'] as const;
type Source = (typeof sources)[number];

export class Freezer {
  isFrozen = false;
  readonly #world: VirtualWorld;
  /** Has the sources that have not resumed yet. */
  readonly #queues = new Map<Source, (() => void)[]>();

  constructor(world: VirtualWorld) {
    this.#world = world;
  }

  run(source: Source, task: () => void): void {
    const queue = this.#queues.get(source);
    if (queue === undefined) task();
    else queue.push(task);
  }
  turn(source: Source): Promise<void> {
    return new Promise(resolve => this.run(source, resolve));
  }
  deliver<Value>(source: Source, answer: Promise<Value>): Promise<Value> {
    return answer.finally(() => this.turn(source));
  }

  freeze(): void {
    this.isFrozen = true;
    for (const source of sources) this.#queues.set(source, this.#queues.get(source) ?? []);
  }
  thaw(): void {
    this.isFrozen = false;
    for (const source of sources)
      this.#world.system.after(this.#world.random.below(resumeMsMax), () => {
        if (this.isFrozen) return;
        const queue = this.#queues.get(source) ?? [];
        this.#queues.delete(source);
        for (const task of queue) task();
      });
  }
}
