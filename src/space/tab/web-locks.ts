/** Web Locks whose holders answer pings, and show that they survive a theft (AGREE35). */
import type { TabLocks } from '../runtime/tab-locks.ts';

const pingMs = 1000;

/** A shared lock that a tab has for as long as it holds or waits for `name`. Older versions take none. */
const markerOf = (name: string): string => `stealable ${name}`;
const channelOf = (name: string): BroadcastChannel => new BroadcastChannel(markerOf(name));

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
      const ended = navigator.locks
        .request(name, options, hold)
        .catch((error: unknown) => {
          if (channel !== undefined) stolen.abort();
          else if (options.signal?.aborted !== true) throw error;
        })
        .then(() => resolve(undefined), reject)
        .finally(() => channel?.close());
      navigator.locks.request(markerOf(name), { mode: 'shared' }, () => ended).catch(reject);
    }),

  ping: name => {
    const channel = channelOf(name);
    channel.postMessage('ping');
    return new Promise<boolean>(resolve => {
      channel.onmessage = ({ data }) => data === 'pong' && resolve(true);
      setTimeout(resolve, pingMs, false);
    }).finally(() => channel.close());
  },

  inspect: async name => {
    const { held = [], pending = [] } = await navigator.locks.query();
    const tabsOf = (wanted: string) =>
      [...held, ...pending].flatMap(lock => (lock.name === wanted ? [lock.clientId] : []));
    const marked = tabsOf(markerOf(name));
    const tabs = tabsOf(name);
    return { tabs: tabs.length, isStealable: tabs.every(tab => marked.includes(tab)) };
  },
};
