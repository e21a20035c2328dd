/** Real time and randomness, by the web APIs that browsers and Node share. */
import type { System } from '../runtime/platform.ts';

export const webSystem: System = {
  clock: { monotonicMs: () => performance.now(), wallMs: () => Date.now() },
  // For jitter, where a bias of one in 2^32 does not matter.
  random: { below: below => (crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) % below },
  randomBytes: length => crypto.getRandomValues(new Uint8Array(length)),
  after: (ms, run) => {
    // A time that has passed means now. Node warns of a negative one.
    const timer = setTimeout(run, Math.max(0, ms));
    return () => clearTimeout(timer);
  },
  reportError: error => console.error(error),
};
