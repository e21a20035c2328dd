/** Notices a change of network, for which Node has no event. One timer serves all spaces of a thread. */
import { networkInterfaces } from 'node:os';

const pollEveryMs = 250;
/** These come and go with containers, and reach no server. */
const linkLocal = /^(fe80:|169\.254\.)/;

const watchers = new Set<() => void>();
let timer: NodeJS.Timeout | undefined;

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

/** Calls `changed` whenever the machine has gained or lost an address. */
export function watchAddresses(changed: () => void, signal: AbortSignal): void {
  if (signal.aborted) return;
  if (watchers.size === 0) {
    let known = addresses();
    timer = setInterval(() => {
      const before = known;
      known = addresses();
      if (known !== before) for (const watcher of [...watchers]) watcher();
    }, pollEveryMs).unref();
  }
  watchers.add(changed);
  signal.addEventListener('abort', () => {
    watchers.delete(changed);
    if (watchers.size === 0) clearInterval(timer);
  });
}
