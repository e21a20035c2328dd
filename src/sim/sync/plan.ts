/**
 * Everything that a seed decides, as data: who takes part, the latencies, the workloads, and which fault
 * happens when. A plan is generated up front, so that one fault can be left out without reshuffling the
 * others, and so that it can be printed, saved in a test and run again.
 */
import type { Condition } from '../../net/condition.ts';

/** A node is a tab or process, on this device. Tab indexes count within the device. */
export interface NodePlan {
  readonly device: number;
  readonly workload: Workload;
}

export interface Workload {
  /** On average, while typing; 0 for one who only reads. */
  readonly editsPerS: number;
  /**
   * How long, on average, one types and then does something else. Without it one types all the
   * time.
   */
  readonly spells?: { readonly typesMs: number; readonly restsMs: number };
  /** Up to this many edits come in quick succession, followed by a pause that keeps the average. */
  readonly burst: number;
  /**
   * Where edits go: at its own caret, always at one end of the page (all at the same position), or anywhere.
   */
  readonly place: 'caret' | 'end' | 'anywhere';
  /** The share of edits that delete or replace, 0..1. */
  readonly deletes: number;
  /** The page is kept around this length, in UTF-16 units. */
  readonly lengthMax: number;
  /** The share of edits that paste pages instead of words, 0..1. */
  readonly pastes: number;
}

/** A link's condition, in a form that JSON can hold. */
export type Shape = Partial<Omit<Condition, 'cut'>>;

/** What a fault does; its duration is beside it. */
export type Harm =
  | { readonly type: 'shape'; readonly from: number; readonly to: number; readonly shape: Shape }
  | { readonly type: 'clog'; readonly from: number; readonly to: number }
  /**
   * FoundationDB's swizzle-clog: the links of these nodes clog one node after another and clear in
   * another order.
   */
  | { readonly type: 'swizzle'; readonly nodes: readonly number[]; readonly everyMs: number }
  /**
   * Nodes that share no group cannot reach each other; one in two groups is a bridge. `oneWay`: only what
   * earlier groups send to later ones is lost.
   */
  | { readonly type: 'partition'; readonly groups: readonly (readonly number[])[]; readonly oneWay: boolean }
  | { readonly type: 'signaling' }
  | { readonly type: 'crash'; readonly node: number }
  | { readonly type: 'close'; readonly node: number }
  | { readonly type: 'power'; readonly device: number }
  | { readonly type: 'freeze'; readonly node: number }
  | { readonly type: 'sleep'; readonly device: number }
  | { readonly type: 'throttle'; readonly node: number; readonly everyMs: number }
  | { readonly type: 'wall'; readonly device: number; readonly jumpMs: number }
  | { readonly type: 'drift'; readonly device: number; readonly drift: number }
  | { readonly type: 'slow'; readonly device: number; readonly ms: number }
  | { readonly type: 'full'; readonly device: number }
  | { readonly type: 'failing'; readonly device: number }
  | {
      readonly type: 'corrupt';
      readonly device: number;
      readonly record: number;
      readonly at: number;
      readonly flip: number;
    }
  | { readonly type: 'wipe'; readonly device: number }
  /**
   * What the device's disk held when this begins is all that it holds when it ends: a cache that lied, a
   * profile restored from a copy.
   */
  | { readonly type: 'restore'; readonly device: number }
  /** Somebody copies the profile; the copy runs beside the original. */
  | { readonly type: 'clone'; readonly device: number }
  | { readonly type: 'offline'; readonly node: number }
  | { readonly type: 'switch'; readonly node: number; readonly peer: number };

export interface Fault {
  readonly atMs: number;
  readonly forMs: number;
  /** Seeds the random choices of this fault when it happens. */
  readonly draw: number;
  readonly harm: Harm;
}

export type HarmType = Harm['type'];

/** A peer that does not run our replica. */
export type StrangerKind =
  | 'forger'
  | 'replayer'
  | 'flooder'
  | 'liar'
  | 'newer'
  /** Signs two batches with one number, and sends some the one and some the other. */
  | 'equivocator';

export interface Plan {
  readonly seed: string;
  readonly nodes: readonly NodePlan[];
  readonly strangers: readonly StrangerKind[];
  /** One-way latency: each pair of nodes picks its own from this range. */
  readonly latencyMs: readonly [number, number];
  /** The condition of links that no fault affects. */
  readonly weather: Shape;
  /**
   * Wall clocks are off by up to this, either way, from the beginning: nobody set them wrong, no
   * two devices agree.
   */
  readonly skewMs?: number;
  readonly disk: { readonly strictMs: number; readonly relaxedMs: number; readonly jitterMs: number };
  /** Every replica pipelines its commits, as tabs do. */
  readonly pipelines?: boolean;
  readonly documents: number;
  /** This many other devices have visited before, each once: disks have their logs. */
  readonly visitors?: number;
  readonly safetyMs: number;
  readonly faults: readonly Fault[];
  /**
   * Checks the traffic against what is written: nothing in this plan repeats messages or has a reason to ask
   * twice.
   */
  readonly thrifty?: boolean;
  /** Who must converge at the end; the others stay as the faults left them. All when undefined. */
  readonly core: readonly number[] | undefined;
}
