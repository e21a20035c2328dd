/**
 * An experiment is data: who takes part, by which rules, and what happens to them when. The same data
 * is a link, the subject of a story, and a test.
 *
 * What a visitor does becomes a step, so a link has it too.
 */
import type { GroupRules } from './engine-rules.ts';

/** A device by its index in `devices`. */
export type DeviceIndex = number;

/** What one link does in one direction. */
/** `held`: what is sent waits, and all of it comes when the link is something else. */
export type LinkState = 'whole' | 'slow' | 'lossy' | 'cut' | 'held';

export type Action =
  /** Partitions the devices into these groups; a device in none reaches everybody. */
  | { readonly type: 'part'; readonly groups: readonly (readonly DeviceIndex[])[] }
  | {
      readonly type: 'link';
      readonly from: DeviceIndex;
      readonly to: DeviceIndex;
      readonly state: LinkState;
      readonly bothWays: boolean;
    }
  /** Restores every link, device, clock and disk; what was wiped stays wiped. */
  | { readonly type: 'heal' }
  /** A page that is killed keeps its disk; `start` opens it again. */
  | { readonly type: 'kill' | 'start' | 'freeze' | 'thaw' | 'wipe'; readonly device: DeviceIndex }
  /** Restores its disk from a copy that was made when the experiment began. */
  | { readonly type: 'restore'; readonly device: DeviceIndex }
  /** It runs twice from now on, and each side of a partition takes one of the two for the only one. */
  | { readonly type: 'lie'; readonly device: DeviceIndex }
  /** The wall clock is set forward, or back. */
  | { readonly type: 'clock'; readonly device: DeviceIndex; readonly byMs: number }
  | { readonly type: 'disk'; readonly device: DeviceIndex; readonly full: boolean }
  /** In the shared page: `insert` replaces `remove` characters from `at` on. */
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

/** Applied between two events of the world, in the order of the list. */
export type Step = Action & { readonly atMs: number };

/** The mechanisms that this world runs, and alternatives to compare them with. */
export interface Rules {
  /** The voters, from the beginning and for good; without it the shipped policy chooses. */
  readonly voters?: readonly DeviceIndex[];
  /** A peer counts as gone after this much silence, in place of phi. */
  readonly fixedTimeoutMs?: number;
  /** Beside the shared page, a text that the last writer's copy replaces whole. */
  readonly lastWriterWins?: boolean;
  /** The bug that is planted in the code: hunt/bugs.ts. Another Worker runs it. */
  readonly plant?: string;
  /** A bare consensus group of this engine, in place of whole replicas. */
  readonly group?: GroupRules;
  /** A protocol of `src/lab/protocols` in place of whole replicas. */
  readonly protocol?: ProtocolRules;
  /**
   * What can be booked is a lock, leased for this long at a time. Only its holder writes on the page, which
   * the Raft group then stores as one text.
   */
  readonly leaseMs?: number;
  /** Writes under a lock are accepted without checking their fencing token. */
  readonly withoutTokens?: boolean;
  /** The fallacy about networks that this experiment disproves. */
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
  /** The shared page's initial text. */
  readonly text: string;
  /** What can be booked. */
  readonly places: readonly string[];
  readonly forMs: number;
  readonly steps: readonly Step[];
  /** The shipped experiment whose story is told beside it. */
  readonly story?: string;
}

/** Text with `*emphasis*` and `**names**`, and nothing else. */
export type Prose = string;
