/**
 * The state of a replica's links: who is at the other end, known from its hello, and whether the link is up,
 * silent or switched off. The exchange handles the messages of a link that is up. SPEC.md in src/sync:
 * SYNC15, SYNC16, SYNC18.
 */
import { deadlineMs, type Deadline } from '../../base/deadlines.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { TraceEvent } from '../../base/trace.ts';
import { heartbeatEveryMs, wakeAfterMs } from '../../membership/config.ts';
import type { LinkId } from '../../net/transport.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import { HeldClock } from '../../sync/held-clock.ts';
import type { SyncMessage } from '../../sync/messages.ts';
import type { LinkedPeer } from '../raft-group/config.ts';
import type { Effect } from '../effects.ts';
import { dropAfterMs, helloEveryMs, openLink, silentAfterMs, type Link, type PeerRecord } from './peers.ts';
import type { Past } from './past.ts';
import type { Presence } from './presence.ts';

const overdueMs = 1.25 * heartbeatEveryMs;
/** A full window or a lost packet silences a link for a round trip or two. */
const silenceDeadline: Deadline = { minMs: dropAfterMs, roundTrips: 4, maxMs: 20_000 };

type Hello = Extract<SyncMessage, { type: 'hello' }>;

export interface LinkTableContext {
  readonly replicaId: ReplicaId;
  readonly log: BatchLog;
  readonly presence: Presence;
  readonly past: Past;
  readonly members: {
    linkUp(peer: ReplicaId, linkId: LinkId): void;
    linkDown(peer: ReplicaId): void;
    received(peer: ReplicaId): void;
    roundTripMsTo(peer: ReplicaId): number | undefined;
    /** Whether membership receives nothing from the peer; undefined if it does not watch it. */
    isSilent(peer: ReplicaId): boolean | undefined;
  };
  nowMs(): number;
  emit(effect: Effect): void;
  trace(event: TraceEvent): void;
  refuse(reason: string, from: ReplicaId | undefined): void;
  sendHello(link: Link, hello: Hello): void;
  /** Sends everything that a peer should know from the start. */
  greet(link: Link): void;
  /** Its first hello has come. */
  peerUp(link: Link): void;
  /**
   * The link starts afresh, or ends before its peer was known. What was asked on it may be lost.
   */
  forget(linkId: LinkId): void;
  /** The link to this peer ends. */
  peerDown(peer: ReplicaId): void;
  /** Called after that: anyone who needs the link looks for another. */
  linkDown(link: Link): void;
}

export class LinkTable {
  readonly #context: LinkTableContext;
  readonly links = new Map<LinkId, Link>();
  readonly peers = new Map<ReplicaId, PeerRecord>();
  /** The links on which a peer has sent its hello. */
  readonly upByPeer = new Map<ReplicaId, Link>();
  /** Peers whose link is switched off here, whether they have one now or not. */
  readonly #switchedOff = new Set<ReplicaId>();
  #tickedMs: number | undefined;

  constructor(context: LinkTableContext) {
    this.#context = context;
  }

  isSwitchedOff(peer: ReplicaId): boolean {
    return this.#switchedOff.has(peer);
  }

  /** Whether a heartbeat is overdue on some link, so that membership may soon have to probe. */
  get isAnyOverdue(): boolean {
    const sinceMs = this.#context.nowMs() - overdueMs;
    for (const { heardMs } of this.links.values()) if (heardMs < sinceMs) return true;
    return false;
  }

  /** The links on which a peer has sent its hello, and whether they carry anything now. */
  *linked(): Iterable<LinkedPeer> {
    for (const [replicaId, { linkId, silent }] of this.upByPeer) {
      const isConnected = !silent && !this.#switchedOff.has(replicaId);
      yield { replicaId, linkId, isConnected };
    }
  }

  up(linkId: LinkId, proven?: ReplicaId): void {
    const link = openLink(linkId, new HeldClock(this.#context.log), this.#context.nowMs(), proven);
    this.links.set(linkId, link);
    this.#greet(link);
  }

  down(linkId: LinkId, reason: string): void {
    const link = this.links.get(linkId);
    if (link === undefined) return;
    this.links.delete(linkId);
    const { peer } = link;
    if (peer === undefined || this.upByPeer.get(peer) !== link) {
      this.#context.forget(linkId);
      return;
    }
    this.upByPeer.delete(peer);
    this.#context.trace({ type: 'link-down', peer, reason });
    this.#context.members.linkDown(peer);
    this.#context.presence.forget(peer);
    this.#context.peerDown(peer);
    // A peer that left in order is not missing. If its link is switched off, it keeps that switch.
    const farewell = reason === 'goodbye' && !this.#wasSilence(link);
    if (farewell) this.left(peer);
    this.#context.emit({ type: 'presence-changed' });
    this.#context.emit({ type: 'status-changed' });
    this.#context.linkDown(link);
  }

  /**
   * If a link ends after a silence, theirs or ours, that is no goodbye: the other side gave us up.
   */
  #wasSilence({ heardMs, resyncedMs }: Link): boolean {
    const nowMs = this.#context.nowMs();
    return nowMs - heardMs > silentAfterMs || nowMs - resyncedMs < dropAfterMs;
  }

  left(peer: ReplicaId): void {
    if (!this.#switchedOff.has(peer)) this.peers.delete(peer);
  }

  switched(peer: ReplicaId, on: boolean): void {
    if (on) this.#switchedOff.delete(peer);
    else this.#switchedOff.add(peer);
    const link = this.upByPeer.get(peer);
    if (on && link !== undefined) this.#resyncWith(link);
    this.#context.emit({ type: 'status-changed' });
  }

  /** The network is back: we do not wait for the next heartbeat. */
  resync(): void {
    for (const link of this.links.values()) {
      if (link.peer === undefined) this.#greet(link);
      else this.#resyncWith(link);
    }
  }

  #resyncWith(link: Link): void {
    link.resyncing = true;
    link.lengthWhenMet = undefined;
    link.resyncedMs = this.#context.nowMs();
    this.#greet(link);
  }

  /** The link's handshake has proven a member, so the greeting does not wait for its hello. */
  #greet(link: Link): void {
    this.#context.forget(link.linkId);
    this.#sendHello(link, { greets: true });
    this.#context.greet(link);
  }

  #sendHello(link: Link, flags: Pick<Hello, 'greets' | 'missed'> = {}): void {
    link.helloSentMs = this.#context.nowMs();
    const heard = link.peer !== undefined;
    const { replicaId, past } = this.#context;
    this.#context.sendHello(link, { type: 'hello', replicaId, heard, ...flags, proof: past.proof });
  }

  hello(link: Link, { replicaId, heard, greets, missed, proof }: Hello): void {
    if (replicaId === this.#context.replicaId) {
      this.drop(link, 'ourselves');
      return;
    }
    if (link.proven !== undefined && link.proven !== replicaId) {
      this.#context.refuse('hello: not the proven replica', link.proven);
      this.drop(link, 'not-the-proven');
      return;
    }
    if (link.peer !== undefined) {
      if (link.peer !== replicaId) {
        this.drop(link, 'changed-name');
        return;
      }
      if (greets) {
        link.isPeerBack = true;
        link.lengthWhenMet = undefined;
      }
      if (missed) this.#greet(link);
      else if (!heard) this.#sendHello(link);
      return;
    }
    const older = this.upByPeer.get(replicaId);
    if (older !== undefined && older !== link) this.drop(older, 'replaced');
    link.peer = replicaId;
    link.hasPast = this.#context.past.isProved(replicaId, proof);
    this.upByPeer.set(replicaId, link);
    const known = this.peers.get(replicaId);
    if (known !== undefined) {
      known.heardMs = link.heardMs;
      known.linkId = link.linkId;
    } else {
      const record = {
        replicaId,
        linkId: link.linkId,
        heardMs: link.heardMs,
        acknowledged: link.clock,
      };
      this.peers.set(replicaId, record);
    }
    this.#context.presence.forget(replicaId);
    this.#context.trace({ type: 'link-up', peer: replicaId });
    // The data lane keeps its order, so a greeting that has not come by now is lost.
    if (!greets) this.#sendHello(link, { missed: true });
    else if (!heard) this.#sendHello(link);
    if (missed) this.#greet(link);
    this.#context.peerUp(link);
    this.#context.members.linkUp(replicaId, link.linkId);
    this.#context.emit({ type: 'status-changed' });
  }

  drop(link: Link, reason: string): void {
    this.down(link.linkId, reason);
    this.#context.emit({ type: 'drop-link', linkId: link.linkId, reason });
  }

  tick(nowMs: number): void {
    const slept = nowMs - (this.#tickedMs ?? nowMs) >= wakeAfterMs;
    this.#tickedMs = nowMs;
    for (const link of [...this.links.values()]) {
      // A sleeping device receives nothing, which is no sign of a bad link.
      if (slept) link.heardMs = nowMs;
      this.#tickLink(link, nowMs);
    }
  }

  /** Silence changes what is shown, although nothing happens. */
  #isSilent({ peer, heardMs }: Link, nowMs: number): boolean {
    const silent = peer === undefined ? undefined : this.#context.members.isSilent(peer);
    return silent ?? nowMs - heardMs > silentAfterMs;
  }

  #tickLink(link: Link, nowMs: number): void {
    const roundTripMs = link.peer && this.#context.members.roundTripMsTo(link.peer);
    if (nowMs - link.heardMs > deadlineMs(silenceDeadline, roundTripMs)) {
      this.drop(link, 'silent');
      return;
    }
    if (link.peer === undefined && nowMs - link.helloSentMs >= helloEveryMs) this.#sendHello(link);
    const silent = this.#isSilent(link, nowMs);
    if (silent === link.silent) return;
    link.silent = silent;
    link.lengthWhenMet = undefined;
    this.#context.emit({ type: 'status-changed' });
  }

  /** A sync message has come, or a sign that one is on its way. */
  receivedFrom(link: Link): void {
    this.touch(link);
    if (link.peer !== undefined) this.#context.members.received(link.peer);
  }
  /** A message has arrived that membership handles itself. */
  touch(link: Link): void {
    const nowMs = this.#context.nowMs();
    link.heardMs = nowMs;
    const record = link.peer === undefined ? undefined : this.peers.get(link.peer);
    if (record !== undefined) record.heardMs = nowMs;
    if (!link.silent) return;
    link.silent = false;
    this.#context.emit({ type: 'status-changed' });
  }
}
