/**
 * Carets and acknowledgements for members that have no link with us: in a large space (a crowd), or across a cut. Rules
 * SYNC100–SYNC104 in src/sync/SPEC.md.
 *
 * If they were sent on direct links alone, most members would not receive them. If they were forwarded
 * unsigned, anyone could speak for anyone. So each member signs a **notice** of its own state, which is
 * flooded over the overlay:
 *
 *     send       a moment after our presence changed, or our disk came to rest
 *     accept     from a present member, under its session, newer than the last, and signed by it
 *     forward    to all neighbours but those that brought it; a new neighbour gets all that are known
 *     count      equal hashes are equal disks: that member holds all that ours does
 *
 * Notices go to all neighbours and not along the tree of broadcast.ts. That tree is repaired by announcing
 * what was missed, which an outdated caret is not worth. When a crowd comes to rest, each member sends a
 * notice, and every neighbour would bring it to every other. So forwarded notices wait and are batched, and
 * most of them have arrived from the other side by then.
 *
 * So while somebody writes, we may count fewer copies than there are, but never more. At rest the number is
 * exact.
 */
import { equalBytes } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { noticesMax } from '../../base/limits.ts';
import { noticeMessage, type Notice } from '../../sync/notice.ts';
import type { Effect, Token } from '../effects.ts';
import type { History } from '../history/history.ts';

/**
 * The time between two notices of ours. A caret that is dragged about is sent once a second, and crosses each
 * link.
 */
const noticeEveryMs = 1000;
/** The time between two messages of notices on a link. The first goes at once. */
const gatherMs = 100;
/**
 * Another member's notice waits this long if only its disk has changed. All members come to rest together, so one
 * message then has all of theirs, and the neighbour may have brought them first.
 */
const restGatherMs = 700;
/** This many surely fit into one message. */
const togetherMax = 256;
/**
 * A disk is at rest when nothing has come to it for this long. By then, acknowledgements of what was typed
 * have crossed the overlay. Everyone in a crowd announces that, and everyone checks all of it. So the wait
 * grows with their number, and nobody receives more than ten a second.
 */
const restAfterMsOf = (presentCount: number): number => Math.max(1000, 100 * presentCount);

export interface NoticesContext {
  readonly replicaId: ReplicaId;
  readonly session: string;
  nowMs(): number;
  newToken(): Token;
  emit(effect: Effect): void;
  refuse(reason: string, from: ReplicaId | undefined): void;
  /** Whether some member has no link with us. If not, we send no notice of our own. */
  hasDistantMembers(): boolean;
  presentCount(): number;
  /** The members of the active view that have a link. */
  neighbours(): readonly ReplicaId[];
  /** Known for a member that is there. */
  memberOf(peer: ReplicaId): { readonly session: string; readonly deviceKey: Uint8Array } | undefined;
  send(peer: ReplicaId, notices: readonly Notice[]): void;
  /** A hash of what our disk holds. */
  stateHash(): Uint8Array;
  readonly history?: () => History | undefined;
  presence(): Uint8Array;
  presenceCame(of: ReplicaId, update: Uint8Array, isNewSession: boolean): void;
  /** The peer's disk holds everything that ours does. */
  agrees(peer: ReplicaId): void;
}

interface Checking {
  readonly notice: Notice;
  readonly from: ReplicaId;
}

export class Notices {
  readonly #context: NoticesContext;
  /** The last notice of each member, ours included. */
  readonly #known = new Map<ReplicaId, Notice>();
  /** Notices of members whose record for this session has not come. */
  readonly #early = new Map<ReplicaId, Checking>();
  readonly #checking = new Map<Token, Checking>();
  #signing: { readonly token: Token; readonly notice: Omit<Notice, 'signature'> } | undefined;
  /** By neighbour: what we will send it. */
  readonly #waiting = new Map<ReplicaId, Map<ReplicaId, Notice>>();
  #passedMs = -Infinity;
  /** When the most urgent of them is due. */
  #waitsUntilMs = Infinity;
  #sequence = 0;
  #sentMs = -Infinity;
  #presenceDueMs = -Infinity;
  #restDueMs = Infinity;
  #comparedWith: Uint8Array | undefined;

  constructor(context: NoticesContext) {
    this.#context = context;
  }

  nextDueMs(): number {
    return Math.min(this.#sendDueMs(), this.#passDueMs());
  }
  #sendDueMs(): number {
    const changedMs = Math.min(this.#presenceDueMs, this.#restDueMs);
    if (this.#signing !== undefined || changedMs === Infinity || !this.#context.hasDistantMembers())
      return Infinity;
    return Math.max(this.#sentMs + noticeEveryMs, changedMs);
  }
  #passDueMs(): number {
    return Math.max(this.#waitsUntilMs, this.#passedMs + gatherMs);
  }

  presenceChanged(): void {
    this.#presenceDueMs = Math.min(this.#presenceDueMs, this.#context.nowMs());
  }
  diskChanged(): void {
    this.#restDueMs = this.#context.nowMs() + restAfterMsOf(this.#context.presentCount());
  }

  tick(nowMs: number): void {
    if (nowMs >= this.#sendDueMs()) this.#sendOwn(nowMs);
    if (nowMs >= this.#passDueMs()) this.#pass(nowMs);
    if (!this.#context.hasDistantMembers()) return;
    const stateHash = this.#context.stateHash();
    if (this.#comparedWith === stateHash) return;
    this.#comparedWith = stateHash;
    for (const notice of this.#known.values()) this.#compare(notice);
  }

  /** Sends a new neighbour everything that is known: it was spread before this link existed. */
  neighbourUp(peer: ReplicaId): void {
    if (!this.#context.hasDistantMembers()) return;
    for (const notice of this.#known.values()) this.#forward(peer, notice);
  }

  came(from: ReplicaId, notice: Notice): void {
    const { replicaId, session, sequence } = notice;
    const told = this.#waiting.get(from)?.get(replicaId);
    if (told?.session === session && told.sequence <= sequence) this.#waiting.get(from)?.delete(replicaId);
    if (replicaId === this.#context.replicaId || !this.#isLater(notice)) return;
    const member = this.#context.memberOf(replicaId);
    if (member?.session !== session) {
      if (this.#early.size < noticesMax || this.#early.has(replicaId))
        this.#early.set(replicaId, { notice, from });
      return;
    }
    // If several neighbours bring the very same notice, we ask about it once. A forged one does not
    // keep another from being checked.
    for (const { notice: checked } of this.#checking.values())
      if (equalBytes(checked.signature, notice.signature)) return;
    if (this.#checking.size >= noticesMax) {
      this.#context.refuse('notice: no room', from);
      return;
    }
    const { deviceKey } = member;
    const token = this.#context.newToken();
    this.#checking.set(token, { notice, from });
    const { signature } = notice;
    this.#context.emit({ type: 'verify', token, deviceKey, signature, message: noticeMessage(notice) });
  }

  /** False if the token is not ours. */
  verified(token: Token, holds: boolean): boolean {
    const checking = this.#checking.get(token);
    if (checking === undefined) return false;
    this.#checking.delete(token);
    const { notice, from } = checking;
    if (!holds) this.#context.refuse('notice: signature', from);
    else if (this.#isLater(notice) && this.#context.memberOf(notice.replicaId)?.session === notice.session)
      this.#accept(notice, from);
    return true;
  }
  signed(token: Token, signature: Uint8Array | undefined): boolean {
    const signing = this.#signing;
    if (signing?.token !== token) return false;
    this.#signing = undefined;
    if (signature !== undefined) this.#spread({ ...signing.notice, signature }, undefined);
    return true;
  }

  /** Its record came. */
  memberCame(peer: ReplicaId): void {
    const early = this.#early.get(peer);
    if (early === undefined) return;
    this.#early.delete(peer);
    this.came(early.from, early.notice);
  }
  memberGone(peer: ReplicaId): void {
    this.#known.delete(peer);
    this.#early.delete(peer);
  }
  /** Its link ended, and the presence that it sent there is forgotten. The member may still be there. */
  linkDown(peer: ReplicaId): void {
    const known = this.#known.get(peer);
    if (known !== undefined && this.#context.memberOf(peer)?.session === known.session)
      this.#context.presenceCame(peer, known.update, true);
  }

  // ── Inside ────────────────────────────────────────────────────────────────────────────────────────────────

  #isLater({ replicaId, session, sequence }: Notice): boolean {
    const known = this.#known.get(replicaId);
    return known?.session !== session || sequence > known.sequence;
  }

  #sendOwn(nowMs: number): void {
    this.#presenceDueMs = this.#restDueMs = Infinity;
    const { replicaId, session } = this.#context;
    const [stateHash, update] = [this.#context.stateHash(), this.#context.presence()];
    const last = this.#known.get(replicaId);
    if (last !== undefined && equalBytes(last.stateHash, stateHash) && equalBytes(last.update, update))
      return;
    this.#sentMs = nowMs;
    const notice = { replicaId, session, sequence: ++this.#sequence, stateHash, update };
    const token = this.#context.newToken();
    this.#signing = { token, notice };
    this.#context.emit({ type: 'sign', token, message: noticeMessage(notice) });
  }

  #accept(notice: Notice, from: ReplicaId): void {
    const { replicaId, session, update } = notice;
    const isNewSession = this.#known.get(replicaId)?.session !== session;
    this.#spread(notice, from);
    this.#context.presenceCame(replicaId, update, isNewSession);
    this.#compare(notice);
  }

  #spread(notice: Notice, from: ReplicaId | undefined): void {
    const { replicaId } = notice;
    const before = this.#known.get(replicaId);
    const isAtRest = from !== undefined && before !== undefined && equalBytes(before.update, notice.update);
    const waitMs = isAtRest ? restGatherMs : 0;
    this.#known.delete(replicaId);
    this.#known.set(replicaId, notice);
    for (const oldest of this.#known.keys()) {
      if (this.#known.size <= noticesMax) break;
      this.#known.delete(oldest);
    }
    for (const peer of this.#context.neighbours()) if (peer !== from) this.#forward(peer, notice, waitMs);
  }

  #forward(peer: ReplicaId, notice: Notice, waitMs = 0): void {
    if (peer === notice.replicaId) return;
    this.#waitsUntilMs = Math.min(this.#waitsUntilMs, this.#context.nowMs() + waitMs);
    const waiting = this.#waiting.get(peer) ?? new Map<ReplicaId, Notice>();
    this.#waiting.set(peer, waiting.set(notice.replicaId, notice));
  }
  #pass(nowMs: number): void {
    this.#passedMs = nowMs;
    this.#waitsUntilMs = Infinity;
    const neighbours = new Set(this.#context.neighbours());
    for (const [peer, waiting] of this.#waiting) {
      const notices = neighbours.has(peer) ? [...waiting.values()] : [];
      for (let at = 0; at < notices.length; at += togetherMax)
        this.#context.send(peer, notices.slice(at, at + togetherMax));
    }
    this.#waiting.clear();
  }

  #compare({ replicaId, stateHash }: Notice): void {
    if (
      replicaId !== this.#context.replicaId &&
      (this.#context.history?.()?.summary.isHash(stateHash) ??
        equalBytes(stateHash, this.#context.stateHash()))
    )
      this.#context.agrees(replicaId);
  }
}
