/**
 * The pull side of sync: requests the batches that we lack, and serves those that peers lack. We ask one peer
 * at a time, by version vector: asking all of them would bring everything once per peer. SPEC.md in src/sync:
 * SYNC20, SYNC21.
 */
import { deadlineMs, type Deadline } from '../../base/deadlines.ts';
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import { clockSentMax } from '../../base/limits.ts';
import type { LinkId } from '../../net/transport.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import type { SyncMessage } from '../../sync/messages.ts';
import { isPacked } from '../log/inbox.ts';
import type { Past } from './past.ts';
import type { Link } from './peers.ts';
import { foldClock } from '../../sync/fold-clock.ts';

/** Its author is sending us the batch anyway, so we ask others only after this. */
export const graceMs = 500;
/** A request of whose answer nothing comes for this long goes to another peer. Heartbeats do not count. */
export const requestTimeoutMs = 3000;
const requestDeadline: Deadline = { minMs: requestTimeoutMs, roundTrips: 3, maxMs: 30_000 };
/** A burst of pushes counts as going on for as long as its bytes would take on a line of 32 kbit/s. */
const slowestBytesPerMs = 4;
/** Bytes in answer to one request: one piece of the asker's window. */
const answerBytesMax = 256 * 1024;
/**
 * Requests that may be under way with one peer. They make two megabytes, so nobody's queue grows
 * with the history. Asked one by one, each piece would cost a round trip. Asked ahead, they keep a
 * long line busy, up to 20 MB/s over 100 ms.
 */
export const requestsAheadMax = 8;
/**
 * About the size of a batch of one keystroke. It tells how many pieces a peer's clock promises; if
 * batches are longer, we ask for more as they come.
 */
const batchBytesLeast = 200;
/** Less than this of packs does not renew a request, so a peer cannot keep it with a trickle. */
const packedBytesMin = 512;
/** The asker reads on only while at most this much waits for its signatures. */
const verifyingBytesLow = 512 * 1024;

export interface RequestsContext {
  readonly log: BatchLog;
  readonly past: Past;
  readonly durable: ReadonlyVectorClock;
  readonly links: ReadonlyMap<LinkId, Link>;
  readonly upByPeer: ReadonlyMap<ReplicaId, Link>;
  readonly members: { roundTripMsTo(peer: ReplicaId): number | undefined };
  nowMs(): number;
  sendData(link: Link, message: SyncMessage): void;
  /** As `History.give`. */
  give(link: Link, logIndexes: readonly number[], given: () => void): void;
  received(batches: readonly Uint8Array[], from: ReplicaId): readonly (Batch | undefined)[];
  /** This batch has come on this link, for whatever reason. */
  came(link: Link, id: BatchId): void;
  verifyingBytes(): number;
  readonly isUnpacking?: (peer: ReplicaId | undefined) => boolean;
  /** Starts a Merkle walk: `anti-entropy.ts`. */
  walk(link: Link): void;
}

interface Request {
  readonly linkId: LinkId;
  touchedMs: number;
  /** We have asked without knowing the peer's clock, which is still to come. */
  isUnseen: boolean;
  /** Pieces that we asked for and that have not ended. */
  underWay: number;
  /**
   * Pieces that have ended and promised more. We ask for that once the signatures have caught up.
   */
  goOn: number;
  /** What we asked for, if it was not everything: `#missing`. */
  readonly from: ReadonlyVectorClock | undefined;
}

export class Requests {
  readonly #context: RequestsContext;
  #request: Request | undefined;

  constructor(context: RequestsContext) {
    this.#context = context;
  }

  /** How many batches this peer's clock shows that we lack, if it can help with them. */
  lacks(link: Link): number {
    const lacked = this.#context.log.countLacked(link.clock);
    return lacked > 0 && this.#context.past.canServe(link) ? lacked : 0;
  }

  nextDueMs(): number {
    let due = Infinity;
    for (const link of this.#context.links.values()) due = Math.min(due, link.askAtMs ?? Infinity);
    return due;
  }

  tick(nowMs: number): void {
    for (const link of this.#context.upByPeer.values()) {
      if (link.askAtMs === undefined || nowMs < link.askAtMs) continue;
      link.askAtMs = undefined;
      // That peer may be cut off, or have nothing, and this one has waited long enough.
      if (this.#request?.isUnseen === true && this.lacks(link) > 0) this.#request = undefined;
      if (this.#request === undefined) this.#ask(link);
      else if (this.lacks(link) > 0) link.askAtMs = nowMs + graceMs;
    }
    if (this.#request === undefined) return;
    const { linkId, touchedMs } = this.#request;
    const link = this.#context.links.get(linkId);
    if (nowMs - touchedMs <= this.#timeoutMsOf(link) || nowMs < (link?.busyUntilMs ?? nowMs)) return;
    this.#request = undefined;
    this.#askWhoHasMore(linkId);
  }

  #timeoutMsOf(link: Link | undefined): number {
    return deadlineMs(requestDeadline, link?.peer && this.#context.members.roundTripMsTo(link.peer));
  }

  /** Part of a long message of batches has come. It is the answer, or what the answer waits behind. */
  partCame(link: Link): void {
    link.busyUntilMs = this.#context.nowMs() + this.#timeoutMsOf(link);
  }
  /** A new batch was pushed. One that follows a gap shows that something was lost, and delays no request. */
  pushCame(link: Link, bytes: number): void {
    const nowMs = this.#context.nowMs();
    if (this.#context.log.waitingCount > 0) return;
    const untilMs = Math.max(nowMs, link.busyUntilMs) + bytes / slowestBytesPerMs;
    link.busyUntilMs = Math.min(untilMs, nowMs + this.#timeoutMsOf(link));
  }
  /** What this link's clock shows may be in a stream of its author's, and would then come twice. */
  #mayBeOnItsWay({ clock }: Link): boolean {
    const { log, upByPeer } = this.#context;
    const nowMs = this.#context.nowMs();
    for (const [peer, { busyUntilMs }] of upByPeer)
      if (nowMs < busyUntilMs && (clock.get(peer) ?? 0) > (log.clock.get(peer) ?? 0)) return true;
    return false;
  }

  /** The link starts afresh: what was asked on it may be lost. */
  forget(linkId: LinkId): void {
    if (this.#request?.linkId === linkId) this.#request = undefined;
  }

  linkDown(linkId: LinkId): void {
    this.forget(linkId);
    this.#askWhoHasMore();
  }

  /**
   * A request rides with our greeting, so that the peer answers as soon as it is up (SYNC133). It is the one
   * request under way, like any other.
   */
  askUnseen(link: Link): void {
    const { log, past } = this.#context;
    if (this.#request !== undefined || this.#isTakingIn(link)) return;
    if (!past.canAnyoneServe || log.clock.size > clockSentMax) return;
    const { linkId } = link;
    const touchedMs = this.#context.nowMs();
    this.#request = { linkId, touchedMs, isUnseen: true, underWay: 1, goOn: 0, from: undefined };
    this.#context.sendData(link, { type: 'request', goesOn: false, clock: log.clock });
  }

  /** What has come from others is not in our clock yet, and would come again. */
  #isTakingIn(link: Link): boolean {
    return this.#context.verifyingBytes() > 0 || this.#context.isUnpacking?.(link.peer) === true;
  }

  /** A clock has come. `first`: the first whole one since the link came up. */
  onClock(link: Link, first: boolean): void {
    const request = this.#request;
    if (request?.isUnseen === true && request.linkId === link.linkId) {
      this.#seen(request, link);
      return;
    }
    if (this.lacks(link) === 0) return;
    const isBusy = first && (request !== undefined || this.#isTakingIn(link));
    // Its author is pushing it to us right now, so we need not ask a third peer.
    if (!isBusy && (first || this.#authorIsAway(link))) this.#ask(link);
    else link.askAtMs ??= this.#context.nowMs() + graceMs;
  }

  #seen(request: Request, link: Link): void {
    request.isUnseen = false;
    request.touchedMs = this.#context.nowMs();
    if (this.lacks(link) === 0) {
      this.#request = undefined;
      this.#askWhoHasMore();
    } else if (this.#piecesOf(link) > request.underWay) this.#askAhead(request, link, true);
  }

  /**
   * A batch that the peer's clock does not show, or that we have, is no sign that the peer answers.
   * Otherwise a peer could drip such batches and keep us from ever asking others.
   */
  batches(link: Link, peer: ReplicaId, batches: readonly Uint8Array[]): void {
    const request = this.#request?.linkId === link.linkId ? this.#request : undefined;
    // Packs and pieces of a checkpoint are read later, so only their size counts.
    const packedBytes = batches.reduce((sum, bytes) => sum + (isPacked(bytes) ? bytes.length : 0), 0);
    if (request !== undefined && packedBytes >= packedBytesMin) request.touchedMs = this.#context.nowMs();
    // The message that its parts have announced is here.
    link.busyUntilMs = -Infinity;
    for (const batch of this.#context.received(batches, peer)) {
      if (batch !== undefined) this.#context.came(link, batch.id);
      const lacked = batch !== undefined && !this.#context.log.has(batch.id, batch);
      if (request !== undefined && lacked && this.#isShown(link, batch))
        request.touchedMs = this.#context.nowMs();
    }
  }

  /**
   * Whether the peer's clock covers it, under its log's name or under a branch name that only the
   * peer knows.
   */
  #isShown({ clock }: Link, { replicaId, sequence }: Batch): boolean {
    if (sequence < (clock.get(replicaId) ?? 0)) return true;
    const known = this.#context.log.clock;
    for (const [name, count] of clock.lacked()) if (sequence < count && !known.has(name)) return true;
    return false;
  }

  answerEnded(link: Link, more: boolean): void {
    if (this.#request?.linkId !== link.linkId) return;
    this.#request.underWay--;
    if (more) {
      this.#request.goOn++;
      this.#request.touchedMs = this.#context.nowMs();
      this.verifiedSome();
      return;
    }
    // The rest was asked ahead in vain, and ends as well.
    this.#request.goOn = 0;
    if (this.#request.underWay > 0) return;
    this.#request = undefined;
    // The last signatures are still under way; if something is missing after that, ask again.
    for (const other of this.#context.upByPeer.values()) {
      if (this.lacks(other) > 0) other.askAtMs ??= this.#context.nowMs() + graceMs;
    }
  }

  /** Signatures were checked: there may be room for more of the answer. */
  verifiedSome(): void {
    const request = this.#request;
    if (request === undefined || request.goOn === 0) return;
    if (this.#context.verifyingBytes() > verifyingBytesLow) return;
    const link = this.#context.links.get(request.linkId);
    if (link === undefined) return;
    request.goOn = 0;
    request.touchedMs = this.#context.nowMs();
    this.#askAhead(request, link, true);
  }

  /** Asks for as many pieces as what we lack fills, and at least one. */
  #askAhead(request: Request, link: Link, goesOn: boolean): void {
    const until = Math.max(request.underWay + 1, Math.min(requestsAheadMax, this.#piecesOf(link)));
    for (; request.underWay < until; request.underWay++)
      this.#context.sendData(link, this.#question(request, link, goesOn || request.underWay > 0));
  }

  #piecesOf(link: Link): number {
    return Math.ceil((this.lacks(link) * batchBytesLeast) / answerBytesMax);
  }

  #question({ from }: Request, link: Link, goesOn: boolean): SyncMessage {
    if (from !== undefined) return { type: 'lacking', goesOn, from };
    const { log } = this.#context;
    const { clock } = log;
    // When an answer goes on, clock entries only save what has come some other way. With many logs
    // they are not worth their bytes.
    const isSpared = goesOn && clock.size > clockSentMax;
    return { type: 'request', goesOn, clock: isSpared ? new Map() : foldClock(log, clock, link.clock) };
  }

  /**
   * If there are many logs: the few that lack something, and from which number on. Undefined if a whole clock
   * is shorter.
   */
  #missing(link: Link): ReadonlyVectorClock | undefined {
    const { clock } = this.#context.log;
    const { ahead, named } = link.clock;
    if (clock.size <= clockSentMax || named < ahead) return undefined;
    const from = new Map<ReplicaId, number>();
    for (const [name] of link.clock.lacked()) from.set(name, clock.get(name) ?? 0);
    return from.size > clockSentMax ? undefined : from;
  }

  /** Sends what our disk holds and `clock` lacks, in our order of delivery, up to the window. */
  answer(link: Link, clock: ReadonlyVectorClock, goesOn: boolean): void {
    const { log } = this.#context;
    this.#answer(
      link,
      Math.max(goesOn ? link.servedTo : 0, log.firstBeyond(clock)),
      name => clock.get(name) ?? 0,
    );
  }
  /** The same for some logs, from these numbers on. */
  answerLacking(link: Link, from: ReadonlyVectorClock, goesOn: boolean): void {
    const { log } = this.#context;
    let first = log.delivered.length;
    for (const [name, number] of from) first = Math.min(first, log.logIndexIn(name, number));
    this.#answer(link, Math.max(goesOn ? link.servedTo : 0, first), name => from.get(name) ?? Infinity);
  }

  #answer(link: Link, first: number, knownOf: (name: ReplicaId) => number): void {
    const { log, past } = this.#context;
    const { length } = log.delivered;
    const logIndexes: number[] = [];
    let at = Math.max(first, past.firstFor(link));
    for (let total = 0; at < length && total < answerBytesMax; at++) {
      if (!this.#isDurable(at)) break;
      const batch = log.at(at);
      if (batch.sequence < knownOf(log.nameAt(at)) || !past.mayGive(link, batch)) continue;
      if (link.greetedWith.has(at)) continue;
      logIndexes.push(at);
      total += batch.length;
    }
    link.servedTo = at;
    link.greetedWith.clear();
    const more = at < length && this.#isDurable(at);
    this.#context.give(link, logIndexes, () => {
      this.#context.sendData(link, { type: 'end', more });
    });
  }

  #ask(link: Link): void {
    if (this.#request !== undefined || this.lacks(link) === 0) return;
    if (this.#context.isUnpacking?.(link.peer) === true || this.#mayBeOnItsWay(link)) {
      link.askAtMs = this.#context.nowMs() + graceMs;
      return;
    }
    const { linkId } = link;
    const from = this.#missing(link);
    this.#request = { linkId, touchedMs: this.#context.nowMs(), isUnseen: false, underWay: 0, goOn: 0, from };
    this.#askAhead(this.#request, link, false);
  }

  /** The peer that was asked `inVain` comes last. */
  #askWhoHasMore(inVain?: LinkId): void {
    let best: Link | undefined;
    let most = 0;
    for (const link of this.#context.upByPeer.values()) {
      const lacks = this.lacks(link);
      const worth = link.linkId === inVain ? Math.min(lacks, 0.5) : lacks;
      if (worth > most) [best, most] = [link, worth];
    }
    if (best !== undefined) this.#ask(best);
  }

  #authorIsAway(link: Link): boolean {
    const { log, upByPeer } = this.#context;
    for (const [name] of link.clock.lacked()) if (!upByPeer.has(log.authorOf(name))) return true;
    return false;
  }

  #isDurable(logIndex: number): boolean {
    const { durable, log } = this.#context;
    return log.at(logIndex).sequence < (durable.get(log.nameAt(logIndex)) ?? 0);
  }
}
