/** Notices a change of network, for which Node has no event. */
import { networkInterfaces } from 'node:os';

const pollEveryMs = 250;
/** These come and go with containers, and reach no server. */
const linkLocal = /^(fe80:|169\.254\.)/;

/** Empty where the system refuses to list them, as Android does. */
function addresses(): string {
  try {
    return Object.values(networkInterfaces())
      .flatMap((list = []) => list.filter(one => !one.internal && !linkLocal.test(one.address)))
      .map(({ address }) => address)
      .sort()
      .join();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_SYSTEM_ERROR') return '';
    throw error;
  }
}

/** One timer serves all watchers. */
export class AddressWatch {
  readonly #watchers = new Set<() => void>();
  #timer: NodeJS.Timeout | undefined;

  /** Calls `changed` whenever the machine has gained or lost an address. */
  add(changed: () => void, signal: AbortSignal): void {
    if (signal.aborted) return;
    if (this.#watchers.size === 0) this.#start();
    this.#watchers.add(changed);
    signal.addEventListener('abort', () => {
      this.#watchers.delete(changed);
      if (this.#watchers.size === 0) clearInterval(this.#timer);
    });
  }

  #start(): void {
    let known = addresses();
    this.#timer = setInterval(() => {
      const before = known;
      known = addresses();
      if (known !== before) for (const watcher of [...this.#watchers]) watcher();
    }, pollEveryMs).unref();
  }
}
