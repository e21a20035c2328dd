/**
 * The network that disproves each of the eight fallacies of distributed computing, in the simulator's terms.
 * No fault begins before a leader is elected, so that all runs have the same leader and their figures
 * compare.
 */
import type { Fault, Shape, StrangerKind } from '../../sim/sync/plan.ts';
import type { Belief, DeviceIndex, Step } from '../../recording/experiment.ts';

export interface Truth {
  /** The label of a band over the whole run. */
  readonly words?: string;
  /** The condition of every link, once a leader is elected. */
  readonly weather?: Shape;
  readonly strangers?: readonly StrangerKind[];
  readonly faults?: readonly Fault[];
  readonly steps?: readonly Step[];
  /** Puts a picture of this size on the page. */
  readonly picture?: { readonly atMs: number; readonly device: DeviceIndex; readonly bytes: number };
}

const [ana, bo, cleo, dov, eli] = [0, 1, 2, 3, 4];
const link = { type: 'link', from: ana } as const;
/** Until the run is over. */
const forGoodMs = 120_000;

export const truths: Readonly<Record<Belief, Truth>> = {
  'all-is-well': {},
  'the-network-is-reliable': {
    words: 'Links fall silent for ten seconds, some in one direction',
    steps: [
      { ...link, atMs: 5000, to: bo, state: 'cut', bothWays: false },
      { ...link, atMs: 5000, to: cleo, state: 'cut', bothWays: true },
      { ...link, atMs: 15_000, to: bo, state: 'whole', bothWays: false },
      { ...link, atMs: 15_000, to: cleo, state: 'whole', bothWays: true },
    ],
  },
  'latency-is-zero': {
    words: 'Each message takes 300 to 400 ms more',
    weather: { delayMs: 300, jitterMs: 100 },
  },
  'bandwidth-is-infinite': {
    words: 'A link carries one megabit a second',
    weather: { bandwidthBytesPerS: 125_000 },
    picture: { atMs: 6000, device: ana, bytes: 250_000 },
  },
  'the-network-is-secure': {
    words: 'A stranger changes what is said, and says it again',
    strangers: ['forger', 'replayer'],
  },
  'topology-does-not-change': {
    words: 'One device after the other changes networks',
    faults: [ana, bo, cleo, dov, eli].map((node, n) => ({
      atMs: 5800 + 2000 * n,
      forMs: 700,
      draw: n,
      harm: { type: 'offline', node },
    })),
  },
  'there-is-one-administrator': {
    words: 'One sets a clock an hour fast, one lets a disk fill up',
    steps: [
      { atMs: 4500, type: 'clock', device: cleo, byMs: 3_600_000 },
      { atMs: 4500, type: 'disk', device: dov, full: true },
    ],
  },
  'transport-cost-is-zero': { words: 'Every byte is paid for' },
  'the-network-is-homogeneous': {
    words: 'Dov has an old phone on a slow link',
    faults: [{ atMs: 4500, forMs: forGoodMs, draw: 1, harm: { type: 'throttle', node: dov, everyMs: 1000 } }],
    steps: [ana, bo, cleo, eli].map(to => ({
      atMs: 4500,
      type: 'link',
      from: dov,
      to,
      state: 'slow',
      bothWays: true,
    })),
  },
};
