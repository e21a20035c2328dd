/**
 * What a replica knows of each link and of each peer. These are plain records; link-table.ts and the
 * components of exchange.ts change them.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { LinkId } from '../../net/transport.ts';
import type { HeldClock } from '../../sync/held-clock.ts';
import type { ClockOffset } from './clock-offsets.ts';

/**
 * If nothing comes for this long on a link that membership does not watch, the link is shown as
 * silent. Phi judges the others.
 */
export const silentAfterMs = 3500;
/**
 * If nothing comes for this long, the link is half open (a closed laptop, a killed tab). It is
 * dropped, whatever becomes of its peer.
 */
export const dropAfterMs = 10_000;
/** A hello is repeated until it is answered: a cut or lossy link may have swallowed it. */
export const helloEveryMs = 500;

export interface Link {
  readonly linkId: LinkId;
  readonly openedMs: number;
  /**
   * Who the other end is, as the link's own handshake has proven; undefined if links have no
   * handshake.
   */
  readonly proven: ReplicaId | undefined;
  /** Known once its hello came; only then is the link up. */
  peer: ReplicaId | undefined;
  /** The peer may have the history from below the floor. False for a reader, and until its hello came. */
  hasPast: boolean;
  helloSentMs: number;
  heardMs: number;
  /** Silent for longer than chance explains. */
  silent: boolean;
  /** What the peer's disk holds, as it last acknowledged. */
  readonly clock: HeldClock;
  /** The start of the Merkle root over `clock`, if the peer has sent it or its heartbeat matches ours. */
  root?: Uint8Array | undefined;
  /** How many heads in a row did not show what differs. A walk can. */
  unexplained: number;
  /** We wait for its first whole clock since the link came up. */
  resyncing: boolean;
  /** The peer has said hello again, so its next whole clock shows what it could not push meanwhile. */
  isPeerBack: boolean;
  /** The length of the peer's own log in that clock. Unknown if it sent only heads, or has been silent since. */
  lengthWhenMet: number | undefined;
  /** When it last began to carry something again. */
  resyncedMs: number;
  /** Heartbeats in a row whose clock differed from ours while somebody wrote. */
  disagreements: number;
  /** When to ask for what its clock showed us, unless it has come by then. */
  askAtMs: number | undefined;
  /** Batches are streaming in on it, and more may be on their way until then. */
  busyUntilMs: number;
  /** How far its clock is from ours, as last measured. */
  clockOffset: ClockOffset | undefined;
  /** How far its last request was answered, in our order of delivery. */
  servedTo: number;
  /** The log indexes of the batches that went with our greeting. The next answer leaves them out. */
  readonly greetedWith: Set<number>;
}

export function openLink(linkId: LinkId, clock: HeldClock, nowMs: number, proven?: ReplicaId): Link {
  return {
    linkId,
    proven,
    openedMs: nowMs,
    peer: undefined,
    hasPast: false,
    helloSentMs: -Infinity,
    heardMs: nowMs,
    silent: false,
    clock,
    unexplained: 0,
    resyncing: true,
    isPeerBack: false,
    lengthWhenMet: undefined,
    resyncedMs: -Infinity,
    disagreements: 0,
    askAtMs: undefined,
    busyUntilMs: -Infinity,
    clockOffset: undefined,
    servedTo: 0,
    greetedWith: new Set(),
  };
}

/** A peer that we have connected to in this session; it outlives its links. */
export interface PeerRecord {
  readonly replicaId: ReplicaId;
  /**
   * The link of its session. It stays here while the link is down, because switches belong to it.
   */
  linkId: LinkId;
  heardMs: number;
  /** What its disk holds, from the last link on which it acknowledged. */
  acknowledged: HeldClock;
}
