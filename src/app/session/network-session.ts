/** The UI's interface to the links: traffic and lectures. */
import type { ReplicaId } from '../../base/ids.ts';
import type { Traced } from '../../base/trace.ts';
import type { LinkId } from '../../net/transport.ts';
import type { LectureState } from './lecture-state.ts';
import type { Taped } from './tape.ts';

/** How a link goes if it is not direct: through the server, or to a tab of this browser. */
export type Relayed = 'relayed' | 'slowed' | 'local';

/** Statistics of one link of this tab. */
export interface LinkReading {
  /** Bytes of frames that passed since the connection began; a new connection counts from zero. */
  readonly inBytes: number;
  readonly outBytes: number;
  /** Absent on a direct link. `slowed`: the server's limits hold it up. */
  readonly relayed?: Relayed;
  /** The delay that we add in each direction. */
  readonly delayMs: number;
}

export interface NetworkReading {
  /** 32 bytes that are the same on two screens if and only if both have the same changes. */
  readonly fingerprint: Uint8Array;
  /** How many batches of each log this tab has. */
  readonly clock: ReadonlyMap<ReplicaId, number>;
  /** The same for each peer's disk, as the peer last reported it. */
  readonly clocks: ReadonlyMap<ReplicaId, ReadonlyMap<ReplicaId, number>>;
  /** The start of each Merkle root that is known for those clocks, ours included. */
  readonly roots: ReadonlyMap<ReplicaId, Uint8Array>;
  readonly links: ReadonlyMap<ReplicaId, LinkReading>;
  /** From each member's signed record: those from whom it receives heartbeats. */
  readonly neighbours: ReadonlyMap<ReplicaId, readonly ReplicaId[]>;
  /** Ours included. */
  readonly tabIndexes: ReadonlyMap<ReplicaId, number>;
}

/** A batch that left for `peer`, or came from it. */
export interface PassedBatch {
  readonly type: 'out' | 'in';
  readonly peer: ReplicaId;
  readonly author: ReplicaId;
}

/** What happened at this tab in the last minute, the oldest first. */
export interface LastMinute {
  readonly passed: readonly Taped[];
  /** Trace events of the protocol cores. */
  readonly traced: readonly Traced[];
  /** Who is, or was, at the other end of a link. */
  readonly ends: ReadonlyMap<LinkId, ReplicaId>;
}

export interface NetworkSession {
  /** The network as it is now. There is no change notification: there are too many. */
  read(): NetworkReading;
  lastMinute(): LastMinute;
  setDelay(replicaId: ReplicaId, delayMs: number): void;
  /** The STUN and TURN servers that the signaling servers have named. */
  iceServers(): readonly RTCIceServer[];
  /** The addresses of the signaling servers that answer. */
  servers(): readonly string[];
  /** Called a few times a second, also while the page is hidden. */
  subscribeTicks(notify: () => void): () => void;
  subscribeBatches(notify: (passed: PassedBatch) => void): () => void;
}

/** What a lecture needs: network/lecture/lecture.ts. */
export interface LectureSession {
  /** As peers have sent them: see `readLectureStates`. */
  states(): ReadonlyMap<ReplicaId, unknown>;
  announce(state: LectureState | undefined): void;
  keepTo(company: ReadonlySet<ReplicaId> | undefined): void;
}
