/**
 * The sync protocol on a replica's links: wires its components together, and routes each message to one of
 * them, to membership or to the Raft group. src/sync/SPEC.md numbers the rules.
 *
 * We push our own batches to every peer as soon as the disk has them (`pushes.ts`). Everything else is pulled
 * by version vectors: a peer's clock shows what it has and we lack, and we ask **one** peer at a time for it
 * (`requests.ts`). That also finds whatever a cut or a lossy link has lost, since each heartbeat carries a
 * hash of the sender's clock (`acknowledgements.ts`). What clocks cannot show, Merkle anti-entropy finds
 * (`anti-entropy.ts`).
 */
import { assertNever } from '../../base/assert.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { isGossip } from '../../membership/codec.ts';
import type { MemberState } from '../../membership/table.ts';
import type { Lane, LinkId } from '../../net/transport.ts';
import type { Floor } from '../../sync/access/floor.ts';
import type { Split } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import { decodeBundle, isBundle } from '../../sync/bundle.ts';
import {
  carriesBatches,
  decodeSyncMessage,
  encodeSyncMessage,
  type SyncMessage,
} from '../../sync/messages.ts';
import { Acknowledgements } from './acknowledgements.ts';
import { Requests } from './requests.ts';
import { WallClocks } from './wall-clocks.ts';
import { AntiEntropy } from './anti-entropy.ts';
import type { Push, Token } from '../effects.ts';
import { inMessages } from './answers.ts';
import { LinkTable } from './link-table.ts';
import type { Link } from './peers.ts';
import { Bundler } from './bundler.ts';
import type { ExchangeContext, Send } from './exchange-context.ts';
import { PresenceExchange } from './presence-exchange.ts';
import { Pushes } from './pushes.ts';

export class Exchange {
  readonly #context: ExchangeContext;
  readonly linkTable: LinkTable;
  readonly bundler: Bundler;
  readonly presence: PresenceExchange;
  readonly pushes: Pushes;
  readonly #requests: Requests;
  readonly #acknowledgements: Acknowledgements;
  readonly #antiEntropy: AntiEntropy;
  readonly #wallClocks: WallClocks;
  /** The floor of which linked readers have the records. */
  #floor: Floor | undefined;

  constructor(context: ExchangeContext) {
    this.#context = context;
    this.linkTable = new LinkTable({
      ...context,
      sendHello: (link, hello) => this.#send(link, 'data', hello),
      greet: link => {
        this.#sendRecords(link);
        const peer = link.peer ?? link.proven;
        const known = peer && this.linkTable.peers.get(peer);
        if (known !== undefined) this.pushes.greet(link, known.acknowledged);
        this.#acknowledgements.sendClock(link, true);
        this.presence.sendTo(link);
        this.#requests.askUnseen(link);
      },
      // Until now, changes of our presence have passed this link by.
      peerUp: link => this.presence.sendTo(link),
      forget: linkId => this.#requests.forget(linkId),
      peerDown: peer => this.presence.linkDown(peer),
      linkDown: link => {
        this.bundler.forget(link.linkId);
        this.#requests.linkDown(link.linkId);
      },
    });
    const { links, peers, upByPeer } = this.linkTable;
    this.bundler = new Bundler(() => context.nowMs());
    const shared = { ...context, links, peers, upByPeer };
    const sendData = (link: Link, message: SyncMessage) => this.#send(link, 'data', message);
    const give = (link: Link, wanted: readonly number[], given = (): void => undefined): void => {
      const logIndexes = wanted.filter(logIndex => context.past.mayGive(link, context.log.at(logIndex)));
      const history = context.history?.();
      if (history !== undefined) history.give(link, logIndexes, given);
      else {
        // A short log is always in memory.
        const found = logIndexes.map(logIndex => (context.log.delivered.at(logIndex) as Batch).bytes);
        for (const batches of inMessages(found)) sendData(link, { type: 'batches', batches });
        given();
      }
    };
    this.#antiEntropy = new AntiEntropy({ ...shared, sendData, give });
    this.#requests = new Requests({
      ...shared,
      sendData,
      give,
      came: (link, id) => this.#antiEntropy.came(link, id),
      walk: link => this.#antiEntropy.walk(link),
    });
    const send: Send = (link, lane, message, routine) => this.#send(link, lane, message, routine);
    this.pushes = new Pushes(context, upByPeer, send);
    this.presence = new PresenceExchange(context, upByPeer, send, () => this.stateHash());
    this.#wallClocks = new WallClocks({
      ...shared,
      sendClock: isRoutine => this.presence.scheduleClock(isRoutine === true),
    });
    this.#acknowledgements = new Acknowledgements({
      ...shared,
      requests: this.#requests,
      antiEntropy: this.#antiEntropy,
      send,
    });
  }

  nextDueMs(): number | undefined {
    const due = Math.min(
      this.presence.nextDueMs(),
      this.#requests.nextDueMs(),
      this.pushes.broadcast.nextDueMs(),
    );
    return due === Infinity ? undefined : due;
  }

  tick(): void {
    const nowMs = this.#context.nowMs();
    this.#wallClocks.tick(nowMs);
    this.linkTable.tick(nowMs);
    this.#requests.tick(nowMs);
    this.#antiEntropy.tick(nowMs);
    this.pushes.broadcast.tick(nowMs);
    this.presence.tick(nowMs);
  }

  /** Our durable clock and the root over it, in eight bytes. */
  stateHash(): Uint8Array {
    return this.#acknowledgements.hash();
  }
  /** A heartbeat of `peer` carried its hash. */
  stateHashCame(peer: ReplicaId, hash: Uint8Array): void {
    const link = this.linkTable.upByPeer.get(peer);
    if (link !== undefined) this.#acknowledgements.onHash(link, peer, hash);
  }
  /** Sends messages that are not sync's, such as membership's. */
  sendTo(peer: ReplicaId, lane: Lane, bytes: Uint8Array): void {
    const link = this.linkTable.upByPeer.get(peer);
    if (link !== undefined) this.#context.emit({ type: 'send', linkId: link.linkId, lane, bytes });
  }
  dropPeer(peer: ReplicaId, reason: string): void {
    const link = this.linkTable.upByPeer.get(peer);
    if (link !== undefined) this.linkTable.drop(link, reason);
  }

  // ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────

  message(linkId: LinkId, bytes: Uint8Array): void {
    const link = this.linkTable.links.get(linkId);
    if (link === undefined) return;
    if (isBundle(bytes)) {
      const bundle = decodeBundle(bytes);
      if (bundle.ok) for (const message of bundle.value) this.message(linkId, message);
      else this.#context.refuse(`bundle: ${bundle.reason}`, link.peer);
      return;
    }
    if (link.peer !== undefined && this.#context.agreed(link.peer, bytes)) {
      this.linkTable.touch(link);
      return;
    }
    if (isGossip(bytes)) {
      this.linkTable.touch(link);
      // A control message may overtake the hello. We can drop it: it is sent again.
      if (link.peer !== undefined) this.#context.members.message(link.peer, bytes);
      return;
    }
    const decoded = decodeSyncMessage(bytes);
    if (!decoded.ok) {
      this.#context.refuse(`message: ${decoded.reason}`, link.peer);
      return;
    }
    this.linkTable.receivedFrom(link);
    const message = decoded.value;
    if (message.type === 'hello') {
      this.linkTable.hello(link, message);
      return;
    }
    if (link.peer === undefined) {
      this.#context.refuse('message: before hello', undefined);
      return;
    }
    this.#route(link, link.peer, message);
  }

  /** Part of a message arrived. It counts as a heartbeat, which a long message may be delaying. */
  alive(linkId: LinkId, kind: number): void {
    const link = this.linkTable.links.get(linkId);
    if (link === undefined) return;
    this.linkTable.receivedFrom(link);
    if (carriesBatches(kind)) this.#requests.partCame(link);
  }

  #route(link: Link, peer: ReplicaId, message: Exclude<SyncMessage, { type: 'hello' }>): void {
    switch (message.type) {
      case 'clock':
        this.#acknowledgements.onClock(link, peer, message);
        break;
      case 'heads':
        this.#acknowledgements.headsCame(link, peer, message);
        break;
      case 'request':
        this.#requests.answer(link, this.#acknowledgements.unfolded(message.clock), message.goesOn);
        break;
      case 'lacking':
        this.#requests.answerLacking(link, message.from, message.goesOn);
        break;
      case 'batches':
        this.#requests.batches(link, peer, message.batches);
        break;
      case 'records':
        this.#context.recordsCame(message.batches);
        break;
      case 'push':
        this.#pushCame(link, peer, message.batch);
        break;
      case 'have':
        this.pushes.broadcast.named(peer, message.keys);
        break;
      case 'graft':
        this.pushes.broadcast.grafted(peer, message.keys);
        break;
      case 'prune':
        this.pushes.broadcast.pruned(peer, message.author);
        break;
      case 'end':
        this.#requests.answerEnded(link, message.more);
        this.#context.history?.()?.unverified?.answerEnded(link);
        break;
      case 'presence':
        this.#wallClocks.received(link, this.presence.receive(peer, message.update));
        break;
      case 'notices':
        for (const notice of message.notices) this.presence.notices.came(peer, notice);
        break;
      case 'merkle':
        this.#antiEntropy.step(link, message.items);
        break;
      case 'want':
        this.#antiEntropy.give(link, message.keys);
        break;
      default:
        assertNever(message);
    }
  }

  #pushCame(link: Link, peer: ReplicaId, bytes: Uint8Array): void {
    const { log } = this.#context;
    const [batch] = this.#context.received([bytes], peer);
    if (batch === undefined) return;
    this.#antiEntropy.came(link, batch.id);
    const isNew = !log.has(batch.id, batch) && !log.isWaiting(batch.id);
    this.pushes.broadcast.came(peer, batch, isNew);
    if (isNew) this.#requests.pushCame(link, bytes.length);
  }

  // ── Events of the replica ────────────────────────────────────────────────────────────────────────────────

  /** The signature of a pushed batch is valid. */
  admitted(batch: Batch, from: ReplicaId): void {
    if (batch.pack === undefined) this.pushes.broadcast.admitted(batch, from);
  }
  forged(batch: Batch, from: ReplicaId): void {
    this.pushes.broadcast.forged(batch, from);
  }
  /** The peer has joined or left the active view. */
  neighbour(peer: ReplicaId, active: boolean): void {
    this.pushes.broadcast.resetNeighbour(peer);
    if (active) this.presence.notices.neighbourUp(peer);
  }

  /** Our own batch is stored, and `push` was sent. */
  pushed(own: Batch, push: Push): void {
    this.#acknowledgements.storedOwn();
    this.presence.notices.diskChanged();
    this.pushes.pushed(own, push);
  }

  /** Others' batches are stored. Acknowledges them, to their authors first. */
  storedOthers(batches: readonly Batch[]): void {
    this.#acknowledgements.storedOthers(batches);
    this.presence.notices.diskChanged();
  }

  /** Drops the presence of a member that has left or failed. */
  memberChanged(peer: ReplicaId, state: MemberState): void {
    if (state === 'alive') this.presence.notices.memberCame(peer);
    if (state === 'alive' || state === 'suspect') return;
    this.presence.notices.memberGone(peer);
    this.#context.presence.forget(peer);
    if (state === 'left') this.linkTable.left(peer);
  }
  /** Returns false if the token is not ours. */
  verified(token: Token, holds: boolean): boolean {
    return this.presence.notices.verified(token, holds);
  }
  signed(token: Token, signature: Uint8Array | undefined): boolean {
    return this.presence.notices.signed(token, signature);
  }

  /** A log has forked. Peers' clocks for it are ambiguous, and are cut back until they are resent. */
  split({ log, at }: Split): void {
    this.bundler.forget();
    for (const { clock } of this.linkTable.links.values()) clock.cut(log, at);
    for (const { acknowledged } of this.linkTable.peers.values()) acknowledged.cut(log, at);
    for (const link of this.linkTable.upByPeer.values()) this.#acknowledgements.sendClock(link, true);
  }

  /** A linked reader can verify no batch before it has the floor, so a new one goes ahead of its log. */
  accessChanged(): void {
    const { floor } = this.#context.past;
    if (floor === this.#floor) return;
    this.#floor = floor;
    for (const link of this.linkTable.links.values()) if (!link.hasPast) this.#sendRecords(link);
  }
  /** Our log now begins at the floor, so peers' clocks compare differently with it. */
  floorReached(): void {
    for (const link of this.linkTable.upByPeer.values()) {
      if (link.clock.ahead === 0) continue;
      link.clock.clear();
      this.#acknowledgements.sendClock(link, true);
    }
  }

  /** A log was closed. What peers acknowledged of the log that closes it covers the closed one as well. */
  logClosed(): void {
    for (const link of this.linkTable.links.values()) this.#acknowledgements.unfold(link);
  }

  /** A batch from this peer has another predecessor in its log than ours: that log has forked. */
  forked(peer: ReplicaId): void {
    this.#antiEntropy.forked(peer);
  }

  /** Signatures were checked: there may be room for more of an answer. */
  verifiedSome(): void {
    this.#requests.verifiedSome();
  }

  #sendRecords(link: Link): void {
    for (const batches of inMessages(this.#context.records().map(({ batch }) => batch.bytes)))
      this.#send(link, 'data', { type: 'records', batches });
  }

  #send(link: Link, lane: Lane, message: SyncMessage, routine?: string): void {
    if (this.#context.isBehind?.() === true && ['batches', 'push', 'end'].includes(message.type)) return;
    if (message.type === 'push' && !this.#context.past.mayPush(link, message.batch)) return;
    this.#context.emit({
      type: 'send',
      linkId: link.linkId,
      lane,
      bytes: encodeSyncMessage(message),
      routine,
    });
  }
}
