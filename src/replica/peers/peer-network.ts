/**
 * A replica's side of the mesh: gossip membership with phi-accrual failure detection (`members.ts`), the sync
 * protocol (`exchange.ts`) and presence (`presence.ts`). A replica that is alone edits and stores without any
 * of this, so the app loads it after the page, and `Replica.attachNetwork` attaches it.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { Counters } from '../../base/trace.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { ReachedPeer } from '../raft-group/config.ts';
import type { ReplicaConfig } from '../config.ts';
import type { Token } from '../effects.ts';
import { Exchange } from './exchange.ts';
import type { ExchangeContext } from './exchange-context.ts';
import type { WriteQueue } from '../disk/write-queue.ts';
import { Past } from './past.ts';
import { Presence, type PresenceState } from './presence.ts';
import { Members } from './members.ts';

/** The replica around it. */
export interface PeerNetworkHost extends Pick<
  ExchangeContext,
  | 'newToken'
  | 'emit'
  | 'trace'
  | 'refuse'
  | 'received'
  | 'records'
  | 'recordsCame'
  | 'acknowledged'
  | 'agreed'
  | 'verifyingBytes'
  | 'history'
  | 'isUnpacking'
> {
  readonly config: ReplicaConfig;
  readonly refusals: Counters;
  readonly log: BatchLog;
  readonly writeQueue: Pick<WriteQueue, 'durable' | 'merkleTree' | 'heads'>;
}

export class PeerNetwork {
  readonly presence: Presence;
  readonly members: Members;
  readonly exchange: Exchange;
  readonly #replicaId: ReplicaId;

  constructor(host: PeerNetworkHost) {
    const { config, log, writeQueue, emit } = host;
    const { replicaId, session, crypto, clock } = config;
    this.#replicaId = replicaId;
    this.presence = new Presence(replicaId);
    this.members = new Members({
      ...host,
      // Membership asks once for each round of heartbeats.
      stateHash: () => {
        this.exchange.presence.beat();
        return this.exchange.stateHash();
      },
      send: (peer, lane, bytes) => this.exchange.sendTo(peer, lane, bytes),
      drop: (peer, reason) => this.exchange.dropPeer(peer, reason),
      stateHashCame: (peer, hash) => this.exchange.stateHashCame(peer, hash),
      neighbour: (peer, active) => this.exchange.neighbour(peer, active),
      changed: (peer, state) => {
        this.exchange.memberChanged(peer, state);
        emit({ type: 'presence-changed' });
        emit({ type: 'status-changed' });
      },
    });
    this.exchange = new Exchange({
      ...host,
      members: this.members,
      presence: this.presence,
      past: new Past(config, log),
      session,
      replicaId,
      crypto,
      log,
      durable: writeQueue.durable,
      merkleTree: writeQueue.merkleTree,
      heads: writeQueue.heads,
      isBehind: () => config.gate?.isBehind === true,
      nowMs: () => clock.monotonicMs(),
      wallMs: () => clock.wallMs(),
    });
  }

  /** `own`: our presence so far. */
  open(own: PresenceState): void {
    this.members.setAway(own.away === true);
    this.members.open(own);
  }

  /**
   * The peers that we have or had a link with, and every other member that is there, in no order.
   */
  peerIds(): Iterable<ReplicaId> {
    return new Set([...this.exchange.linkTable.peers.keys(), ...this.members.presentIds()]);
  }

  /** The peers that have a link with us, then all others that membership knows a route to. */
  reached(): readonly ReachedPeer[] {
    const reached: ReachedPeer[] = [];
    const linked = new Map<ReplicaId, ReachedPeer>();
    for (const { replicaId, linkId, isConnected } of this.exchange.linkTable.linked()) {
      const peer = { replicaId, linkId, isConnected, through: undefined };
      linked.set(replicaId, peer);
      reached.push(peer);
    }
    for (const [replicaId, through] of this.members.ways()) {
      const neighbour = linked.get(through);
      if (neighbour === undefined || linked.has(replicaId) || replicaId === this.#replicaId) continue;
      const isConnected = neighbour.isConnected && this.members.stateOf(replicaId) === 'alive';
      reached.push({ replicaId, linkId: neighbour.linkId, isConnected, through });
    }
    return reached;
  }

  /** False if the token is not ours. */
  verified(token: Token, holds: boolean): boolean {
    return this.exchange.verified(token, holds) || this.members.verified(token, holds);
  }
  signed(token: Token, signature: Uint8Array | undefined): void {
    if (this.exchange.signed(token, signature) || signature === undefined) return;
    this.members.signed(token, signature);
  }
}
