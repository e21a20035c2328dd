/**
 * What a replica says on its links: clocks, requests, batches and presence. Membership's messages
 * pass through here; hello goes to `link-table.ts`. SPEC.md in src/sync numbers the rules.
 *
 * We push our own batches to every peer as soon as the disk has them. Everything else moves by
 * clocks: a peer's clock shows what it has and we lack, and we ask **one** peer at a time for it.
 * That also finds whatever a cut or a lossy link has lost, since each heartbeat of membership
 * carries a hash of the sender's clock.
 */
import { assertNever } from '../../base/assert.ts';
import type { BatchId, DocumentId, ReplicaId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import type { TraceEvent } from '../../base/trace.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import { fullMeshMax } from '../../base/limits.ts';
import { isGossip } from '../../membership/codec.ts';
import type { MemberState } from '../../membership/table.ts';
import type { Lane, LinkId } from '../../net/transport.ts';
import type { DamagedRecord } from '../../storage/store.ts';
import type { BatchLog, Split } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import { decodeBundle, isBundle } from '../../sync/bundle.ts';
import { HeldClock } from '../../sync/held-clock.ts';
import type { MerkleTree } from '../../sync/merkle-tree.ts';
import { decodeSyncMessage, encodeSyncMessage, type SyncMessage } from '../../sync/messages.ts';
import { Acknowledgements } from './acknowledgements.ts';
import { Requests } from './requests.ts';
import { WallClocks } from './wall-clocks.ts';
import { Comparison } from './comparison.ts';
import type { Effect, Push, Token } from '../effects.ts';
import { PresenceDue } from './due-messages.ts';
import { Answers, packsOf } from './answers.ts';
import { LinkTable, type LinkTableContext } from './link-table.ts';
import { PreviewExchange } from './preview.ts';
import { Notices } from './notices.ts';
import type { Link } from './peers.ts';
import type { Presence } from './presence.ts';
import { Broadcast } from './broadcast.ts';
import { Bundler } from './bundler.ts';

export interface ExchangeContext {
  readonly replicaId: ReplicaId;
  /** Others meet us under this name, and our record says so. */
  readonly session: string;
  readonly crypto: Crypto;
  readonly log: BatchLog;
  readonly durable: ReadonlyVectorClock;
  /** The ids of what `durable` covers. */
  readonly held: MerkleTree;
  /** Of those, the ones that no other builds on. */
  readonly heads: ReadonlySet<BatchId>;
  readonly presence: Presence;
  /** As in `ReplicaConfig`. */
  readonly coalesces: boolean;
  nowMs(): number;
  wallMs(): number;
  newToken(): Token;
  emit(effect: Effect): void;
  trace(event: TraceEvent): void;
  refuse(reason: string, from: ReplicaId | undefined): void;
  /**
   * Takes in the batches of one message. Returns what each says it is; undefined for a malformed
   * one.
   */
  received(batches: readonly Uint8Array[], from: ReplicaId): readonly (Batch | undefined)[];
  /** Under a lock: the records that count here, and those that a peer sends ahead of their logs. */
  records(): readonly { readonly batch: Batch }[];
  recordsCame(batches: readonly Uint8Array[]): void;
  acknowledged(peer: ReplicaId, clock: ReadonlyVectorClock): void;
  /** A message for the group; false if it is not one. */
  agreed(peer: ReplicaId, bytes: Uint8Array): boolean;
  verifyingBytes(): number;
  /** Damage found on the disk. */
  damaged(records: readonly DamagedRecord[]): void;
  /** What a text says here; undefined if nobody has written in it. */
  textOf(documentId: DocumentId): string | undefined;
  /** What we tell membership about links, and what comes from it. */
  readonly members: LinkTableContext['members'] & {
    message(peer: ReplicaId, bytes: Uint8Array): void;
    /** Ourselves included. */
    readonly presentCount: number;
    /** Known for a member that is there. */
    memberOf(peer: ReplicaId): { readonly session: string; readonly deviceKey: Uint8Array } | undefined;
    /** The members that we keep links with. */
    readonly active: ReadonlySet<ReplicaId>;
  };
}

export class Exchange {
  readonly #context: ExchangeContext;
  readonly linkTable: LinkTable;
  readonly looking: PreviewExchange;
  readonly answers: Answers;
  readonly bundler: Bundler;
  readonly #requests: Requests;
  readonly #acknowledgements: Acknowledgements;
  readonly #comparison: Comparison;
  readonly #broadcast: Broadcast;
  readonly #notices: Notices;
  readonly #presenceDue = new PresenceDue();
  readonly #wallClocks: WallClocks;
  /** Our presence, with the time of day, goes with the next heartbeat. */
  #isClockDue = false;

  constructor(context: ExchangeContext) {
    this.#context = context;
    this.linkTable = new LinkTable({
      ...context,
      sendHello: (link, hello) => this.#send(link, 'data', hello),
      greet: link => {
        for (const batches of packsOf(context.records().map(({ batch }) => batch.bytes)))
          this.#send(link, 'data', { type: 'records', batches });
        this.#acknowledgements.sayClock(link, true);
        this.looking.greeted(link);
        this.#sendPresence(link);
      },
      forget: linkId => this.#requests.forget(linkId),
      peerDown: peer => this.#notices.linkDown(peer),
      linkDown: link => {
        this.looking.linkDown(link);
        this.bundler.forget(link.linkId);
        this.#requests.linkDown(link.linkId);
      },
    });
    const { links, peers, upByPeer } = this.linkTable;
    this.bundler = new Bundler(
      linkId => {
        const peer = context.coalesces ? links.get(linkId)?.peer : undefined;
        return peer !== undefined && context.presence.takesBundles(peer);
      },
      () => context.nowMs(),
    );
    const parts = { ...context, links, peers, upByPeer };
    const sendData = (link: Link, message: SyncMessage) => this.#send(link, 'data', message);
    this.looking = new PreviewExchange({
      ...parts,
      sendData,
      nowMs: () => context.nowMs(),
      textOf: documentId => context.textOf(documentId),
      changed: documentId => {
        context.emit({ type: 'look-changed', documentId });
        context.emit({ type: 'status-changed' });
      },
    });
    this.answers = new Answers({ ...parts, sendData });
    const give = this.answers.give.bind(this.answers);
    this.#comparison = new Comparison({ ...parts, sendData, give });
    this.#requests = new Requests({
      ...parts,
      sendData,
      give,
      wordsAloneUntilMs: lacked => this.looking.wordsAloneUntilMs(lacked),
      came: (link, id) => this.#comparison.came(link, id),
      walk: link => this.#comparison.walk(link),
    });
    const neighbours = () => [...context.members.active].filter(peer => this.linkTable.upByPeer.has(peer));
    const isCrowd = () => context.members.presentCount > fullMeshMax;
    this.#broadcast = new Broadcast({
      nowMs: () => context.nowMs(),
      isCrowd,
      neighbours,
      send: (peer, message) => {
        const link = this.linkTable.upByPeer.get(peer);
        if (link !== undefined) sendData(link, message);
      },
    });
    this.#notices = new Notices({
      ...context,
      isCrowd,
      nowMs: () => context.nowMs(),
      neighbours,
      memberOf: peer => context.members.memberOf(peer),
      presentCount: () => context.members.presentCount,
      send: (peer, notices) => {
        const link = this.linkTable.upByPeer.get(peer);
        if (link !== undefined) sendData(link, { type: 'notices', notices });
      },
      stateHash: () => this.stateHash(),
      presence: () => context.presence.update(),
      presenceCame: (peer, update, isNewSession) => {
        // What it says on its link is newer, if it has one.
        if (isNewSession && !this.linkTable.upByPeer.has(peer)) context.presence.forget(peer);
        this.#presenceCame(peer, update);
      },
      agrees: peer => {
        const all = new HeldClock(context.log);
        all.mergeFirst(context.held.size);
        context.acknowledged(peer, all);
      },
    });
    this.#wallClocks = new WallClocks({
      ...parts,
      sendData,
      sayClock: isRoutine => {
        if (isRoutine === true && context.coalesces) this.#isClockDue = true;
        else this.#presenceDue.changed('moved', context.nowMs());
      },
    });
    this.#acknowledgements = new Acknowledgements({
      ...parts,
      requests: this.#requests,
      comparison: this.#comparison,
      send: (link, lane, message, routine) => this.#send(link, lane, message, routine),
    });
  }

  nextDueMs(): number | undefined {
    const due = Math.min(
      this.#acknowledgements.nextDueMs(),
      this.#presenceDue.nextDueMs(),
      this.#requests.nextDueMs(),
      this.#broadcast.nextDueMs(),
      this.#notices.nextDueMs(),
    );
    return due === Infinity ? undefined : due;
  }

  // ── Time ──────────────────────────────────────────────────────────────────────────────────────────────────

  tick(): void {
    const nowMs = this.#context.nowMs();
    this.#wallClocks.tick(nowMs);
    this.linkTable.tick(nowMs);
    this.#requests.tick(nowMs);
    this.#acknowledgements.tick(nowMs);
    this.#comparison.tick(nowMs);
    this.#broadcast.tick(nowMs);
    this.#notices.tick(nowMs);
    if (this.#presenceDue.take(nowMs))
      for (const link of this.linkTable.upByPeer.values()) this.#sendPresence(link, 'control');
  }

  /** Heartbeats leave in this step. */
  beat(): void {
    if (this.#isClockDue)
      for (const link of this.linkTable.upByPeer.values()) this.#sendPresence(link, 'control');
    this.#isClockDue = false;
  }

  /** Our durable clock and the root over it, in eight bytes. */
  stateHash(): Uint8Array {
    return this.#acknowledgements.hash();
  }
  /** A heartbeat of `peer` carried its hash. */
  stateHashCame(peer: ReplicaId, hash: Uint8Array): void {
    const link = this.linkTable.upByPeer.get(peer);
    if (link !== undefined) this.#acknowledgements.hashCame(link, peer, hash);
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
      // Control may overtake the hello. We can drop what it says: it comes again.
      if (link.peer !== undefined) this.#context.members.message(link.peer, bytes);
      return;
    }
    const decoded = decodeSyncMessage(bytes);
    if (!decoded.ok) {
      this.#context.refuse(`message: ${decoded.reason}`, link.peer);
      return;
    }
    this.linkTable.heardFrom(link);
    const message = decoded.value;
    if (message.type === 'hello') {
      this.linkTable.hello(link, message);
      return;
    }
    if (link.peer === undefined) {
      this.#context.refuse('message: before hello', undefined);
      return;
    }
    this.#heard(link, link.peer, message);
  }

  /**
   * A sign of life before the whole message: on a slow line the heartbeat may be behind a long one.
   */
  alive(linkId: LinkId): void {
    const link = this.linkTable.links.get(linkId);
    if (link !== undefined) this.linkTable.heardFrom(link);
  }

  #heard(link: Link, peer: ReplicaId, message: Exclude<SyncMessage, { type: 'hello' }>): void {
    switch (message.type) {
      case 'clock':
        this.#acknowledgements.clockCame(link, peer, message);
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
        this.#broadcast.named(peer, message.keys);
        break;
      case 'graft':
        this.#broadcast.grafted(peer, message.keys);
        break;
      case 'prune':
        this.#broadcast.pruned(peer);
        break;
      case 'ahead':
        this.#wallClocks.toldAhead(link, message.byMs);
        break;
      case 'end':
        this.#requests.answerEnded(link, message.more);
        break;
      case 'presence':
        this.#wallClocks.said(link, this.#presenceCame(peer, message.update));
        break;
      case 'notices':
        for (const notice of message.notices) this.#notices.came(peer, notice);
        break;
      case 'merkle':
        this.#comparison.step(link, message.items);
        break;
      case 'want':
        this.#comparison.give(link, message.keys);
        break;
      case 'look':
        this.looking.lookCame(link, message.documentId);
        break;
      case 'shown':
        this.looking.shownCame(link, message);
        break;
      default:
        assertNever(message);
    }
  }

  // ── Pushing ────────────────────────────────────────────────────────────────────────────────────────────────

  #pushCame(link: Link, peer: ReplicaId, bytes: Uint8Array): void {
    const { log } = this.#context;
    const [batch] = this.#context.received([bytes], peer);
    if (batch === undefined) return;
    if (batch.replicaId === peer) this.#wallClocks.stamped(link, batch.stamp.wallMs);
    this.#comparison.came(link, batch.id);
    this.#broadcast.came(peer, batch.id, !log.has(batch.id) && !log.isWaiting(batch.id));
  }
  /** The signature of a pushed batch holds. */
  admitted(batch: Batch, from: ReplicaId): void {
    this.#broadcast.admitted(batch, from);
  }
  forged(batch: Batch, from: ReplicaId): void {
    this.#broadcast.forged(batch.id, from);
  }
  /** The peer has joined or left the active view. */
  neighbour(peer: ReplicaId, active: boolean): void {
    if (active) {
      this.#broadcast.neighbourUp(peer);
      this.#notices.neighbourUp(peer);
    } else this.#broadcast.neighbourDown(peer);
  }

  /** In a small space we push to everyone; in a crowd, along the tree. */
  #pushedTo(): Map<ReplicaId, Link> {
    if (this.#context.members.presentCount <= fullMeshMax) return this.linkTable.upByPeer;
    const eager = new Set(this.#broadcast.eager());
    return new Map([...this.linkTable.upByPeer].filter(([peer]) => eager.has(peer)));
  }

  // ── Pushing our own ───────────────────────────────────────────────────────────────────────────────────────

  /** The links that our own batch goes to once the disk has it. */
  pushOf(own: Batch): Push {
    return {
      linkIds: Array.from(this.#pushedTo().values(), ({ linkId }) => linkId),
      message: encodeSyncMessage({ type: 'push', batch: own.bytes }),
    };
  }

  /** The disk has it and `push` has left. Peers that came meanwhile get it now. */
  pushed(own: Batch, push: Push): void {
    const { replicaId, sequence, bytes } = own;
    this.#acknowledgements.keptOwn();
    this.#notices.diskChanged();
    this.#broadcast.pushedOwn(own);
    for (const [peer, link] of this.#pushedTo()) {
      if (!push.linkIds.includes(link.linkId)) this.#send(link, 'data', { type: 'push', batch: bytes });
      this.#context.trace({ type: 'batch-sent', replicaId, sequence, to: peer });
    }
  }

  /** The disk has these as well. Everyone will hear of it, each author first. */
  keptOthers(batches: readonly Batch[]): void {
    this.#acknowledgements.keptOthers(batches);
    this.#notices.diskChanged();
  }

  // ── Presence ──────────────────────────────────────────────────────────────────────────────────────────────

  /** `typed`: our caret is where our edit has left it. */
  presenceChanged(how: 'moved' | 'typed'): void {
    this.#presenceDue.changed(how, this.#context.nowMs());
    if (how === 'moved') this.#notices.presenceChanged();
  }

  /** Tells everyone now, in a lane that does not lose it. */
  sayPresence(): void {
    for (const link of this.linkTable.upByPeer.values()) this.#sendPresence(link);
    this.#notices.presenceChanged();
  }

  /** Returns what the peer's clock showed when it said so. */
  #presenceCame(peer: ReplicaId, update: Uint8Array): number | undefined {
    const taken = this.#context.presence.receive(peer, update);
    if (taken.ok) this.#context.emit({ type: 'presence-changed' });
    else this.#context.refuse(taken.reason, peer);
    return taken.ok ? taken.wallMs : undefined;
  }

  /** A member that goes takes its caret along. */
  memberChanged(peer: ReplicaId, state: MemberState): void {
    if (state === 'alive') this.#notices.memberCame(peer);
    if (state === 'alive' || state === 'suspect') return;
    this.#notices.memberGone(peer);
    this.#context.presence.forget(peer);
    if (state === 'left') this.linkTable.left(peer);
  }
  /** False if nobody here asked. */
  verified(token: Token, holds: boolean): boolean {
    return this.#notices.verified(token, holds);
  }
  signed(token: Token, signature: Uint8Array | undefined): boolean {
    return this.#notices.signed(token, signature);
  }

  /**
   * Goes on the data lane when a link begins: the control lane may open a moment later and lose
   * what comes before.
   */
  #sendPresence(link: Link, lane: Lane = 'data'): void {
    const update = this.#context.presence.update(this.#context.wallMs());
    this.#send(link, lane, { type: 'presence', update });
  }

  /**
   * A log parts. What peers said they have of it may be of either branch, until they say it again.
   */
  split({ log, at }: Split): void {
    this.bundler.forget();
    for (const { clock } of this.linkTable.links.values()) clock.cut(log, at);
    for (const { acknowledged } of this.linkTable.peers.values()) acknowledged.cut(log, at);
    for (const link of this.linkTable.upByPeer.values()) this.#acknowledgements.sayClock(link, true);
  }

  /**
   * A log was sealed. What peers said about the log that seals it covers the sealed one as well.
   */
  sealed(): void {
    for (const link of this.linkTable.links.values()) this.#acknowledgements.unfold(link);
  }

  /** A batch of this peer's builds on another place in its log than ours. */
  parted(peer: ReplicaId): void {
    this.#comparison.parted(peer);
  }

  /** Signatures were checked: there may be room for more of an answer. */
  verifiedSome(): void {
    this.#requests.verifiedSome();
  }

  #send(link: Link, lane: Lane, message: SyncMessage, routine?: string): void {
    this.#context.emit({
      type: 'send',
      linkId: link.linkId,
      lane,
      bytes: encodeSyncMessage(message),
      routine,
    });
  }
}
