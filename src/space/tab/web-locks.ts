/** Web Locks whose holders answer pings (AGREE35). */
import type { TabLocks } from '../runtime/tab-locks.ts';

const pingMs = 1000;

const channelOf = (name: string): BroadcastChannel => new BroadcastChannel(`stealable ${name}`);

/** Chromium delivers broadcasts to a frozen tab, but no answer to a query. A timer would be late in any hidden tab. */
async function pong(name: string): Promise<void> {
  await navigator.locks.query();
  const channel = channelOf(name);
  channel.postMessage('pong');
  channel.close();
}

export const webLocks: TabLocks = {
  request: (name, options) =>
    new Promise((resolve, reject) => {
      const stolen = new AbortController();
      let channel: BroadcastChannel | undefined;
      const hold = (lock: Lock | null) =>
        lock &&
        new Promise<void>(release => {
          channel = channelOf(name);
          channel.onmessage = ({ data }) => data === 'ping' && pong(name);
          resolve({ stolen: stolen.signal, release });
        });
      navigator.locks
        .request(name, options, hold)
        .catch((error: unknown) => {
          if (channel !== undefined) stolen.abort();
          else if (options.signal?.aborted !== true) throw error;
        })
        .then(() => resolve(undefined), reject)
        .finally(() => channel?.close());
    }),

  ping: name => {
    const channel = channelOf(name);
    channel.postMessage('ping');
    return new Promise<boolean>(resolve => {
      channel.onmessage = ({ data }) => data === 'pong' && resolve(true);
      setTimeout(resolve, pingMs, false);
    }).finally(() => channel.close());
  },

  isHeld: async name => (await navigator.locks.query()).held?.some(lock => lock.name === name) === true,
};
