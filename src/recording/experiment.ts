/**
 * An experiment is data: who takes part, by which rules, and what happens to them when. The same data
 * is a link, the subject of a story, and a test.
 *
 * What a visitor does becomes a step, so a link has it too.
 */
import type { GroupRules } from './engine-rules.ts';

/** A device by its place in `devices`. */
export type DeviceIndex = number;

/** What one link does in one direction. */
/** `held`: what is sent waits, and all of it comes when the link is something else. */
export type LinkState = 'whole' | 'slow' | 'lossy' | 'cut' | 'held';

export type Action =
  /** Apart are those in different groups; who is in none hears everybody. */
  | { readonly type: 'part'; readonly groups: readonly (readonly DeviceIndex[])[] }
  | {
      readonly type: 'link';
      readonly from: DeviceIndex;
      readonly to: DeviceIndex;
      readonly state: LinkState;
      readonly bothWays: boolean;
    }
  /** Every link, device, clock and disk is as it was meant to be; what was wiped stays wiped. */
  | { readonly type: 'heal' }
  /** A page that is killed keeps its disk; `start` opens it again. */
  | { readonly type: 'kill' | 'start' | 'freeze' | 'thaw' | 'wipe'; readonly device: DeviceIndex }
  /** Its disk is again what it was when the experiment began: somebody had made a copy of it. */
  | { readonly type: 'restore'; readonly device: DeviceIndex }
  /** It runs twice from now on, and each side of a split has one of the two for the only one. */
  | { readonly type: 'lie'; readonly device: DeviceIndex }
  /** The wall clock is set forward, or back. */
  | { readonly type: 'clock'; readonly device: DeviceIndex; readonly byMs: number }
  | { readonly type: 'disk'; readonly device: DeviceIndex; readonly full: boolean }
  /** In the shared page: `remove` characters from `at` on make place for `insert`. */
  | {
      readonly type: 'write';
      readonly device: DeviceIndex;
      readonly at: number;
      readonly remove: number;
      readonly insert: string;
    }
  | { readonly type: 'book' | 'cancel'; readonly device: DeviceIndex; readonly place: string }
  /** A request in the syntax of the experiment's protocol, such as `write 2` or `add milk`. */
  | { readonly type: 'ask'; readonly device: DeviceIndex; readonly request: string };

/** Done between two events of the world, in the order of the list. */
export type Step = Action & { readonly atMs: number };

/** What decides in this world, and what stands beside it to compare with. */
export interface Rules {
  /** Who votes, from the beginning and for good; without it the shipped policy chooses. */
  readonly voters?: readonly DeviceIndex[];
  /** Gone after so long without a word, in place of phi. */
  readonly fixedTimeoutMs?: number;
  /** Beside the shared page, a text that the last writer's copy replaces whole. */
  readonly lastWriterWins?: boolean;
  /** The bug that is planted in the code: hunt/bugs.ts. Another Worker plays it. */
  readonly plant?: string;
  /** A group alone, of this engine, in place of whole replicas. */
  readonly group?: GroupRules;
  /** A protocol of `src/lab/protocols` in place of whole replicas. */
  readonly protocol?: ProtocolRules;
  /**
   * What can be booked is a lock, lent for so long at a time. Only who has it writes on the page,
   * which the group then keeps as one text.
   */
  readonly leaseMs?: number;
  /** What is written under a lock is taken without a look at its fencing token. */
  readonly withoutTokens?: boolean;
  /** What somebody believed of networks, who is to learn how they really are. */
  readonly belief?: Belief;
}

/** A protocol's parameters, such as `{ n: 3, mode: 'chain' }`. Numbers are integers. */
export type Settings = Readonly<Record<string, string | number>>;
export interface ProtocolRules {
  readonly name: string;
  readonly settings: Settings;
}

/**
 * The eight fallacies of distributed computing (Deutsch, Gosling 1994–97), called as the
 * simulator's scenarios are, and before them the network that they describe.
 */
export const beliefs = [
  'all-is-well',
  'the-network-is-reliable',
  'latency-is-zero',
  'bandwidth-is-infinite',
  'the-network-is-secure',
  'topology-does-not-change',
  'there-is-one-administrator',
  'transport-cost-is-zero',
  'the-network-is-homogeneous',
] as const;
export type Belief = (typeof beliefs)[number];

export interface Experiment {
  readonly version: 1;
  readonly seed: string;
  readonly devices: readonly string[];
  readonly rules: Rules;
  /** What the shared page says when it begins. */
  readonly text: string;
  /** What can be booked. */
  readonly places: readonly string[];
  readonly forMs: number;
  readonly steps: readonly Step[];
  /** The shipped experiment whose story is told beside it. */
  readonly story?: string;
}

/** Words with `*emphasis*` and `**names**`, and nothing else. */
export type Prose = string;
