/** Throttles the notifications of a session's state to the UI, and keeps them off the path of a keystroke. */
import { Listeners } from '../../base/listeners.ts';
import { keysFirst } from '../../ui/keys-first.ts';

/** Changes are gathered for this long: too short to be seen. */
const delayMs = 60;
/** Nobody reads text that changes faster. */
const intervalMs = { visible: 500, hidden: 2000 };

export class StatusUpdates {
  readonly #prepare: () => void;
  readonly #subscribers = new Listeners();
  #timer: number | undefined;
  #lastMs = -Infinity;

  /** `prepare` runs before each throttled update. */
  constructor(prepare: () => void) {
    this.#prepare = prepare;
  }

  subscribe(notify: () => void): () => void {
    return this.#subscribers.subscribe(notify);
  }

  readonly request = (): void => {
    if (this.#timer !== undefined) return;
    const dueMs = this.#lastMs + intervalMs[document.hidden ? 'hidden' : 'visible'];
    this.#timer = window.setTimeout(() => this.flush(), Math.max(delayMs, dueMs - performance.now()));
  };
  /** Runs the update that is waiting, if there is one. */
  flush(): void {
    if (this.#timer === undefined) return;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#lastMs = performance.now();
    this.#prepare();
    keysFirst(() => this.notifyNow());
  }
  notifyNow(): void {
    this.#subscribers.notify();
  }
}
